package org.clusterwright.model.stack.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.stack.linux.NetworkSettings;

/** Parameters of networks, the firewall and boot services: those common to all stacks, described in terms of the distribution's own files. */
final class SystemSettings {
	static final List<String> SECTIONS = List.of("boot-services", "firewall", "network.bridge");

	private static final Pattern EL6_SOURCE = Pattern.compile("ifcfg|initscripts|iptables|cman|sysconfig");
	/** By key, or by block and key. */
	private static final Map<String, String> DOCS = Map.ofEntries(
			Map.entry("localhost-names", "The names of 127.0.0.1 in /etc/hosts; none omits the line."),
			Map.entry("localhost6-names", "The names of ::1 in /etc/hosts; none omits the line."),
			Map.entry("leave-out", "Keys to omit from the device's configuration, usually because the imported file lacked them. In a network it applies to the VLAN device."),
			Map.entry("file-suffix", "The name of the NetworkManager profile and its file, if not the device name. "
					+ "In a network it applies to the VLAN device."),
			Map.entry("multicast-snooping", "Whether the bridge forwards multicast only to ports that asked for it. The kernel's default is yes."),
			Map.entry("mode", "How the bond uses its links, by name or number. Only active-backup works with any pair of switches."),
			Map.entry("bonds as-written", "Whether only the parameters of this block are set. The mode then defaults to balance-rr."),
			Map.entry("nic as-written", "Whether the NIC already has this name on the node, so that no .link file is generated for it."),
			Map.entry("ethtool", "Link settings in the syntax of ethtool -s, as in \"speed 1000 duplex full autoneg on\"."),
			Map.entry("uname", "The node's host name, also in corosync.conf and the CIB, if that is not its name and domain."),
			Map.entry("ring1-name", "The node's name or address on the second corosync link. The default comes from the network with the role ring1."),
			Map.entry("manage", "Whether to generate the firewall configuration."));

	private SystemSettings() {
	}

	static Stream<Map<String, List<SettingSpec>>> settings(Distribution distribution) {
		Map<String, List<SettingSpec>> common = new HashMap<>();
		NetworkSettings.BLOCKS.forEach((block, specs) -> common.put(block, specs.stream().map(s -> described(block, s, distribution)).toList()));
		return Stream.of(common, distribution.network().deviceSettings(), Map.of(
				"cluster", distribution.network().clusterSettings(),
				"node", List.of(SettingSpec.of("system-name", ValueType.TEXT,
						"What uname -n prints on the node, if corosync and Pacemaker know it by another name.",
						"corosync.conf(5)")),
				"bonds", List.of(
						bond("xmit-hash-policy", "How packets are distributed across links.", "layer2 layer3+4 layer2+3 encap2+3 encap3+4 vlan+srcmac 0 1 2 3 4 5"),
						bond("arp-validate", "Which links' ARP replies are validated.", "none active backup all filter filter_active filter_backup 0 1 2 3 4 5 6")),
				"firewall", List.of(nfs("mountd-port", "port of rpc.mountd", "20048"), nfs("statd-port", "port of rpc.statd", "662"),
						nfs("lockd-tcpport", "TCP port of lockd", "32803"), nfs("lockd-udpport", "UDP port of lockd", "32769"),
						SettingSpec.of(Firewall.PEERS, ValueType.SUBNET, "Other hosts that may use the ports between the nodes, "
								+ "such as a Galera arbitrator or a host that runs pcs. DRBD stays closed to them.", "Clusterwright").many()),
				"boot-services", List.of(
						SettingSpec.of("corosync", ValueType.FLAG, "Whether the node joins the cluster at boot.", "pcs(8)").orElse("off"),
						SettingSpec.of("pacemaker", ValueType.FLAG, "Whether the node runs resources after boot. This also starts corosync.", "pcs(8)").orElse("off"))));
	}

	private static SettingSpec described(String block, SettingSpec spec, Distribution distribution) {
		String manual = switch (block) {
			case "firewall" -> distribution.choose("firewalld.zone(5)", "nft(8)");
			case "node" -> "corosync.conf(5)";
			default -> distribution.network().manual();
		};
		String doc = DOCS.getOrDefault(block + " " + spec.key(), DOCS.getOrDefault(spec.key(), spec.doc()));
		if (spec.key().equals("file-suffix") && !distribution.network().dialect().hasProfiles()) {
			doc = "Ignored, because all devices are in one file.";
		} else if (distribution.network() instanceof Netplan) {
			doc = Netplan.DOCS.getOrDefault(block + " " + spec.key(), doc);
		}
		return new SettingSpec(spec.key(), spec.type(), spec.list(), spec.defaultText(), doc,
				EL6_SOURCE.matcher(spec.source()).find() ? manual : spec.source());
	}

	private static SettingSpec bond(String key, String doc, String words) {
		return SettingSpec.of(key, ValueType.word(words.split(" ")), doc, "Linux bonding.rst");
	}

	private static SettingSpec nfs(String key, String what, String usual) {
		return SettingSpec.of(key, ValueType.number(1, 65_535), "The " + what + ". It is set in /etc/nfs.conf.d and opened for NFS services.", "nfs.conf(5)").orElse(usual);
	}
}

package org.clusterwright.model.stack.linux;

import java.util.List;
import java.util.Map;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.SshHop;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.Firewall;

/** Parameters of networks, bonds, switches and nodes. */
public final class NetworkSettings {
	private static final String BONDING = "Linux bonding.txt, bonding driver 3.5.0";
	private static final String CLUSTER_BONDS = "Linux bonding.txt; default chosen for clusters";
	private static final String INITSCRIPTS = "EL6 initscripts, sysconfig.txt";
	private static final String CABLING = "hardware inventory; used only for validation and diagrams";
	private static final ValueType BOND_DELAY = ValueType.millis(0, 3_600_000);

	private static final SettingSpec LEAVE_OUT = SettingSpec.of("leave-out", ValueType.TEXT,
			"Variables to omit from the ifcfg file, usually because the imported file did not have them. In a network it applies to the VLAN device.", INITSCRIPTS).many();
	private static final SettingSpec FILE_SUFFIX = SettingSpec.of("file-suffix", ValueType.TEXT,
			"What follows ifcfg- in the file name, if not the device name. In a network it applies to the VLAN device.", INITSCRIPTS);
	public static final Map<String, List<SettingSpec>> BLOCKS = Map.of("cluster", cluster(), "network", network(), "network.bridge", bridge(),
			"bonds", bonds(), "nic", nic(), "switch", networkSwitch(),
			"switchport", switchPort(), "pdu", pdu(), "node", node(), "firewall", firewall());

	private NetworkSettings() {
	}

	private static List<SettingSpec> cluster() {
		return List.of(
				SettingSpec.of("ntp", ValueType.HOST, "The time servers, in place of the distribution's public pool.", "chrony.conf(5), ntp.conf(5)").many(),
				SettingSpec.of("timezone", ValueType.TIME_ZONE,
						"The nodes' time zone. Without it, they keep the one that they have.", "localtime(5)"),
				SettingSpec.of("hosted", new ValueType.Form("[A-Za-z0-9][\\w.:-]{0,252}@[A-Za-z0-9][\\w.:-]{0,252}",
						"a machine and its hypervisor, such as vcenter@esx1"),
						"Fence devices and qnetd hosts that are virtual machines, and so fail with a hypervisor.", CABLING).many(),
				SettingSpec.of("localhost-names", ValueType.TEXT, "The names of 127.0.0.1 in /etc/hosts, if not those of EL6; none omits the line.", "hosts(5)").many(),
				SettingSpec.of("localhost6-names", ValueType.TEXT, "The names of ::1 in /etc/hosts, if not those of EL6; none omits the line.", "hosts(5)").many());
	}

	private static List<SettingSpec> network() {
		return List.of(
				SettingSpec.of("gateway", ValueType.ANY_IP, "The gateway to other networks; at most one per subnet.",
						"ifcfg GATEWAY, IPV6_DEFAULTGW; " + INITSCRIPTS).many(),
				SettingSpec.of("dns", ValueType.ANY_IP, "The name servers, in order. resolv.conf(5) uses at most three.", "ifcfg DNS1 to DNS3; " + INITSCRIPTS).many(),
				SettingSpec.of("default-route", ValueType.FLAG, "Whether the default route uses this network. The default is yes if it has a gateway.",
						"ifcfg DEFROUTE; " + INITSCRIPTS),
				SettingSpec.of("mtu", ValueType.number(68, 65_535), "The MTU in bytes for every interface on the network. The default is the driver's, usually 1500.",
						"ifcfg MTU; " + INITSCRIPTS),
				SettingSpec.of("direct", ValueType.FLAG, "Whether the two nodes are cabled to each other, without a switch.", CABLING).orElse("no"),
				SettingSpec.of("addresses", ValueType.TEXT, "The pattern for node addresses, one per IP version, where {id} is the node ID: \"10.20.0.{id}\". The default is "
						+ "the subnet address plus the ID, counted from ::100 for IPv6.", "Clusterwright").many(),
				SettingSpec.of("suffix", ValueType.TEXT, "The suffix of node names on this network, as in an-node01.sn. The default is the network name.",
						"hosts(5)"),
				SettingSpec.of("names", ValueType.TEXT, "The nodes' names on this network in /etc/hosts, instead of the usual ones. {name} stands for the node's name "
						+ "without its domain, {uname} for its uname without the domain, and {host} for its host name; none omits the lines.", "hosts(5)").many(),
				SettingSpec.of("address-variables", ValueType.word("IPADDR0", "NETMASK0", "PREFIX", "PREFIX0", "GATEWAY0"),
						"Variables to use in the ifcfg file instead of IPADDR, NETMASK and GATEWAY.", INITSCRIPTS).many(),
				LEAVE_OUT, FILE_SUFFIX);
	}

	private static List<SettingSpec> bridge() {
		return List.of(
				SettingSpec.of("stp", ValueType.FLAG, "Whether the bridge runs the Spanning Tree Protocol. Cluster networks have no loops, so it is not needed.",
						"ifcfg STP; brctl(8)").orElse("no"),
				SettingSpec.of("delay", ValueType.seconds(0, 30), "The forward delay for new bridge ports, in whole seconds. The kernel default of 15 s disrupts cluster startup.",
						"ifcfg DELAY; brctl(8) setfd").orElse("0s"),
				SettingSpec.of("multicast-snooping", ValueType.FLAG,
						"Whether the bridge uses IGMP snooping. Without a querier, snooping drops corosync multicast after a few minutes. The kernel default is yes.",
						"ifcfg BRIDGING_OPTS multicast_snooping; " + INITSCRIPTS),
				LEAVE_OUT, FILE_SUFFIX);
	}

	private static List<SettingSpec> bonds() {
		return List.of(
				SettingSpec.of("mode", ValueType.word("active-backup", "balance-rr", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb", "0", "1", "2", "3", "4", "5", "6"),
						"The bonding mode, by name or number. Use active-backup (1) for corosync.", CLUSTER_BONDS).orElse("active-backup"),
				SettingSpec.of("miimon", BOND_DELAY, "The link monitoring interval, in whole milliseconds; 0ms disables it.", CLUSTER_BONDS).orElse("100ms"),
				SettingSpec.of("use-carrier", ValueType.FLAG, "Whether to use the driver's carrier state instead of MII or ethtool ioctls.", CLUSTER_BONDS).orElse("yes"),
				SettingSpec.of("updelay", BOND_DELAY, "How long a link must be up before it is used; a multiple of miimon. Switches bring links up before they forward packets.", CLUSTER_BONDS)
						.orElse("0ms"),
				SettingSpec.of("downdelay", BOND_DELAY, "How long a link must be down before it is disabled; a multiple of miimon.", CLUSTER_BONDS).orElse("0ms"),
				SettingSpec.of("primary-link", ValueType.number(1, 64), "The number of the link to prefer whenever it is up (primary=ETHX). Every switchover is a risk, so there is none by default.",
						BONDING),
				SettingSpec.of("primary-reselect", ValueType.word("always", "better", "failure", "0", "1", "2"), "When to switch back to the primary link after it recovers.", BONDING),
				SettingSpec.of("arp-interval", BOND_DELAY, "The ARP monitoring interval, in whole milliseconds. An alternative to miimon.", BONDING),
				SettingSpec.of("arp-ip-target", ValueType.IP, "The ARP monitoring targets; at most 16 addresses.", BONDING).many(),
				SettingSpec.of("arp-validate", ValueType.word("none", "active", "backup", "all", "0", "1", "2", "3"), "Which links' ARP replies are validated.", BONDING),
				SettingSpec.of("lacp-rate", ValueType.word("slow", "fast", "0", "1"), "The LACPDU rate to request in mode 802.3ad: every 30 s or every second.", BONDING),
				SettingSpec.of("ad-select", ValueType.word("stable", "bandwidth", "count", "0", "1", "2"), "How the aggregator is chosen in mode 802.3ad.", BONDING),
				SettingSpec.of("xmit-hash-policy", ValueType.word("layer2", "layer2+3", "layer3+4", "0", "1", "2"), "How packets are distributed across links in modes balance-xor and 802.3ad.", BONDING),
				SettingSpec.of("fail-over-mac", ValueType.word("none", "active", "follow", "0", "1", "2"), "How the MAC address is handled on failover in mode active-backup.", BONDING),
				SettingSpec.of("num-grat-arp", ValueType.number(0, 255), "The number of gratuitous ARPs to send after a failover.", BONDING),
				SettingSpec.of("num-unsol-na", ValueType.number(0, 255), "The number of unsolicited IPv6 neighbor advertisements to send after a failover.", BONDING),
				SettingSpec.of("resend-igmp", ValueType.number(0, 255), "The number of IGMP membership reports to send after a failover.", BONDING),
				SettingSpec.of("as-written", ValueType.FLAG, "Whether BONDING_OPTS holds only the parameters of this block, in their order. "
						+ "The driver's defaults then apply to the rest: balance-rr, and no link monitoring.", BONDING).orElse("no"),
				LEAVE_OUT, FILE_SUFFIX);
	}

	private static List<SettingSpec> nic() {
		return List.of(
				SettingSpec.of("card", ValueType.TEXT, "A name for the card that the NIC is on. A bond should pair an onboard NIC with one on an add-in card.", CABLING),
				SettingSpec.of("speed", ValueType.word("10", "100", "1000", "2500", "5000", "10000", "25000", "40000", "100000"), "Speed in Mbit/s.", CABLING),
				SettingSpec.of("ethtool", ValueType.TEXT, "Options for ethtool(8) when the NIC is started, as in \"speed 1000 duplex full autoneg on\".", "ifcfg ETHTOOL_OPTS; " + INITSCRIPTS),
				SettingSpec.of("as-written", ValueType.FLAG, "Whether HWADDR keeps the case that the MAC address has in the design.", INITSCRIPTS).orElse("no"),
				LEAVE_OUT, FILE_SUFFIX);
	}

	private static List<SettingSpec> networkSwitch() {
		return List.of(
				SettingSpec.of("model", ValueType.TEXT, "Make and model.", CABLING),
				SettingSpec.of("ports", ValueType.number(1, 4096), "The number of ports.", CABLING),
				SettingSpec.of("stp", ValueType.FLAG, "Whether the Spanning Tree Protocol is enabled. It must be off on cluster ports and on for uplinks.",
						CABLING),
				SettingSpec.of("boot-time", ValueType.seconds(1, 3600), "How long the switch takes to forward packets after a restart. Its links come up earlier.", CABLING),
				SettingSpec.of("managed", ValueType.FLAG, "Whether it is a managed switch.", CABLING));
	}

	private static List<SettingSpec> switchPort() {
		return List.of(
				SettingSpec.of("stp", ValueType.FLAG, "Whether the Spanning Tree Protocol is on for this port.", CABLING),
				SettingSpec.of("vlans", ValueType.number(1, 4094), "The VLANs of this port.", CABLING).many(),
				SettingSpec.of("description", ValueType.TEXT, "What the port is for.", CABLING));
	}

	private static List<SettingSpec> pdu() {
		return List.of(
				SettingSpec.of("model", ValueType.TEXT, "Make and model.", CABLING),
				SettingSpec.of("outlets", ValueType.number(1, 512), "The number of outlets.", CABLING));
	}

	private static List<SettingSpec> node() {
		return List.of(
				SshHop.setting(),
				SettingSpec.of("uname", ValueType.TEXT, "The output of uname -n, if it differs from the node's name in the cluster.", "cman(5)"),
				SettingSpec.of("aliases", ValueType.TEXT, "Extra /etc/hosts names for the node's address on the cluster network.", "hosts(5)").many(),
				SettingSpec.of("ring1-name", ValueType.TEXT, "The node's name on the second ring (altname). The default comes from the network with the role ring1.", "cman(5)"),
				SettingSpec.of("model", ValueType.TEXT, "Make and model.", CABLING),
				SettingSpec.of("hypervisor", ValueType.HOST,
						"The host that this virtual machine runs on. Nodes on the same one fail together.", CABLING),
				SettingSpec.of("rack", ValueType.TEXT, "The rack location.", CABLING));
	}

	private static List<SettingSpec> firewall() {
		return List.of(
				SettingSpec.of("manage", ValueType.FLAG, "Whether the cluster's ports are opened in /etc/sysconfig/iptables.", "iptables-restore(8)").orElse("yes"),
				nfsPort("mountd-port", "The port of rpc.mountd", "892"),
				nfsPort("statd-port", "The port of rpc.statd", "662"),
				nfsPort("lockd-tcpport", "The TCP port of lockd", "32803"),
				nfsPort("lockd-udpport", "The UDP port of lockd", "32769"),
				SettingSpec.of(Firewall.SSH_CLIENTS, ValueType.SUBNET, "The only subnets or addresses to which the generated rules open SSH. The node's own zones and rules may still admit others.", "Clusterwright").many(),
				SettingSpec.of("allow-tcp", ValueType.PORTS, "Extra TCP ports or ranges (5900-5999) to open to everyone, on every node.", "iptables-restore(8)").many(),
				SettingSpec.of("allow-udp", ValueType.PORTS, "Extra UDP ports or ranges to open to everyone, on every node.", "iptables-restore(8)").many());
	}

	private static SettingSpec nfsPort(String key, String what, String usual) {
		return SettingSpec.of(key, ValueType.number(1, 65_535), what + ". It is set in /etc/sysconfig/nfs and opened for NFS services.", "EL6 /etc/sysconfig/nfs")
				.orElse(usual);
	}
}

package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.connections.HostsLookup;
import org.clusterwright.model.connections.PeerPorts;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Firewall.Protocol;
import org.clusterwright.model.effective.NodeSenders.Sender;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;

/** The ports of corosync, pcsd, dlm and live migration. A quorum device needs none here: the nodes connect to it. */
final class DaemonPorts {
	private static final PortRange PCSD = new PortRange(2224, 2224);
	private static final PortRange DLM = new PortRange(21_064, 21_064);
	private static final int MOST_LINKS = 8;
	private static final Map<String, String> OWNERS = Map.of("22", "sshd", "111", "rpcbind", "2224", "pcsd", "3121", "pacemaker-remoted", "5403-5412", "corosync",
			"16514", "libvirtd", "21064", "dlm", "49152-49215", "live migration");

	private DaemonPorts() {
	}

	static List<Opening> openings(EffectiveCluster cluster) {
		List<EffectiveNetwork> links = new Totem(cluster).links();
		PeerPorts found = new PeerPorts(cluster);
		ConfigElement corosync = CorosyncTree.of(cluster);
		List<Sender> bound = new ArrayList<>();
		for (int link = 0; link < links.size(); link++) {
			Effective<PortRange> ports = ports(cluster, corosync, link);
			EffectiveNetwork network = links.get(link);
			// Only DNS may know what a name stands for. A backup link over the LAN shares its subnet with every workstation.
			boolean isOverLan = link > 0 && cluster.networks().gateway(network).isPresent();
			bound.add(names(corosync, link).stream().anyMatch(name -> addresses(cluster, name).isEmpty()) ? Sender.UNKNOWN : Sender.BOUND);
			List<Effective<String>> sources = isOverLan ? Firewall.nodeAddresses(cluster, network) : cluster.firewall().senders().on(network, bound.get(link));
			sources.forEach(s -> found.add(new Opening("corosync", Protocol.UDP, Optional.of(ports), Optional.of(s), ports.origin())));
		}
		// A design without networks opens nothing between its nodes.
		List<List<Effective<Address>>> ends = IntStream.range(0, MOST_LINKS)
				.mapToObj(link -> links.isEmpty() ? List.<Effective<Address>>of() : ends(cluster, corosync, link)).toList();
		for (int link = 0; link < MOST_LINKS; link++) {
			if (!ends.get(link).isEmpty()) {
				found.admit("corosync", Protocol.UDP, ports(cluster, corosync, link), ends.get(link));
			}
		}
		// pcs connects to the node names.
		Stream.concat(links.stream().limit(1), cluster.hostNames().hostNetworks().stream()).distinct()
				.forEach(network -> found.open("pcsd", Protocol.TCP, PCSD, network, Sender.UNBOUND));
		if (Locking.isNeeded(cluster)) {
			// dlm takes its addresses from corosync.
			links.stream().limit(1).forEach(network -> found.open("dlm", Protocol.TCP, DLM, network, bound.getFirst()));
			found.admit("dlm", Protocol.TCP, DLM, ends.getFirst());
			if (links.size() > 1 || Locking.usesSctp(cluster)) {
				links.forEach(network -> found.open("dlm", Protocol.SCTP, DLM, network, bound.get(links.indexOf(network))));
				ends.forEach(addresses -> found.admit("dlm", Protocol.SCTP, DLM, addresses));
			}
		}
		if (found.openMigration()) {
			MigrationTargets.admit(cluster, found);
		}
		return found.all();
	}

	/** The nodes' addresses on a link of the finished corosync.conf. */
	private static List<Effective<Address>> ends(EffectiveCluster cluster, ConfigElement corosync, int link) {
		return names(corosync, link).stream().flatMap(name -> addresses(cluster, name).stream()).toList();
	}

	private static List<Effective<String>> names(ConfigElement corosync, int link) {
		String key = "ring" + link + "_addr";
		return corosync.children("nodelist").stream().flatMap(list -> list.children("node").stream())
				.map(node -> node.attributes().get(key)).filter(Objects::nonNull).toList();
	}

	/** DNS may have a name that /etc/hosts lacks, and then the design says what it stands for. */
	private static List<Effective<Address>> addresses(EffectiveCluster cluster, Effective<String> name) {
		List<Effective<Address>> found = HostsLookup.of(cluster).onAny(name);
		return found.isEmpty() ? cluster.addressOwners().of(name.value()).map(owner -> name.map(text -> owner.address())).stream().toList() : found;
	}

	/** A link without a port of its own counts up from 5405, whatever link 0 has. The old transports also send from the port below. */
	private static Effective<PortRange> ports(EffectiveCluster cluster, ConfigElement corosync, int link) {
		int below = new Totem(cluster).isKnet() ? 0 : 1;
		int usual = (int) cluster.catalog().defaultNumber("totem", "port") + link;
		return configuredPort(corosync, link).orElseGet(() -> Effective.byDefault(usual, cluster.design(), "corosync.conf(5)"))
				.map(p -> new PortRange(p - below, p));
	}

	static Optional<Effective<Integer>> configuredPort(ConfigElement corosync, int link) {
		return corosync.child("totem").stream().flatMap(t -> t.children("interface").stream())
				.filter(i -> i.value("linknumber").or(() -> i.value("ringnumber")).orElse("0").equals(String.valueOf(link))).map(i -> i.attributes().get("mcastport"))
				.filter(p -> p != null && p.value().matches("[1-9][0-9]{0,4}") && ValueType.PORTS.accepts(p.value())).map(p -> p.map(Integer::valueOf)).findFirst();
	}

	static Optional<String> owner(int port) {
		return OWNERS.keySet().stream().map(PortRange::parse).filter(r -> r.first() <= port && port <= r.last()).findFirst().map(r -> OWNERS.get(r.toString()));
	}
}

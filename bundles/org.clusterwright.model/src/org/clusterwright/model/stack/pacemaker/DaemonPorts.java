package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Firewall.Protocol;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.PortRange;

/** The ports of corosync, pcsd and dlm. A quorum device needs none here: the nodes connect to it. */
final class DaemonPorts {
	private static final int PCSD = 2224;
	private static final int DLM = 21_064;
	private static final int MOST_LINKS = 8;
	private static final Map<String, String> OWNERS = Map.of("22", "sshd", "111", "rpcbind", "2224", "pcsd", "3121", "pacemaker-remoted", "5403-5412", "corosync",
			"16514", "libvirtd", "21064", "dlm", "49152-49215", "live migration");

	private DaemonPorts() {
	}

	static List<Opening> openings(EffectiveCluster cluster) {
		List<EffectiveNetwork> links = new Totem(cluster).links();
		List<Opening> found = new ArrayList<>();
		for (int link = 0; link < links.size(); link++) {
			Effective<PortRange> ports = corosync(cluster, link);
			EffectiveNetwork network = links.get(link);
			// A backup link over the LAN shares its subnet with every workstation.
			List<Effective<String>> sources = link > 0 && cluster.networks().gateway(network).isPresent() ? Firewall.nodeAddresses(cluster, network)
					: cluster.subnets().all(network, IpVersion.V4).stream().map(s -> s.<String>map(String::valueOf)).toList();
			sources.forEach(s -> found.add(new Opening("corosync", Protocol.UDP, Optional.of(ports), Optional.of(s), ports.origin())));
		}
		if (!links.isEmpty() && ConfigFile.COROSYNC.block(cluster.design()).isPresent()) {
			IntStream.range(1, MOST_LINKS).forEach(link -> openConfiguredLink(cluster, link, found));
		}
		// pcs connects to the node names.
		open(cluster, "pcsd", Protocol.TCP, PCSD, Stream.concat(links.stream().limit(1), cluster.hostNames().hostNetworks().stream()).distinct(), found);
		if (Locking.isNeeded(cluster)) {
			open(cluster, "dlm", Protocol.TCP, DLM, links.stream().limit(1), found);
			if (links.size() > 1 || Locking.usesSctp(cluster)) {
				open(cluster, "dlm", Protocol.SCTP, DLM, links.stream(), found);
			}
		}
		return found;
	}

	private static void openConfiguredLink(EffectiveCluster cluster, int link, List<Opening> found) {
		Optional<EffectiveNetwork> open = new Totem(cluster).links().stream().skip(link).findFirst();
		CorosyncTree.of(cluster).all().map(node -> node.attributes().get("ring" + link + "_addr"))
				.filter(Objects::nonNull).forEach(peer -> AddressOwners.address(peer.value())
						.or(() -> cluster.addressOwners().of(peer.value()).map(AddressOwners.Owner::address))
						.filter(address -> open.flatMap(network -> cluster.subnets().containing(network, address)).isEmpty())
						.ifPresent(address -> found.add(new Opening("corosync", Protocol.UDP,
								Optional.of(corosync(cluster, link)), Optional.of(peer.map(name -> address.toString())),
								peer.origin()))));
	}

	/** knet counts up from the port of link 0; the old transports also send from the port below. */
	private static Effective<PortRange> corosync(EffectiveCluster cluster, int link) {
		int below = new Totem(cluster).isKnet() ? 0 : 1;
		return configuredPort(cluster, link).orElseGet(() -> cluster.quorum().port().map(p -> p.intValue() + link)).map(p -> new PortRange(p - below, p));
	}

	private static Optional<Effective<Integer>> configuredPort(EffectiveCluster cluster, int link) {
		return ConfigFile.COROSYNC.block(cluster.design()).flatMap(b -> CorosyncTree.of(cluster).child("totem")).stream().flatMap(t -> t.children("interface").stream())
				.filter(i -> i.value("linknumber").or(() -> i.value("ringnumber")).orElse("0").equals(String.valueOf(link))).map(i -> i.attributes().get("mcastport"))
				.filter(p -> p != null && p.value().matches("[1-9][0-9]{1,4}") && ValueType.PORTS.accepts(p.value())).map(p -> p.map(Integer::valueOf)).findFirst();
	}

	private static void open(EffectiveCluster cluster, String purpose, Protocol protocol, int port, Stream<EffectiveNetwork> networks, List<Opening> found) {
		networks.forEach(n -> found.addAll(Firewall.openings(cluster, purpose, protocol, new PortRange(port, port), n)));
	}

	static Optional<String> owner(int port) {
		return OWNERS.keySet().stream().map(PortRange::parse).filter(r -> r.first() <= port && port <= r.last()).findFirst().map(r -> OWNERS.get(r.toString()));
	}
}

package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Firewall.Protocol;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;

/** The ports of DRBD. Each end of a connection listens on its own port, and calls the other from its own address. */
final class ReplicationOpenings {
	private record Pair(Node listener, Node caller) {
	}

	/** The ports that are called from one address. */
	private record Calls(Effective<Address> source, SortedSet<Integer> ports) {
	}

	private final EffectiveCluster cluster;
	private final Map<Pair, Map<Address, Calls>> calls = new HashMap<>();
	private final Map<Integer, Origin> portOrigins = new HashMap<>();

	ReplicationOpenings(EffectiveCluster cluster) {
		this.cluster = cluster;
		for (ReplicatedResource resource : cluster.replication().resources()) {
			connect(resource.hosts());
			DrbdRaw.paths(resource).forEach(this::connect);
		}
	}

	private void connect(List<ReplicaHost> ends) {
		for (ReplicaHost listener : ends) {
			int port = listener.port().value().intValue();
			portOrigins.putIfAbsent(port, listener.port().origin());
			for (ReplicaHost caller : ends) {
				if (caller.node() != listener.node() && caller.address().isPresent()) {
					Effective<Address> source = caller.address().get();
					calls.computeIfAbsent(new Pair(listener.node().design(), caller.node().design()),
							_ -> new LinkedHashMap<>())
							.computeIfAbsent(source.value(), _ -> new Calls(source, new TreeSet<>()))
							.ports().add(port);
				}
			}
		}
	}

	/** In the order of the nodes that call. A design without networks opens nothing between its nodes. */
	List<Opening> of(EffectiveNode node) {
		Optional<EffectiveNetwork> usual = cluster.networks().replicationNetwork();
		List<Opening> found = new ArrayList<>();
		if (usual.isEmpty()) {
			return found;
		}
		for (EffectiveNode peer : cluster.nodes()) {
			for (Calls from : calls.getOrDefault(new Pair(node.design(), peer.design()), Map.of()).values()) {
				boolean isUsual = cluster.networks().addresses(peer, usual.get()).contains(from.source());
				for (PortRange range : PortRange.of(from.ports())) {
					Effective<PortRange> ports = new Effective<>(range, portOrigins.get(range.first()));
					found.add(new Opening(Firewall.DRBD, Protocol.TCP, Optional.of(ports),
							Optional.of(from.source().map(String::valueOf)),
							isUsual ? usual.get().name().origin() : from.source().origin()));
				}
			}
		}
		return found;
	}
}

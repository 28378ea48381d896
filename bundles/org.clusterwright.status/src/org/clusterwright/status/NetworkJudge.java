package org.clusterwright.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.PlannedCluster.Network;
import org.clusterwright.status.PlannedCluster.Node;

/** Judges whether the interfaces of the design's networks have a link where no bond tells of it, and says what nobody can judge here. */
final class NetworkJudge {
	private final ClusterStatus status;
	private final Judgements found;

	NetworkJudge(ClusterStatus status, Judgements found) {
		this.status = status;
		this.found = found;
	}

	void judge() {
		List<NodeState> asked = status.nodes().stream().filter(n -> n.answers() && n.facts().knows(Probe.KERNEL)).toList();
		for (NodeState state : asked) {
			List<Network> networks = status.design().node(state.name()).map(Node::networks).orElse(List.of());
			networks.stream().filter(n -> state.facts().bonds().stream().noneMatch(b -> b.name().equals(n.link()))).forEach(n -> judge(state, n));
		}
		List<String> unchecked = unchecked(asked);
		if (!unchecked.isEmpty()) {
			found.add(Concern.UNCHECKED, Thing.CLUSTER, status.design().name(), Optional.empty(), "things", String.join(", ", unchecked));
		}
	}

	private void judge(NodeState state, Network network) {
		Optional<String> down = network.devices().stream().filter(d -> !state.facts().carriers().getOrDefault(d, true)).findFirst();
		boolean bond = status.design().nodes().stream().flatMap(n -> n.bonds().stream()).anyMatch(b -> b.name().equals(network.link()));
		down.ifPresent(d -> found.add(Concern.NETWORK_DOWN, bond ? Thing.BOND : Thing.LINK, network.link(), Optional.of(state.name()), "link", d, "network", network.label()));
	}

	/** A practice cluster has no bonds and disks like those of the design: that nothing is said of them does not mean that they are well. */
	private List<String> unchecked(List<NodeState> asked) {
		List<String> things = new ArrayList<>();
		if (status.isPractice() && !asked.isEmpty()) {
			if (status.design().nodes().stream().anyMatch(n -> !n.bonds().isEmpty()) && asked.stream().anyMatch(n -> n.facts().bonds().isEmpty())) {
				things.add("failover within bonds");
			}
			if (!status.design().replicas().isEmpty() && asked.stream().anyMatch(n -> n.facts().replicas().isEmpty())) {
				things.add("DRBD");
			}
			if (status.design().nodes().stream().anyMatch(n -> !n.mounts().isEmpty())) {
				things.add("GFS2 mounts");
			}
		}
		return things;
	}
}

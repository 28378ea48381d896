package org.clusterwright.model.failure;

import java.util.List;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;

/** What the finished files say about corosync's links and DRBD's connections, and predictions cannot follow. */
record UnknownPaths(List<String> links, List<ReplicatedResource> replicas) {
	private static final List<String> DECISIVE = List.of("fencing", "fence-peer", "quorum", "on-no-quorum",
			"on-io-error");

	static UnknownPaths of(EffectiveCluster cluster) {
		Replication drbd = cluster.replication();
		return cluster.theme(UnknownPaths.class, () -> new UnknownPaths(
				Wiring.of(cluster).rings().isEmpty() ? List.of() : Wiring.of(cluster).corosync.unplaced(),
				drbd.resources().stream()
						.filter(one -> DECISIVE.stream().anyMatch(option -> drbd.isUneven(one, option))).toList()));
	}

	boolean isEmpty() {
		return links.isEmpty() && replicas.isEmpty();
	}

	Prediction limit(Rack rack, Prediction played) {
		if (!links.isEmpty() && !rack.has(Part.Kind.HEARTBEAT) && rack.partitions().size() > 1) {
			return played.doubted("Corosync has another link, at " + links.getFirst()
					+ ", which may keep the nodes together. Add its network to the design.");
		}
		return played.replicas().stream()
				.filter(one -> replicas.contains(one.resource()) && one.state() != Replica.State.CONNECTED).findFirst()
				.map(one -> played.doubted("Raw text gives the hosts of DRBD resource " + one.resource().name().value()
						+ " different options.")).orElse(played);
	}
}

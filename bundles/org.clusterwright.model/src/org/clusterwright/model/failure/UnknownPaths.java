package org.clusterwright.model.failure;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.effective.DrbdRaw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.stack.Stacks;

/**
 * What is not known about corosync's links and DRBD's connections, as sentences.
 *
 * @param links why a split may be none, or come with another network
 * @param replication why the loss of any network may cut a DRBD resource, with whatever follows
 */
record UnknownPaths(EffectiveCluster cluster, Optional<String> links, Optional<String> replication,
		List<ReplicatedResource> uneven) {
	private static final List<String> DECISIVE = List.of("fencing", "fence-peer", "quorum", "on-no-quorum",
			"on-io-error");

	static UnknownPaths of(EffectiveCluster cluster) {
		Replication drbd = cluster.replication();
		return cluster.theme(UnknownPaths.class, () -> new UnknownPaths(cluster, links(cluster), replication(cluster),
				drbd.resources().stream()
						.filter(one -> DECISIVE.stream().anyMatch(option -> drbd.isUneven(one, option))).toList()));
	}

	private static Optional<String> links(EffectiveCluster cluster) {
		if (isRaw(cluster)) {
			return Optional.of("corosync.conf is raw text, so its links and votes are not checked.");
		}
		if (cluster.lacks(Unimported.TOTEM)) {
			return Optional.of(Unimported.TOTEM.advice() + ".");
		}
		return cluster.lacks(Unimported.COROSYNC_CONF) ? Optional.of(Unimported.COROSYNC_CONF.advice() + ".")
				: Wiring.of(cluster).corosync.unplaced().stream().findFirst().map(host -> "Corosync has a link at "
						+ host + ", which may keep the nodes together. Add its network to the design.");
	}

	private static boolean isRaw(EffectiveCluster cluster) {
		return WholeTexts.of(cluster, Optional.empty()).containsKey("/etc/corosync/corosync.conf");
	}

	private static Optional<String> replication(EffectiveCluster cluster) {
		return cluster.lacks(Unimported.DRBD_COMMON) ? Optional.of(Unimported.DRBD_COMMON.advice() + ".")
				: undescribedDrbd(cluster).map(name -> "DRBD resource " + name
						+ " may replicate over this network. Its addresses are raw text, or were not read.");
	}

	/** The first DRBD resource that the CIB runs and the design does not describe. */
	static Optional<String> undescribedDrbd(EffectiveCluster cluster) {
		List<String> described = cluster.replication().resources().stream()
				.filter(one -> DrbdRaw.hiddenAddresses(one).isEmpty()).map(one -> one.name().value()).toList();
		return Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
				.flatMap(resource -> resource.parameter("drbd_resource").stream())
				.filter(name -> !described.contains(name)).findFirst();
	}

	boolean isEmpty() {
		return links.isEmpty() && replication.isEmpty() && uneven.isEmpty();
	}

	Prediction limit(Rack rack, Prediction played) {
		boolean isCut = !isEmpty() && isCut(rack);
		if (links.isPresent() && (isRaw(cluster) ? isCut || played.lostAt().isPresent()
				: (isCut || cluster.lacks(Unimported.COROSYNC_CONF)) && rack.partitions().size() > 1)) {
			return played.unknownFrom(Step.Topic.QUORUM, links.get());
		} else if (replication.isPresent() && isCut && played.lostAt().isEmpty()) {
			return played.verdict() == Verdict.OUTAGE ? played.doubted(replication.get())
					: played.unknownFrom(Step.Topic.QUORUM, replication.get());
		}
		return played.replicas().stream()
				.filter(one -> uneven.contains(one.resource()) && one.state() != Replica.State.CONNECTED).findFirst()
				.map(one -> played.doubted("Raw text gives the hosts of DRBD resource " + one.resource().name().value()
						+ " different options.")).orElse(played);
	}

	/** Whether any network no longer joins all running nodes. */
	private boolean isCut(Rack rack) {
		List<EffectiveNode> running = cluster.nodes().stream().filter(rack::isRunning).toList();
		return cluster.networks().all().stream().anyMatch(network -> running.stream().skip(1)
				.anyMatch(node -> !rack.reaches(running.getFirst(), node, network)));
	}
}

package org.clusterwright.model.failure;

import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.effective.EffectiveCluster;

/** Where fencing was not imported or is raw text, nothing tells what follows the loss of a node. */
record UnknownFencing(Optional<String> missing) {
	/** Once the design fences a node, the file was merged in or its content written by hand. */
	static UnknownFencing of(EffectiveCluster cluster) {
		return cluster.theme(UnknownFencing.class, () -> new UnknownFencing(Stream
				.of(Unimported.CIB, Unimported.CLUSTER_CONF).filter(cluster::lacks)
				.filter(part -> cluster.nodes().stream().allMatch(node -> cluster.fencing().methods(node).isEmpty()
						&& !cluster.stack().hasConfiguredFencing(cluster, node))).findFirst().map(Unimported::advice)
				.or(() -> cluster.nodes().stream().filter(cluster.stack()::hasRawFencing).findFirst()
						.map(node -> "The fence methods of " + node.name().value() + " are raw text"))));
	}

	/** Ends a prediction at the new membership. What nodes do without quorum is in the missing file, too. */
	Prediction limit(Prediction played) {
		if (missing.isEmpty() || played.rack().partitions().isEmpty()
				|| played.lostAt().isEmpty() && played.fences().isEmpty()) {
			return played;
		}
		return played.unknownFrom(Step.Topic.FENCING, missing.get() + ".");
	}
}

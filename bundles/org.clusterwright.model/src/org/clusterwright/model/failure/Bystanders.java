package org.clusterwright.model.failure;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.StandIn;

/**
 * Tells when a failed part of one node cannot make the failure of a part of another node any worse. That holds for
 * most pairs in a large cluster, and they need not be played through.
 */
final class Bystanders {
	private final EffectiveCluster cluster;
	private final Rack healthy;
	private final Map<Part, Boolean> harmless = new HashMap<>();
	/** Whether the fence calls of each node touch no other node's BMC or power supplies. */
	private final boolean wiredRight;

	Bystanders(EffectiveCluster cluster, Rack healthy) {
		this.cluster = cluster;
		this.healthy = healthy;
		wiredRight = cluster.nodes().stream().allMatch(node -> Attempt.methods(cluster, node).stream()
				.flatMap(method -> method.calls().stream()).map(call -> FencePath.of(cluster, call))
				.allMatch(path -> path.node().orElse(node) == node
						&& path.supplies().stream().allMatch(supply -> StandIn.is(supply)
								|| supply.eContainer() == node.design())
						&& path.device().filter(d -> d instanceof Bmc && d.eContainer() != node.design()).isEmpty()));
	}

	/** {@code victims} are the nodes that anyone tries to fence if the other part fails alone. */
	boolean isBystander(Part part, Part other, Set<EffectiveNode> victims) {
		// A second failed drive is played through twice, which can leave its outcome open.
		if (part.node().isEmpty() || other.node().isEmpty() || part.node().get() == other.node().get()
				|| other.kind() == Part.Kind.RAID_MEMBER) {
			return false;
		}
		return switch (part.kind()) {
			// With all switches up, it does not matter which link a node uses.
			case NIC, CARD -> isHarmless(part);
			case SUPPLY, BMC -> wiredRight && !victims.contains(part.node().get()) && isHarmless(part);
			default -> false;
		};
	}

	private boolean isHarmless(Part part) {
		return harmless.computeIfAbsent(part, _ -> {
			Rack rack = Rack.of(cluster, List.of(part));
			EffectiveNode node = part.node().orElseThrow();
			return rack.isRunning(node) && cluster.networks().all().stream()
					.allMatch(network -> rack.isAttached(node, network) == healthy.isAttached(node, network));
		});
	}
}

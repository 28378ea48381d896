package org.clusterwright.core.whatif;

import java.util.List;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** What usually helps against a failure that is not survived, and the element of the design where that is done. */
record FailureAdvice(String text, EObject element) {
	/** False for hardware that the design only assumes, and for a whole network that only clients use. */
	static boolean canHelp(EffectiveCluster cluster, Matrix.Row row) {
		Part part = row.cases().getFirst().getFirst();
		if (part.design() == cluster.design()) {
			return false;
		}
		return part.kind() != Part.Kind.NETWORK || row.cells().verdict() != Verdict.OUTAGE
				|| Predictions.of(cluster).failure(List.of(part)).lostAt().isPresent();
	}

	static FailureAdvice of(EffectiveCluster cluster, Matrix.Row row) {
		Part part = row.cases().getFirst().getFirst();
		EffectiveNode node = part.node().orElse(cluster.nodes().getFirst());
		EObject fencing = cluster.fencing().allMethods(node).stream().findFirst()
				.<EObject>map(EffectiveFenceMethod::design).filter(e -> EcoreUtil.isAncestor(cluster.design(), e))
				.orElse(node.design());
		if (part.design() == cluster.design()) {
			return new FailureAdvice(part.kind() == Part.Kind.PDU ? "Add the PDUs and the nodes' power supplies."
					: "Add the switches, and say where each NIC is plugged in.", node.design());
		}
		// Power is cabled in the node's form. What the design only implies has no form of its own.
		boolean hasForm = part.kind() != Part.Kind.PDU && EcoreUtil.isAncestor(cluster.design(), part.design());
		EObject element = hasForm ? part.design() : node.design();
		Cells cells = row.cells();
		if (cells.verdict() == Verdict.UNKNOWN) {
			return new FailureAdvice(row.summary(), element);
		}
		if (cells.verdict() == Verdict.RACE) {
			return new FailureAdvice("Delay the fencing of one node.", fencing);
		}
		Prediction prediction = Predictions.of(cluster).failure(List.of(part));
		if (part.node().isPresent() && prediction.fences().stream().anyMatch(f -> f.result() != Fence.Result.FENCED)) {
			return new FailureAdvice("Add a fence device that still works then, such as a PDU or SBD.", fencing);
		}
		return new FailureAdvice(byPart(part, prediction), element);
	}

	private static String byPart(Part part, Prediction prediction) {
		boolean splits = prediction.lostAt().isPresent();
		boolean unreachable = prediction.services().stream().anyMatch(fate -> fate.kind() == Fate.Kind.UNREACHABLE);
		return switch (part.kind()) {
			case PDU, SUPPLY -> "Feed each node from two PDUs.";
			case SWITCH, STACK, UPLINK -> "Spread each bond over two independent switches.";
			case HYPERVISOR -> "Keep nodes and their fence devices on separate hypervisors.";
			case NETWORK -> splits ? "Give corosync a second link on another network."
					: "No failover helps; keep its switches redundant.";
			case NODE_NETWORK -> unreachable ? "Monitor the link, so that services move away." : prediction.summary();
			case NIC, CABLE, CARD -> "Bond two NICs on separate cards.";
			case DISK, RAID_MEMBER -> "Keep a second copy, with RAID or DRBD.";
			case NODE, POWER, HEARTBEAT, BMC, QUORUM_DEVICE, REMOTE_NODE -> prediction.summary()
					+ (prediction.quorate().isEmpty() ? " Add a node or a quorum device."
							: " Check its fencing, and where its services may run.");
		};
	}
}

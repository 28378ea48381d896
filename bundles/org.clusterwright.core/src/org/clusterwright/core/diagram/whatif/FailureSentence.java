package org.clusterwright.core.diagram.whatif;

import java.util.List;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.text.WordList;

/** Says in one short sentence what fails, and what comes of it. */
final class FailureSentence {
	private static final int MOST_NAMES = 3;

	private FailureSentence() {
	}

	static String of(EffectiveCluster cluster, Matrix.Row row) {
		Part part = row.cases().getFirst().getFirst();
		Verdict verdict = row.cells().verdict();
		if (part.design() == cluster.design() && verdict == Verdict.UNKNOWN) {
			return part.kind() == Part.Kind.PDU
					? "The design does not say what powers the nodes, so a PDU's failure cannot be predicted."
					: "The design has no switches, so a switch's failure cannot be predicted.";
		}
		Prediction prediction = Predictions.of(cluster).failure(List.of(part));
		String effect = switch (verdict) {
			case RACE -> "the nodes race to fence each other";
			case OUTAGE -> outage(prediction, row.cases().size() == 1);
			case BLOCKED -> prediction.fences().stream().anyMatch(fence -> fence.result() != Fence.Result.FENCED)
					? "a node cannot be fenced, and an administrator must step in"
					: "the cluster waits for an administrator";
			case DATA_AT_RISK -> "data is at risk";
			default -> "the design says too little to predict the outcome";
		};
		return "If " + row.title() + ", " + effect + ".";
	}

	/** @param isOnlyCase false if the row stands for other failures too, which may hit other services */
	private static String outage(Prediction prediction, boolean isOnlyCase) {
		List<Fate> lost = prediction.services().stream().filter(fate -> fate.kind().compareTo(Fate.Kind.MOVED) > 0)
				.toList();
		if (lost.isEmpty()) {
			return prediction.quorate().isEmpty() ? "the cluster loses quorum" : "a service stays down";
		}
		boolean isOne = !isOnlyCase || lost.size() == 1;
		String names = isOnlyCase ? names(lost) : "a service";
		if (lost.stream().anyMatch(fate -> fate.kind() == Fate.Kind.UNREACHABLE)) {
			return "clients cannot reach " + names;
		}
		return names + (isOne ? " stays down" : " stay down");
	}

	private static String names(List<Fate> lost) {
		if (lost.size() == 1) {
			return (lost.getFirst().service().isVm() ? "the guest " : "the service ") + lost.getFirst().name();
		}
		return lost.size() > MOST_NAMES ? lost.size() + " services"
				: WordList.of(lost.stream().map(Fate::name).toList());
	}
}

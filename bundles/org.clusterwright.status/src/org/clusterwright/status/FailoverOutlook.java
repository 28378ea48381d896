package org.clusterwright.status;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The answer to one question: if a node died now, would its services come back?
 *
 * @param reasons why the answer is not yes, those for no first
 * @param notes   the limits of a yes, as sentences
 * @param nodes   the answer for the death of each node that is in the cluster, in the design's order
 * @param gaps    the first of the notes, for which there are warnings
 * @param exception the most important limit of a yes, as a clause that follows "but"
 */
public record FailoverOutlook(List<Reason> reasons, List<String> notes, Map<String, Reply> nodes,
		List<String> gaps, Optional<String> exception) {
	public static final String QUESTION = "If a node died now, would its services come back?";

	/** The worst comes first. */
	public enum Reply {
		NO, UNKNOWN, YES;

		public String id() {
			return name().toLowerCase(Locale.ROOT);
		}
	}

	/**
	 * @param nodes those whose death it is about; empty for all
	 * @param says  what would happen and why, as a sentence
	 * @param look  what to do, as a sentence
	 * @param actions those that {@code look} names
	 * @param words what stands for each placeholder in the obstacle's texts
	 */
	public record Reason(FailoverObstacle obstacle, List<String> nodes, String says, String look,
			List<AdvisedAction> actions, Map<String, String> words) {
		/** With these actions after its advice. */
		Reason advising(List<AdvisedAction> advised) {
			return new Reason(obstacle, nodes, says, AdvisedAction.appended(look, advised), advised, words);
		}

		public Reply reply() {
			return obstacle.reply();
		}
	}

	public FailoverOutlook {
		reasons = reasons.stream().sorted(Comparator.comparing(Reason::reply)).toList();
		notes = reasons.isEmpty() ? List.copyOf(notes) : List.of();
		gaps = reasons.isEmpty() ? List.copyOf(gaps) : List.of();
		exception = reasons.isEmpty() ? exception : Optional.empty();
	}

	public Reply reply() {
		return reasons.isEmpty() ? Reply.YES : reasons.getFirst().reply();
	}

	/** The question and its answer. */
	public String headline() {
		return QUESTION + " " + switch (reply()) {
			case YES -> "Yes.";
			case NO -> "No.";
			case UNKNOWN -> "Unknown.";
		};
	}
}

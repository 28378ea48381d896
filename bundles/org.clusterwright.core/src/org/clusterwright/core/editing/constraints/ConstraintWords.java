package org.clusterwright.core.editing.constraints;

import java.util.List;

import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.text.WordList;

/** The sentences that the table, the dialog and the diagram share. They name resources in the order that pcs does. */
public final class ConstraintWords {
	private static final String START = "start ";

	private ConstraintWords() {
	}

	/** @param steps each is an action and a resource, such as {@code promote db} */
	public static String order(List<String> steps) {
		return String.join(", then ", withoutStarts(steps));
	}

	public static String serial(List<String> steps) {
		return WordList.of(withoutStarts(steps)) + " start and stop one at a time";
	}

	/** Beside another action, "start" has to be said: "stop db, then app" would stop both. */
	private static List<String> withoutStarts(List<String> steps) {
		return steps.stream().allMatch(step -> step.startsWith(START))
				? steps.stream().map(step -> step.substring(START.length())).toList() : steps;
	}

	public static String colocation(String dependent, String primary, int score) {
		if (Math.abs(score) >= Scores.INFINITY) {
			return (score < 0 ? "%s must not run with %s" : "%s must run with %s").formatted(dependent, primary);
		}
		return (score < 0 ? "%s prefers not to run with %s (%s)" : "%s prefers to run with %s (%s)")
				.formatted(dependent, primary, score);
	}
}

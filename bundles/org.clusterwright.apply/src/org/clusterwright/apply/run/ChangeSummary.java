package org.clusterwright.apply.run;

import java.util.List;

import org.clusterwright.apply.step.ChangePlan;

/** What an apply changes, in one line for the confirmation and the history. */
public final class ChangeSummary {
	private static final int MOST_PHRASES = 3;

	private ChangeSummary() {
	}

	/** Names the first changes, and counts the rest. */
	public static String of(ChangePlan plan) {
		List<String> phrases = plan.changes();
		if (phrases.isEmpty()) {
			return "Record the design; nothing changes on the nodes";
		}
		int shown = phrases.size() > MOST_PHRASES + 1 ? MOST_PHRASES : phrases.size();
		String text = String.join("; ", phrases.subList(0, shown))
				+ (shown < phrases.size() ? "; and " + (phrases.size() - shown) + " more changes" : "");
		// A name keeps its case.
		return text.matches("(add|remove|build) .*") ? Character.toUpperCase(text.charAt(0)) + text.substring(1) : text;
	}
}

package org.clusterwright.model.secrets;

import org.clusterwright.model.effective.Secrets;

/**
 * The secrets that plan files and the journal have in place of the passwords that a design writes out. A stand-in means
 * "what the cluster has here". Older files number them by position, so a name says nothing outside its own design.
 */
public final class StandIns {
	public static final String PREFIX = "literal-password-";
	/** Begins the names of those that are part of a longer text, where they stand as placeholders. */
	public static final String IN_TEXT = PREFIX + "in.";

	private StandIns() {
	}

	/** Whether a generated text has the placeholder of one. */
	public static boolean areIn(String text) {
		return text.contains(Secrets.MARK + PREFIX);
	}

	/** With a word in the shape of both a key and a password, for the rules that decide who may read the text. */
	public static String asSecrets(String text) {
		return !areIn(text) ? text : Secrets.PLACEHOLDER.matcher(text)
				.replaceAll(m -> m.group(1).startsWith(IN_TEXT) ? "Aa1".repeat(15) : "$0");
	}

	/** With a plain word for each one inside a longer text, so that rules judge the text as they did the original. */
	public static String asWritten(String text) {
		return !areIn(text) ? text
				: Secrets.PLACEHOLDER.matcher(text).replaceAll(m -> m.group(1).startsWith(IN_TEXT) ? "x" : "$0");
	}
}

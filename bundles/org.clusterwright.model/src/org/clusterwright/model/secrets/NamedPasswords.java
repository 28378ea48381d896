package org.clusterwright.model.secrets;

import java.util.regex.Pattern;

import org.clusterwright.model.effective.Secrets;

/**
 * The quick test for a password's name with a value behind it. It errs on the safe side, and a file that meets it is
 * for its owner alone in every release. So nothing that runs depends on reading such a file as another account.
 */
public final class NamedPasswords {
	/** A password's name and a value behind it. A path is none: it names the file of a key. */
	private static final Pattern NAMED = Pattern
			.compile(Secrets.PASSWORD + "[\"']?(?:\\s*=\\s*|\\s+)(?![\"']?/)[^\\s;]");
	private static final Pattern PLACEHOLDER = Pattern.compile("[\"']?" + Secrets.PLACEHOLDER + "[\"']?");
	/** Words such as keymap and passthrough, which only begin like a password's name. */
	private static final Pattern OTHER_WORD = Pattern.compile("(?i)(?:key|pass(?!wd|word|phrase))[a-z]");

	private NamedPasswords() {
	}

	/** Comments and placeholders do not count. */
	public static boolean areIn(String text) {
		int at = Secrets.passwordWord(text, 0);
		while (at >= 0 && OTHER_WORD.matcher(text).region(at, text.length()).lookingAt()) {
			at = Secrets.passwordWord(text, at + 1);
		}
		return at >= 0 && text.lines().anyMatch(NamedPasswords::names);
	}

	private static boolean names(String line) {
		return Secrets.mayNamePassword(line) && !line.stripLeading().startsWith("#")
				&& NAMED.matcher(PLACEHOLDER.matcher(line).replaceAll(";")).find();
	}
}

package org.clusterwright.core.output.write;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Values of secrets are taken verbatim, because any character can be part of a password. These are the signs that
 * somebody expected a shell's or an INI file's rules instead. secret-lines.awk has the same ones.
 */
final class DoubtfulValue {
	private record Sign(Pattern pattern, String text) {
	}

	private static final List<Sign> SIGNS = List.of(
			new Sign(Pattern.compile("\\A[ \\t]|[ \\t]\\z"), "begins or ends with white space"),
			new Sign(Pattern.compile("\\A(?:([\"']).*\\1|[\u201c\u201d\u201e\u2018])"), "is in quotes"),
			new Sign(Pattern.compile("[ \\t](?:#|;|//)"), "seems to end in a comment"),
			new Sign(Pattern.compile("[\u00a0\u200b\ufeff]"), "has a no-break space or an invisible character"));

	private DoubtfulValue() {
	}

	/** What looks wrong, to follow "the value"; it never quotes the value. */
	static Optional<String> of(String value) {
		return SIGNS.stream().filter(sign -> sign.pattern().matcher(value).find()).map(Sign::text).findFirst();
	}
}

package org.clusterwright.model.text;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/** An extended regular expression, as Pacemaker gives it to glibc's regcomp. It is matched in linear time. */
public final class PosixPattern {
	private static final int LONGEST = 1000;
	/** Of the product of all counts in braces. The matcher has a state for each repetition. */
	private static final int MOST_REPETITIONS = 10_000;
	private static final Pattern PART = Pattern
			.compile("(?s)\\[\\^?\\]?(?:\\[:\\w+:\\]|[^\\]])*\\]|\\\\.|\\{\\d*,?\\d*\\}|\\(\\?|.");

	private PosixPattern() {
	}

	/** Whether a name contains a match. Empty if the pattern is invalid or too large, or has no equivalent in RE2. */
	public static Optional<Predicate<String>> of(String pattern) {
		if (pattern.length() > LONGEST) {
			return Optional.empty();
		}
		StringBuilder translated = new StringBuilder();
		double repetitions = 1;
		for (var parts = PART.matcher(pattern); parts.find();) {
			String part = parts.group();
			if (part.startsWith("{")) {
				repetitions *= Stream.of(part.split("\\D")).mapToDouble(count -> Double.parseDouble("0" + count))
						.reduce(1, Math::max);
			}
			if (repetitions > MOST_REPETITIONS || part.matches("\\\\[1-9<>`']|\\(\\?|\\{|\\[.*\\[[.=].*")) {
				return Optional.empty();
			}
			translated.append(translate(part));
		}
		try {
			Pattern compiled = Pattern.compile(translated.toString());
			return Optional.of(name -> compiled.matcher(name).find());
		} catch (PatternSyntaxException e) {
			return Optional.empty();
		}
	}

	/** In brackets, a backslash stands for itself. Outside, \d is the letter d. */
	private static String translate(String part) {
		return part.startsWith("[") ? part.replace("\\", "\\\\")
				: part.matches("\\\\[\\w&&[^wWsSbB]]") ? part.substring(1) : part.replace("{,", "{0,");
	}
}

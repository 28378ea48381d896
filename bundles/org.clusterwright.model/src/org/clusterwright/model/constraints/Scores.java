package org.clusterwright.model.constraints;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Pacemaker's scores. */
public final class Scores {
	/** Every larger score counts as this one. */
	public static final int INFINITY = 1_000_000;
	/** Pacemaker ignores what follows the digits. */
	private static final Pattern NUMBER = Pattern.compile("[+-]?0*[0-9]{1,18}");

	private Scores() {
	}

	/** Minus {@link #INFINITY} outweighs everything, and plus {@link #INFINITY} everything else. */
	public static int add(int one, int other) {
		if (one <= -INFINITY || other <= -INFINITY) {
			return -INFINITY;
		}
		return one >= INFINITY || other >= INFINITY ? INFINITY : Math.clamp(one + other, -INFINITY, INFINITY);
	}

	/** Between minus and plus {@link #INFINITY}; 0 for a text that is no score. */
	public static int parse(String text) {
		String score = text.strip().toUpperCase(Locale.ROOT);
		Matcher number = NUMBER.matcher(score);
		if (number.lookingAt()) {
			return Math.clamp(Long.parseLong(number.group()), -INFINITY, INFINITY);
		}
		return score.equals("-INFINITY") ? -INFINITY : score.matches("\\+?INFINITY") ? INFINITY : 0;
	}
}

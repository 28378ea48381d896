package org.clusterwright.core.imports.merge;

/** Shortens a long value, such as a list of outlets, to where it differs from another, so that a table can show it. */
public final class DifferingPart {
	/** Values up to this many characters fit in a column. */
	private static final int SHORT = 20;
	/** A dot is not among them, so that addresses and host names stay whole. */
	private static final String SEPARATORS = ";,:=/ ";

	private DifferingPart() {
	}

	/** {@code value} with an ellipsis for the words at its start and end that {@code other} also has there. */
	public static String of(String value, String other) {
		if (Math.max(value.length(), other.length()) <= SHORT || value.equals(other)) {
			return value;
		}
		int shorter = Math.min(value.length(), other.length());
		int start = 0;
		for (int i = 0; i < shorter && value.charAt(i) == other.charAt(i); i++) {
			start = SEPARATORS.indexOf(value.charAt(i)) < 0 ? start : i;
		}
		int tail = 0;
		// One character after the separator stays on both sides, so that neither part is empty.
		for (int i = 1; i < shorter - start - 1 && fromEnd(value, i) == fromEnd(other, i); i++) {
			tail = SEPARATORS.indexOf(fromEnd(value, i)) < 0 ? tail : i;
		}
		return (start > 0 ? "\u2026" : "") + value.substring(start, value.length() - tail) + (tail > 0 ? "\u2026" : "");
	}

	private static char fromEnd(String text, int count) {
		return text.charAt(text.length() - count);
	}
}

package org.clusterwright.core.output.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.clusterwright.model.text.Diff;

/** The shortest way from one list of lines to another; far-apart texts come out as one change. */
public final class LineDiff {
	/** Beyond so many lines put in and taken out nobody reads a difference line by line. */
	private static final int MOST_STEPS = 600;

	private LineDiff() {
	}

	/** Lines {@code leftStart} to before {@code leftEnd} have become lines {@code rightStart} to before {@code rightEnd}; one of the two may be none. Lines count from 0. */
	public record Change(int leftStart, int leftEnd, int rightStart, int rightEnd) {
		public boolean onlyRemoves() {
			return rightStart == rightEnd;
		}
	}

	/** The lines of a text without their ends; a text that ends in a line's end has no empty line behind it. */
	public static List<String> lines(String text) {
		List<String> lines = new ArrayList<>();
		int start = 0;
		for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
			lines.add(text.substring(start, end));
			start = end + 1;
		}
		if (start < text.length()) {
			lines.add(text.substring(start));
		}
		return lines;
	}

	public static List<Change> of(String left, String right) {
		return of(lines(left), lines(right), String::equals);
	}

	public static <T> List<Change> of(List<T> left, List<T> right, BiPredicate<T, T> same) {
		return Diff.changes(left, right, same, MOST_STEPS).stream()
				.map(c -> new Change(c.leftStart(), c.leftEnd(), c.rightStart(), c.rightEnd())).toList();
	}
}

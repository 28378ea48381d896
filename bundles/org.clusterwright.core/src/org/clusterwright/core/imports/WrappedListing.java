package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Joins the lines of "crm configure show" or "pcs config" that a terminal or a mail program has broken. */
final class WrappedListing {
	private static final Pattern FIRST = Pattern.compile("node [^{]*|Cluster Name:.*");
	/** What the two programs print, or a user adds, at the left margin. */
	private static final Pattern STATEMENT = Pattern.compile("(?:node|primitive|group|clone|ms|master|bundle|location"
			+ "|coll?ocation|order|property|(?:rsc|op)_(?:defaults|template|ticket)|fencing_topology|tag|alert"
			+ "|role|user|acl_\\w+|xml|commit|pcs|crm)(?: .*)?"
			+ "|#(?!uname).*|[A-Z][A-Za-z -]*:(?: .*)?|No .*");
	private static final int NARROWEST = 56;
	private static final int USUAL_TERMINAL = 80;
	private static final int USUAL_MAIL = 70;

	private WrappedListing() {
	}

	/** Empty lines after each statement keep the line numbers of the others. */
	static List<String> joined(List<String> source) {
		if (source.stream().filter(line -> !line.isBlank()).limit(1)
				.noneMatch(line -> FIRST.matcher(line.strip()).matches())) {
			return source;
		}
		List<String> lines = source.stream().map(line -> line.replace("\r", "")).toList();
		// Without any indentation, the margin tells nothing.
		if (lines.stream().noneMatch(line -> line.matches("\\s+\\S.*"))) {
			return source;
		}
		int width = lines.stream().mapToInt(WrappedListing::columns).max().orElse(0);
		Set<Integer> rests = IntStream.range(1, lines.size()).filter(i -> isRest(lines.get(i - 1), lines.get(i), width))
				.boxed().collect(Collectors.toSet());
		// A terminal fills the line, and breaks inside words. One full line of a mail's width proves nothing.
		boolean isTerminal = (rests.size() > 1 || width >= USUAL_TERMINAL)
				&& isBrokenAtWidth(lines, rests, width);
		List<StringBuilder> joined = new ArrayList<>();
		for (int i = 0; i < lines.size(); i++) {
			String line = lines.get(i);
			if (rests.contains(i) || isTerminal && i > 0 && columns(lines.get(i - 1)) == width
					&& !lines.get(i - 1).endsWith("\\") && line.matches(" [^ A-Z].*")) {
				boolean isNewPair = lines.get(i - 1).matches(".*=[^\\s?&,;\"]+") && line.matches("[\\w-]+=.*");
				boolean isInWord = isTerminal && !isNewPair && columns(lines.get(i - 1)) == width;
				joined.getLast().append(isInWord || lines.get(i - 1).endsWith(" ") ? "" : " ").append(line);
				continue;
			}
			while (joined.size() < i && STATEMENT.matcher(line).matches()) {
				joined.add(new StringBuilder());
			}
			joined.add(new StringBuilder(line));
		}
		return rests.isEmpty() || width < NARROWEST ? source : Stream.concat(joined.stream().map(String::valueOf),
				Stream.generate(() -> "")).limit(lines.size()).toList();
	}

	/** A line is one short if it ended in a space, which copying drops. */
	private static boolean isBrokenAtWidth(List<String> lines, Set<Integer> rests, int width) {
		List<Integer> lacking = rests.stream().map(i -> lines.get(i - 1))
				.map(line -> line.endsWith(" ") ? 2 * (width - columns(line)) : width - columns(line)).toList();
		return lacking.stream().allMatch(columns -> columns <= (rests.size() > 2 ? 1 : 0));
	}

	private static boolean isRest(String above, String line, int width) {
		return line.matches("\\S.*") && !STATEMENT.matcher(line).matches() && !above.isBlank() && !above.endsWith("\\")
				&& columns(above) + 1 + line.split(" ", 2)[0].length() > Math.min(width, USUAL_MAIL);
	}

	private static int columns(String line) {
		return line.chars().reduce(0, (column, c) -> c == '\t' ? column / 8 * 8 + 8 : column + 1);
	}
}

package org.clusterwright.model.lines;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The lines of any configuration file, nested by indentation and by [sections]. A position is the number of lines above
 * it. In a step of an anchor, * stands for any text, and " #2" at the end for the second line that matches.
 */
public final class LineTree {
	private static final int ROOT = -1;
	private static final Pattern ORDINAL = Pattern.compile("(.*) #([1-9][0-9]{0,5})");
	private static final Pattern ASSIGNED = Pattern.compile("^([\\w.-]++(?: ?=|: )).+");
	/** Numbers, addresses and MACs differ between nodes, and change more often than the words around them. */
	private static final Pattern NUMBER = Pattern
			.compile("(?<![\\w.-])(?:[0-9]|\\p{XDigit}{1,4}:(?=[\\p{XDigit}:]))[\\w.:/-]*+");

	private final List<String> lines;
	private final int[] parents;

	public LineTree(String text) {
		lines = List.of(text.split("(?<=\n)"));
		parents = new int[lines.size()];
		int last = ROOT;
		for (int line = 0; line < parents.length; line++) {
			int parent = last;
			while (parent != ROOT && depth(lines.get(parent)) >= depth(lines.get(line))) {
				parent = parents[parent];
			}
			parents[line] = parent;
			last = isSetting(lines.get(line)) ? line : last;
		}
	}

	/** Whether a line is neither blank nor a comment. */
	public static boolean isSetting(String line) {
		String text = line.strip();
		return !text.isEmpty() && !text.startsWith("#") && !(text.startsWith("<!--") && text.endsWith("-->"));
	}

	static String firstSetting(String text) {
		return text.lines().filter(LineTree::isSetting).findFirst().orElse("");
	}

	public static int indent(String line) {
		return line.isBlank() ? 0 : line.length() - line.stripLeading().length();
	}

	private static int depth(String line) {
		return line.startsWith("[") ? -1 : indent(line);
	}

	/** The number of characters above a position. */
	public int offset(int position) {
		return lines.subList(0, position).stream().mapToInt(String::length).sum();
	}

	/** Empty if the file has no such line. */
	public OptionalInt position(LineAnchor anchor) {
		int line = ROOT;
		for (String step : anchor.steps()) {
			Matcher ordinal = ORDINAL.matcher(step);
			boolean isCounted = ordinal.matches();
			List<Integer> found = matching(line, isCounted ? ordinal.group(1) : step);
			int index = isCounted ? Integer.parseInt(ordinal.group(2)) - 1 : 0;
			if (index >= found.size()) {
				return OptionalInt.empty();
			}
			line = found.get(index);
		}
		return OptionalInt.of(switch (anchor.side()) {
			case BEFORE -> line;
			case AFTER -> line + 1;
			case END -> end(line);
		});
	}

	/** The anchors that put a text at a position. The first is the likeliest to outlast changes of the design. */
	public List<LineAnchor> anchors(int position, String text) {
		List<LineAnchor> anchors = new ArrayList<>();
		int previous = position - 1;
		if (position > 0) {
			String first = firstSetting(text);
			int block = parents[previous];
			while (block != ROOT && depth(lines.get(block)) >= depth(first) && end(parents[block]) == position) {
				block = parents[block];
			}
			if (end(block) == position) {
				anchors.add(new LineAnchor(LineAnchor.Side.END, steps(block)));
			}
			anchors.add(new LineAnchor(LineAnchor.Side.AFTER, steps(previous)));
		}
		if (position < lines.size()) {
			boolean isBetter = position > 0 && !isSetting(lines.get(previous));
			anchors.add(isBetter ? 0 : anchors.size(), new LineAnchor(LineAnchor.Side.BEFORE, steps(position)));
		}
		return anchors;
	}

	private int end(int block) {
		if (block == ROOT) {
			return lines.size();
		}
		int end = block + 1;
		for (int line = end; line < lines.size(); line++) {
			if (isSetting(lines.get(line))) {
				if (parents[line] < block) {
					break;
				}
				end = line + 1;
			}
		}
		return end;
	}

	private List<String> steps(int line) {
		List<String> steps = new ArrayList<>();
		for (int step = line; step != ROOT; step = parents[step]) {
			steps.addFirst(step(step));
		}
		return steps;
	}

	private String step(int line) {
		String exact = words(lines.get(line)).replaceAll("@SECRET\\(.*| > .*| #[0-9]+$", "*");
		String general = NUMBER.matcher(ASSIGNED.matcher(exact).replaceFirst("$1*")).replaceAll("*");
		for (String pattern : List.of(general, exact)) {
			if (matching(parents[line], pattern).size() == 1) {
				return pattern;
			}
		}
		return exact + " #" + (matching(parents[line], exact).indexOf(line) + 1);
	}

	private List<Integer> matching(int parent, String pattern) {
		String[] parts = words(pattern).split("\\*", -1);
		return IntStream.range(parent + 1, lines.size())
				.filter(line -> parents[line] == parent && matches(parts, words(lines.get(line)))).boxed().toList();
	}

	/** Without double quotes, which the anchor would have to escape. */
	private static String words(String line) {
		return line.replace("\"", "").strip().replaceAll("\\s+", " ");
	}

	private static boolean matches(String[] parts, String line) {
		if (parts.length == 1 || !line.startsWith(parts[0])) {
			return line.equals(parts[0]);
		}
		int at = 0;
		for (int i = 0; i < parts.length - 1; i++) {
			at = line.indexOf(parts[i], at);
			if (at < 0) {
				return false;
			}
			at += parts[i].length();
		}
		return line.substring(at).endsWith(parts[parts.length - 1]);
	}
}

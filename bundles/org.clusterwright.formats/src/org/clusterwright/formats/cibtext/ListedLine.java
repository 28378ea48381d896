package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One line that pcs printed, together with the lines that it was wrapped onto. {@code text} is stripped. */
record ListedLine(String text, int indent, int first, int last) {
	private static final Pattern LABEL = Pattern.compile("([A-Za-z][\\w -]{0,40}?)(?: \\([a-z ]++\\))?:(?: ++(.*+))?");
	private static final Pattern REMARK = Pattern.compile(" ?\\((id|score|kind|role|rsc-role|with-rsc-role"
			+ "|node-attribute|resource-discovery|influence|Options)[:=] ?([^()]*+)\\)");
	private static final Pattern PAIR = Pattern.compile("(?<!\\S)(?:\"([^\"]++)\"|([^\\s=\"]++))="
			+ "(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"(?!\\S)|'([^']*[ =][^']*+)'(?!\\S)|(\\S*+(?: ++[^\\s=]++(?!\\S))*+))");

	/** What stands before the colon, or nothing. */
	String label() {
		Matcher label = LABEL.matcher(text);
		return label.matches() ? label.group(1) : "";
	}

	/** What stands after the label, or everything. */
	String value() {
		Matcher label = LABEL.matcher(text);
		return label.matches() ? Objects.toString(label.group(2), "") : text;
	}

	/** What pcs adds in parentheses, such as {@code (score:50) (id:x)}. */
	List<Pair> remarks() {
		return REMARK.matcher(text).results().flatMap(m -> m.group(1).equals("Options") ? pairs(m.group(2)).stream()
				: Stream.of(new Pair(m.group(1), m.group(2).strip(), first))).toList();
	}

	static String withoutRemarks(String text) {
		return REMARK.matcher(text).replaceAll("").strip();
	}

	CommandWords words(String part) {
		return new CommandWords(ShellLexer.plainWords(new Word(part, first)), first);
	}

	/** Old versions of pcs do not put a value with spaces in quotes. */
	List<Pair> pairs(String part) {
		List<Pair> pairs = new ArrayList<>();
		Matcher pair = PAIR.matcher(part);
		int end = 0;
		while (pair.find() && part.substring(end, pair.start()).isBlank()) {
			String value = pair.group(3) != null ? pair.group(3).replace("\\\"", "\"")
					: Objects.toString(pair.group(4), pair.group(5));
			if (pair.group(5) != null && value.startsWith("\"") && value.indexOf('"', 1) < 0 && value.contains(" ")) {
				throw new NotUnderstood("a quote is not closed");
			}
			pairs.add(new Pair(Objects.toString(pair.group(1), pair.group(2)), value, first));
			end = pair.end();
		}
		if (!part.substring(end).isBlank()) {
			throw new NotUnderstood("expected NAME=VALUE");
		}
		return pairs;
	}
}

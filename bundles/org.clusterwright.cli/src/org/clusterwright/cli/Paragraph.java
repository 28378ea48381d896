package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Text for people, broken at blanks. */
final class Paragraph {
	static final int WIDTH = 100;
	/** A command in quotes stays on one line, so that it can be pasted. */
	private static final Pattern WORD = Pattern.compile("\"[a-z][^\"]{0,300}\"\\S*|\\S+");

	private Paragraph() {
	}

	/** One paragraph behind its title. */
	static void print(String title, String text, Output out) {
		titled(title, text).forEach(out::line);
	}

	static List<String> titled(String title, String text) {
		return lines("  %-10s".formatted(title), " ".repeat(12), text);
	}

	/** The lines of a paragraph that hangs behind its label. */
	static List<String> after(String label, String text) {
		return lines(label + " ", " ".repeat(label.length() + 1), text);
	}

	/** The lines of a paragraph that begins right behind {@code start}, which is empty or ends with a blank. */
	static List<String> below(String start, String text) {
		String blank = " ".repeat(start.length());
		return lines(start, blank, text).stream()
				.map(line -> new StringBuilder(line).delete(start.length(), start.length() + 1).toString()).toList();
	}

	/** The lines of a paragraph, all indented alike. */
	static List<String> lines(String text, String indent) {
		return lines(indent.substring(1), indent.substring(1), text);
	}

	/** Each word stands behind a blank. */
	private static List<String> lines(String first, String indent, String text) {
		List<String> lines = new ArrayList<>();
		StringBuilder line = new StringBuilder(first);
		for (String word : WORD.matcher(text.replaceAll("\\s+", " ")).results().map(MatchResult::group).toList()) {
			if (line.length() + 1 + word.length() > WIDTH && line.length() > indent.length()) {
				lines.add(line.toString());
				line = new StringBuilder(indent);
			}
			line.append(' ').append(word);
		}
		lines.add(line.toString());
		return lines;
	}
}

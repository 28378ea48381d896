package org.clusterwright.formats.edits;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A piece of a line that was replaced. {@code index} is the position of the word in the line, or -1 if words were added or removed. */
record WordChange(int index, String before, String after) {
	private static final Pattern WORD = Pattern.compile("[^\\s\"'=,;<>()\\[\\]\\\\]+");

	static List<String> words(String line) {
		return WORD.matcher(line).results().map(MatchResult::group).toList();
	}

	/** One change for each replaced word, or a single one for everything between the common start and end. */
	static List<WordChange> between(String before, String after) {
		List<MatchResult> was = WORD.matcher(before).results().toList();
		List<MatchResult> is = WORD.matcher(after).results().toList();
		if (was.size() == is.size()) {
			return IntStream.range(0, was.size()).mapToObj(i -> new WordChange(i, was.get(i).group(), is.get(i).group()))
					.filter(w -> !w.before.equals(w.after)).toList();
		}
		int shorter = Math.min(was.size(), is.size());
		int head = 0;
		while (head < shorter && was.get(head).group().equals(is.get(head).group())) {
			head++;
		}
		int tail = 0;
		while (head + tail < shorter && was.reversed().get(tail).group().equals(is.reversed().get(tail).group())) {
			tail++;
		}
		return List.of(new WordChange(-1, covered(before, was.subList(head, was.size() - tail)), covered(after, is.subList(head, is.size() - tail))));
	}

	private static String covered(String line, List<MatchResult> words) {
		return words.isEmpty() ? "" : line.substring(words.getFirst().start(), words.getLast().end());
	}

	/** Where the change starts in the generated line. */
	int column(String line) {
		return index < 0 ? Math.max(0, line.indexOf(before)) : WORD.matcher(line).results().toList().get(index).start();
	}
}

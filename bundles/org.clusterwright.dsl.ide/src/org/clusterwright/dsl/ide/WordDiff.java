package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

import org.clusterwright.model.text.Diff;

/** The words of a head before and after an edit, as replacements of those words only. */
final class WordDiff {
	/** One word as it stands in the text. */
	record Word(int start, int end) {
	}

	private WordDiff() {
	}

	/** {@code places} are where the words of {@code old} stand; where the counts differ the text says it in another way and is replaced whole. */
	static void compare(String text, List<Word> places, List<String> old, List<String> now, EditCollector out) {
		if (old.equals(now)) {
			return;
		}
		if (places.size() != old.size()) {
			out.replace(places.get(0).start(), places.get(places.size() - 1).end() - places.get(0).start(), GrammarPrinter.join(now));
			return;
		}
		for (Diff.Change c : Diff.changes(old, now, String::equals)) {
			change(text, places, c.leftStart(), c.leftEnd(), now.subList(c.rightStart(), c.rightEnd()), out);
		}
	}

	/** The same where some words stand without a space between them, as in {@code (a} and {@code b=c}. They change as one. */
	static void comparePairs(String text, List<Word> places, List<String> old, List<String> now, EditCollector out) {
		compare(text, places.size() != old.size() ? places : joined(old, (from, to) -> new Word(places.get(from).start(), places.get(to - 1).end())),
				joined(old, (from, to) -> GrammarPrinter.join(old.subList(from, to))), joined(now, (from, to) -> GrammarPrinter.join(now.subList(from, to))), out);
	}

	private static <T> List<T> joined(List<String> words, BiFunction<Integer, Integer, T> run) {
		List<T> runs = new ArrayList<>();
		int from = 0;
		for (int to = 1; to <= words.size(); to++) {
			if (to == words.size() || !GrammarPrinter.join(words.subList(to - 1, to + 1)).equals(words.get(to - 1) + words.get(to))) {
				runs.add(run.apply(from, to));
				from = to;
			}
		}
		return runs;
	}

	private static void change(String text, List<Word> places, int from, int to, List<String> words, EditCollector out) {
		int removed = to - from;
		if (removed == words.size()) {
			for (int k = 0; k < removed; k++) {
				out.replace(places.get(from + k).start(), places.get(from + k).end() - places.get(from + k).start(), words.get(k));
			}
			return;
		}
		if (removed == 0) {
			int at = from == 0 ? places.get(0).start() : places.get(from - 1).end();
			out.insert(at, from == 0 ? GrammarPrinter.join(words) + " " : gap(words) + GrammarPrinter.join(words));
			return;
		}
		int start = places.get(from).start();
		int end = places.get(to - 1).end();
		if (words.isEmpty()) {
			int before = from == 0 ? start : places.get(from - 1).end();
			out.replace(text.substring(before, start).isBlank() ? before : start, end - (text.substring(before, start).isBlank() ? before : start), "");
		} else {
			out.replace(start, end - start, GrammarPrinter.join(words));
		}
	}

	private static String gap(List<String> words) {
		return words.get(0).equals(",") ? "" : " ";
	}
}

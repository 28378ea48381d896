package org.clusterwright.core.output.diff;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares terminal screens by line and then by word, so that an extra line or a longer host name does not make everything after it differ. */
public final class ScreenDiff {
	private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}_-]+|\\S");

	private record Word(String text, int row, int start) {
	}

	private ScreenDiff() {
	}

	/** For each row of a screen, the characters that at least one of the other screens does not have. */
	public static List<BitSet> of(List<String> screen, List<List<String>> others) {
		List<BitSet> marks = screen.stream().map(row -> new BitSet()).toList();
		for (List<String> other : others) {
			for (LineDiff.Change rows : LineDiff.of(screen, other, (a, b) -> !a.isBlank() && a.equals(b))) {
				List<Word> words = words(screen, rows.leftStart(), rows.leftEnd());
				for (LineDiff.Change change : LineDiff.of(words, words(other, rows.rightStart(), rows.rightEnd()), (a, b) -> a.text().equals(b.text()))) {
					words.subList(change.leftStart(), change.leftEnd()).forEach(w -> marks.get(w.row()).set(w.start(), w.start() + w.text().length()));
				}
			}
		}
		return marks;
	}

	private static List<Word> words(List<String> screen, int from, int to) {
		return IntStream.range(from, to).boxed().flatMap(y -> WORD.matcher(screen.get(y)).results().map(m -> new Word(m.group(), y, m.start()))).toList();
	}
}

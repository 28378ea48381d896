package org.clusterwright.status.logs;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import org.clusterwright.model.text.DataLines;

/** Guesses how bad a message is by the words of {@code severity.txt}. Since it reads every line of every log, it finds where words begin eight characters at a time. */
final class SeverityWords {
	private static final VarHandle FOUR = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
	private static final VarHandle EIGHT = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
	/** So long is each word at least. */
	private static final int SHORTEST = 4;
	private static final int HEADS = 1 << 12;
	/** Makes letters small. */
	private static final int LOWER = 0x20202020;
	/** Letters have this bit, and blanks, digits and most signs do not. */
	private static final long LETTERS = 0x4040404040404040L;
	private static final SeverityWords OURS = read();

	private record Word(byte[] text, int head, Severity severity) {
		Word(byte[] text, Severity severity) {
			this(text, (int) FOUR.get(text, 0), severity);
		}
	}

	/** By their first four characters, the longest first. */
	private final Word[][] words = new Word[HEADS][];
	/** A bit for each place that has words: so little is always at hand. */
	private final long[] any = new long[HEADS / Long.SIZE];

	private SeverityWords(List<Word> all) {
		for (Word word : all) {
			int slot = slot(word.head);
			Word[] before = words[slot] == null ? new Word[0] : words[slot];
			words[slot] = Arrays.copyOf(before, before.length + 1);
			words[slot][before.length] = word;
			any[slot >>> 6] |= 1L << slot;
		}
	}

	static SeverityWords ours() {
		return OURS;
	}

	private static SeverityWords read() {
		List<Word> all = new ArrayList<>();
		for (String line : DataLines.text(SeverityWords.class, "severity.txt").lines().filter(l -> !l.startsWith("#")).toList()) {
			int colon = line.indexOf(": ");
			Severity severity = Severity.of(line.substring(0, colon)).orElseThrow();
			for (String word : line.substring(colon + 2).split(", ")) {
				all.add(new Word(folded(word.getBytes(StandardCharsets.US_ASCII)), severity));
			}
		}
		all.sort(Comparator.comparingInt((Word w) -> w.text.length).reversed());
		return new SeverityWords(all);
	}

	/** Lower case, and a blank stays one. */
	private static byte[] folded(byte[] text) {
		for (int i = 0; i < text.length; i++) {
			text[i] |= 0x20;
		}
		return text;
	}

	private static int slot(int head) {
		return head * 0x9E3779B1 >>> 20;
	}

	/** The worst that a word of the message stands for; information where there is none. */
	Severity of(byte[] line, int from, int to) {
		Severity worst = Severity.INFO;
		int last = to - SHORTEST;
		int behind = from;
		long before = 0;
		for (int at = from; at <= last; at += Long.BYTES) {
			long letters = eight(line, at) & LETTERS;
			long begins = letters & ~(letters << Byte.SIZE | before);
			before = letters >>> Long.SIZE - Byte.SIZE;
			for (; begins != 0; begins &= begins - 1) {
				int begin = at + (Long.numberOfTrailingZeros(begins) >>> 3);
				// Brackets and underscores have the bit too.
				begin += (line[begin] & 31) > 26 ? 1 : 0;
				Word word = begin < behind || begin > last ? null : word(line, begin, to);
				if (word != null) {
					behind = begin + word.text.length;
					worst = word.severity.isAtLeast(worst) && !isNone(line, from, begin) ? word.severity : worst;
				}
			}
		}
		return worst;
	}

	private static long eight(byte[] line, int at) {
		if (at + Long.BYTES <= line.length) {
			return (long) EIGHT.get(line, at);
		}
		long some = 0;
		for (int i = line.length - 1; i >= at; i--) {
			some = some << Byte.SIZE | line[i] & 0xFF;
		}
		return some;
	}

	/** {@code 0 errors}. */
	private static boolean isNone(byte[] line, int from, int word) {
		return word - 2 >= from && line[word - 1] == ' ' && line[word - 2] == '0' && (word - 3 < from || line[word - 3] < '0' || line[word - 3] > '9');
	}

	private Word word(byte[] line, int at, int to) {
		int head = (int) FOUR.get(line, at) | LOWER;
		int slot = slot(head);
		return (any[slot >>> 6] & 1L << slot) == 0 ? null : word(words[slot], head, line, at, to);
	}

	private static Word word(Word[] candidates, int head, byte[] line, int at, int to) {
		for (Word word : candidates) {
			if (head == word.head && at + word.text.length <= to && begins(word.text, line, at)) {
				return word;
			}
		}
		return null;
	}

	private static boolean begins(byte[] word, byte[] line, int at) {
		for (int i = 0; i < word.length; i++) {
			if ((line[at + i] | 0x20) != word[i]) {
				return false;
			}
		}
		return true;
	}
}

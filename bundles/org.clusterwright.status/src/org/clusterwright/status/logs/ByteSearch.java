package org.clusterwright.status.logs;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds words as they are in bytes, a good part of their length at a time (Horspool). */
final class ByteSearch {
	private final byte[] words;
	private final byte[] same = new byte[256];
	private final int[] steps = new int[256];

	private ByteSearch(byte[] words, boolean anyCase) {
		for (int i = 0; i < 256; i++) {
			same[i] = (byte) (anyCase && i >= 'A' && i <= 'Z' ? i + 32 : i);
		}
		this.words = words;
		Arrays.fill(steps, words.length);
		for (int i = 0; i < words.length; i++) {
			words[i] = same[words[i] & 0xFF];
		}
		for (int i = 0; i < 256; i++) {
			for (int at = 0; at < words.length - 1; at++) {
				if (words[at] == same[i]) {
					steps[i] = words.length - 1 - at;
				}
			}
		}
	}

	static ByteSearch of(byte[] words) {
		return new ByteSearch(words.clone(), false);
	}

	/** For a pattern that is plain words; absent where only the pattern itself can tell. */
	static Optional<ByteSearch> of(Pattern pattern) {
		String words = pattern.pattern();
		boolean anyCase = (pattern.flags() & Pattern.CASE_INSENSITIVE) != 0;
		boolean plain = (pattern.flags() & Pattern.LITERAL) != 0 || words.chars().allMatch(c -> Character.isLetterOrDigit(c) || " _-/:;,%&<>=\"'@#~!".indexOf(c) >= 0);
		boolean ascii = words.chars().allMatch(c -> c < 0x80);
		boolean line = words.indexOf('\n') >= 0 || words.indexOf('\r') >= 0;
		return plain && (ascii || !anyCase) && !words.isEmpty() && !line ? Optional.of(new ByteSearch(words.getBytes(StandardCharsets.UTF_8), anyCase)) : Optional.empty();
	}

	int find(byte[] text, int from, int to) {
		int last = words.length - 1;
		for (int at = from; at + last < to; at += steps[text[at + last] & 0xFF]) {
			int i = last;
			while (i >= 0 && same[text[at + i] & 0xFF] == words[i]) {
				i--;
			}
			if (i < 0) {
				return at;
			}
		}
		return -1;
	}
}

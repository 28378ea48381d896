package org.clusterwright.status.logs;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Strings for the few words, as host names, that stand in millions of lines: each is made once. */
final class Words {
	private static final int SLOTS = 4096;
	private static final int MOST = SLOTS / 2;

	private final byte[][] bytes = new byte[SLOTS][];
	private final String[] texts = new String[SLOTS];
	private int count;

	String text(byte[] line, int from, int to) {
		int hash = to - from;
		for (int i = from; i < to; i++) {
			hash = hash * 31 + line[i];
		}
		int slot = (hash ^ hash >>> 12) & SLOTS - 1;
		while (bytes[slot] != null) {
			if (Arrays.equals(bytes[slot], 0, bytes[slot].length, line, from, to)) {
				return texts[slot];
			}
			slot = slot + 1 & SLOTS - 1;
		}
		String text = new String(line, from, to - from, StandardCharsets.UTF_8);
		if (count < MOST) {
			count++;
			bytes[slot] = Arrays.copyOfRange(line, from, to);
			texts[slot] = text;
		}
		return text;
	}
}

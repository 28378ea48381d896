package org.clusterwright.status.logs;

import java.util.Arrays;

/** The blocks of all logs, and how much the clocks of their hosts are ahead: what a line's number leads to. Never changes, but the newest blocks grow. */
record LineColumns(LineBlock[] blocks, LineNames names, long[] ahead) {

	LineBlock block(int line) {
		return blocks[line >>> LineBlock.BITS];
	}

	static int row(int line) {
		return line & LineBlock.SIZE - 1;
	}

	long time(int line) {
		LineBlock block = block(line);
		int row = row(line);
		int name = block.name(row);
		return block.time(row) - (name < ahead.length ? ahead[name] : 0);
	}

	/** By which lines are sorted: time, then the order in which the logs were added. */
	long key(int line) {
		return time(line) << 16 | Math.min(block(line).rank, 0xFFFF);
	}

	/** Sorts lines that are nearly in order, or a few lists behind each other that are. */
	void sort(int[] lines) {
		long[] keys = new long[lines.length];
		int[] ends = new int[64];
		int runs = 0;
		for (int i = 0; i < lines.length; i++) {
			keys[i] = key(lines[i]);
			if (i > 0 && keys[i] < keys[i - 1]) {
				ends = runs == ends.length ? Arrays.copyOf(ends, runs * 2) : ends;
				ends[runs++] = i;
			}
		}
		ends = Arrays.copyOf(ends, runs + 1);
		ends[runs] = lines.length;
		long[] otherKeys = runs == 0 ? keys : new long[keys.length];
		int[] other = runs == 0 ? lines : new int[lines.length];
		int[] from = lines;
		while (ends.length > 1) {
			int[] joined = new int[(ends.length + 1) / 2];
			for (int i = 0; i < ends.length; i += 2) {
				int begin = i == 0 ? 0 : ends[i - 1];
				int end = i + 1 < ends.length ? ends[i + 1] : ends[i];
				merge(from, keys, begin, ends[i], end, other, otherKeys);
				joined[i / 2] = end;
			}
			ends = joined;
			int[] swap = from;
			from = other;
			other = swap;
			long[] swapKeys = keys;
			keys = otherKeys;
			otherKeys = swapKeys;
		}
		if (from != lines) {
			System.arraycopy(from, 0, lines, 0, lines.length);
		}
	}

	private static void merge(int[] from, long[] keys, int begin, int middle, int end, int[] to, long[] toKeys) {
		int one = begin;
		int two = middle;
		for (int at = begin; at < end; at++) {
			int next = two == end || one < middle && keys[one] <= keys[two] ? one++ : two++;
			to[at] = from[next];
			toKeys[at] = keys[next];
		}
	}
}

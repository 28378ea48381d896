package org.clusterwright.status.logs;

import java.util.Arrays;

/** A long list of numbers that never changes. Its followers share the parts in which they are the same. */
final class LineOrder {
	private static final int BITS = 16;
	private static final int SIZE = 1 << BITS;
	static final LineOrder EMPTY = new LineOrder(new int[0][], 0);

	private final int[][] parts;
	private final int size;

	private LineOrder(int[][] parts, int size) {
		this.parts = parts;
		this.size = size;
	}

	int size() {
		return size;
	}

	int get(int index) {
		return parts[index >>> BITS][index & SIZE - 1];
	}

	/**
	 * The first so many numbers and then these. Only the newest of a chain of lists may be followed by another: what is behind its end is free.
	 */
	LineOrder followed(int kept, int[] added, int count) {
		int length = kept + count;
		int[][] now = Arrays.copyOf(parts, (length + SIZE - 1) >>> BITS);
		if (kept < size && (kept & SIZE - 1) != 0) {
			now[kept >>> BITS] = now[kept >>> BITS].clone();
		}
		int at = kept;
		for (int from = 0; from < count;) {
			int part = at >>> BITS;
			int place = at & SIZE - 1;
			if (part >= parts.length || place == 0) {
				now[part] = new int[Math.min(SIZE, Math.max(length - (part << BITS), 64))];
			}
			int taken = Math.min(count - from, SIZE - place);
			if (now[part].length < place + taken) {
				now[part] = Arrays.copyOf(now[part], Math.min(SIZE, (place + taken) * 2));
			}
			System.arraycopy(added, from, now[part], place, taken);
			from += taken;
			at += taken;
		}
		return new LineOrder(now, length);
	}

	/** So many numbers at the beginning are the same in the other list. */
	int common(LineOrder other) {
		int most = Math.min(size, other.size);
		int part = 0;
		while (part << BITS < most && parts[part] == other.parts[part]) {
			part++;
		}
		int same = Math.min(part << BITS, most);
		while (same < most && get(same) == other.get(same)) {
			same++;
		}
		return same;
	}

	/** The first place whose number is not less, in a list that is sorted. */
	int at(int number) {
		int low = 0;
		int high = size;
		while (low < high) {
			int middle = low + high >>> 1;
			if (get(middle) < number) {
				low = middle + 1;
			} else {
				high = middle;
			}
		}
		return low;
	}
}

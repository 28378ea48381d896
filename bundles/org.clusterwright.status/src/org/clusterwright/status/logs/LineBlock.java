package org.clusterwright.status.logs;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Some thousand lines of one log as columns, 12 bytes a line; their text stays where it is. One thread adds lines, any may read those that {@link #count} has counted. A line's number is
 * that of its block and its row.
 */
final class LineBlock {
	static final int BITS = 14;
	static final int SIZE = 1 << BITS;
	/** Marks of a row, from the right: severity, flags, name of host and program, milliseconds. */
	static final int EVENT = 1 << 3;
	static final int GAP = 1 << 4;
	static final int STEP = 1 << 5;
	static final int NAME_BITS = 16;
	private static final int NAME_SHIFT = 6;
	private static final int MILLIS_SHIFT = NAME_SHIFT + NAME_BITS;
	private static final long LATEST = 0xFFFFFFFFL;

	final LogText text;
	final int rank;
	/** Where its text begins in the log. */
	final long begin;
	/** Seconds since 1970, until 2106. */
	private int[] seconds = new int[64];
	private int[] marks = new int[64];
	/** Of each row, from the block's beginning; one more than rows, so that the next one's start is the end. */
	private int[] starts = new int[64];
	private final AtomicInteger count = new AtomicInteger();

	LineBlock(LogText text, int rank, long begin) {
		this.text = text;
		this.rank = rank;
		this.begin = begin;
	}

	/** @param behind where the next line begins in the log */
	void add(long time, int name, Severity severity, int flags, long behind) {
		int row = count.getPlain();
		if (row + 1 == starts.length) {
			int length = starts.length * 2;
			seconds = Arrays.copyOf(seconds, length);
			marks = Arrays.copyOf(marks, length);
			starts = Arrays.copyOf(starts, length);
		}
		seconds[row] = (int) Math.clamp(Math.floorDiv(time, 1000L), 0, LATEST);
		marks[row] = severity.ordinal() | flags | name << NAME_SHIFT | (int) Math.floorMod(time, 1000L) << MILLIS_SHIFT;
		starts[row + 1] = (int) (behind - begin);
		count.setRelease(row + 1);
	}

	int count() {
		return count.getAcquire();
	}

	boolean isFull() {
		return count.getPlain() == SIZE - 1;
	}

	/** As the log says it, without the correction of its host's clock. */
	long time(int row) {
		return (seconds[row] & LATEST) * 1000 + (marks[row] >>> MILLIS_SHIFT);
	}

	int name(int row) {
		return marks[row] >>> NAME_SHIFT & (1 << NAME_BITS) - 1;
	}

	int severity(int row) {
		return marks[row] & 7;
	}

	boolean has(int row, int flag) {
		return (marks[row] & flag) != 0;
	}

	long start(int row) {
		return begin + starts[row];
	}

	int length(int row) {
		return starts[row + 1] - starts[row];
	}
}

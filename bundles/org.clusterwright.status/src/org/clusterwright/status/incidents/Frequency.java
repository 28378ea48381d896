package org.clusterwright.status.incidents;

import org.clusterwright.status.logs.LogLine;

/** How often a program on one host logs lines that differ only in their numbers. */
final class Frequency {
	private static final long BURST_MILLIS = 10_000;
	private static final int ROUTINE = 2;
	private static final int RARE = 6;
	private static final int LASTING_TIMES = 5;
	private static final long LASTING_MILLIS = 60_000;
	/** More than Pacemaker's recheck interval. */
	private static final long PAUSE_MILLIS = 1_800_000;
	private long count;
	private long burstBegin = Long.MIN_VALUE / 2;
	private int inBurst;
	private int harmless;
	/** Of the latest run of such lines. Those of one second count once, since they may be copies. */
	private long runBegin;
	private long last = Long.MIN_VALUE / 2;
	private int inRun;
	private long longestPause;
	private long routineSince = Long.MAX_VALUE;

	/** The same for such lines. Words with a digit do not count. */
	static long key(LogLine line, boolean isProblem) {
		byte[] bytes = line.bytes();
		long hash = line.host().hashCode() * 131L + line.program().hashCode() + Boolean.hashCode(isProblem);
		long beforeWord = hash;
		boolean hasDigit = false;
		for (int at = line.message(), end = line.end(); at < end; at++) {
			byte next = bytes[at];
			if (next == ' ') {
				hash = hasDigit ? beforeWord : hash;
				beforeWord = hash;
				hasDigit = false;
			} else {
				hasDigit |= next >= '0' && next <= '9';
				hash = hash * 131 + next;
			}
		}
		return hasDigit ? beforeWord : hash;
	}

	/** Counts a line, and returns how many such lines came just before it. */
	int add(long time) {
		count++;
		if (Math.abs(time - last) > PAUSE_MILLIS) {
			runBegin = time;
			inRun = 1;
			longestPause = 0;
		} else if (time / 1000 != last / 1000) {
			inRun++;
			longestPause = Math.max(longestPause, time - last);
		}
		last = time;
		if (Math.abs(time - burstBegin) >= BURST_MILLIS) {
			burstBegin = time;
			inBurst = 0;
		}
		return inBurst++;
	}

	/** Such a line was followed by no trouble. */
	void addHarmless(long time) {
		if (++harmless == ROUTINE) {
			routineSince = time;
		}
	}

	/** What begins with an incident and never stops is not routine at that time. */
	boolean isRoutineAt(long time) {
		return time >= routineSince;
	}

	boolean isRare() {
		return harmless == 0 && count <= RARE;
	}

	/** Whether such lines come steadily, and the next was not overdue at this time. */
	boolean lastsUntil(long end) {
		long span = last - runBegin;
		return inRun >= LASTING_TIMES && span >= LASTING_MILLIS && 3 * longestPause <= span
				&& end - last <= Math.max(BURST_MILLIS, 2 * longestPause);
	}

	long runBegin() {
		return runBegin;
	}

	long last() {
		return last;
	}

	int inRun() {
		return inRun;
	}
}

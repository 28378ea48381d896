package org.clusterwright.cli;

/**
 * Keeps the heap near what a long read needs. The serial collector grows the heap to its limit before it frees old
 * objects, and a low limit would fail a job that does need more.
 */
final class SmallHeap {
	private static final int LINES_BETWEEN_LOOKS = 4096;
	private static final long MOST_GROWTH = 64L << 20;

	private long lines;
	private long needed = used();

	void countLine() {
		if (++lines % LINES_BETWEEN_LOOKS == 0 && used() > needed + Math.max(MOST_GROWTH, needed / 2)) {
			System.gc();
			needed = used();
		}
	}

	private static long used() {
		return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
	}
}

package org.clusterwright.cli;

import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the heap near what a long job needs. The serial collector grows the heap to its limit before it frees old
 * objects, and a low limit would fail a job that does need more.
 */
final class SmallHeap {
	private static final int LINES_BETWEEN_LOOKS = 4096;
	private static final long MILLIS_BETWEEN_LOOKS = 100;
	private static final long MOST_GROWTH = 64L << 20;

	private long lines;
	private long needed = used();

	/** For a job that has no lines to count. It lasts as long as the process. */
	static void watch() {
		ThreadFactory daemons = Thread.ofPlatform().daemon().name("small heap").factory();
		Executors.newSingleThreadScheduledExecutor(daemons).scheduleWithFixedDelay(new SmallHeap()::look,
				MILLIS_BETWEEN_LOOKS, MILLIS_BETWEEN_LOOKS, TimeUnit.MILLISECONDS);
	}

	void countLine() {
		if (++lines % LINES_BETWEEN_LOOKS == 0) {
			look();
		}
	}

	private void look() {
		if (used() > needed + Math.max(MOST_GROWTH, needed / 2)) {
			System.gc();
			needed = used();
		}
	}

	private static long used() {
		return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
	}
}

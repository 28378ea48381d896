package org.clusterwright.tests;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.Consumer;

/**
 * Tells linear work from quadratic work on any machine under any load. It compares the thread's CPU time for one long
 * text with that for the same amount of text in short parts.
 */
public final class Growth {
	/** The ratio is about 1 for linear work, and about this number for quadratic work. */
	private static final int PARTS = 32;
	/** Leaves room for the processor's caches, which hold a short text but not a long one. */
	private static final int HIGHEST_LINEAR_RATIO = 8;
	/** One measurement can include compilation or the first use of heap pages. */
	private static final int ATTEMPTS = 3;
	private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

	private Growth() {
	}

	/** Returns whether the work grows linearly on a text that repeats a piece up to {@code length} characters. */
	public static boolean isLinear(String piece, int length, Consumer<String> work) {
		String part = piece.repeat(length / piece.length() / PARTS);
		String whole = part.repeat(PARTS);
		// Loading classes would make the parts look slow, and quadratic work look linear.
		work.accept(part);
		for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
			long inParts = cpuNanos(work, part, PARTS);
			long atOnce = cpuNanos(work, whole, 1);
			// The JVM compiles the work meanwhile. Parts that ran only before that could hide quadratic work.
			if (atOnce <= HIGHEST_LINEAR_RATIO * Math.min(inParts, cpuNanos(work, part, PARTS))) {
				return true;
			}
		}
		return false;
	}

	private static long cpuNanos(Consumer<String> work, String text, int times) {
		long start = THREADS.getCurrentThreadCpuTime();
		for (int i = 0; i < times; i++) {
			work.accept(text);
		}
		return THREADS.getCurrentThreadCpuTime() - start;
	}
}

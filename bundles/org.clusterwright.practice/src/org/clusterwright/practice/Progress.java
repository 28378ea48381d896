package org.clusterwright.practice;

/** Hears how far the start of a practice cluster has got. */
@FunctionalInterface
public interface Progress {
	/** {@code percent} is of the whole start, from 0 to 100, and never goes down. */
	void report(String step, int percent);

	/** For a part of the work that takes from {@code from} to {@code to} percent of it. */
	default Progress part(int from, int to) {
		return (step, percent) -> report(step, from + (to - from) * percent / 100);
	}
}

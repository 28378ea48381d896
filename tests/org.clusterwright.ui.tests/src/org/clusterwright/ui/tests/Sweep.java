package org.clusterwright.ui.tests;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Decides how much of a long sweep runs, as the headless tests' class of this name does, which this bundle cannot see.
 * {@code SWEEP_SEED} chooses the sample, and {@code SWEEP=whole} runs every case.
 */
final class Sweep {
	private static final boolean WHOLE = "whole".equals(System.getenv("SWEEP"));
	private static final long SEED = Long.parseLong(System.getenv().getOrDefault("SWEEP_SEED", "1"));

	private Sweep() {
	}

	/** Returns the number of rounds, or another size that differs between the sample and the whole sweep. */
	static int size(int ofSample, int ofWhole) {
		return WHOLE ? ofWhole : ofSample;
	}

	/** Returns that many of the cases, in their order. */
	static <T> List<T> sample(List<T> cases, int count) {
		List<T> chosen = shuffled(cases).subList(0, size(count, cases.size()));
		return cases.stream().filter(chosen::contains).toList();
	}

	/** Returns all cases, for a sample that stops when it has seen enough. The whole sweep gets them in their order. */
	static <T> List<T> shuffled(List<T> cases) {
		List<T> order = new ArrayList<>(cases);
		if (!WHOLE) {
			Collections.shuffle(order, new Random(SEED));
		}
		return order;
	}
}

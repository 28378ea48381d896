package org.clusterwright.tests;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Decides how much of a long sweep runs. {@code ./test} runs a sample, which {@code SWEEP_SEED} chooses. With
 * {@code SWEEP=whole}, which {@code releng/bed} sets, every case runs.
 */
public final class Sweep {
	private static final boolean WHOLE = "whole".equals(System.getenv("SWEEP"));
	private static final long SEED = Long.parseLong(System.getenv().getOrDefault("SWEEP_SEED", "1"));

	private Sweep() {
	}

	/** Returns whether every case runs. */
	public static boolean isWhole() {
		return WHOLE;
	}

	/** Returns the number of rounds, or another size that differs between the sample and the whole sweep. */
	public static int size(int ofSample, int ofWhole) {
		return WHOLE ? ofWhole : ofSample;
	}

	/** Returns the number in that environment variable, or else as {@link #size(int, int)}. */
	public static int size(String variable, int ofSample, int ofWhole) {
		String given = System.getenv(variable);
		return given == null ? size(ofSample, ofWhole) : Integer.parseInt(given);
	}

	/** Returns that many of the cases, in their order. */
	public static <T> List<T> sample(List<T> cases, int count) {
		return sample(cases, count, _ -> "");
	}

	/** Returns that many cases of each kind, in their order, so that a rare kind is never left out. */
	public static <T> List<T> sample(List<T> cases, int countOfEachKind, Function<? super T, ?> kind) {
		if (WHOLE) {
			return cases;
		}
		List<Integer> shuffled = new ArrayList<>(IntStream.range(0, cases.size()).boxed().toList());
		Collections.shuffle(shuffled, new Random(SEED));
		Map<Object, Integer> taken = new HashMap<>();
		List<Integer> chosen = new ArrayList<>();
		for (int index : shuffled) {
			if (taken.merge(kind.apply(cases.get(index)), 1, Integer::sum) <= countOfEachKind) {
				chosen.add(index);
			}
		}
		return chosen.stream().sorted().map(cases::get).toList();
	}
}

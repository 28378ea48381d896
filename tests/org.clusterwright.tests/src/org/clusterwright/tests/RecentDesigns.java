package org.clusterwright.tests;

import java.util.LinkedHashMap;
import java.util.function.Function;

/** Keeps what was made of the last few designs, since many tests begin with the same text. Nobody may change it. */
public final class RecentDesigns<T> {
	private static final int KEPT = 20;

	private final LinkedHashMap<String, T> made = new LinkedHashMap<>(KEPT, 0.75f, true);
	private final Function<String, T> maker;

	/** Takes what turns a design's text into a value. */
	public RecentDesigns(Function<String, T> maker) {
		this.maker = maker;
	}

	/** Returns the value for a design's text. */
	public synchronized T of(String text) {
		T value = made.computeIfAbsent(text, maker);
		if (made.size() > KEPT) {
			made.pollFirstEntry();
		}
		return value;
	}
}

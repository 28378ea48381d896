package org.clusterwright.formats;

import java.util.Optional;
import java.util.function.Function;

/** Parses values from native files, where a malformed one is nothing unusual. */
public final class NativeValues {
	private NativeValues() {
	}

	/** The value, or empty if {@code parser} rejects the text. */
	public static <T> Optional<T> parsed(String text, Function<String, T> parser) {
		try {
			return Optional.of(parser.apply(text));
		} catch (IllegalArgumentException e) {
			return Optional.empty();
		}
	}
}

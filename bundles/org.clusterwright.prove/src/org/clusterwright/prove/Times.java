package org.clusterwright.prove;

import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Milliseconds from a fault until a node was declared lost, until it was fenced, and until the last service that had to start was running. Each is absent if it did not happen.
 */
public record Times(OptionalLong lost, OptionalLong fenced, OptionalLong recovered) {
	static final Times NONE = new Times(OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty());

	/** Until the cluster had dealt with the fault. */
	public OptionalLong total() {
		return LongStream.concat(fenced.stream(), recovered.stream()).max();
	}

	/** In whole seconds, since two runs differ by more than that. */
	public static String seconds(long millis) {
		return Math.max(millis > 0 ? 1 : 0, Math.round(millis / 1000.0)) + " s";
	}
}

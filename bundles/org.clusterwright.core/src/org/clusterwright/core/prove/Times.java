package org.clusterwright.core.prove;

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

	/** In whole seconds: the polling and the machine allow no more. */
	public static String seconds(long millis) {
		return Math.round(millis / 1000.0) + " s";
	}
}

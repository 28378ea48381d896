package org.clusterwright.apply.nodes;

import java.util.Optional;
import java.util.function.Function;

/** One thing about a node. "Not seen" is not "not there", so the two are kept apart. */
public sealed interface Fact<T> {
	record Known<T>(T content) implements Fact<T> {
	}

	/** The node has looked, and there is no such thing. */
	record Absent<T>() implements Fact<T> {
	}

	/** @param reason a clause that names the question, the node and what went wrong */
	record Unknown<T>(String reason) implements Fact<T> {
	}

	/**
	 * Empty if it is absent.
	 *
	 * @throws IllegalStateException if it is unknown, which the caller has to rule out first
	 */
	default Optional<T> value() {
		if (this instanceof Unknown<T> unknown) {
			throw new IllegalStateException(unknown.reason());
		}
		return ifKnown();
	}

	/** For callers that conclude nothing from an empty result. */
	default Optional<T> ifKnown() {
		return this instanceof Known<T> known ? Optional.of(known.content()) : Optional.empty();
	}

	default Optional<String> whyUnknown() {
		return this instanceof Unknown<T> unknown ? Optional.of(unknown.reason()) : Optional.empty();
	}

	default boolean isUnknown() {
		return this instanceof Unknown;
	}

	default <R> Fact<R> map(Function<T, R> reader) {
		return flatMap(content -> new Known<>(reader.apply(content)));
	}

	default <R> Fact<R> flatMap(Function<T, Fact<R>> reader) {
		if (this instanceof Known<T> known) {
			return reader.apply(known.content());
		}
		return this instanceof Unknown<T> unknown ? new Unknown<>(unknown.reason()) : new Absent<>();
	}
}

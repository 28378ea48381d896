package org.clusterwright.status.readiness;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * What a node has found by asking a service at the floating addresses that it holds.
 *
 * @param words the ports that answer, what is wrong, or why nothing was checked; without a period
 */
public record ClientAnswer(State state, String words) {
	public enum State {
		ANSWERS,
		/** Some of its ports answer, and others do not. */
		PARTLY,
		/** It answers its own node, but another could not connect at the last client check. */
		UNREACHED,
		/** It answers its own node, whose firewall admits clients only on another NIC than that of its address. */
		FILTERED,
		/** A check of the user's, which status does not run, has failed there and has not succeeded since. */
		UNCONFIRMED,
		/** No port answers, but it has started only a few minutes ago. */
		STARTING,
		/** No port answers. */
		UNSERVED,
		/** No TCP port is known to be its own. */
		UNCHECKED;

		public String id() {
			return name().toLowerCase(Locale.ROOT);
		}
	}

	static ClientAnswer read(String code, String words) {
		return new ClientAnswer(
				Stream.of(State.values()).filter(one -> one.id().equals(code)).findFirst().orElse(State.UNCHECKED),
				words);
	}

	public boolean isFlawed() {
		return state == State.PARTLY || state == State.STARTING || state == State.UNSERVED;
	}
}

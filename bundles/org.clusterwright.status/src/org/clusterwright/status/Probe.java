package org.clusterwright.status;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** A question that {@code probe.sh} asks a node again and again. */
public enum Probe {
	KERNEL(2), GUESTS(2), MEMBERS(3), FENCING(5), SERVICES(5), DRBD(5), SYSTEM(15), FAILOVER(5), ALERTS(30), APPLY(2);

	/** How much longer than usual an answer may take before anybody is told: a loaded node is slow, and so is rgmanager while it moves services. */
	private static final int PATIENCE = 8;

	private final int seconds;

	Probe(int seconds) {
		this.seconds = seconds;
	}

	/** After so long without an answer its program hangs. */
	Duration limit() {
		return Duration.ofSeconds(seconds + PATIENCE);
	}

	/** What it asks about, in a sentence. */
	String subject() {
		return switch (this) {
			case KERNEL -> "network links";
			case MEMBERS -> "membership";
			case DRBD -> "DRBD";
			case SYSTEM -> "mounts";
			case APPLY -> "the state of apply";
			default -> name().toLowerCase(Locale.ROOT);
		};
	}

	static Optional<Probe> named(String name) {
		for (Probe probe : values()) {
			if (probe.name().toLowerCase(Locale.ROOT).equals(name)) {
				return Optional.of(probe);
			}
		}
		return Optional.empty();
	}
}

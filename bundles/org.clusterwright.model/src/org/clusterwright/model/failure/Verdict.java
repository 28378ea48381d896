package org.clusterwright.model.failure;

/** What a failure comes to, from harmless to worst. */
public enum Verdict {
	NO_EFFECT("no effect"),
	/** Everything runs on, with less redundancy. */
	DEGRADED("degraded"),
	/** The cluster recovers by itself. */
	FAILOVER("failover"),
	/** It depends on something that the design does not say. */
	UNKNOWN("unknown"),
	/** Nodes fence each other, and nothing decides which one survives. */
	RACE("fence race"),
	/** A service stays down or out of reach. */
	OUTAGE("outage"),
	/** The cluster waits until an administrator steps in. */
	BLOCKED("blocked"),
	/** Two nodes may write the same data, or its last copy is gone. */
	DATA_AT_RISK("data at risk");

	private final String label;

	Verdict(String label) {
		this.label = label;
	}

	public String label() {
		return label;
	}

	public boolean isWorseThan(Verdict other) {
		return compareTo(other) > 0;
	}
}

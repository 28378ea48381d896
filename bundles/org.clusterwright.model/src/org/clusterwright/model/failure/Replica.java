package org.clusterwright.model.failure;

import org.clusterwright.model.effective.ReplicatedResource;

/** What becomes of a DRBD resource. */
public record Replica(ReplicatedResource resource, State state) {
	/** From harmless to worst. */
	public enum State {
		CONNECTED,
		/** It runs with fewer copies. */
		DEGRADED,
		/** None of its copies is on a running node. */
		OFFLINE,
		/** I/O is suspended. */
		FROZEN,
		SPLIT_BRAIN,
		/** Every copy is on a failed disk. */
		LOST
	}
}

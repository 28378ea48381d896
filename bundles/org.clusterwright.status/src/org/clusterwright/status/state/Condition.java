package org.clusterwright.status.state;

/** What some evidence shows of a resource. If it shows none of these, the resource's condition is unknown. */
public enum Condition {
	RUNNING,
	/** It runs, but a failure keeps it from a node until that is cleaned up. */
	BARRED,
	/** It runs nowhere, or is promoted nowhere. */
	DOWN,
	/** As {@link #DOWN}, but that may be on purpose. */
	STOPPED,
	DISABLED,
	DELETED
}

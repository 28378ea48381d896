package org.clusterwright.prove;

/**
 * Why a test failed.
 *
 * @param text    a sentence without its period
 * @param certain whether it is the design's doing however slow the machine was
 */
public record Fault(Kind kind, String text, boolean certain) {
	/** Causes come before their consequences. */
	public enum Kind {
		/** Fencing one node took the power of another. */
		WRONG_NODE,
		/** Nothing decides which of two nodes survives. */
		RACE,
		RAN_TWICE,
		/** A node left the cluster, or was fenced, that should have stayed. */
		NODE_LOST,
		NOT_FENCED,
		/** The node was fenced, but not by the method under test. */
		WRONG_METHOD,
		SERVICE_DOWN,
		NOT_MOVED,
		/** A node that should have waited for the others went ahead. */
		DID_NOT_WAIT
	}
}

package org.clusterwright.apply.act;

import org.clusterwright.apply.nodes.Scripts;

/**
 * Lets {@link CibPush#SETTLE} end when a change takes a second transition. That command waits until the scheduler
 * finds nothing to do, but the controller does not ask the scheduler again after a transition that went as planned.
 * If a service stops and its stickiness no longer holds DRBD's primary, the promotion elsewhere thus waits for
 * cluster-recheck-interval, which is 15 minutes. Our predictions include such transitions, so the wait starts them.
 */
public final class Settling {
	private static final String DEFINITION = Scripts.resource(Settling.class, "settle.sh");

	private Settling() {
	}

	/** What goes before a script. It is empty unless the script waits for the cluster. */
	public static String prelude(String script) {
		return script.contains(CibPush.SETTLE) ? DEFINITION : "";
	}

	/** The script with its prelude. */
	public static String prepared(String script) {
		return prelude(script) + script;
	}
}

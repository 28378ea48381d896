package org.clusterwright.apply.act;

import java.util.Collection;

import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;

/**
 * Lets {@link CibPush#SETTLE} end when a change takes a second transition. That command waits until the scheduler
 * finds nothing to do, but the controller does not ask the scheduler again after a transition that went as planned.
 * If a service stops and its stickiness no longer holds DRBD's primary, the promotion elsewhere thus waits for
 * cluster-recheck-interval, which is 15 minutes. Our predictions include such transitions, so the wait starts them.
 */
public final class Settling {
	private static final String DEFINITION = DataLines.text(Settling.class, "settle.sh");

	private Settling() {
	}

	/** What goes before a script. It is empty unless the script waits for the cluster. */
	public static String prelude(String script) {
		return script.contains(CibPush.SETTLE) ? DEFINITION : "";
	}

	/** A line before a script. Its wait then ends once one of these primitives has failed for good. */
	public static String watching(Collection<String> ids) {
		if (ids.isEmpty()) {
			return "";
		}
		String resource = "substring-before(substring-after(@name, \"fail-count-\"), \"#\")";
		return "until_found=" + ShellQuote.single("/cib/status/*/transient_attributes/*/nvpair[@value=\"INFINITY\" or "
				+ "@value >= " + FailedArrival.TRIES + "][contains(\" " + String.join(" ", ids) + " \", concat(\" \", "
				+ resource + ", \" \"))]") + "\n";
	}

	/** The script with its prelude. */
	public static String prepared(String script) {
		return prelude(script) + script;
	}
}

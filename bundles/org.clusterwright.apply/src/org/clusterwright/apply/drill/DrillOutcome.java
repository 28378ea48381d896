package org.clusterwright.apply.drill;

import java.util.Locale;

/** How a drill has ended. */
public enum DrillOutcome {
	PASSED("has passed"),
	/** Nothing has failed, but something went unchecked, or a readiness warning is open. */
	INCOMPLETE("is incomplete"),
	FAILED("has failed"),
	CANCELED("was canceled");

	/** What follows "The drill". */
	final String predicate;

	DrillOutcome(String predicate) {
		this.predicate = predicate;
	}

	/** As in JSON. */
	public String id() {
		return name().toLowerCase(Locale.ROOT);
	}
}

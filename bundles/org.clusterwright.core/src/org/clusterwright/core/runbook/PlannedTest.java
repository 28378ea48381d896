package org.clusterwright.core.runbook;

import java.util.Optional;

/**
 * A test of the test plan, as in its table.
 *
 * @param number {@code F1}: fencing, network (N), lost networks (L), quorum (Q), DRBD (D), migration (M), services (S), power (P)
 * @param what   is done
 * @param aim    what it proves
 * @param hangs  the node whose kernel is hung, where that is all that is done
 */
public record PlannedTest(String number, String what, String aim, Optional<String> hangs, Exercise exercise) {
	/** A test that is known by its words only. */
	public PlannedTest(String number, String what, String aim, Optional<String> hangs) {
		this(number, what, aim, hangs, Exercise.ByHand.ANY);
	}
}

package org.clusterwright.prove.trial;

import java.time.Instant;
import java.util.List;

/**
 * A test as it went.
 *
 * @param number  in the test plan
 * @param place   SITE or PRACTICE: a test that passed on a practice cluster proves nothing about the real one
 * @param reasons why it did not pass
 * @param log     what the nodes logged about it, as lines
 */
public record TestRun(String number, String what, String aim, String place, Instant begun, String by, Verdict verdict, List<String> reasons, List<Moment> moments, List<String> log) {
	/** How a test ended. */
	public enum Verdict {
		PASSED, FAILED, STOPPED,
		/** Nothing went wrong as far as anybody saw, but the evidence is missing. */
		UNPROVEN
	}

	/** Something that happened so many seconds after the node of the test was lost, or after the beginning where none was. */
	public record Moment(long seconds, String what) {
	}

	public TestRun {
		reasons = List.copyOf(reasons);
		moments = List.copyOf(moments);
		log = List.copyOf(log);
	}
}

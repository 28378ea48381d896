package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** More wordings no longer make the answers better, so adding one is a decision. */
class FrozenWordingsTest {
	private static final String EVENTS =
			"bundles/org.clusterwright.status/src/org/clusterwright/status/logs/events.txt";
	private static final String REMEDIES =
			"bundles/org.clusterwright.status/src/org/clusterwright/status/incidents/remedies.txt";
	private static final String RULE = "The wordings are frozen. Change this number only for a new version of a "
			+ "supported stack, or for the missing end of a known fault; see docs/develop/extending.md.";

	private static long count(String file, String line) {
		return Designs.read(file).lines().filter(each -> each.matches(line)).count();
	}

	@Test
	void noEventOrWordingIsAdded() {
		assertEquals(124, count(EVENTS, "\\[.*"), RULE);
		assertEquals(303, count(EVENTS, "in .*"), RULE);
	}

	@Test
	void noRemedyIsAdded() {
		assertEquals(43, count(REMEDIES, "[^# ].*"), RULE);
	}
}

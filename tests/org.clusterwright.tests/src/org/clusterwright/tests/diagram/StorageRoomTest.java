package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.clusterwright.core.diagram.Sign;
import org.clusterwright.model.findings.Severity;
import org.junit.jupiter.api.Test;

class StorageRoomTest {
	/** What a 1280x800 screen leaves for the diagram in Operate. */
	@Test
	void theBadgeOfASmallNodeKeepsWhatMattersMost() {
		Sign guests = new Sign(Severity.INFO, "member: vm1 vm2 vm3", "");
		assertEquals("member: vm1 vm2 vm3", guests.wordWithin(300));
		assertEquals("member", guests.wordWithin(80));
		assertEquals("no quorum", new Sign(Severity.ERROR, "member, no quorum: vm1", "").wordWithin(80));
	}
}

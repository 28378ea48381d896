package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.clusterwright.apply.state.Lock;
import org.junit.jupiter.api.Test;

/** "releng/bed site-kills" takes such locks over. */
class LockHolderTest {
	private static boolean hasEnded(String holder) {
		return new Lock("1", holder, "", "").isOfEndedProcess("root@n1");
	}

	@Test
	void onlyAProcessOfTheSameUserAndMachineIsKnownToHaveEnded() {
		assertTrue(hasEnded("root@n1 (process 999999999)"));
		assertFalse(hasEnded(Lock.holder("root@n1")));
		assertFalse(hasEnded("root@n2 (process 999999999)"));
		assertFalse(hasEnded("root@n1"));
	}
}

package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.clusterwright.tests.Growth;
import org.junit.jupiter.api.Test;

/** The guard against quadratic readers must be able to fail. */
class GrowthTest {
	private long sum;

	@Test
	void onePassIsLinear() {
		assertTrue(Growth.isLinear("ab", 1_000_000, text -> addFrom(text, 0)));
	}

	@Test
	void aPassForEachCharacterIsNotLinear() {
		assertFalse(Growth.isLinear("ab", 16_000, text -> {
			for (int start = 0; start < text.length(); start++) {
				addFrom(text, start);
			}
		}));
	}

	private void addFrom(String text, int start) {
		for (int i = start; i < text.length(); i++) {
			sum = 31 * sum + text.charAt(i);
		}
	}
}

package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

import org.clusterwright.core.imports.merge.DifferingPart;
import org.junit.jupiter.api.Test;

class DifferingPartTest {
	private static List<String> both(String one, String other) {
		return List.of(DifferingPart.of(one, other), DifferingPart.of(other, one)).stream()
				.map(s -> s.replace('\u2026', '~')).toList();
	}

	@Test
	void aLongValueIsCutToTheWordsThatDiffer() {
		assertEquals(List.of("~:2", "~:7"), both("a.example:1;b.example:2", "a.example:1;b.example:7"));
		assertEquals(List.of("~:1~", "~:11~"), both("a.example:1;b.example:2", "a.example:11;b.example:2"));
		assertEquals(List.of("~,10.0.0.2", "~,10.0.0.3"), both("192.168.100.1,10.0.0.2", "192.168.100.1,10.0.0.3"));
	}

	@Test
	void anAddedEntryShowsWhereItWasAdded() {
		assertEquals(List.of("~:2", "~:2;c.example:3"),
				both("a.example:1;b.example:2", "a.example:1;b.example:2;c.example:3"));
	}

	@Test
	void shortValuesAndThoseWithNothingInCommonStayWhole() {
		assertEquals(List.of("10.0.0.1/24", "10.0.0.1/25"), both("10.0.0.1/24", "10.0.0.1/25"));
		assertEquals(List.of("", "a.example:1;b.example:2"), both("", "a.example:1;b.example:2"));
	}
}

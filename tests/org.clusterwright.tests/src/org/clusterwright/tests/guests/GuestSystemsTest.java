package org.clusterwright.tests.guests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

import org.clusterwright.model.catalog.GuestSystems;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.Stacks;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuestSystemsTest {
	@ParameterizedTest
	@CsvSource({ "DEBIAN13, Windows 11, win11", "DEBIAN13, Windows, win2k25", "DEBIAN12, Windows Server 2019, win2k19",
			"DEBIAN12, debian12, debian11", "EL9, Ubuntu 22.04, ubuntu22.04", "EL9, rhle9.0, rhel9.0" })
	void anUnknownNameLeadsToAKnownOne(StackName stack, String name, String meant) {
		GuestSystems systems = Stacks.named(stack).guestSystems().orElseThrow();
		assertTrue(systems.lacks(name));
		assertEquals(List.of(meant), systems.nearest(name, 1));
	}

	@ParameterizedTest
	@ValueSource(strings = { "linux2022", "generic", "debian13", "detect=on,require=off",
			"http://example.org/system/12" })
	void virtInstallTakesThese(String name) {
		assertFalse(GuestSystems.read(false).lacks(name));
	}
}

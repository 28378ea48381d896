package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;

import org.clusterwright.core.editing.properties.AmountProperty;
import org.clusterwright.core.editing.properties.DiskSizeProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.junit.jupiter.api.Test;

/** Sizes and rates may be typed as the generated files spell them. */
class ShortUnitsTest {
	private final Cluster cluster = Designs.LANGUAGE.parse(Designs.read("examples/an-clusterA.cluster")).root()
			.orElseThrow();

	private static String written(Property property, EObject owner, String typed) {
		assertEquals(Optional.empty(), property.complaint(owner, typed));
		property.write(owner, typed);
		return property.written(owner).orElseThrow();
	}

	@Test
	void aLetterIsAPowerOf1024() {
		Disk disk = Statements.first(cluster, Disk.class).orElseThrow();
		assertEquals("30GiB", written(AmountProperty.of(DesignPackage.Literals.PARTITION__AMOUNT),
				Statements.first(disk, Partition.class).orElseThrow(), "30G"));
		assertEquals("2TiB", written(new DiskSizeProperty(), disk, "2 t"));
		assertEquals("500GB", written(new DiskSizeProperty(), disk, "500GB"));
		assertEquals("8GiB",
				written(SettingProperty.of("memory"), Statements.first(cluster, Guest.class).orElseThrow(), "8G"));
	}

	@Test
	void aRateIsPerSecondAndOtherValuesStay() {
		Drbd drbd = Statements.first(cluster, Drbd.class).orElseThrow();
		assertEquals("40MiB/s", written(SettingProperty.of("rate"), drbd, "40M"));
		assertEquals("55MiB/s", written(SettingProperty.of("rate"), drbd, "55M/s"));
		assertTrue(SettingProperty.of("rate").complaint(drbd, "40Mbit").isPresent());
		assertEquals("4G",
				written(SettingProperty.of("rack"), Statements.first(cluster, Node.class).orElseThrow(), "4G"));
	}
}

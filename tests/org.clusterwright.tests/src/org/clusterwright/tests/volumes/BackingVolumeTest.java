package org.clusterwright.tests.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With DRBD's metadata in its last 4 KiB, a physical volume has TYPE="drbd" for Debian 12's blkid. */
class BackingVolumeTest {
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			debian12 | 65MiB | volume data rest                       | internal  | true
			el9      | 65MiB | volume data 64MiB                      | internal  | true
			debian12 | 64MiB | extent-size 1MiB  volume data rest     | internal  | true
			debian12 | 64MiB | data-alignment 4MiB  volume data rest  | internal  | true
			debian12 | 65MiB | data-alignment 64KiB  volume data rest | internal  | true
			debian12 | 66MiB | volume data rest                       | internal  | false
			debian12 | 65MiB | volume data 60MiB                      | internal  | false
			debian12 | 65MiB | volume data 60MiB  volume other rest   | internal  | false
			debian12 | 65MiB | volume data rest                       | /dev/sdc1 | false
			debian12 | 65MiB | volume data 99% of free                | internal  | false
			rhcs3    | 65MiB | volume data rest                       | internal  | false
			""")
	void warnsWhereMetadataEndsThePhysicalVolume(String stack, String size, String group, String metadata,
			boolean isHidden) {
		assertEquals(isHidden, codes(stack, size, "/dev/sdb1", group, metadata).contains("drbd-hides-group"));
	}

	@ParameterizedTest
	@CsvSource({ "65MiB, 64MiB, true", "67MiB, 64MiB, false", "65MiB, 32MiB, false" })
	void oneOfTwoDevicesMayBeFull(String size, String volume, boolean isHidden) {
		assertEquals(isHidden, codes("debian12", size, "/dev/sdb1, /dev/sdb2",
				"volume data " + volume + "  volume other 8MiB", "internal").contains("drbd-hides-group"));
	}

	/** LVM makes 15 extents of 4 MiB out of 64 MiB. */
	@ParameterizedTest
	@CsvSource({ "32MiB, 32MiB, true", "32MiB, 28MiB, false", "60MiB, rest, true", "56MiB, rest, false",
			"100% of group, rest, true" })
	void groupLosesAnExtentToItsMetadata(String first, String second, boolean isTooLarge) {
		assertEquals(isTooLarge, codes("debian12", "64MiB", "/dev/sdb1",
				"volume data " + first + "  volume other " + second, "internal").contains("volumes-too-large"));
	}

	private static List<String> codes(String stack, String size, String devices, String group, String metadata) {
		List<String> codes = Designs.codes(Designs.cluster("""
				stack %s
				node a id 1
				node b id 2
				disk sdb size 1GiB label gpt { partition 1 %s  partition 2 64MiB }
				volume-group vg on %s local { %s }
				drbd { resource r0 on vg/data { meta-disk %s } }
				""".formatted(stack, size, devices, group, metadata)));
		assertFalse(codes.contains("syntax"), codes::toString);
		return codes;
	}
}

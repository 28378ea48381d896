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
			rhcs3    | 65MiB | volume data rest                       | internal  | false
			""")
	void warnsWhereMetadataEndsThePhysicalVolume(String stack, String size, String group, String metadata,
			boolean isHidden) {
		List<String> codes = Designs.codes(Designs.cluster("""
				stack %s
				node a id 1
				node b id 2
				disk sdb size 1GiB label gpt { partition 1 %s }
				volume-group vg on /dev/sdb1 local { %s }
				drbd { resource r0 on vg/data { meta-disk %s } }
				""".formatted(stack, size, group, metadata)));
		assertFalse(codes.contains("syntax"), codes::toString);
		assertEquals(isHidden, codes.contains("drbd-hides-group"), codes::toString);
	}
}

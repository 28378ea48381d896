package org.clusterwright.tests.language;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.values.Address;
import org.clusterwright.tests.Designs;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;

/** Code that was written by hand for speed gives the results of the library that it replaces. */
class ShortcutsTest {
	private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

	@Test
	void anAddressIsFourOctetsWithoutLeadingZeros() {
		List<String> parts = List.of("", "0", "00", "01", "9", "255", "256", "1000", "1.1", " 1", "1\n", "a", "-1");
		for (String first : parts) {
			for (String middle : parts) {
				for (String last : parts) {
					String text = first + ".7." + middle + "." + last;
					assertEquals(Optional.of(text).filter(t -> t.matches(OCTET + "(\\." + OCTET + "){3}")),
							Address.read(text).map(Address::toString), text);
				}
			}
		}
	}

	@Test
	void includePatternsMatchAsGlobs() {
		List<String> paths = List.of("/etc/drbd.conf", "/etc/drbd.d/a.res", "/etc/drbd.d/a.conf", "/etc/drbd.d/res",
				"/etc/drbd.d/sub/a.res", "/etc/drbd.d/aXres");
		for (String pattern : List.of("drbd.d/*.res", "drbd.d/a.res", "drbd.d/a.*", "drbd.conf")) {
			for (String path : paths) {
				boolean expected = FileSystems.getDefault().getPathMatcher("glob:/etc/" + pattern)
						.matches(Path.of(path));
				for (String prefix : List.of("", "./", "/etc/")) {
					assertEquals(expected, DrbdFiles.matches(prefix + pattern, path), prefix + pattern + " " + path);
				}
			}
		}
	}

	@Test
	void contentsAreInTheOrderOfEmf() {
		Cluster design = Designs.LANGUAGE.parse(Designs.tutorial()).root().orElseThrow();
		assertEquals(EcoreUtil2.eAllContentsAsList(design), Contents.all(design).stream().skip(1).toList());
	}
}

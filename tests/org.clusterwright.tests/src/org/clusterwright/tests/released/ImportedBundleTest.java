package org.clusterwright.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bundle of an imported design leaves alone what that design only describes. */
class ImportedBundleTest {
	@Test
	void itHasOnlyTheManagedParts(@TempDir Path directory) throws IOException {
		Released.run(directory, "import --protect -o ./site.cluster "
				+ Designs.root().resolve("testdata/ordinary/apache-drbd/nodes")).assertExit(0);
		assertTrue(Files.readString(directory.resolve("site.cluster")).contains("protect yes"));

		String export = "export ./site.cluster --node web-a --format dir --json -o ";
		for (String flag : List.of("", " --managed-only")) {
			String said = Released.run(directory, export + "./managed" + flag).assertExit(0).out();
			assertTrue(said.matches("(?s).*\"part\": \"storage\".*/etc/drbd.conf.*"), said);
			assertFalse(said.contains("version-not-raised"), said);
			try (Stream<Path> folders = Files.list(directory.resolve("managed/web-a/files/etc"))) {
				assertEquals(List.of("corosync", "pacemaker"),
						folders.map(folder -> folder.getFileName().toString()).sorted().toList());
			}
		}
	}
}

package org.clusterwright.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the defaults of release 1.2.0 gave, flags give now. */
class ImportedBundleTest {
	@Test
	void flagsProtectTheDesignAndLeaveOutWhatItOnlyDescribes(@TempDir Path directory) throws IOException {
		Released.run(directory, "import --protect -o ./site.cluster "
				+ Designs.root().resolve("testdata/ordinary/apache-drbd/nodes")).assertExit(0);
		assertTrue(Files.readString(directory.resolve("site.cluster")).contains("protect yes"));

		String export = "export ./site.cluster --node web-a --format dir --json -o ";
		String whole = Released.run(directory, export + "./whole").assertExit(0).out();
		assertTrue(whole.matches("(?s).*\"part\": \"storage\".*/etc/drbd.conf.*--managed-only.*"), whole);
		assertTrue(Files.exists(directory.resolve("whole/web-a/files/etc/drbd.conf")));

		Released.run(directory, export + "./managed --managed-only").assertExit(0);
		try (Stream<Path> folders = Files.list(directory.resolve("managed/web-a/files/etc"))) {
			assertEquals(List.of("corosync", "pacemaker"),
					folders.map(folder -> folder.getFileName().toString()).sorted().toList());
		}
	}
}

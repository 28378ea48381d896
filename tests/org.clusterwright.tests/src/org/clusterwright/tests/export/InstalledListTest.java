package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.core.bundle.packing.InstalledList;
import org.clusterwright.model.catalog.StackName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's list of packages, after its way from the site. */
class InstalledListTest {
	private static final String STATUS = """
			Package: corosync
			Status: install ok installed
			Version: 3.1.7-1
			Breaks: pacemaker (<< 1.1)

			""";

	@Test
	void noFieldIsLostToAColorCodeOrANoBreakSpace(@TempDir Path directory) throws IOException {
		String pasted = STATUS.replace("Breaks: ", "\u001b[32mBreaks:\u001b[0m ")
				.replace("Version: ", "Version:\u00a0");
		Path file = Files.writeString(directory.resolve("status"), pasted);
		assertEquals(STATUS, InstalledList.read(file, StackName.of("debian12").orElseThrow()).text());
	}
}

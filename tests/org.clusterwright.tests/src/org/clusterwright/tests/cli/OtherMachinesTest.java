package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.cli.Main;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.FlatJava;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line on machines that are set up differently from a Linux desktop. */
class OtherMachinesTest {
	private static final String NFS = Designs.read("examples/nfs.cluster");

	@TempDir
	private Path folder;

	@Test
	@StartsPrograms
	void formatKeepsLineFeedsOnWindows() throws IOException {
		Path design = Files.writeString(folder.resolve("d.cluster"), NFS.replaceAll("(?m)^ +", ""));
		FlatJava.clusterwright(folder, List.of("-Dline.separator=\r\n"), "format", "d.cluster").assertOk();
		assertEquals(NFS, Files.readString(design));
	}

	@Test
	@StartsPrograms
	void aPngNeedsNoDisplayAndSaysThatItNeedsFonts() throws IOException {
		Files.writeString(folder.resolve("d.cluster"), NFS);
		Path noFonts = Files.writeString(folder.resolve("fonts.conf"), "<fontconfig/>");
		String said = png(Map.of("FONTCONFIG_FILE", noFonts.toString())).output();
		assertTrue(said.contains("a PNG needs fontconfig") && !said.contains("\tat "), said);
		png(Map.of("DISPLAY", "none")).assertOk();
		assertEquals('P', Files.readAllBytes(folder.resolve("d.png"))[1]);
	}

	private Tool.Result png(Map<String, String> environment) {
		// Java keeps the list of fonts in the home folder.
		Map<String, String> all = new HashMap<>(environment);
		all.put("HOME", folder.toString());
		return Tool.run(folder, all, "", FlatJava.command(List.of(), Main.class.getName(), "diagram", "d.cluster",
				"-o", "d.png").toArray(String[]::new));
	}
}

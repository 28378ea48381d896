package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.nio.file.Path;
import java.util.List;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One cause is one message. */
class OneMessageTest {
	@TempDir
	Path directory;

	@Test
	void missingMacAddressesAreOneLineButJsonHasEach() {
		String file = directory.resolve("new.cluster").toString();
		CommandLine.run("new", "nfs", "-o", file);
		List<String> lines = CommandLine.run("validate", file).out().lines()
				.filter(line -> line.contains("nic-without-mac")).toList();
		assertLinesMatch(List.of(".*\\(and 11 more like it, in lines .*"), lines);
		assertEquals(12, CommandLine.run("validate", file, "--json").out().split("nic-without-mac").length - 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "\n", "\r\n" })
	void aMergeConflictIsNamed(String end) {
		String conflict = "\n<<<<<<< HEAD\nnode a {\n=======\nnode b {\n>>>>>>> theirs\n}\n".replace("\n", end);
		assertLinesMatch(List.of("2: An unresolved merge conflict .*"), messages("cluster c {" + conflict + "}"));
		assertFalse(messages("cluster c { /*" + conflict + "*/ }").toString().contains("merge"));
	}

	private static List<String> messages(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream()
				.map(finding -> finding.place().line() + ": " + finding.message()).toList();
	}
}

package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a running practice cluster; above all, nothing that is meant for it goes to the real nodes. */
class PracticeVerbTest {
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			practice FILE up                      | up --stack el9
			practice FILE crash                   | crash takes one node
			practice up FILE                      | specify the design first
			practice FILE crash an-node01         | no practice cluster of
			status --practice FILE                | no practice cluster of
			logs FILE --practice                  | no practice cluster of
			ssh --practice FILE an-node01 reboot  | no practice cluster of
			ssh FILE an-node01 --practice reboot  | --practice must come before the node
			import --practice ssh://an-node01     | unknown option --practice
			""")
	void saysWhatToDo(String line, String advice, @TempDir Path folder) throws IOException {
		Path design = Files.writeString(folder.resolve("a.cluster"), Designs.tutorial());
		CommandLine run = CommandLine.with(Map.of(), "", line.replace("FILE", design.toString()).split(" "));
		assertEquals(2, run.exit());
		assertTrue(run.err().contains(advice), run.err());
	}
}

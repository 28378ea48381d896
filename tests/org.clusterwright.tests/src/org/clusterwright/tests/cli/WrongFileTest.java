package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file given to the wrong command gets the one that reads it. */
class WrongFileTest {
	@TempDir
	Path directory;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			status   | logs   | Online: [ n1 n2 ]
			import   | logs   | Online: [ n1 n2 ]
			logs     | logs   | Online: [ n1 n2 ]
			validate | logs   | Mar  3 10:00:00 n1 corosync[3]: [MAIN  ] Completed service synchronization
			validate | import | node 1: n1;node 2: n2;primitive p Dummy;property stonith-enabled=false
			what-if  | import | totem {;version: 2;};nodelist {;node {;name: n1;nodeid: 1;ring0_addr: 10.0.0.1;};}
			""")
	void theAdvisedCommandReadsIt(String wrong, String right, String lines) throws IOException {
		Path file = Files.writeString(directory.resolve("pasted"), lines.replace(';', '\n') + "\n");
		String said = CommandLine.run(wrong, file.toString()).err();
		String[] advised = said.lines().findFirst().orElse("").replaceFirst(".*run: clusterwright ", "").split(" ");
		assertEquals(right, advised[0], said);
		assertNotEquals(2, CommandLine.run(advised).exit());
	}

	@Test
	void aDesignMayHaveAnyName() throws IOException {
		Path file = Files.writeString(directory.resolve("hosts"), Designs.read("examples/nfs.cluster"));
		assertFalse(CommandLine.run("validate", file.toString()).err().contains("no design"));
	}
}

package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On what a real cluster has saved. */
class WhyCommandTest {
	private static final String CIB = Designs.read("testdata/status/inherited/no-primary/cib.xml");

	@Test
	void aSchedulersInputIsAskedAndImported(@TempDir Path folder) throws IOException {
		Path file = folder.resolve("pe-input-7.gz");
		try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
			out.write(CIB.getBytes(StandardCharsets.UTF_8));
		}
		String text = CommandLine.run("why", file.toString(), "ms_ledger").out();
		assertTrue(text.contains("but is not promoted") && text.contains("its score is -INFINITY"), text);
		assertEquals(text, CommandLine.with(Map.of(), "# cibadmin -Q\n" + CIB + "# ", "why", "-", "ms_ledger").out());
		assertTrue(CommandLine.run("why", file.toString(), "ms_ledger", "node2", "--json").out()
				.contains("\"code\": \"promotion-score\""));
		assertTrue(CommandLine.run("import", file.toString()).out().contains("ms_ledger"));
	}

	@Test
	void galeraWaitsForTheNodeThatHasNotReported() {
		String cib = CIB.replaceFirst("<nvpair id=\"status-2-",
				"<nvpair id=\"c\" name=\"ledger-last-committed\" value=\"7\"/>$0");
		String text = CommandLine.with(Map.of(), cib, "why", "-", "ms_ledger", "node2").out();
		assertTrue(text.contains("last commit, and none is known of node1"), text);
	}

	@Test
	void whatCannotBeAskedIsNamed() {
		assertTrue(CommandLine.with(Map.of(), CIB, "why", "-", "ms_leger").err().contains("did you mean ms_ledger"));
		assertTrue(CommandLine.with(Map.of(), CIB, "why", "-", "ms_ledger", "x").err().contains("there is no node x"));
		assertTrue(CommandLine.with(Map.of(), CIB.substring(0, 900), "why", "-", "x").err().contains("not a whole"));
	}
}

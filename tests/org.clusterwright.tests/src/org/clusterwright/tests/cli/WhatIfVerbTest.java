package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

class WhatIfVerbTest {
	private static final String TUTORIAL = Designs.root().resolve("examples/an-clusterA.cluster").toString();

	@Test
	void theMatrixOfSixteenNodesFitsOnAScreen() {
		CommandLine run = CommandLine.run("what-if", Designs.root().resolve("testdata/findings/right/sixteen-nodes.cluster").toString());
		assertEquals(0, run.exit(), run.err());
		assertTrue(run.out().lines().count() <= 24 && run.out().lines().allMatch(l -> l.length() <= 100), run.out());
		assertTrue(run.out().lines().toList().get(1).matches("\\*/power +blocked .*"), "the nodes are fenced by their BMCs alone");
	}

	@Test
	void theManualShowsWhatIsPrinted() {
		String printed = CommandLine.run("what-if", TUTORIAL, "an01/power").out();
		assertTrue(Designs.read("docs/test/what-if.md").contains(printed.replaceAll("(?m)^(?=.)", "    ")), printed);
	}

	@Test
	void theReadmeShowsWhatIsPrintedForItsDesign(@TempDir Path folder) throws IOException {
		String readme = Designs.read("README.md");
		Path design = Files.writeString(folder.resolve("web.cluster"), readme.split("```cluster\n")[1].split("```")[0]);
		CommandLine run = CommandLine.run("what-if", design.toString());
		assertEquals(0, run.exit(), run.err());
		assertTrue(run.out().startsWith(readme.split("```text\n")[1].split("```")[0]), run.out());
	}

	@Test
	void jsonHasTheOutcomeOfEachTopic() {
		JsonObject prediction = JsonParser.parseString(CommandLine.run("what-if", TUTORIAL, "an-node01/power", "switch2", "--json").out()).getAsJsonObject()
				.getAsJsonArray("predictions").get(0).getAsJsonObject();
		assertEquals("blocked", prediction.get("outcome").getAsString());
		assertEquals("[\"ipmi\",\"pdu\"]", prediction.getAsJsonArray("fencing").get(0).getAsJsonObject().get("failedMethods").toString());
	}

	@Test
	void aMisspelledPartGetsASuggestion() {
		CommandLine run = CommandLine.run("what-if", TUTORIAL, "swich1");
		assertEquals(2, run.exit());
		assertTrue(run.err().contains("did you mean switch1?"), run.err());
	}
}

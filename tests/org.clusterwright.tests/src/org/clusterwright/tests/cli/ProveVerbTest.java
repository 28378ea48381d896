package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All of {@code prove} that needs no practice cluster; releng/live-prove has the rest. */
class ProveVerbTest {
	private static final String TUTORIAL = Designs.root().resolve("examples/an-clusterA.cluster").toString();

	@TempDir
	Path directory;

	private static String design(String name) {
		return Designs.root().resolve("testdata/prove/" + name + ".cluster").toString();
	}

	@Test
	void aStackThatCannotRunGetsPredictionsAndNeverPasses() throws IOException {
		Path report = directory.resolve("report.html");
		CommandLine run = CommandLine.run("prove", TUTORIAL, "-o", report.toString());
		assertEquals(2, run.exit());
		assertTrue(run.out().contains("an-node01 is fenced by pdu") && run.err().contains("--stack el9"), run.toString());
		String page = Files.readString(report);
		assertTrue(page.contains("Nothing was tested") && !page.contains("passed"), page);
	}

	@Test
	void predictionsAreComparedWithADesignOrWithSavedResults() throws IOException {
		String slower = Files.writeString(directory.resolve("slower.cluster"), Designs.tutorial().replace("secauth off", "secauth off  token 20s")).toString();
		String saved = Files.writeString(directory.resolve("before.json"), CommandLine.run("prove", TUTORIAL, "--json").out()).toString();
		for (String other : List.of(TUTORIAL, saved)) {
			String out = CommandLine.run("prove", slower, "--only", "F1", "N1", "--compare", other).out();
			assertTrue(out.matches("(?s).*F1 \\(hang an-node01\\): failover grows from \\d+ to \\d+ s \\(predicted\\)\\.\n"), out);
		}
		Files.writeString(Path.of(saved), "{\"tests\": [null]}");
		assertTrue(CommandLine.run("prove", slower, "--compare", saved).err().contains("is not the output of"));
	}

	@Test
	void testsAreChosenByNumberOrLetterAndSayWhatTheyAreWorth() {
		List<String> lines = CommandLine.run("prove", "--only", "f2,N1", "D", "M1", design("sound"), "--list").out().lines().map(l -> l.replaceAll("  +", "|")).toList();
		assertEquals(List.of("F2|real", "N1a|simulated", "N1b|simulated", "D1|not provable here", "M1|simulated"), lines.stream().map(l -> l.replaceFirst("\\|.*?(\\|.*?)\\|.*", "$1")).toList());
		assertTrue(CommandLine.run("prove", design("sound"), "--only", "F9").err().contains("there is no test F9; the tests are F1, F2"));
	}

	@Test
	void whatCannotBeSimulatedIsNotHeldAgainstTheDesign() {
		for (String text : List.of(Designs.read("testdata/prove/sound.cluster").replace("fence_apc", "fence_apc_snmp"), Designs.read("testdata/prove/sound.cluster").replaceAll("psu psu1 .*", ""))) {
			String out = CommandLine.with(Map.of(), text, "prove", "-", "--list", "--only", "F1", "F2").out();
			assertTrue(out.matches("F1 .* real .*\nF2 .* not provable here .*\n"), out);
		}
	}

	@Test
	void mistakesShowBeforeAnythingBoots() {
		CommandLine refused = CommandLine.run("prove", design("swapped-outlets"));
		assertEquals(1, refused.exit());
		assertTrue(refused.err().contains("outlet-of-other") && refused.err().contains("--ignore-errors"), refused.err());
		assertEquals(0, CommandLine.run("prove", design("swapped-outlets"), "--ignore-errors", "--list").exit());
		for (List<String> options : List.of(List.of("-o", directory.resolve("missing/report.html").toString()), List.of("--format", "md", "-o", design("sound")), List.of("--jobs", "0"))) {
			CommandLine run = CommandLine.run(Stream.concat(Stream.of("prove", design("sound")), options.stream()).toArray(String[]::new));
			assertEquals(2, run.exit(), run.toString());
			assertFalse(run.err().contains("Proving"), run.err());
		}
	}
}

package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Step;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parameter timezone, from the design to the nodes and back. */
class TimeZoneTest {
	@TempDir
	Path directory;

	private static String design(String stack, String zone) {
		return Designs.cluster("stack " + stack + (zone.isEmpty() ? "" : "\ntimezone \"" + zone + "\"")
				+ "\nnode one id 1");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Europe/Berln     | did you mean Europe/Berlin?
			europe/berlin    | did you mean Europe/Berlin?
			New York         | did you mean America/New_York?
			Europe/Tokyo     | did you mean Asia/Tokyo?
			utc              | did you mean UTC?
			UTC+2            | use a name such as Europe/Berlin or UTC
			""")
	void aWrongNameGetsASuggestion(String zone, String advice) {
		List<Finding> errors = Designs.LANGUAGE.validate(design("el9", zone)).findings().stream()
				.filter(Finding::isError).toList();
		assertEquals(List.of(3), errors.stream().map(error -> error.place().line()).toList());
		assertTrue(errors.getFirst().message().contains(advice), errors.getFirst().message());
	}

	@Test
	void aQuickFixOffersTheSuggestion() {
		ParsedDesign parsed = Designs.LANGUAGE.validate(design("el9", "Europe/Berln"));
		String title = QuickFixes.of(parsed, parsed.findings().stream().filter(Finding::isError).findFirst()
				.orElseThrow()).getFirst().title();
		assertTrue(title.contains("Europe/Berlin"), title);
	}

	private static List<String> steps(String stack, String before, String after) throws IOException {
		Design earlier = SimulatedCluster.design(design(stack, before));
		Design later = SimulatedCluster.design(design(stack, after));
		return Answers.offline(earlier, later).steps().stream().map(Step::title).toList();
	}

	@ParameterizedTest
	@ValueSource(strings = {"rhcs3", "debian12"})
	void onlyANewZoneIsPlanned(String stack) throws IOException {
		assertEquals(List.of("Set the time zone"), steps(stack, "UTC", "Asia/Tokyo"));
		assertEquals(List.of(), steps(stack, "UTC", "UTC"));
		assertEquals(List.of(), steps(stack, "UTC", ""));
	}

	@ParameterizedTest
	@ValueSource(strings = {"rhcs3", "el9"})
	void theRunbookRunsTheStep(String stack) throws IOException {
		Path file = Files.writeString(directory.resolve("a.cluster"), design(stack, "Asia/Tokyo"));
		Cli.run("runbook", file.toString()).assertExit(0).assertSays("sh steps/" + Procedure.TIME_ZONE);
	}

	@Test
	@StartsPrograms
	void onEl6TheStepKeepsTheOtherClockSettings() throws IOException {
		Path clock = Files.createDirectories(directory.resolve("etc/sysconfig")).resolve("clock");
		Files.writeString(clock, "UTC=true\nZONE=\"UTC\"");
		Files.writeString(Files.createDirectories(directory.resolve("zoneinfo/Asia")).resolve("Tokyo"), "Tokyo");
		Path utc = Files.writeString(directory.resolve("zoneinfo/UTC"), "UTC");
		Path local = Files.createSymbolicLink(directory.resolve("etc/localtime"), utc);
		String script = SimulatedCluster.design(design("rhcs3", "Asia/Tokyo")).step("one", Procedure.TIME_ZONE)
				.orElseThrow().content().text().replace("/etc/", "etc/").replace("/usr/share/", "")
				.replace("\nhere\n", "\n");
		Files.writeString(directory.resolve("step.sh"), script);
		for (int run = 0; run < 2; run++) {
			Tool.run(directory, "sh", "step.sh").assertOk();
			assertEquals(List.of("UTC=true\nZONE=\"Asia/Tokyo\"\n", "Tokyo", "UTC"),
					List.of(Files.readString(clock), Files.readString(local), Files.readString(utc)));
		}
	}

	private Cli imported(String first, String second) throws IOException {
		for (String node : List.of("a", "b")) {
			Path etc = Files.createDirectories(directory.resolve(node).resolve("etc"));
			Files.writeString(etc.resolve("hostname"), node + "\n");
			Files.writeString(etc.resolve("timezone"), node.equals("a") ? first : second);
		}
		return Cli.run("import", directory.toString(), "--stack", "debian12").assertExit(0);
	}

	@Test
	void importTakesOnlyAZoneThatAllNodesHave() throws IOException {
		imported("Asia/Tokyo\n", "# ours\r\nAsia/Tokyo \r\n").assertSays("timezone Asia/Tokyo");
		assertFalse(imported("Asia/Tokyo\n", "UTC\n").assertSays("more than one time zone").out().contains("timezone"));
		assertFalse(imported("Mars\n", "Mars\n").assertSays("not the name of a time zone").out().contains("timezone"));
	}
}

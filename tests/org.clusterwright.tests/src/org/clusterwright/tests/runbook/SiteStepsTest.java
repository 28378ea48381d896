package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.ScriptedDocument;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.runbook.HandOver;
import org.clusterwright.core.runbook.Runbook;
import org.clusterwright.core.runbook.Software;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The list that a bundle's next.sh takes, beside the runbook from which it is made. */
class SiteStepsTest {
	private static final Pattern SCRIPT = Pattern.compile("steps/[\\w.-]+\\.sh");

	static List<String> designs() throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata/machines"))) {
			return files.map(file -> file.getFileName().toString())
					.filter(name -> name.endsWith(".cluster") && !name.matches(".*-(grown|moved|wal|renewed)\\..*"))
					.sorted().toList();
		}
	}

	private static Design design(String name) {
		return Design.of(Designs.LANGUAGE.validate(Designs.read("testdata/machines/" + name))).orElseThrow();
	}

	private static ScriptedDocument runbook(Design design) {
		return Runbook.scripted(Manuals.site(design.cluster(), design.plan()));
	}

	@ParameterizedTest
	@MethodSource("designs")
	void noScriptOrBuildStepOfTheRunbookIsLeftOut(String name) {
		Design design = design(name);
		ScriptedDocument runbook = runbook(design);
		String taken = runbook.steps().stream().map(step -> step.title() + step.text() + step.commands())
				.collect(Collectors.joining("\n"));
		List<Block> blocks = runbook.document().blocks();
		for (Block block : blocks.subList(blocks.indexOf(new Block.Heading(1, Software.TITLE)),
				blocks.indexOf(new Block.Heading(1, HandOver.TITLE)))) {
			if (block instanceof Block.Commands commands) {
				SCRIPT.matcher(commands.lines()).results().map(MatchResult::group).forEach(script -> assertTrue(
						taken.contains(script.endsWith(Procedure.KEYS) ? "Key files" : script), script));
			}
		}
		for (BuildStep step : BuildSteps.of(design.cluster()).all()) {
			boolean isRun = step.handling() == BuildStep.Handling.RUN && !step.commands().isEmpty();
			// The first move is among the final tests.
			assertTrue(step.id().equals("move") || taken.contains(isRun ? step.call() : step.section()), step.id());
		}
		for (SiteStep step : runbook.steps()) {
			assertTrue(step.title().equals("Pair the nodes") || blocks.stream().anyMatch(
					block -> block instanceof Block.Heading heading && heading.title().equals(step.title())),
					step.title());
			for (String lines : step.commands().values()) {
				assertFalse(lines.matches("(?s)(watch |(?!insist ).*(--wipe|\\| less|passwd hacluster|SIZE)).*"),
						lines);
			}
		}
	}

	@Test
	void aServiceOnDrbdNeedsAPersonOnlyForItsFilesAndTheTestOfFencing() {
		assertEquals(List.of("Test fencing and the network", "Service data"),
				runbook(design("site.cluster")).steps().stream()
						.filter(step -> step.kind() == Kind.ASK || step.kind() == Kind.OFFER)
						.filter(step -> step.commands().containsValue("")).map(SiteStep::title).toList());
	}
}

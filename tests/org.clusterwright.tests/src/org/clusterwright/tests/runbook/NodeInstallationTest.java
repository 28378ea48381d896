package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.runbook.Runbook;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The steps that a bundle's next.sh takes before apply, beside the runbook. */
class NodeInstallationTest {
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

	@ParameterizedTest
	@MethodSource("designs")
	void itTakesEveryBuildStepBeforeTheRebootAndNoLaterOne(String name) {
		Design design = design(name);
		RunbookCluster site = Manuals.site(design.cluster(), design.plan());
		if (!design.software().hasCib()) {
			return;
		}
		List<SiteStep> steps = Manuals.installation(site);
		List<SiteStep> late = steps.stream().dropWhile(step -> step.kind() != Kind.REBOOT).skip(1).toList();
		assertTrue(late.stream().allMatch(step -> step.kind() == Kind.ASK));
		assertEquals(!design.cluster().bonding().all().isEmpty(), late.toString().contains("/proc/net/bonding"));
		for (BuildStep step : BuildSteps.of(design.cluster()).all()) {
			boolean isEarly = step.phase().compareTo(BuildStep.Phase.BEFORE_REBOOT) <= 0;
			if (step.handling() == BuildStep.Handling.RUN && !step.commands().isEmpty()) {
				assertEquals(isEarly, steps.stream().anyMatch(own -> own.commands().contains(step.call())), step.id());
			} else if (isEarly && step.handling() != BuildStep.Handling.RUN) {
				assertTrue(steps.stream().anyMatch(own -> own.title().equals(step.section())), step.id());
			}
		}
		List<Block> blocks = Runbook.of(site).blocks();
		for (SiteStep step : steps) {
			assertTrue(blocks.stream().anyMatch(
					block -> block instanceof Block.Heading heading && heading.title().equals(step.title())),
					step.title());
		}
	}
}

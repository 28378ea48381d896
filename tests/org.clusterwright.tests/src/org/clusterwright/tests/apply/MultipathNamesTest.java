package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A multipath name must mean the design's LUN on every node. */
@StartsPrograms
class MultipathNamesTest {
	private static final String DESIGN = Designs.read("testdata/machines/orders.cluster");
	private static final String CHECK = "Check what is set up by hand";

	@ParameterizedTest
	@CsvSource({ "echo mpath-3500005e000000007, 0", "echo mpath-3500005e000000008, 1", "false, 1" })
	void onlyTheDesignsLunPasses(String dmsetup, int exit) {
		String test = SimulatedCluster.design(DESIGN).buildSteps().find("wwid-data").orElseThrow().test();
		assertEquals(exit, Tool.run(Path.of("/"), "sh", "-c", "dmsetup() { " + dmsetup + "; }\n" + test).exit());
	}

	@Test
	void aBuildComparesBeforeItWrites() throws IOException {
		List<String> titles = BuildCoverageTest.build(SimulatedCluster.design(DESIGN),
				Map.<String, Fact<String>>of()).steps().stream().map(Step::title).toList();
		assertTrue(titles.contains(CHECK), titles.toString());
		assertTrue(titles.subList(0, titles.indexOf(CHECK)).stream().noneMatch(title -> title.contains("vg_db")));
	}

	@Test
	void aNewLunIsComparedOnceTheNodesHaveItsName() throws IOException {
		Design later = SimulatedCluster.design(edited(DESIGN, "    volume-group vg_db",
				"disk mapper/more size 1GiB { wwid \"3500005e000000008\" }\nvolume-group vg_db"));
		List<String> titles = Answers.offline(SimulatedCluster.design(DESIGN), later).steps().stream()
				.map(Step::title).toList();
		assertTrue(titles.contains(CHECK), titles.toString());
		assertTrue(titles.get(titles.indexOf(CHECK) - 1).startsWith("Take node"), titles.toString());
	}
}

package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the hardened stand-ins for EL9 have answered. */
@StartsPrograms
class ElAnswersTest {
	/** It was built before an address on EL got its link check turned off. */
	@Test
	void aBuiltClusterLacksOnlyThatCorrection(@TempDir Path directory) throws IOException {
		ChangePlan plan = new RecordedCluster("el9", directory)
				.plan(SimulatedCluster.design(Designs.read("testdata/machines/el9-nfs.cluster"))).plan();
		Answers.assertAccepted(plan);
		assertEquals(List.of("Check that the fence devices answer", "Change the cluster's resources"),
				plan.steps().stream().map(Step::title).toList());
		assertEquals(List.of(), plan.services());
		assertEquals(List.of(), plan.steps().getLast().diff().lines().filter(line -> line.matches("[-+] *<.*")
				&& !line.matches(".*(check_link_status|failure-timeout|</?op\\b|</?\\w+_attributes).*")).toList());
	}
}

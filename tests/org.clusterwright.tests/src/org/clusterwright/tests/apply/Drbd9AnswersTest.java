package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import org.clusterwright.apply.guard.AwaitSync;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.status.readers.DrbdState;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What virtual machines with DRBD 9.2 have answered. */
@StartsPrograms
class Drbd9AnswersTest {
	private static final String FOLDER = "testdata/machines/recorded/drbd9/";
	private static final String TEXT = Designs.read(FOLDER + "three-nodes/drbd-quorum.cluster");

	@TempDir
	Path directory;

	private RecordedCluster threeNodes() {
		RecordedCluster cluster = new RecordedCluster("../drbd9/three-nodes", directory);
		cluster.become("node3", "../drbd9/three-nodes");
		return cluster;
	}

	@Test
	void aBuiltClusterHasAnEmptyPlan() throws IOException {
		ChangePlan plan = threeNodes().plan(SimulatedCluster.design(TEXT)).plan();
		Answers.assertAccepted(plan);
		assertEquals(List.of(), plan.steps().stream().map(Step::title).toList());
	}

	@Test
	void aChangeNeedsAllThreeCopies() throws IOException {
		RecordedCluster cluster = threeNodes();
		Design changed = SimulatedCluster.design(TEXT.replace("rate 30MiB/s", "rate 40MiB/s"));
		Answers.assertAccepted(cluster.plan(changed).plan());
		cluster.edit("node3", "storage", " disk:UpToDate", " disk:Outdated");
		assertTrue(obstacles(() -> cluster.plan(changed)).toString().contains("node3"));
	}

	@Test
	void ofTwoPrimariesOnlyTheLoserIsFrozen() {
		for (String node : List.of("node1", "node2")) {
			DrbdState.Resource resource = DrbdState.read(Designs.read(FOLDER + "frozen/" + node + "-drbd.txt"))
					.orElseThrow().resource("vm1").orElseThrow();
			assertTrue(resource.isPrimary() && resource.isUpToDate() && !resource.isConnected());
			assertEquals(node.equals("node1"), resource.isSuspended());
		}
	}

	@Test
	void aResyncSaysHowLongItWillTake() {
		RecordedCluster cluster = threeNodes();
		cluster.answer("node1", "storage", Designs.read(FOLDER + "frozen/node2-drbd.txt"));
		AtomicLong left = new AtomicLong(614_400);
		// It is asked every two seconds, so the peer gets 1 MiB a second.
		AwaitSync wait = new AwaitSync(List.of("node1"), "vm1", _ -> {
			cluster.edit("node1", "storage", "out-of-sync:\\d+", "out-of-sync:" + left.addAndGet(-2048));
			return left.get() == 0;
		}, "");
		assertDoesNotThrow(() -> wait.perform(cluster));
		assertTrue(cluster.log.toString().contains("about 5 min more at 1.0 MiB/s"), cluster.log.toString());
	}
}

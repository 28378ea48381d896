package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.clusterwright.tests.apply.Refusals.refusedPlan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.drift.Adoption;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.drift.FoundDesign;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans and drift for SBD, on what the machines of gfs2-primitives.cluster answered. */
@StartsPrograms
class SbdChangeTest {
	private static final String TEXT = Designs.read("testdata/machines/gfs2-primitives.cluster");
	private static final String HEADERS = "Change the timeouts on the SBD disks";

	private RecordedCluster cluster;

	@BeforeEach
	void record(@TempDir Path directory) {
		cluster = new RecordedCluster("sbd", directory);
	}

	private static Design design(String settings) {
		return SimulatedCluster.design(TEXT.replace("timeout 10s", settings));
	}

	private ChangePlan plan(String settings) throws IOException {
		return cluster.plan(design(settings)).plan();
	}

	/** "wait" for the CIB, the timeouts of each new header, and the nodes that restart. */
	private static String changes(ChangePlan plan) {
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().flatMap(step -> switch (step.kind()) {
		case RESOURCES -> Stream.of("wait");
		case COROSYNC -> step.diff().lines().filter(line -> line.startsWith("+timeout"));
		case RESTART_NODE -> Stream.of(step.title().split(" ")[1]);
		default -> Stream.<String>empty();
		}).collect(Collectors.joining("; "));
	}

	/** As the machines answered after "sbd create" under a running sbd. */
	private void rewrite(int timeout, int msgwait) {
		cluster.editAll("sbd", "(?s): 10(.*): 20", ": " + timeout + "$1: " + msgwait);
		cluster.edit("node2", "sbd", "(sbd: watcher: /.*\n)((?s:.*)pacemakerd\n)",
				"$2$1/sys/class/watchdog/watchdog0/timeout:10\n");
	}

	@Test
	void theBuiltClusterIsAsDesigned() throws IOException {
		assertEquals(List.of(), plan("timeout 10s").steps());
		assertEquals(List.of(), cluster.changes.drift(design("timeout 10s")).items());
	}

	@Test
	void theClusterNeverWaitsLessThanSbdTakes() throws IOException {
		assertEquals("wait; +timeout 30s, msgwait 60s; node1; node2", changes(plan("timeout 30s")));
		assertEquals("+timeout 4s, msgwait 20s; node1; node2; +timeout 4s, msgwait 8s; wait",
				changes(plan("timeout 4s")));
		assertFalse(plan("timeout 30s").isOutage());
		assertTrue(refusedPlan(() -> plan("timeout 30s  msgwait 30s")).refusals().containsValue(RefusalCode.FENCING));
	}

	@Test
	void disksKeepTheirTimeoutUnlessOneIsSet() throws IOException {
		assertEquals("wait", changes(plan("")));
		cluster.editAll("sbd", ": 20", ": 80");
		assertTrue(obstacles(() -> plan("")).toString().contains("takes 80 s, but is given up after 72 s"));
	}

	@Test
	void anInterruptedChangeRestartsOnlyTheSbdThatIsBehind() throws IOException {
		rewrite(4, 20);
		assertEquals("node2; +timeout 4s, msgwait 8s; wait", changes(plan("timeout 4s")));
		assertTrue(cluster.changes.drift(design("timeout 4s")).items().toString()
				.contains("On node2, the watchdog still takes 10 s"));
	}

	@Test
	void anSbdThatLivesOnItsDisksAloneIsChangedInAFullStop() throws IOException {
		cluster.edit("node2", "sbd", "sbd: watcher: Pacemaker", "");
		ChangePlan plan = plan("timeout 30s");
		assertTrue(plan.isOutage() && plan.steps().stream().noneMatch(step -> step.title().equals(HEADERS)));
	}

	@Test
	void aDiskThatANodeCannotReadIsNotRewritten() throws IOException {
		cluster.edit("node2", "sbd", "(?s)==Dumping.*", "");
		assertTrue(refusedPlan(() -> plan("timeout 30s")).refusals().containsValue(RefusalCode.UNSEEN));
		assertTrue(cluster.changes.drift(design("timeout 10s")).unchecked().toString().contains("SBD header"));
	}

	@Test
	void aHandEditIsDriftAndCanBeAdopted() throws IOException {
		cluster.editAll("sbd", ": 10", ": 8");
		Stream.of("sbd", "file /etc/default/sbd").forEach(heading -> cluster.editAll(heading, "=always", "=clean"));
		Draft.Inputs survey = cluster.changes.survey(design("timeout 10s"), SecretSource.NONE, false);
		Adoption adoption = Adoption.of(Designs.LANGUAGE, survey, Drift.of(survey, Optional.empty()).items());
		assertEquals(List.of(), adoption.left());
		assertTrue(Stream.of("timeout 8s", "msgwait 20s", "start-mode clean").allMatch(adoption.text()::contains),
				adoption.text());
	}

	@Test
	void aFirstApplyRecordsTheTimeoutThatItFound() throws IOException {
		Draft.Inputs survey = cluster.changes.survey(design("timeout 30s"), SecretSource.NONE, false);
		Design found = FoundDesign.addedTo(new Draft.Inputs(survey.design(), Optional.empty(), survey.state(),
				SecretSource.NONE, false, false), Designs.LANGUAGE).previous().orElseThrow();
		assertTrue(found.parsed().text().contains("timeout 10s") && found.managesAll(), found.parsed().text());
	}
}

package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the user is told about an upgrade from Debian 12. EveryStateTest interrupts it. */
@StartsPrograms
class UpgradeTest {
	private static final String OLD = "two, old-system node1, old-system node2";

	@TempDir
	Path directory;

	private Trial trial(String text) {
		return new Trial(text, new PacemakerTools(directory), directory);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			' / apply unchanged'                                                | apply FILE --upgrade
			, node2~upgrade~^~held corosync\\n / apply upgrade                   | node2 holds back the package corosync
			, node1~upgrade~^~converts mariadb-server\\n / apply upgrade         | changes its data
			, node1~upgrade~end~ / apply upgrade                                | has not told
			, node1~upgrade~^~FAILS / apply upgrade                             | only on what it has seen
			, .*~cib~(name=")resource-stickiness~$1restart-type / apply upgrade | does not support restart-type
			, .*~cib~heartbeat" type="Dummy~pacemaker" type="o2cb / apply upgrade | the agent ocf:pacemaker:o2cb
			, .*~cib~<node id~<node type="ping" id / apply upgrade              | nodes of the type ping
			, .*~cib~app.state~other.state / apply upgrade                      | must be the only change
			, .*~file /etc/drbd.d/files.res~7789~7788 / apply upgrade           | must be the only change
			, off node2 / apply upgrade --without                               | needs every node
			""")
	void obstaclesComeBeforeAnyChange(String rest, String reason) {
		Trial trial = trial(OLD + rest);
		assertTrue(trial.cluster.trace.getLast().contains(reason), trial.cluster.trace.getLast());
		assertEquals(List.of(), trial.shells.changes);
	}

	@Test
	void aNodeThatDoesNotComeBackLeavesTheOtherServing() {
		Trial trial = trial(OLD + ", node2~power~~ / apply upgrade");
		Machine other = trial.cluster.node("node1");
		assertTrue(other.isOld && other.running.containsKey(ModelCluster.APP));
		assertTrue(trial.cluster.trace.getLast().contains("Check its console"), trial.cluster.trace.getLast());
	}

	@ParameterizedTest
	@ValueSource(strings = {"node1~downloaded-sshd", "node2~downloaded-sshd", "node1~downloaded-scheduler",
		"node1~old-scheduler"})
	void theNewProgramsAreAskedBeforeAnythingIsInstalled(String answer) {
		assertTrue(objecting(OLD, answer).nodes.stream().allMatch(node -> node.isOld && node.runsPacemaker));
	}

	@Test
	void aNodeWhoseSshdObjectsIsNotRebooted() {
		assertEquals(0, objecting(OLD + ", .*~downloaded-sshd~ok~Not checked", "node2~new-sshd").node("node2").boots);
	}

	@Test
	void aNodeWhoseSchedulerObjectsDoesNotJoin() {
		Machine node = objecting(OLD, "node2~new-scheduler").node("node2");
		assertTrue(!node.runsCorosync && node.files.keySet().stream().anyMatch(path -> path.endsWith("upgrade")));
	}

	@Test
	void theLastOldNodeStaysIfTheNewSchedulerObjects() {
		objecting("two, old-system node1", "node2~new-scheduler");
	}

	/** Asserts that the upgrade stops with the program's words, and that the old system still serves. */
	private ModelCluster objecting(String state, String answer) {
		ModelCluster cluster = trial(state + ", " + answer + "~ok~its objection / apply upgrade").cluster;
		assertTrue(cluster.trace.getLast().contains("its objection"), cluster.trace.toString());
		assertTrue(cluster.node("node1").isOld && cluster.node("node1").running.containsKey(ModelCluster.APP));
		return cluster;
	}

	@Test
	void aNodeThatWasUpgradedByHandIsLeftRunning() {
		Trial trial = trial("two, old-system node1 / apply upgrade");
		assertEquals(List.of(1, 0), trial.cluster.nodes.stream().map(node -> node.boots).toList());
	}

	@Test
	void aHalfUpgradedNodeIsNotStarted() {
		String said = trial("two, stopped node2, node2~marks~^~upgrade\\n / start node2").cluster.trace.toString();
		assertTrue(said.contains("halfway between") && !said.contains("start pacemaker"), said);
	}

	@ParameterizedTest
	@ValueSource(strings = {"apache", "custom", "drbd-quorum", "gfs2", "guests", "haproxy", "iscsi", "nfs",
		"postgresql", "qnetd"})
	void theStackLineIsTheOnlyChangeThatATemplateNeeds(String template) throws IOException {
		String text = Designs.read("examples/" + template + ".cluster");
		Function<String, Design> on = stack -> Design
				.of(Designs.LANGUAGE.validate(text.replaceFirst("stack \\w+", "stack " + stack))).orElseThrow();
		Design old = on.apply("debian12");
		Design next = on.apply("debian13");
		ChangePlan plan = ChangePlanner.plan(new Draft.Inputs(next, Optional.of(old), OfflineState.of(old, next),
				SecretSource.NONE, true, false), Optional.empty()).plan();
		assertEquals(List.of(), plan.obstacles());
		assertEquals("Look for obstacles", plan.steps().getFirst().title());
		assertEquals(Set.of(ClusterChanges.Consent.UPGRADE), ClusterChanges.Consent.neededFor(plan));
		assertEquals(template.equals("gfs2"), plan.steps().stream().flatMap(step -> step.actions().stream())
				.flatMap(action -> action.commandLines().stream()).anyMatch(line -> line.contains("dlm-fencing")));
	}
}

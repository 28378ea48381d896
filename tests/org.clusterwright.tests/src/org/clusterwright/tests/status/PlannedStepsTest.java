package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.JournalEntry.StepRecord;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/**
 * Status knows the nodes and DRBD resources of a step from the journal. Here the steps come from the planner, and
 * status sees one at a time, so that none can stand in for another.
 */
class PlannedStepsTest {
	private static final String NFS = Designs.read("testdata/machines/nfs.cluster");
	private static final String SECOND = NFS.substring(NFS.indexOf("    node node2"), NFS.indexOf("    disk sdb"));
	private static final String THIRD = SECOND.replace("node2 id 2", "node3 id 3").replace(".112", ".113")
			.replace("53:2", "53:3").replace("outlet 2", "outlet 3").replace("plug 2", "plug 3");
	private static final String BARE = NFS.substring(0, NFS.indexOf("    disk sdb")) + "}";
	private static final String THREE = NFS.replace(SECOND, SECOND + THIRD)
			.replace("on sdb1 {", "on sdb1 between node1, node2 {");

	private static final Design TWO_NODES = design(NFS);
	private static final Design NO_STORAGE = design(BARE);

	private static Design design(String text) {
		return Design.of(Designs.LANGUAGE.validate(text)).orElseThrow();
	}

	/** @param marks what an interrupted apply has left on node2 */
	private static List<Step> steps(Design before, Design after, String... marks) throws IOException {
		List<SurveyedNode> nodes = OfflineState.of(before, after).nodes().stream().map(node -> {
			Map<String, String> sections = new HashMap<>(node.sections());
			sections.put("marks", node.name().equals("node2") ? String.join("\n", marks) : "");
			return new SurveyedNode(node.name(), sections);
		}).toList();
		ChangePlan plan = ChangePlanner.plan(new Draft.Inputs(after, Optional.of(before),
				new ClusterState(nodes, Map.of()), SecretSource.NONE, true, false), Optional.empty()).plan();
		assertEquals(List.of(), plan.obstacles());
		return plan.steps();
	}

	/** The titles of the steps during which status does not count this concern against the cluster. */
	private static List<String> excusing(Concern concern, RecordedMachines machines, List<Step> steps) {
		assertTrue(has(machines, concern));
		return steps.stream().filter(step -> !has(machines.applying("locked\nactive\n" + new JournalEntry(
				JournalEntry.FORMAT_VERSION, 4, "root@desk", "2026-01-01T10:00:05Z", "", JournalEntry.UNFINISHED, 1, 0,
				"", "", List.of(new StepRecord("Any title", step.effect().id(), List.of(), false, step.kind().id(),
						step.nodes(), step.replicas()))).json()), concern))
				.map(Step::title).toList();
	}

	private static boolean has(RecordedMachines machines, Concern concern) {
		return machines.status().judgements().stream().anyMatch(judgement -> judgement.concern() == concern);
	}

	private static RecordedMachines healthy() {
		return new RecordedMachines("move", "end", "node1", "node2");
	}

	private static List<String> disconnectingFiles(List<Step> steps) {
		return excusing(Concern.NO_CONNECTION, healthy().change(Probe.KERNEL, "cs:Connected", "cs:WFConnection"),
				steps);
	}

	private static List<String> takingOutNode2(List<Step> steps) {
		return excusing(Concern.NOT_MEMBER, healthy().stopped("node2"), steps);
	}

	@Test
	void aDrbdResourceComesAndGoes() throws IOException {
		assertEquals(List.of("Create the metadata of the DRBD resource files", "Start the DRBD resource files",
				"Stop the DRBD resource files"), disconnectingFiles(steps(NO_STORAGE, TWO_NODES)));
		assertEquals(List.of("Take down the DRBD resource files"), disconnectingFiles(steps(TWO_NODES, NO_STORAGE)));
	}

	@Test
	void severalDrbdResourcesComeAndGo() throws IOException {
		Design two = design(NFS.replace("    drbd {", """
				disk sdc size 9GiB label gpt { stable-name more  partition 1 rest }
				service db { start drbd db }
				drbd { resource db on sdc1 { minor 1  port 7790 }
				"""));
		assertEquals(List.of("Create the metadata of the DRBD resources db and files",
				"Start the DRBD resources db and files", "Stop the DRBD resources db and files"),
				disconnectingFiles(steps(NO_STORAGE, two)));
		assertEquals(List.of("Take down the DRBD resources db and files"), disconnectingFiles(steps(two, NO_STORAGE)));
	}

	@Test
	void aCopyMoves() throws IOException {
		Design moved = design(THREE.replace("node1, node2", "node1, node3").replace("member node2", "member node3"));
		assertEquals(List.of("Stop the DRBD resource files on node2", "Give up the copy of files on node2",
				"Create the metadata of files on node3", "Start the DRBD resource files on node3",
				"Check the new copy of files on node3"),
				disconnectingFiles(steps(design(THREE), moved)));
	}

	@Test
	void aResourceThatGrowsOrIsAdjustedMustStayConnected() throws IOException {
		List<Step> steps = steps(TWO_NODES, design(NFS.replace("1GiB", "2GiB").replace("30MiB/s", "40MiB/s")));
		assertEquals(3, steps.stream().filter(step -> step.title().contains("DRBD resource files")).count(),
				() -> steps.stream().map(Step::title).toList().toString());
		assertEquals(List.of(), disconnectingFiles(steps));
		assertEquals(List.of(), takingOutNode2(steps));
	}

	@Test
	void aNodeJoinsAndLeaves() throws IOException {
		Design without = design(BARE.replace(SECOND, THIRD));
		Design with = design(BARE.replace(SECOND, SECOND + THIRD));
		assertEquals(List.of("Set up node2", "Start the cluster on node2"), takingOutNode2(steps(without, with)));
		assertEquals(List.of("Take node2 out of the cluster for good", "Make Pacemaker forget node2.example.com"),
				takingOutNode2(steps(with, without)));
	}

	@Test
	void aNodeIsRestarted() throws IOException {
		assertEquals(List.of("Take node2 out, change it, and bring it back"),
				takingOutNode2(steps(NO_STORAGE, design(BARE.replace("updelay 120s", "updelay 60s")))));
		assertEquals(List.of("Bring node2 back"), takingOutNode2(steps(NO_STORAGE, NO_STORAGE, Marks.STANDBY)));
	}
}

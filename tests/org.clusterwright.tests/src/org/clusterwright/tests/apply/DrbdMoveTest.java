package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.clusterwright.tests.apply.Refusals.refusal;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.clusterwright.tests.apply.StorageProcedureTest.NFS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.PlanJson;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Review;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.core.runbook.Replacement;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A third node takes over the second one's copy. The answers are those of the virtual machines, or edits of them. */
@StartsPrograms
class DrbdMoveTest {
	private static final String SECOND = NFS.substring(NFS.indexOf("    node node2"), NFS.indexOf("    disk sdb"));
	static final String THREE = edited(edited(NFS, SECOND, SECOND + node(3)), "on sdb1 {",
			"on sdb1 between node1, node2 {");
	private static final String STAYS = edited(edited(THREE, "node1, node2", "node1, node3"), "member node2",
			"member node3");
	static final String LEAVES = edited(STAYS, SECOND, "");
	private static final Design OLD = StoragePlan.design(THREE);
	private static final Design NEW = StoragePlan.design(LEAVES);
	private static final String SOURCE = Designs.read("testdata/machines/recorded/storage/nfs-node1.txt");
	private static final String TARGET = SOURCE.replaceAll("(?m)^(exists|mounted|device /dev/drbd).*\n", "")
			.replace("1072676352 drbd", "1072676352 -");
	private static final List<String> SYNC = List.of("Start the DRBD resource files on node3",
			"Give files its new peers on node1", "Check that node3 is connected to files",
			"Copy the data of files to node3", "Check the new copy of files on node3");

	@TempDir
	Path directory;

	private static String node(int id) {
		return SECOND.replace("node2 id 2", "node" + id + " id " + id).replace(".112", ".11" + id)
				.replace("53:2", "53:" + id).replace("outlet 2", "outlet " + id).replace("plug 2", "plug " + id);
	}

	private static StoragePlan live(String source, String target, Map<String, String> marks) {
		UnaryOperator<String> answers = node -> node.equals("node1") ? source : target;
		return StoragePlan.of(NEW, Optional.of(OLD), false, answers, marks);
	}

	private static ChangePlan whole(Design before, Design after) throws IOException {
		List<SurveyedNode> nodes = OfflineState.of(before, after).nodes().stream().map(node -> {
			Map<String, String> sections = new HashMap<>(node.sections());
			after.practice().ifPresent(_ -> sections.put("practice", "debian12"));
			return new SurveyedNode(node.name(), sections);
		}).toList();
		return accepted(ChangePlanner.plan(new Draft.Inputs(after, Optional.of(before),
				new ClusterState(nodes, Map.of()), SecretSource.NONE, true, false), Optional.empty()).plan());
	}

	private static List<String> titles(ChangePlan plan) {
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().map(Step::title).toList();
	}

	private static void assertInOrder(List<String> titles, String... expected) {
		assertEquals(List.of(expected), titles.stream().filter(Set.of(expected)::contains).toList());
	}

	@Test
	void theNewCopyIsCompleteBeforePacemakerMayUseIt() throws IOException {
		assertInOrder(titles(whole(OLD, NEW)), "Take node2 out of the cluster for good", "Open the new ports",
				"Give up the copy of files on node2", "Install the storage's files",
				"Create the metadata of files on node3", "Copy the data of files to node3",
				"Change the cluster's resources", "Check the new copy of files on node3");
		StoragePlan plan = live(SOURCE, TARGET, Map.of());
		assertEquals(Map.of("node3", "echo yes | sh steps/30-drbd-create-md.sh files"), plan.commands("Create"));
		assertTrue(plan.plan().destroysData());
	}

	@Test
	void aNodeThatStaysStopsItsCopyFirstAndCanThenLeave() throws IOException {
		Design stays = StoragePlan.design(STAYS);
		assertInOrder(titles(whole(OLD, stays)), "Stop the DRBD resource files on node2",
				"Give up the copy of files on node2", "Copy the data of files to node3");
		assertFalse(whole(stays, NEW).destroysData());
		assertEquals(List.of(), whole(stays, NEW).obstacles());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			minor:0 disk:UpToDate | minor:0 disk:Outdated   | not up to date on node1
			minor:0 disk:UpToDate | minor:0 disk:Consistent | not up to date on node1
			role:Primary          | role:Secondary          | neither primary nor connected to a primary on node1
			connection:Connected  | connection:StandAlone   | StandAlone on node1
			exists resource       | failed drbdsetup        | The storage of node1 is not known
			drbd0 1072603136      | drbd0 1072607232        | room for 1072603136 bytes
			""")
	void aCopyThatMayNotBeGoodIsNoSource(String from, String to, String reason) {
		String refusals = refusal(() -> live(edited(SOURCE, from, to), TARGET, Map.of()));
		assertTrue(refusals.contains(reason), refusals);
	}

	@Test
	void aPrimaryWhosePeerHasDiedIsASource() {
		String alone = edited(SOURCE, "Connected role:Secondary", "Connecting role:Unknown");
		assertTrue(live(alone, TARGET, Map.of()).titles().containsAll(SYNC));
	}

	@Test
	void onlyMetadataThatApplyHasCreatedIsUsed() {
		String used = edited(TARGET, "1072676352 -", "1072676352 drbd");
		assertTrue(refusal(() -> live(SOURCE, used, Map.of())).contains("data-1 on node3 is not blank (drbd)"));
		assertTrue(refusal(() -> live(SOURCE, "metadata files/0 consistent\n" + used,
				Map.of("node3", "drbd-copy-files")))
				.contains("is not blank (drbd)"));
		UnaryOperator<String> installed = text -> text.replace("host node2", "host node3");
		List<String> resumed = live(installed.apply(edited(SOURCE, "Connected role:Secondary", "StandAlone")),
				installed.apply(used).replace("10.10.0.12", "10.10.0.13"), Map.of("node3", "drbd-copy-files")).titles();
		assertEquals(SYNC, resumed.subList(1, resumed.size()));
	}

	@Test
	void whatCannotBeDoneInOneChangeNamesTheFirstOfTwo() throws IOException {
		String four = edited(THREE, SECOND, SECOND + node(4));
		Design both = StoragePlan.design(edited(edited(edited(four, "node1, node2", "node3, node4"), "member node1",
				"member node3"), "member node2", "member node4"));
		Design first = StoragePlan.design(edited(edited(four, "node1, node2", "node3, node2"), "member node1",
				"member node3"));
		Design before = StoragePlan.design(four);
		assertTrue(obstacles(() -> whole(before, both)).getFirst().contains("only node3 takes the place of node1"));
		assertEquals(List.of(), whole(before, first).obstacles());
		assertEquals(List.of(), whole(first, both).obstacles());
		assertEquals(List.of("node3 is not in the cluster yet"), obstacles(() -> whole(StoragePlan.design(NFS),
				StoragePlan.design(STAYS))).stream().map(text -> text.split("\\.")[0]).toList());
	}

	@Test
	void drbd9ForgetsTheOldPeerWithTheOldFile() {
		StoragePlan plan = StoragePlan.offline(edited(THREE, "version 8.4", "version 9"),
				edited(LEAVES, "version 8.4", "version 9"));
		assertInOrder(plan.titles(), "Give up the copy of files on node2", "Install the storage's files");
		assertTrue(plan.commands("Give up").get("node1").endsWith(
				"drbdadm del-peer files:node2.example.com\ndrbdadm forget-peer files:node2.example.com"));
	}

	@Test
	void aDualPrimaryResourceGetsNoNewCopy() {
		UnaryOperator<String> dual = text -> edited(text.substring(0, text.indexOf("    service files")), "minor 0",
				"minor 0  dual-primary") + "}";
		String refusals = refusal(() -> StoragePlan.offline(dual.apply(THREE), dual.apply(LEAVES)));
		assertTrue(refusals.contains("which is dual-primary") && refusals.contains(Replacement.NODE), refusals);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			role:Primary  | role:Primary   | connect | true
			role:Primary  | role:Primary   | detach  | false
			role:Primary  | role:Secondary | connect | false
			disk:UpToDate | disk:Outdated  | connect | false
			""")
	void theSourceIsCheckedAgainBeforeItConnects(String from, String to, String call, boolean connects) {
		StagedNode node = new StagedNode(directory, "node1.example.com")
				.program("drbdsetup", "cat <<END\n" + edited(SOURCE, from, to) + "END")
				.program("drbdadm", "if [ $1 = -d ]; then echo drbdsetup-84 disconnect; echo drbdsetup-84 " + call
						+ "; else note drbdadm \"$@\"; fi");
		String script = live(SOURCE, TARGET, Map.of()).scripts("Give files").get("node1");
		assertEquals(connects, node.run("set -e\n" + script, "").exit() == 0);
		assertEquals(connects ? "drbdadm [adjust] [files]\n" : "", node.calls());
	}

	@Test
	void aPracticeClusterDoesNotMakeLightOfWhatItLeavesOut() throws IOException {
		ChangePlan moved = whole(OLD.simulated(), NEW.simulated());
		assertTrue(moved.undoSentence().contains("cannot be undone"), moved.undoSentence());
		assertTrue(moved.notes().toString().contains("giving up the copy of files on node2"), moved.notes().toString());
		assertTrue(moved.notes().getFirst().contains("Make a backup first"), moved.notes().toString());
		ChangePlan grown = whole(StoragePlan.design(NFS).simulated(),
				StoragePlan.design(edited(NFS, "size 1GiB", "size 2GiB")).simulated());
		// A live practice cluster needs no step for it.
		String summary = new ChangePlan("nfs", List.of(), Map.of(), List.of(), List.of(), List.of(), List.of(),
				grown.siteWork(), List.of(), false, Review.NONE).summary();
		assertTrue(summary.contains("concerns only real nodes"), summary);
	}

	@Test
	void aPracticeClusterNeverCallsAMoveReversible() throws IOException {
		ChangePlan refused = whole(OLD.simulated(),
				StoragePlan.design(edited(LEAVES, "partition 1 rest", "partition 1 500MiB")).simulated());
		ChangePlan back = whole(NEW.simulated(), OLD.simulated());
		for (ChangePlan plan : List.of(whole(OLD.simulated(), NEW.simulated()), back, refused)) {
			assertFalse(plan.isReversible(), plan.toString());
			assertFalse(plan.undoSentence().startsWith("Every step"), plan.undoSentence());
		}
		assertTrue(whole(OLD.simulated(), OLD.simulated()).isReversible());
	}

	@Test
	void aPracticeClusterSaysApartWhatRealNodesWouldRefuse() throws IOException {
		assertEquals(Optional.empty(), whole(OLD.simulated(), NEW.simulated()).practiceWarning());
		ChangePlan plan = whole(OLD.simulated(),
				StoragePlan.design(edited(LEAVES, "partition 1 rest", "partition 1 500MiB")).simulated());
		assertEquals(List.of(), plan.obstacles());
		assertTrue(plan.practiceWarning().orElseThrow().contains("Storage is never shrunk"));
		assertEquals(plan.practiceWarning().get(), PlanJson.of(plan).getAsJsonArray("notes").get(0).getAsString());
	}
}

package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.RecordedCluster.DESIGN;
import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.RecordedCluster.REBOOTING;
import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ClusterActions;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs and applies on a cluster that is not well. An assertion marked "control" shows that the set-up is sound. */
@StartsPrograms
class SickClusterTest {
	@TempDir
	Path directory;
	private RecordedCluster cluster;
	private Design design = DESIGN;
	private Shells shells;

	@BeforeEach
	void start() {
		cluster = new RecordedCluster("built", directory);
		cluster.reply("neighbor()", 0, "end\n");
		shells = cluster.shells();
	}

	private ClusterActions actions() {
		ClusterActions actions = new ClusterActions(shells, design,
				new ReadOnlyMark(Map.of("HOME", directory.toString()), design.name(), Place.SITE), Set.of());
		actions.trustIdentities();
		return actions;
	}

	private ActionPlan job(Kind kind, String node, String... without) throws IOException {
		return plan(new Request(kind, "", node, "", List.of(without)));
	}

	private ActionPlan plan(Request request) throws IOException {
		return accepted(actions().plan(request));
	}

	private static String shown(ActionPlan plan) {
		return "outage=" + plan.isOutage() + plan.obstacles() + plan.effects() + plan.warnings() + plan.commandLines();
	}

	private static String shown(ChangePlan plan) {
		return plan.summary() + Consent.neededFor(plan) + plan.obstacles() + plan.notes()
				+ plan.steps().stream().map(step -> step.title() + step.preconditions().stream()
						.map(Precondition::text).toList()).toList();
	}

	private static JournalEntry entry(int number, String outcome, int rollback) {
		return new JournalEntry(1, number, "root", "", "", outcome, 1, rollback, "", "", List.of());
	}

	/** What SshShell throws after a login has succeeded. */
	@Test
	void aNodeThatLetsUsInIsNotOff() throws IOException {
		cluster.loseFirstNode();
		shells = new Shells(node -> !node.name().equals("node1") ? cluster.open(node) : new NodeShell() {
			@Override
			public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
				throw new IOException("admin cannot become root on node1: sudo: not found");
			}

			@Override
			public void close() {
			}
		});
		assertRefused(() -> job(Kind.CONFIRM_FENCED, "node1"));
	}

	/** The history is a practice cluster's, after a confirmation by hand. */
	@Test
	void aCleanupForgetsAFailedFencingOnceTheNodeIsBack() throws IOException {
		cluster.editAll("monitor", "<status ", Designs.read("testdata/status/fence-history-failed.xml") + "$0");
		List<String> forgetting = List.of("node1# stonith_admin --cleanup --history node1.example.com");
		assertEquals(forgetting, job(Kind.CLEANUP, "").commandLines());
		assertEquals(forgetting, job(Kind.CLEANUP, "node1").commandLines());
		assertEquals(List.of(), job(Kind.CLEANUP, "node2").commandLines());
		assertEquals(List.of(), plan(new Request(Kind.CLEANUP, "files", "")).commandLines());
		cluster.loseFirstNode();
		assertEquals(List.of(), job(Kind.CLEANUP, "").commandLines());
	}

	/** Two votes are needed, as with three nodes of which one is down. Only corosync runs on node1. */
	@Test
	void stoppingOnlyCorosyncKeepsQuorum() throws IOException {
		cluster.editAll("quorum", "Quorum: +1", "Quorum: 2");
		assertRefused(() -> job(Kind.STOP, "node1"), "quorum");
		String votes = cluster.sections("node1").get("quorum");
		cluster.stopFirstNode();
		cluster.answer("node1", "processes", "corosync\n");
		NODES.forEach(node -> cluster.answer(node, "quorum", votes));
		assertRefused(() -> job(Kind.STOP, "node1"), "would lose quorum");
	}

	/** The power went before "stop" had ended, and the cluster has since started at boot. */
	@Test
	void anOldStopMarkHidesNoOutage() throws IOException {
		cluster.editAll("cib", "</constraints>", "<rsc_location id=\"cli-ban-files-on-node2\" rsc=\"files\" "
				+ "node=\"node2.example.com\" score=\"-INFINITY\"/>$0");
		assertTrue(job(Kind.STOP, "node1").isOutage(), "control");
		NODES.forEach(node -> cluster.answer(node, "marks", Marks.STOPPED + "\n"));
		ActionPlan plan = job(Kind.STOP, "node1");
		assertTrue(plan.isOutage(), shown(plan));
	}

	@Test
	void anOldStopMarkDoesNotStopAHealthyCluster() throws IOException {
		NODES.forEach(node -> cluster.answer(node, "marks", Marks.STOPPED + "\n"));
		ChangePlan plan = cluster.plan(DESIGN).plan();
		assertFalse(plan.isOutage(), shown(plan));
	}

	@Test
	void theMarksOfAStopEndWithAStartAtBoot() throws IOException {
		NODES.forEach(node -> cluster.answer(node, "marks", "held\nmaintenance\nout\nstandby\nstopped\n"));
		ChangePlan plan = cluster.plan(DESIGN).plan();
		assertTrue(plan.summary().contains("as designed"), shown(plan));
		actions().run(job(Kind.FENCE, "node2"), _ -> { });
		assertTrue(cluster.hasRun("rm -f " + Marks.path(Marks.HELD)));
	}

	@Test
	void skippingStorageDoesNotRebootTheOnlyGoodCopy() throws IOException {
		cluster.edit("node2", "storage", " disk:UpToDate", " disk:Inconsistent");
		assertRefused(() -> cluster.plan(REBOOTING));
		NODES.forEach(node -> cluster.answer(node, "skipped", "storage\n"));
		assertRefused(() -> cluster.plan(REBOOTING));
	}

	@Test
	void aWaitThatFailsEndsTheStandby() throws IOException {
		Step empty = job(Kind.REBOOT, "node1").job().orElseThrow().steps().get(1);
		cluster.reply("--wait", 124, "Timeout occurred");
		assertThrows(IOException.class, () -> cluster.perform(empty), "control");
		assertTrue(cluster.hasRun("--name standby --update on"), "control");
		assertTrue(cluster.hasRun("--name standby --delete"), "node1 stays in standby");
	}

	@Test
	void applyTooGivesAServiceItsNodeBack() throws IOException {
		Step out = cluster.plan(REBOOTING).plan().steps().stream()
				.filter(step -> step.kind() == StepKind.RESTART_NODE).findFirst().orElseThrow();
		cluster.after("--name standby --update on", () -> {
			cluster.become("standby");
			cluster.editAll("monitor", "(id=\"files_fs\".*)active=\"true\"", "$1active=\"false\"");
		});
		String message = assertThrows(IOException.class, () -> cluster.perform(out), "control").getMessage();
		assertTrue(cluster.hasRun("--name standby --delete"), message);
	}

	@Test
	void aStartIsNotDoneWhileDrbdIsDown() throws IOException {
		cluster.stopFirstNode();
		List<Step> steps = job(Kind.START, "node1").job().orElseThrow().steps();
		// node1 has joined, but DRBD has not started there.
		cluster.become("standby");
		cluster.editAll("monitor", "standby=\"true\"", "standby=\"false\"");
		cluster.editAll("cib", "<nvpair [^>]*name=\"standby\"[^>]*>", "");
		assertFalse(cluster.sections("node1").get("storage").contains("exists resource"), "control");
		assertThrows(IOException.class, () -> {
			for (Step step : steps) {
				cluster.perform(step);
			}
		}, steps.stream().map(Step::title).toList().toString());
	}

	/** node2 runs the service, and only the login to it fails. */
	@Test
	void aStopIsNotDoneWhileANodeIsUnseen() throws IOException {
		cluster.stopFirstNode();
		cluster.down.add("node2");
		assertRefused(() -> job(Kind.STOP, ""));
	}

	@Test
	void anotherCommandIsAnotherUpdate() throws IOException {
		List<Step> all = plan(new Request(Kind.UPDATE, "", "", "apt-get -y install curl", List.of())).job()
				.orElseThrow().steps();
		cluster.answer("node2", "job", new JournalEntry(1, 1, "root", Instant.now().toString(), "",
				JournalEntry.FAILED, 1, 0, "", "", all.stream().map(step -> new JournalEntry.StepRecord("", "none",
						List.of(), all.indexOf(step) < 5, step.kind().id(), step.nodes(), List.of())).toList(),
				"", List.of(), List.of(), "", List.of(), "update --command COMMAND").json());
		ActionPlan plan = plan(new Request(Kind.UPDATE, "", "", "apt-get -y install openssl", List.of()));
		assertTrue(plan.effects().toString().contains("Update node2"), shown(plan));
	}

	@Test
	void aFailedRollbackDoesNotGoBackToTheBadDesign() {
		assertEquals(1, ClusterChanges.entryBefore(List.of(entry(1, JournalEntry.DONE, 0),
				entry(2, JournalEntry.DONE, 0), entry(3, JournalEntry.FAILED, 1))).orElseThrow().number());
	}

	/** The nodes have a quorum device, and this copy of the design is older than that. */
	@Test
	void aQuorumDeviceIsNotOverruled() throws IOException {
		cluster.editAll("file /etc/corosync/corosync.conf", "two_node: 1",
				"device {\nmodel: net\nvotes: 1\nnet {\nhost: 192.168.10.9\nalgorithm: ffsplit\n}\n}");
		cluster.stopEverywhere();
		cluster.down.add("node2");
		ActionPlan plan = job(Kind.START, "");
		assertFalse(plan.canRun() && plan.commandLines().toString().contains("quorumtool -e"), shown(plan));
	}
}

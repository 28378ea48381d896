package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.PacemakerActionsTest.assertSays;
import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ClusterActions;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.HandOver;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.readiness.ServedRecord;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator's jobs, planned from the answers of virtual machines. The service runs on node1. */
@StartsPrograms
class JobsTest {
	private static final String PROBE = "neighbor()";

	@TempDir
	Path directory;
	private RecordedCluster cluster;
	private Design design = RecordedCluster.DESIGN;

	@BeforeEach
	void start() {
		cluster = new RecordedCluster("built", directory);
		cluster.reply(PROBE, 0, "end\n");
	}

	private ClusterActions actions() {
		ClusterActions actions = new ClusterActions(cluster.shells(), design,
				new ReadOnlyMark(Map.of("HOME", directory.toString()), design.name(), Place.SITE), Set.of());
		actions.trustIdentities();
		return actions;
	}

	private ActionPlan plan(Kind kind, String node) throws IOException {
		return accepted(actions().plan(new Request(kind, "", node)));
	}

	private List<Step> steps(Kind kind, String node) throws IOException {
		ActionPlan plan = plan(kind, node);
		assertEquals(List.of(), plan.obstacles());
		return plan.job().orElseThrow().steps();
	}

	private List<String> outline(Kind kind, String node) throws IOException {
		return steps(kind, node).stream().filter(step -> step.kind() != StepKind.CHECK)
				.map(step -> step.kind().id() + " " + String.join(" ", step.nodes())).toList();
	}

	@Test
	void noJobTakesDownTheMachineThatRunsItUnannounced() throws IOException {
		String bootId = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
		cluster.edit("node2", "facts", "(?m)^uname ", "boot-id " + bootId + "\npid-namespace pid:[1]\nuname ");
		// That is a container on this machine.
		assertFalse(steps(Kind.REBOOT, "node2").get(2).actions().getLast() instanceof HandOver);
		cluster.edit("node2", "facts", "pid:.*", Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString());
		assertTrue(steps(Kind.REBOOT, "node2").get(2).actions().getLast() instanceof HandOver);
	}

	private void assertRefused(String reason, Kind kind, String node) throws IOException {
		assertSays(reason, obstacles(() -> plan(kind, node)));
	}

	private void assertFails(String reason, Step step) {
		assertSays(reason, List.of(assertThrows(IOException.class, () -> cluster.perform(step)).getMessage()));
	}

	@Test
	void theIdleNodeIsUpdatedFirstAndTheServiceMovesOnce() throws IOException {
		assertEquals(List.of("restart-node node2", "packages node2", "reboot node2", "restart-node node2",
				"restart-node node1", "packages node1", "reboot node1", "restart-node node1"),
				outline(Kind.UPDATE, ""));
		ActionPlan plan = plan(Kind.UPDATE, "");
		assertEquals(1, plan.changes().stream().filter(change -> change.resource().equals("files_fs")).count());
		assertFalse(plan.isOutage());
		assertEquals(List.of("restart-node node1", "reboot node1", "restart-node node1"),
				outline(Kind.REBOOT, "node1.example.com"));
		assertEquals(List.of(), cluster.scripts);
	}

	@ParameterizedTest
	@CsvSource({ "update, 1, 2", "update, 48, 7", "reboot node1, 1, 7" })
	void onlyTheSameJobOfTheSameDayIsResumed(String words, int hours, int left) throws IOException {
		List<Step> all = steps(Kind.UPDATE, "");
		cluster.stopFirstNode();
		cluster.answer("node1", "marks", "out\nstandby\n");
		cluster.answer("node2", "job", new JournalEntry(1, 1, "root", Instant.now().minusSeconds(hours * 3600L)
				.toString(), "", JournalEntry.FAILED, 1, 0, "", "", all.stream()
						.map(step -> new JournalEntry.StepRecord("", "none", List.of(), all.indexOf(step) < 8,
								step.kind().id(), step.nodes(), List.of())).toList(),
				"", List.of(), List.of(), "", List.of(), words).json());
		List<String> outline = outline(Kind.UPDATE, "");
		assertEquals(left, outline.size(), outline.toString());
		assertTrue(outline.getFirst().endsWith("node1"), "the node that is out comes first");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			UPDATE | ''    | storage   | disk:UpToDate        | disk:Inconsistent     | is not up to date on node
			UPDATE | ''    | storage   | connection:Connected | connection:Connecting | is not connected on node
			UPDATE | ''    | storage   | exists -             | ''                    | "drbd-state" failed on node1
			UPDATE | ''    | monitor   | </pacemaker-result>  | ''                    | only on what it has seen
			UPDATE | ''    | monitor   | with_quorum="true"   | with_quorum="false"   | not running with quorum
			UPDATE | ''    | processes | pacemakerd           | ''                    | not running on node1
			UPDATE | ''    | pending   | ^                    | /etc/hostname         | An apply has not finished
			UPDATE | ''    | cib       | name="stonith-enabled" | name="maintenance-mode" | is in maintenance mode
			UPDATE | ''    | cib       | <nodes> | <nodes><node id="3" uname="three"/> | three, and the design does not
			REBOOT | node1 | quorum    | Quorum: +1           | Quorum: 2             | would lose quorum
			REBOOT | node9 | marks     | ^                    | ''                    | has no node node9
			STOP   | node1 | storage   | peer-disk:UpToDate   | peer-disk:Outdated    | the only current copy
			STOP   | node1 | monitor   | with_quorum="true"   | with_quorum="false"   | nothing can move
			STOP   | ''    | cib       | name="stonith-enabled" | name="maintenance-mode" | is in maintenance mode
			FENCE  | node1 | monitor   | with_quorum="true"   | with_quorum="false"   | No other node runs
			FENCE  | node1 | monitor   | node1.example.com    | other                 | does not know node1
			CONFIRM_FENCED | node1 | marks | ^                | ''                    | it is a member
			""")
	void anUnsafeJobIsRefused(Kind kind, String node, String heading, String from, String to, String reason)
			throws IOException {
		cluster.editAll(heading, from, to);
		assertRefused(reason, kind, node);
	}

	@Test
	void nodesThatAreStillBeingBuiltGetNoJob() throws IOException {
		cluster.editAll("marks", "^", "new");
		cluster.editAll("cib", "(?s)<resources>.*</constraints>", "<resources/><constraints/>");
		assertRefused("is in no cluster", Kind.START, "");
		assertRefused("No other node of the cluster", Kind.FENCE, "node1");
	}

	@Test
	void aDesignThatKnowsNeitherDrbdNorTheSystemStillProtectsTheData() throws IOException {
		design = Design.despiteErrors(Designs.LANGUAGE.validate("cluster cluster1 { stack other  domain example.com  "
				+ "node node1 id 1  node node2 id 2 }")).orElseThrow();
		assertRefused("with --command", Kind.UPDATE, "");
		assertEquals(3, outline(Kind.REBOOT, "node1").size());
		cluster.editAll("storage", "peer-disk:UpToDate", "peer-disk:Inconsistent");
		assertRefused("the only current copy", Kind.STOP, "node1");
	}

	@Test
	void startGivesUpAJobAndDoesNotPassOverAMissingNode() throws IOException {
		cluster.answer("node2", "job", new JournalEntry(1, 1, "root", "", "", JournalEntry.FAILED, 1, 0, "", "",
				List.of(), "", List.of(), List.of(), "", List.of(), "reboot node1").json());
		assertTrue(plan(Kind.START, "").canRun());
		cluster.stopFirstNode();
		cluster.down.add("node1");
		assertRefused("use --without node1", Kind.START, "");
	}

	@Test
	void startWaitsForANodeThatJoinsByItself() throws IOException {
		cluster.stopFirstNode();
		cluster.answer("node1", "processes", "corosync\npacemakerd\n");
		ActionPlan shown = plan(Kind.START, "");
		assertTrue(shown.canRun(), shown.toString());
		cluster.become("built");
		assertEquals(List.of(), actions().run(shown, _ -> { }).problems());
	}

	@Test
	void aLostNodeHoldsUpEveryJobButFencing() throws IOException {
		cluster.loseFirstNode();
		assertRefused("use --without node1", Kind.UPDATE, "");
		assertRefused("node1 cannot be reached", Kind.START, "node1");
		assertRefused("confirm-fenced node1", Kind.STOP, "");
		assertRefused("confirm-fenced node1", Kind.START, "");
		assertTrue(plan(Kind.FENCE, "node1").isOutage());
		assertSays("stops whatever still runs on node1", plan(Kind.FENCE, "node1").outline());
		assertSays("node2# stonith_admin --reboot node1.example.com --timeout 60",
				plan(Kind.FENCE, "node1").commandLines());
	}

	@Test
	void servicesThatDoNotArriveGetTheirNodeBack() throws IOException {
		List<Step> steps = steps(Kind.REBOOT, "node1");
		cluster.after("--name standby --update on", () -> {
			cluster.become("standby");
			cluster.editAll("monitor", "(id=\"files_fs\".*)active=\"true\"", "$1active=\"false\"");
		});
		assertFails("No other node has taken over files_fs", steps.get(1));
		assertTrue(cluster.hasRun("--name standby --delete"));
		assertFalse(cluster.hasRun("systemctl stop"));
		assertFails("files_fs of files does not run", steps.getLast());
	}

	@Test
	void aNodeIsBackOnlyOnceItCouldTakeOver() throws IOException {
		Step back = steps(Kind.REBOOT, "node2").get(3);
		cluster.perform(back);
		cluster.editAll("cib", "<nvpair id=\"status-2-master[^>]*>", "");
		assertFails("No other node could take over", back);
		cluster.edit("node2", "storage", "exists connection .*", "");
		assertFails("is StandAlone on node2", back);
	}

	@ParameterizedTest
	@CsvSource({ "8.4.11, 8.4.11, 0", "9.2.5, 9.2.14, 0", "8.4.11, '', 1", "9.2.5, 8.4.11, 1" })
	void theNewestKernelNeedsTheSameDrbd(String loaded, String offered, int exit) throws IOException {
		cluster.reply("modinfo", 1, "");
		Step reboot = steps(Kind.REBOOT, "node2").get(2);
		assertFails("has started the cluster on node2 again", reboot);
		cluster.answer("node2", "processes", "");
		assertFails("a command failed on node2", reboot);
		assertFalse(cluster.hasRun("systemctl --no-block reboot"));
		Files.writeString(directory.resolve("version"), loaded + "\n");
		Files.createFile(directory.resolve("vmlinuz-6.1.0-9-amd64"));
		Files.createFile(directory.resolve("vmlinuz-6.1.0-10-amd64"));
		Tool.Result result = Tool.run(directory, Map.of(), "modinfo() { echo " + offered + "; }; grubby() { :; }\n"
				+ cluster.scripts.getLast().replaceAll("/sys/module/drbd/|/boot/", "./"), "sh", "-e");
		assertEquals(exit, result.exit(), result.output());
		assertTrue(result.output().contains("kernel 6.1.0-10-amd64"), result.output());
	}

	@Test
	void aNodeThatAnswersOnAnyPathIsNotConfirmed() throws IOException {
		cluster.loseFirstNode();
		Step confirm = steps(Kind.CONFIRM_FENCED, "node1").getFirst();
		assertTrue(cluster.hasRun("10.10.0.11 10.20.0.11 192.168.10.11 node1.example.com"));
		cluster.reply(PROBE, 0, "a ping to 10.10.0.11\nend\n");
		assertRefused("it answers a ping to 10.10.0.11", Kind.CONFIRM_FENCED, "node1");
		assertFails("is not off", confirm);
		cluster.reply(PROBE, 1, "");
		assertRefused("It is not known whether node1 answers", Kind.CONFIRM_FENCED, "node1");
		cluster.reply(PROBE, 0, "end\n");
		cluster.down.clear();
		assertRefused("it answers over SSH", Kind.CONFIRM_FENCED, "node1");
		assertFalse(cluster.hasRun("stonith_admin --confirm"));
	}

	@Test
	void onlyFencingGoesAheadUnderAnothersLock() throws IOException {
		cluster.loseFirstNode();
		cluster.answer("node2", "lock", "1234abcd\nroot@desk\n2026-03-02T10:00:00Z\n1772445600\n");
		assertRefused("--break-lock 1234abcd", Kind.STOP, "");
		assertEquals(List.of(), actions().run(plan(Kind.CONFIRM_FENCED, "node1"), _ -> { }).problems());
		assertTrue(cluster.hasRun("stonith_admin --confirm node1.example.com"));
		assertTrue(cluster.hasRun("/jobs/000001/entry.json"));
		// The record of a client check only reads the applied design.
		cluster.scripts.removeIf(script -> script.equals(ServedRecord.FUNCTIONS + "show_served"));
		assertFalse(cluster.hasRun("flock") || cluster.hasRun("applied.cluster"));
	}

	@Test
	void aStopLeavesNothingSetAndAStartNeedsAllThatAnswer() throws IOException {
		assertFalse(plan(Kind.START, "").canRun());
		ActionPlan stop = plan(Kind.STOP, "");
		assertTrue(stop.isOutage());
		assertTrue(String.join("\n", stop.commandLines()).matches("(?s).*stop-all-resources --update true.*--lifetime "
				+ "reboot.*stop-all-resources --delete.*node2# systemctl stop pacemaker.*stop corosync"));
		cluster.stopEverywhere();
		assertFalse(plan(Kind.STOP, "").canRun() || plan(Kind.START, "").startsAlone());
		assertEquals(List.of("restart-cluster node1 node2"), outline(Kind.START, ""));
		assertRefused("node2 answers too, and would be fenced", Kind.START, "node1");
		cluster.down.add("node2");
		cluster.reply(PROBE, 0, "a ping to 10.10.0.12\nend\n");
		assertRefused("node2 is not off", Kind.START, "node1");
	}

	@ParameterizedTest
	@CsvSource({ "files UpToDate, is known to be current", "files Consistent, NOT KNOWN", "files, NOT KNOWN",
			"'', NOT KNOWN", "files UpToDate/DUnknown, NOT KNOWN", "files UpToDate Outdated, OUT OF DATE" })
	void aSurvivorSaysWhetherItsDataIsCurrent(String disks, String verdict) throws IOException {
		cluster.stopEverywhere();
		cluster.down.add("node2");
		cluster.answer("node1", "drbd-disks", disks);
		ActionPlan plan = plan(Kind.START, "node1");
		assertTrue(plan.startsAlone() && plan.canRun(), plan.obstacles().toString());
		assertSays("meanwhile use confirm-fenced", plan.outline());
		assertSays(verdict, plan.warnings());
	}

	@Test
	void aNodeThatTakesNoNewLoginIsNotRebooted() throws IOException {
		Step reboot = steps(Kind.REBOOT, "node2").get(2);
		cluster.answer("node2", "processes", "");
		cluster.refusingLogins.add("node2");
		assertFails("node2 was not rebooted, because a new login fails", reboot);
		assertFalse(cluster.hasRun("systemctl --no-block reboot"));
	}

	@ParameterizedTest
	@CsvSource({ "0, 0, 1", "102, 0, 1", "103 102, 0, 2", "103 103 103 0, 1, 3", "106, 1, 1", "107, 1, 1" })
	void zypperMayAskForARebootOrAnotherRun(String codes, int exit, int runs) throws IOException {
		cluster.answer("node2", "package-manager", "zypper\n");
		Step update = steps(Kind.UPDATE, "node2").get(3);
		cluster.answer("node2", "processes", "");
		cluster.perform(update);
		Files.writeString(directory.resolve("codes"), codes.replace(' ', '\n') + "\n");
		Files.writeString(directory.resolve("zypper"),
				"#!/bin/sh\n[ $2 = update ] || exit 0\necho run; read code <&3; exit $code\n");
		Tool.Result result = Tool.run(directory, Map.of(), "chmod +x zypper; PATH=$PWD:$PATH; exec 3< codes\n"
				+ cluster.scripts.stream().filter(script -> script.contains("zypper")).findFirst().orElseThrow(), "sh",
				"-e");
		assertEquals(exit, Integer.signum(result.exit()), result.output());
		assertEquals("run\n".repeat(runs), result.output());
	}

	@ParameterizedTest
	@CsvSource({ "vmlinux-6.4.0-9 vmlinux-6.4.0-10", "vmlinuz-6.4.0-10 vmlinux-6.4.0-10.gz", "Image Image-6.4.0-10" })
	void theNextKernelIsFoundOnEveryArchitecture(String files) {
		assertEquals("the kernel 6.4.0-10 has DRBD 9\n", Tool.run(directory, Map.of(), "touch " + files
				+ "; echo 9 > version; major=9; modinfo() { echo 9; }; grubby() { :; }\n"
				+ ReadinessScript.nextKernel().replaceAll("/sys/module/drbd/|/boot/", "./"), "sh",
				"-e").output());
	}

	@Test
	void aNodeThatHasBootedWithoutABuildStepDoesNotReturn() throws IOException {
		Step back = steps(Kind.UPDATE, "node2").get(5);
		cluster.reply("undone a build step", 1, "");
		assertFails("a command failed on node2", back);
		assertFalse(cluster.hasRun("systemctl start"));
	}
}

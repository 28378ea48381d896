package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.RecordedCluster.DESIGN;
import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.RecordedCluster.REBOOTING;
import static org.clusterwright.tests.apply.RecordedCluster.RESTARTING;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What stops a step after the plan has been approved. In the recordings, node1 runs the service. */
@StartsPrograms
class RunningStepsTest {
	private static final String STANDBY = "--name standby --update on";
	private static final String STOP = "systemctl stop pacemaker";
	private static final String PUSH = "crm_diff";
	private static final String EXPORT_RUNS = "(id=\"files_export-exportfs\"[^>]* active=\")true";

	@TempDir
	Path directory;
	private RecordedCluster cluster;

	@BeforeEach
	void start() {
		cluster = new RecordedCluster("built", directory);
	}

	private Step step(Design design, String title) throws IOException {
		ChangePlan plan = cluster.plan(design).plan();
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().filter(step -> step.title().startsWith(title)).findFirst().orElseThrow();
	}

	private void assertStops(Step step, String words) {
		String message = assertThrows(Refusal.class, () -> cluster.perform(step)).getMessage();
		assertTrue(message.contains(words), message);
	}

	private Step restartOfNode1() throws IOException {
		cluster.after(STANDBY, () -> cluster.become("standby"));
		cluster.after("--name standby --delete", () -> cluster.become("built"));
		return step(REBOOTING, "Take node1");
	}

	@Test
	void aHealthyNodeIsEmptiedStoppedAndBroughtBack() throws IOException {
		cluster.perform(restartOfNode1());
		assertTrue(cluster.hasRun(STOP) && cluster.hasRun("--name standby --delete"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			node2 | storage           | 0 disk:UpToDate              | 0 disk:Diskless | not up to date on node2
			node2 | storage           | name:files                   | name:other      | down on node2
			node1 | storage           | :Connected                   | :StandAlone     | StandAlone on node1
			node2 | status of storage | 0                            | 1               | DRBD on node2 is not known
			node2 | status of facts   | 0                            | 1               | node2 does not answer
			node1 | monitor           | (id="2" online=")true        | $1false         | is not online
			node1 | monitor           | (id="2" \\S+ standby=")false | $1true          | cannot take over
			node1 | cib | <constraints> | $0<rsc_location id="drbd-fence-by-handler-a" rsc="drbd-files-clone" \
			role="Promoted" node="node2.example.com" score="-INFINITY"/> | No other node could take over
			""")
	void noNodeIsEmptiedIfTheOtherCannotTakeOverNow(String node, String heading, String from, String to, String words)
			throws IOException {
		Step step = restartOfNode1();
		cluster.edit(node, heading, from, to);
		assertStops(step, words);
		assertFalse(cluster.hasRun(STANDBY));
	}

	@Test
	void noNodeIsStoppedUntilItsServicesAndItsDataAreElsewhere() throws IOException {
		Step step = step(REBOOTING, "Take node1");
		assertStops(step, "node1.example.com still runs");
		Map<String, Runnable> faults = Map.of("No other node has taken over files_export-exportfs",
				() -> cluster.editAll("monitor", EXPORT_RUNS, "$1false"), "not up to date on node2",
				() -> cluster.edit("node2", "storage", " disk:UpToDate", " disk:Failed"), "no quorum",
				() -> cluster.editAll("status of monitor", "0", "102"));
		faults.forEach((words, fault) -> {
			cluster.become("built");
			cluster.after(STANDBY, () -> {
				cluster.become("standby");
				fault.run();
			});
			assertStops(step, words);
		});
		assertFalse(cluster.hasRun(STOP));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			is-system-running | node1 is not back 30 minutes after its reboot
			members.*status   | it is not true after 300 s that corosync has 2 nodes
			drbdsetup events2 | the state of DRBD on node2 is not known
			""")
	void aNodeThatDoesNotComeBackEndsTheApply(String command, String words) throws IOException {
		cluster.reply(command, 1, "");
		assertStops(restartOfNode1(), words);
	}

	@Test
	void aNodeThatIsBackWithoutItsDiskIsNotInSync() throws IOException {
		cluster.reply("drbdsetup events2", 0,
				edited(cluster.sections("node1").get("storage"), " disk:UpToDate", " disk:Diskless"));
		assertStops(restartOfNode1(), "has not been syncing for 10 minutes (Diskless, peer UpToDate");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Set up node1        | it runs corosync or Pacemaker
			Create the metadata | is not blank (drbd)
			Create the ext4     | /dev/drbd0 is now mounted on node1
			Put the first data  | /dev/drbd0 is now mounted on node1
			""")
	void whatWasBlankIsNotTakenOnceItIsInUse(String title, String words) throws IOException {
		cluster.become("blank");
		Step step = step(DESIGN, title);
		cluster.become("built");
		assertStops(step, words);
		assertEquals(List.of(), cluster.scripts);
	}

	@Test
	void aKeyThatCannotBeReadAndWorkThatIsNotDoneStopABuild() throws IOException {
		cluster.become("blank");
		cluster.reply("tar -C / -cf", 1, "");
		cluster.reply("test -e", 1, "");
		assertStops(step(DESIGN, "Create /etc/corosync/authkey"), "cannot be read on node1");
		assertEquals("node1 is not ready. Do it.", assertThrows(Refusal.class,
				() -> new ShellActions.Require(NODES, "test -e /x", "Do it.").perform(cluster)).getMessage());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			monitor | </pacemaker-result>                       | ''       | Pacemaker does not answer
			cib     | (name="fsid" value=")1                    | $12      | somebody has changed primitive
			cib     | (id="files_fs_[^>]* op-digest=")[0-9a-f]+ | $1abcdef | Pacemaker would now also restart files_fs
			""")
	void theCibIsLeftIfItIsNoLongerAsPlanned(String heading, String from, String to, String words) throws IOException {
		Step step = step(RESTARTING, "Change the cluster's");
		cluster.editAll(heading, from, to);
		assertStops(step, words);
		assertFalse(cluster.hasRun(PUSH));
	}

	@Test
	void aFenceAgentThatSaysNothingDoesNotPass() throws IOException {
		cluster.reply("echo action=metadata |", 0, "");
		assertStops(step(RESTARTING, "Check that the fence devices"), "does not describe itself");
	}

	@Test
	void onlyAConflictIsTriedAgain() throws IOException {
		Step step = step(RESTARTING, "Change the cluster's");
		cluster.reply(PUSH, 1, "schema violation");
		assertStops(step, "schema violation");
		assertEquals(1, cluster.scripts.stream().filter(script -> script.contains(PUSH)).count());
		cluster.reply(PUSH, 223, "");
		assertStops(step, "somebody keeps changing the CIB");
	}

	@Test
	void aFailedStartIsNotToBeAppliedAgain() throws IOException {
		Step step = step(RESTARTING, "Change the cluster's");
		cluster.after(PUSH, () -> failExport(cluster));
		String message = assertThrows(ServiceFailure.class, () -> cluster.perform(step)).getMessage();
		assertTrue(message.contains("exportfs failed") && message.contains("roll back"), message);
	}

	static void failExport(RecordedCluster cluster) {
		cluster.editAll("monitor", EXPORT_RUNS, "$1false");
		cluster.editAll("monitor", "</resources>", """
				$0<failures><failure op_key="files_export-exportfs_start_0" node="node1.example.com" exitstatus="error"
				exitreason="exportfs failed" call="99" status="complete" task="start"/></failures>""");
	}

	@Test
	void aResourceThatDoesNotStopIsNotRemoved() throws IOException {
		assertStops(step(RecordedCluster.changed("start nfsnotify files_notify { source-host \"@ADDRESS@\" }", ""),
				"Change the cluster's"), "files_notify-nfsnotify did not stop");
	}
}

package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMerge;
import org.clusterwright.apply.cib.MergeRules;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ActionResult;
import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator's actions, run by Pacemaker's own tools on a CIB in a file. */
@StartsPrograms
class PacemakerActionsTest {
	private static Design design;
	private static String settled;

	private OperatedCluster cluster;

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException {
		String text = Designs.read("examples/postgresql.cluster");
		design = SimulatedCluster.design(text);
		settled = new SimulatedCluster(text, directory).survey(text).state().cib().orElseThrow().xml();
	}

	@BeforeEach
	void reset(@TempDir Path directory) throws IOException {
		cluster = new OperatedCluster(design, settled, directory);
	}

	static void assertSays(String words, List<String> sentences) {
		assertTrue(sentences.stream().anyMatch(sentence -> sentence.contains(words)), sentences.toString());
	}

	private ActionResult done(Kind kind, String subject, String node) throws IOException {
		ActionResult result = cluster.run(cluster.plan(kind, subject, node));
		assertEquals(List.of(), result.problems());
		return result;
	}

	private void assertNoConstraint() throws IOException {
		assertFalse(Files.readString(cluster.cib).contains("cli-"));
	}

	@Test
	void aMoveIsPredictedAndLeavesNoConstraint() throws IOException {
		ActionPlan plan = cluster.plan(Kind.MOVE, "db", "");
		assertEquals(settled, Files.readString(cluster.cib));
		assertEquals("Move db to node2", plan.request().title());
		assertSays("db stops on node1 and starts on node2", plan.effects());
		assertSays("db stays on node2", plan.effects());
		ActionResult result = cluster.run(plan);
		assertEquals(List.of(), result.problems());
		assertEquals(List.of("node2"), result.after().orElseThrow().resource("db").orElseThrow().nodes());
		assertNoConstraint();
	}

	@Test
	void anActionGoesIntoTheHistoryAndTakesNoLock() throws IOException {
		done(Kind.MAINTENANCE_ON, "", "");
		JournalEntry entry = JournalEntry.parse(Files.readString(cluster.state.resolve("actions/000001/entry.json")))
				.orElseThrow();
		assertEquals("maintenance on: done", entry.job() + ": " + entry.outcome());
		assertFalse(Files.exists(cluster.state.resolve("released")) || Files.exists(cluster.state.resolve("jobs")));
	}

	@Test
	void aBanStaysAndARestartIsPredicted() throws IOException {
		assertSays("db is banned from node1", done(Kind.BAN, "db", "").found());
		assertTrue(cluster.plan(Kind.BAN, "db", "node2").isOutage());
		assertEquals(List.of("db stops on node2.", "Then db starts on node2."),
				cluster.plan(Kind.RESTART, "db", "").effects());
		done(Kind.DISABLE, "db", "");
		assertSays("cannot be restarted", obstacles(() -> cluster.plan(Kind.RESTART, "db", "")));
		assertSays("Name the node", obstacles(() -> cluster.plan(Kind.BAN, "db", "")));
	}

	@Test
	void whatARuleTiesToAPingGoesAndComesWithIt() throws IOException {
		assertTrue(cluster.shell("""
				set -e
				cibadmin --create --scope resources --xml-text '<clone id="pings">
				<primitive id="ping" class="ocf" provider="pacemaker" type="ping"/></clone>'
				cibadmin --create --scope constraints --xml-text '<rsc_location id="connected" rsc="db">
				<rule id="r" score="-INFINITY"><expression id="e" attribute="pingd" operation="not_defined"/></rule>
				</rsc_location>'
				for node in node1 node2; do crm_attribute -t status -N $node.example.com -n pingd -v 1; done
				crm_resource --quiet --wait
				""").isOk());
		ActionPlan disable = cluster.plan(Kind.DISABLE, "pings", "");
		assertSays("This is an outage: db", disable.warnings());
		assertSays("# sleep 7", disable.commandLines());
		assertSays("db stops on node1 and starts on node2", cluster.plan(Kind.BAN, "pings", "node1").effects());
		assertSays("Then db starts", cluster.plan(Kind.RESTART, "pings", "").effects());
	}

	@Test
	void aMoveThatWouldNotLastSaysSoBeforehand() throws IOException {
		cluster.shell("crm_resource --resource db --meta --set-parameter resource-stickiness --parameter-value 0");
		assertSays("moves back to node1", cluster.plan(Kind.MOVE, "db", "node2").warnings());
	}

	@Test
	void theNodeDeletesTheConstraintOfAFailedMove() throws IOException {
		cluster.onWait("exit 124");
		cluster.cut = new IOException("the connection was lost");
		cluster.program("cibadmin", "[ \"$NODE\" != node2 ] || exec /usr/sbin/cibadmin \"$@\"\n"
				+ "[ \"${CIB_file##*/}\" = live.xml ] || exec /usr/sbin/cibadmin \"$@\"");
		ActionResult result = cluster.run(cluster.plan(Kind.MOVE, "db", "node2"));
		assertSays("Expected, but not so: db is on node2", result.problems());
		assertNoConstraint();
	}

	@Test
	void cancelingDeletesTheConstraintAtOnce() throws IOException {
		// The script ends before its own deleting, as one that is still waiting has not got there.
		cluster.program("flock", "/usr/sbin/crm_resource --move --resource db --node node2.example.com; exit 1");
		cluster.cut = new InterruptedIOException();
		ActionResult result = cluster.run(cluster.plan(Kind.MOVE, "db", "node2"));
		assertSays("Canceled", result.problems());
		assertSays("No constraint is left", result.found());
		assertNoConstraint();
	}

	@Test
	void aMoveNeverRemovesSomebodysBan() throws IOException {
		cluster.shell("crm_resource --ban --resource db --node node2.example.com");
		assertSays("a ban or move keeps db off node2", obstacles(() -> cluster.plan(Kind.MOVE, "db", "node2")));
		done(Kind.CLEAR, "db", "");
		assertNoConstraint();
	}

	@Test
	void aFailCountIsNamedAndItsCleanupPredicted() throws IOException {
		CibElement cib = CibElement.parse(settled).orElseThrow();
		cib.all("node_state").filter(node -> node.get("uname").startsWith("node1")).forEach(node -> node
				.section("transient_attributes").set("id", "1")
				.setPair("instance_attributes", "fail-count-db_fs#monitor_20000", "1"));
		Files.writeString(cluster.cib, cib.xml());
		ActionPlan plan = cluster.plan(Kind.CLEANUP, "db_fs", "");
		assertEquals(List.of("fail count of db_fs on node1 is 1"), plan.facts());
		assertEquals(List.of("node1# crm_resource --cleanup --resource db"), plan.commandLines());
		assertEquals(List.of("Nothing starts, stops or moves."), plan.effects());
	}

	@Test
	void cleanupEndsTheBanOfAWayBackUnlessAnOperatorHasRepeatedIt() throws IOException {
		String id = "cli-ban-db-on-node2.example.com";
		cluster.shell("cibadmin --create --scope constraints --xml-text '<rsc_location id=\"" + id + "\" rsc=\"db\" "
				+ "node=\"node2.example.com\" score=\"-INFINITY\" resource-discovery=\"never\"/>'");
		assertTrue(cluster.plan(Kind.CLEANUP, "db", "").commandLines().toString().contains(id));
		cluster.shell("crm_resource --ban -r db -N node2.example.com");
		assertFalse(cluster.plan(Kind.CLEANUP, "db", "").commandLines().toString().contains(id));
	}

	/** As after a failover in which the database could not start there. */
	private void failOnNode2(String exit) throws IOException {
		assertTrue(cluster.shell("set -e; crm_resource --ban -r db -N node1.example.com\n"
				+ OperatedCluster.SIMULATE.replace("--simulate", "-S -F db_fs_start_0@node2.example.com=" + exit)
				+ "\ncrm_resource --wait; crm_resource --wait").isOk());
	}

	@Test
	void aBanClearsAStartThatClosesAllNodes() throws IOException {
		failOnNode2("6");
		cluster.shell("crm_resource --clear -r db");
		ActionPlan plan = cluster.plan(Kind.BAN, "db_fs", "node2");
		assertSays("--cleanup --resource db_fs --node node2", plan.commandLines());
		assertSays("starts on node1", plan.effects());
	}

	@Test
	void aBanThatLeavesAFailedServiceDownIsNotDone() throws IOException {
		failOnNode2("5");
		assertSays("db is down", cluster.run(cluster.plan(Kind.BAN, "db", "node2")).problems());
	}

	@Test
	void aCleanupEndsOnlyTheBanThatStandsInForAFailure() throws IOException {
		cluster.shell("crm_resource --ban -r db -N node2.example.com");
		assertEquals(List.of(), cluster.plan(Kind.CLEANUP, "", "").commandLines());
		Files.writeString(cluster.cib, Files.readString(cluster.cib).replaceFirst("(id=\"cli-ban.*)role=\"Started\"",
				"$1resource-discovery=\"never\""));
		assertEquals(List.of(), cluster.plan(Kind.CLEANUP, "node1", "").commandLines());
		done(Kind.CLEANUP, "node2", "");
		assertNoConstraint();
	}

	@Test
	void standbyOfTheLastNodeIsAnOutage() throws IOException {
		assertSays("db is running on node2", done(Kind.STANDBY, "", "node1").found());
		assertTrue(cluster.plan(Kind.STANDBY, "", "node2").isOutage());
		assertSays("Cause: node1 is in standby", obstacles(() -> cluster.plan(Kind.MOVE, "db", "node1")));
		assertFalse(done(Kind.UNSTANDBY, "", "node1").after().orElseThrow().node("node1").orElseThrow().isInStandby());
	}

	@Test
	void whatIsSetIsAHoldForApply() throws IOException {
		assertFalse(cluster.plan(Kind.DISABLE, "db", "").isOutage());
		assertSays("db is stopped", done(Kind.DISABLE, "db", "").found());
		done(Kind.MAINTENANCE_ON, "node2", "");
		CibElement designed = CibElement.parse(settled).orElseThrow();
		assertEquals(List.of("node2.example.com is in maintenance mode", "db is disabled (target-role=Stopped)"),
				new CibMerge(CibElement.parse(Files.readString(cluster.cib)).orElseThrow(), designed,
						Optional.of(designed),
						new MergeRules(CibOwnership.BUILT_IN, CibOwnership.BUILT_IN, MergeRules.Purpose.RESTORE, true,
						false, List.of())).holds().stream().map(hold -> hold.sentence()).toList());
		assertSays("is disabled as a whole", obstacles(() -> cluster.plan(Kind.ENABLE, "db_fs", "")));
		assertSays("db is running on node1", done(Kind.ENABLE, "db", "").found());
	}

	@Test
	void nothingRunsUnderTheLockOfAnApply() throws IOException {
		ActionPlan plan = cluster.plan(Kind.MAINTENANCE_ON, "", "");
		// Taken after the nodes were last asked.
		Files.writeString(Files.createDirectories(cluster.state).resolve("lock"), "1f2e\n");
		assertSays("an apply holds the lock", cluster.run(plan).problems());
		cluster.answer("node2", "lock", "1f2e\nroot@desk\n2026-01-01T00:00:00Z\n1767225600\n");
		assertTrue(assertThrows(Refusal.class, () -> cluster.run(plan)).getMessage().contains("root@desk"));
		assertEquals(settled, Files.readString(cluster.cib));
	}

	@Test
	void aPredictionThatIsOutOfDateIsNotRun() throws IOException {
		ActionPlan plan = cluster.plan(Kind.STANDBY, "", "node1");
		cluster.shell("crm_attribute --node node2.example.com --name standby --update on");
		assertTrue(assertThrows(Refusal.class, () -> cluster.run(plan)).getMessage().contains("has changed"));
	}

	@Test
	void aReadOnlyClusterIsPredictedButNotChanged() throws IOException {
		ActionPlan plan = cluster.plan(Kind.MAINTENANCE_ON, "", "");
		cluster.mark.set(true);
		assertTrue(assertThrows(Refusal.class, () -> cluster.run(plan)).getMessage().contains("read-only off"));
		assertEquals(settled, Files.readString(cluster.cib));
	}

	@Test
	void aFenceDeviceThatFailsFromOneNodeFailsTheCheck() throws IOException {
		cluster.program("sleep", "");
		cluster.program("fence_ipmilan", FenceQueryTest.WITH_STATUS + "echo \"$options\" | grep -qx action=status");
		cluster.program("fence_apc", FenceQueryTest.WITH_STATUS + """
				[ "$NODE" = node2 ] && echo "$options" | grep -Eq '=(pdu1|10.20.0.201)' || exit 0
				echo "Refused $(echo "$options" | sed -n 's/^password=//p')"; exit 1
				""");
		ActionPlan plan = cluster.plan(Kind.CHECK_FENCING, "", "");
		assertFalse(plan.toString().contains("s3cr3t"));
		ActionResult result = cluster.run(plan);
		assertSays("pdu1 answers node1, and reports node1.example.com and node2.example.com as on", result.found());
		assertEquals(1, result.problems().size());
		assertSays("pdu1 does not answer node2 (Refused (hidden))", result.problems());
	}

	@Test
	void aFenceAgentGetsItsActionEvenIfTheOptionsCannotBeRead() throws IOException {
		cluster.program("crm_resource", "exit 102");
		cluster.program("fence_apc", FenceQueryTest.WITH_STATUS + "echo \"$options\" | sed -n '1p;$p' >> calls");
		cluster.run(cluster.plan(Kind.CHECK_FENCING, "pdu1", ""));
		assertEquals(List.of("action=status"), cluster.calls().stream().distinct().toList());
	}

	@Test
	void aPromotedCopyIsDemotedByABanThatDoesNotStay() throws IOException {
		cluster.answer("node1", "drbd-proc", SplitBrainTest.proc("8.4.11", "StandAlone", "Primary", "UpToDate", 4));
		cluster.answer("node2", "drbd-proc", SplitBrainTest.proc("8.4.11", "StandAlone", "Secondary", "UpToDate", 8));
		ActionPlan plan = cluster.plan(Kind.SPLIT_BRAIN, "db", "node1");
		assertSays("Running there: db", plan.facts());
		assertSays("db stops on node1 and starts on node2", plan.effects());
		assertSays("has not connected", cluster.run(plan).problems());
		assertEquals(List.of("node2 drbdadm connect db", "node1 drbdadm secondary db",
				"node1 drbdadm connect --discard-my-data db"), cluster.calls());
		assertNoConstraint();
	}

	@Test
	void theEndOfMaintenanceNamesANodeWhoseServicesNobodySees() throws IOException {
		cluster.shell("crm_attribute --name maintenance-mode --update true");
		assertFalse(cluster.plan(Kind.MAINTENANCE_OFF, "", "").warnings().toString().contains("Not checked"));
		cluster.answer("node2", "processes", "corosync\n");
		assertTrue(cluster.plan(Kind.MAINTENANCE_OFF, "", "").warnings().toString().contains("still runs on node2"));
	}
}

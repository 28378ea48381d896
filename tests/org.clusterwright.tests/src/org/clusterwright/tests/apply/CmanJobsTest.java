package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.PacemakerActionsTest.assertSays;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.state.Design;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on rhcs3, on what its real daemons answered. */
@StartsPrograms
class CmanJobsTest {
	private static final Design DESIGN = SimulatedCluster.design(Designs.read("examples/an-clusterA.cluster"));
	private static final String SURVIVOR = "an-node01";
	private static final String LOST = "an-node02";

	@TempDir
	private Path directory;
	private OperatedCluster cluster;

	@BeforeEach
	void start() throws IOException {
		cluster = new OperatedCluster(DESIGN, "", directory);
		cluster.down.add(LOST);
		// With these, no packet goes to the design's addresses.
		for (String program : List.of("getent", "ping")) {
			cluster.program(program, "exit 1");
		}
		cluster.program("ip", "exit 0");
		cluster.program("bash", "[ \"$2\" = : ]");
		// A job runs its commands in another directory.
		String enter = "cd \"${0%/bin/*}\" || exit; ";
		cluster.program("fence_node", enter + "echo \"$NODE fence_node $*\" >> calls");
		cluster.program("fence_ack_manual", enter + "read -r answer; echo \"$NODE $answer $*\" >> calls");
		// fenced is done only at the second look.
		cluster.program("fence_tool", enter + "echo look >> calls; cat now; cp later now");
		Files.writeString(directory.resolve("later"), recorded("hang-fenced-by-ipmi", "fence_tool-ls"));
		state("fencing-stuck");
	}

	private static String recorded(String state, String file) {
		return Designs.read("testdata/rhcs3/states/" + state + "/" + file + ".txt");
	}

	private void state(String state) throws IOException {
		cluster.answer(SURVIVOR, "cman", recorded(state, "cman_tool-status"));
		cluster.answer(SURVIVOR, "cman-nodes", recorded(state, "cman_tool-nodes"));
		cluster.answer(SURVIVOR, "fence-domain", recorded(state, "fence_tool-ls"));
		cluster.answer(SURVIVOR, "clustat", recorded(state, "clustat-x"));
		Files.writeString(directory.resolve("now"), recorded(state, "fence_tool-ls"));
	}

	private ActionPlan plan(Kind kind) throws IOException {
		return cluster.plan(kind, "", LOST);
	}

	private static void assertNamesASection(List<String> sentences) {
		String runbook = Designs.read("testdata/runbook/an-clusterA/runbook/planned-work.md")
				+ Designs.read("testdata/runbook/an-clusterA/runbook/when-something-is-wrong.md");
		String section = sentences.toString().replaceFirst(".*\"([^\"]+)\" in the runbook.*", "$1");
		assertTrue(runbook.contains("### " + section + "\n"), sentences::toString);
	}

	@Test
	void aConfirmationIsReadBack() throws IOException {
		cluster.answer(SURVIVOR, "drbd", "version: 8.3.11\n");
		ActionPlan plan = plan(Kind.CONFIRM_FENCED);
		assertTrue(plan.confirmsFencing());
		assertNamesASection(plan.effects());
		assertEquals(List.of(), cluster.run(plan).problems());
		assertEquals(List.of("an-node01 absolutely an-node02.alteeve.com", "look", "look"), cluster.calls());
	}

	@Test
	void fencingAMemberIsAnOutageAndIsReadBack() throws IOException {
		state("healthy");
		ActionPlan plan = plan(Kind.FENCE);
		assertTrue(plan.isOutage());
		assertNamesASection(plan.warnings());
		assertEquals(List.of(), cluster.run(plan).problems());
		assertEquals(List.of("an-node01 fence_node -v an-node02.alteeve.com", "look", "look"), cluster.calls());
	}

	@Test
	void aFailedFencingNamesTheWayOn() throws IOException {
		cluster.program("fence_node", "exit 1");
		assertSays("confirm-fenced", cluster.run(plan(Kind.FENCE)).problems());
	}

	@Test
	void onlyASilentNodeThatFencedWaitsForIsConfirmed() throws IOException {
		cluster.down.clear();
		assertSays("answers over SSH", obstacles(() -> plan(Kind.CONFIRM_FENCED)));
		cluster.answer(SURVIVOR, "file /etc/cluster/cluster.conf",
				"<cluster name=\"an-clusterA\"><fence_daemon override_path=\"/run/other\"/></cluster>");
		assertSays("sets an override_path", obstacles(() -> plan(Kind.CONFIRM_FENCED)));
		state("healthy");
		assertSays("it is a member", obstacles(() -> plan(Kind.CONFIRM_FENCED)));
		for (String state : List.of("hang-fenced-by-ipmi", "node-left-cleanly", "lone-start-waiting")) {
			state(state);
			assertSays("fenced is not waiting", obstacles(() -> plan(Kind.CONFIRM_FENCED)));
		}
	}

	@Test
	void fencingNeedsANodeThatWouldActOnIt() throws IOException {
		cluster.answer(SURVIVOR, "cman-nodes", "");
		assertSays("does not list", obstacles(() -> plan(Kind.FENCE)));
		for (String state : List.of("cman-stopped", "outside-fence-domain", "three-nodes-quorum-lost")) {
			state(state);
			assertSays("none would act", obstacles(() -> plan(Kind.FENCE)));
			assertNamesASection(obstacles(() -> plan(Kind.CONFIRM_FENCED)));
		}
	}

	@Test
	void theRestIsLeftToASectionThatTheRunbookHas() throws IOException {
		for (Kind kind : List.of(Kind.UPDATE, Kind.REBOOT, Kind.STOP, Kind.START, Kind.RESTART, Kind.BAN)) {
			for (String node : List.of("", SURVIVOR)) {
				assertNamesASection(obstacles(() -> cluster.plan(kind, kind.isJob() ? "" : "vm1", node)));
			}
		}
	}
}

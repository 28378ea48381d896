package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.PacemakerActionsTest.assertSays;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.clusterwright.tests.apply.Refusals.refusedAction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ActionResult;
import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.state.Design;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status texts follow the formats in testdata/status. No real DRBD has a part in this. */
@StartsPrograms
class SplitBrainTest {
	private static final Design DESIGN = SimulatedCluster.design(Designs.read("examples/nfs.cluster"));

	private OperatedCluster cluster;

	static String proc(String version, String connection, String role, String disk, int changed) {
		return "version: " + version + " (api:1/proto:86-101)\n 0: cs:" + connection + " ro:" + role + "/Unknown ds:"
				+ disk + "/DUnknown   r-----\n    ns:0 nr:0 dw:4 dr:8 al:1 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:"
				+ changed + "\n";
	}

	private static String events(String peer, String connection, String role, int changed) {
		String names = "name:files peer-node-id:1 conn-name:" + peer + ".example.com ";
		return "exists resource name:files role:" + role + " suspended:no\nexists connection " + names + "connection:"
				+ connection + " role:Unknown\nexists device name:files volume:0 minor:0 disk:UpToDate\n"
				+ "exists peer-device " + names + "volume:0 replication:Off peer-disk:DUnknown out-of-sync:" + changed
				+ "\nexists -\n";
	}

	@BeforeEach
	void split(@TempDir Path directory) throws IOException {
		cluster = new OperatedCluster(DESIGN, "", directory);
		cluster.answer("node1", "drbd-proc", proc("8.4.11", "StandAlone", "Primary", "UpToDate", 2048));
		cluster.answer("node1", "drbd-users", "drbd0 /srv/nfs\ndrbd10 /other\n");
		cluster.answer("node1", "drbd-log", "block drbd0: Split-Brain detected but unresolved, dropping connection!\n");
		cluster.answer("node2", "drbd-proc", proc("8.4.11", "WFConnection", "Secondary", "UpToDate", 12));
	}

	private ActionPlan plan(String discard) throws IOException {
		return cluster.plan(Kind.SPLIT_BRAIN, "files", discard);
	}

	@Test
	void bothCopiesAreShownAndNoneIsChosen() throws IOException {
		ActionPlan plan = refusedAction(() -> plan(""));
		assertEquals(List.of(), plan.steps());
		assertSays("Choose the node", plan.obstacles());
		assertSays("node1: Primary, UpToDate, StandAlone; 2048 KiB are marked as changed; used by /srv/nfs. Its kernel",
				plan.facts());
		assertSays("node2: Secondary, UpToDate, WFConnection; 12 KiB", plan.facts());
	}

	@Test
	void theChosenCopyGivesWay() throws IOException {
		cluster.answerLater("node1", "drbd-proc", proc("8.4.11", "SyncSource", "Primary", "UpToDate", 2060));
		cluster.answerLater("node2", "drbd-proc", proc("8.4.11", "SyncTarget", "Secondary", "Inconsistent", 2060));
		ActionPlan plan = plan("node2");
		assertTrue(plan.destroysData());
		ActionResult result = cluster.run(plan);
		assertEquals(List.of("node2 drbdadm disconnect files", "node1 drbdadm connect files",
				"node2 drbdadm connect --discard-my-data files"), cluster.calls());
		assertEquals(List.of(), result.problems());
		assertSays("node2: Secondary, Inconsistent, SyncTarget", result.found());
	}

	@Test
	void eachVersionHasItsOwnCommands() throws IOException {
		cluster.answer("node2", "drbd-proc", proc("8.3.11", "StandAlone", "Secondary", "UpToDate", 12));
		assertSays("node2# drbdadm -- --discard-my-data connect files", plan("node2").commandLines());
		for (String node : List.of("node1", "node2")) {
			cluster.answer(node, "drbd-proc", "version: 9.2.8 (api:2/proto:86-122)\n");
		}
		cluster.answer("node1", "drbd-events", events("node2", "StandAlone", "Primary", 64));
		cluster.answer("node2", "drbd-events", events("node1", "StandAlone", "Secondary", 4));
		ActionPlan plan = plan("node2");
		assertSays("node1: Primary, UpToDate, StandAlone; 64 KiB", plan.facts());
		assertEquals(List.of("node1# drbdadm connect files:node2.example.com",
				"node2# drbdadm connect --discard-my-data files"), plan.commandLines().subList(0, 2));
	}

	@Test
	void whatCouldLoseTheWrongDataIsRefused() throws IOException {
		assertSays("First release /srv/nfs", obstacles(() -> plan("node1")));
		assertSays("node3 has no copy", obstacles(() -> plan("node3")));
		cluster.answer("node1", "drbd-proc", proc("8.4.11", "StandAlone", "Secondary", "Inconsistent", 0));
		assertSays("node2 may have the only good one", obstacles(() -> plan("node2")));
		cluster.answer("node1", "drbd-proc", proc("8.4.11", "WFConnection", "Primary", "UpToDate", 0));
		assertSays("has not found a split brain", obstacles(() -> plan("node2")));
		cluster.down.add("node1");
		assertSays("The copy on node1 cannot be seen", obstacles(() -> plan("node2")));
	}
}

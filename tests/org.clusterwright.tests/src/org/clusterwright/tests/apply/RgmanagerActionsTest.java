package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.PacemakerActionsTest.assertSays;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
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

@StartsPrograms
class RgmanagerActionsTest {
	private static final Design DESIGN = SimulatedCluster.design(Designs.read("examples/an-clusterA.cluster"));
	private static final String CLUSTAT = Designs.read("testdata/status/1-usual/an-node01/clustat");
	private static final String VM1 = "vm:vm1\" state=\"112\" state_str=\"started\" flags=\"0\" flags_str=\"\" "
			+ "owner=\"an-node01";

	private OperatedCluster cluster;

	@BeforeEach
	void start(@TempDir Path directory) throws IOException {
		cluster = new OperatedCluster(DESIGN, "", directory);
		cluster.answer("an-node01", "clustat", CLUSTAT);
	}

	private static String withVm1(String passage, String replacement) {
		return SimulatedCluster.edited(CLUSTAT, VM1, SimulatedCluster.edited(VM1, passage, replacement));
	}

	private List<String> commands(Kind kind, String subject) throws IOException {
		return cluster.plan(kind, subject, "").steps().stream().flatMap(step -> step.commands().stream()).toList();
	}

	@Test
	void aMigrationIsJudgedByClustatAndNotByTheExitCode() throws IOException {
		assertSays("Expected, but not so: vm1 is on an-node02",
				cluster.run(cluster.plan(Kind.MOVE, "vm1", "")).problems());
		assertEquals(List.of("an-node01 clusvcadm -M vm:vm1 -m an-node02.alteeve.com"), cluster.calls());
	}

	@Test
	void aMigrationIsReadBack() throws IOException {
		cluster.answerLater("an-node01", "clustat", withVm1("an-node01", "an-node02"));
		assertEquals(List.of(), cluster.run(cluster.plan(Kind.MOVE, "vm1", "an-node02")).problems());
	}

	@Test
	void eachStateHasItsCommand() throws IOException {
		assertEquals(List.of("clusvcadm -d vm:vm1"), commands(Kind.DISABLE, "vm1"));
		assertEquals(List.of("clusvcadm -Z vm:vm1"), commands(Kind.MAINTENANCE_ON, "vm1"));
		cluster.answer("an-node01", "clustat", withVm1("flags_str=\"", "flags_str=\"frozen"));
		assertEquals(List.of("clusvcadm -U vm:vm1"), commands(Kind.MAINTENANCE_OFF, ""));
		cluster.answer("an-node01", "clustat", withVm1("flags_str=\"", "flags_str=\"partial"));
		assertEquals(List.of("clusvcadm -c vm:vm1"), commands(Kind.CLEANUP, ""));
		cluster.answer("an-node01", "clustat", withVm1("started", "disabled"));
		assertEquals(List.of("clusvcadm -F -e vm:vm1"), commands(Kind.ENABLE, "vm1"));
	}

	@Test
	void theRestIsRefusedWithTheReason() throws IOException {
		assertSays("no standby", obstacles(() -> cluster.plan(Kind.STANDBY, "", "an-node01")));
		assertSays("no node an-node0", obstacles(() -> cluster.plan(Kind.MOVE, "vm1", "an-node0")));
		assertSays("not among the nodes", obstacles(() -> cluster.plan(Kind.MOVE, "storage_n01", "an-node02")));
		cluster.answer("an-node01", "clustat", withVm1("started", "failed"));
		assertSays("may still be active", obstacles(() -> cluster.plan(Kind.CLEANUP, "vm1", "")));
	}

	private static String recorded(String state) {
		return Designs.read("testdata/rhcs3/states/" + state + "/clustat-x.txt");
	}

	@Test
	void guestsAreNotPartedFromTheirStorage() throws IOException {
		cluster.answer("an-node01", "clustat", recorded("healthy"));
		ActionPlan plan = cluster.plan(Kind.DISABLE, "storage_n01", "");
		assertTrue(plan.isOutage());
		assertSays("under vm1 and vm2", plan.warnings());
		cluster.answer("an-node01", "clustat", recorded("guests-disabled"));
		assertFalse(cluster.plan(Kind.DISABLE, "storage_n01", "").isOutage());
		cluster.answer("an-node01", "clustat", recorded("peer-storage-disabled"));
		assertSays("storage_n02 starts on an-node02", obstacles(() -> cluster.plan(Kind.MOVE, "vm1", "")));
		cluster.answer("an-node01", "clustat", recorded("fencing-stuck"));
		assertSays("until that node is fenced", obstacles(() -> cluster.plan(Kind.ENABLE, "vm3", "")));
	}

	@Test
	void anActionNamesWhatDependsOnItsTarget(@TempDir Path directory) throws IOException {
		cluster = new OperatedCluster(SimulatedCluster.design(Designs.read("testdata/rhcs3/states/demo.cluster")), "",
				directory);
		String running = recorded("version-mismatch");
		String stopped = running.replaceFirst("started", "disabled").replaceFirst("started", "stopped");
		cluster.answer("n1", "clustat", recorded("service-failed"));
		assertSays("web has failed", obstacles(() -> cluster.plan(Kind.MAINTENANCE_ON, "", "")));
		cluster.answer("n1", "clustat", stopped);
		assertSays("depends on db", obstacles(() -> cluster.plan(Kind.ENABLE, "web", "")));
		assertSays("web starts too", cluster.plan(Kind.ENABLE, "db", "").effects());
		cluster.answer("n1", "clustat", running);
		ActionPlan plan = cluster.plan(Kind.DISABLE, "db", "");
		assertTrue(plan.isOutage());
		assertSays("web stops too", plan.effects());
	}
}

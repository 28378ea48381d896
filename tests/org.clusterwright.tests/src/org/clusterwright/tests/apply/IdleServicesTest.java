package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.Answers.assertAccepted;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.Refusals.refusedPlan;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.clusterwright.tests.apply.StorageProcedureTest.NFS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service that does not run is refused, unless an operator may have meant it or the plan may cure it. */
@StartsPrograms
class IdleServicesTest {
	@TempDir
	static Path directory;
	private static Answers healthy;

	@BeforeAll
	static void start() throws IOException {
		healthy = Answers.of(NFS, directory).with("node1", "storage", StorageRefusalsTest.recorded("node1"))
				.with("node2", "storage", StorageRefusalsTest.recorded("node2"));
		assertAccepted(healthy.plan());
		assertEquals(List.of(), healthy.plan().warnings());
	}

	private static void assertWarns(ChangePlan plan, String... words) {
		assertAccepted(plan);
		assertHas(plan.warnings().toString(), words);
	}

	private static void standby(CibElement cib, String id) {
		cib.configuration().section("nodes").byId().get(id).setPair("instance_attributes", "standby", "on");
	}

	private static void takePromotionScores(CibElement cib) {
		cib.configuration().all("node")
				.forEach(node -> node.setPair("instance_attributes", "master-drbd-files", "-INFINITY"));
	}

	@Test
	void aFailedStartIsRefusedUnlessSomethingChanges() throws IOException {
		// "Not configured" keeps a resource from every node.
		Answers failed = healthy.settled("--op-inject", "files_fs_start_0@node1.example.com=6");
		assertRefused(failed::plan, "files_fs of files does not run: start of files_fs failed on node1", "cleanup");
		assertTrue(refusedPlan(failed::plan).isOnlyUnwell());
		assertWarns(failed.plan(design(edited(NFS, "force-unmount yes", "force-unmount no"))),
				"start of files_fs failed");
		assertRefused(() -> failed.withCib(cib -> standby(cib, "2")).settled().plan(), "start of files_fs failed");
	}

	@Test
	void aFenceDeviceThatHasFailedEverywhereIsRefusedUnlessThePlanGoesWithoutIt() throws IOException {
		Answers failed = healthy.settled("--op-inject", "pdu1_start_0@node1.example.com=6", "--op-inject",
				"pdu1_start_0@node2.example.com=6");
		assertRefused(failed::plan, "The fence device pdu1 has failed", "--without pdu1");
		assertTrue(refusedPlan(failed::plan).isOnlyUnwell());
		assertAccepted(failed.plan(design(edited(NFS, "force-unmount yes", "force-unmount no"))));
		ClusterState without = new ClusterState(failed.state().nodes(), Map.of(), List.of("pdu1"));
		assertAccepted(new Answers(failed.design(), without, failed.shells()).plan());
	}

	@ParameterizedTest
	@CsvSource({ "drbd-files, files_fs, files must be with the promoted drbd-files-clone",
			"files_server-nfsserver, files_export-exportfs, "
					+ "files_export-exportfs comes after files_server-nfsserver in files" })
	void whatNeedsADisabledResourceIsOnlyWarnedOf(String disabled, String idle, String link) throws IOException {
		assertWarns(healthy.withCib(cib -> cib.configuration().byId().get(disabled)
				.setPair("meta_attributes", "target-role", "Stopped")).settled().plan(),
				idle + " of files does not run. Cause: " + link + "; " + disabled + " is disabled");
	}

	@Test
	void aCloneThatIsPromotedNowhereIsRefused() throws IOException {
		assertRefused(() -> healthy.withCib(IdleServicesTest::takePromotionScores).settled().plan(),
				"is promoted on no node", "files_fs of files does not run.");
	}

	@Test
	void standbyExplainsWhatHasNoNodeLeft() throws IOException {
		Answers one = healthy.withCib(cib -> standby(cib, "2")).settled();
		assertAccepted(one.plan());
		assertRefused(() -> one.withCib(IdleServicesTest::takePromotionScores).settled().plan(),
				"is promoted on no node");
		assertWarns(one.withCib(cib -> standby(cib, "1")).settled().plan(),
				"files_fs of files does not run. Cause: node1.example.com is in standby");
	}

	@Test
	void replicationThatHasEndedIsAProblemAndAResyncIsNot() throws IOException {
		String recorded = StorageRefusalsTest.recorded("node2");
		assertRefused(() -> healthy.with("node2", "storage", edited(recorded, ":Connected", ":StandAlone")).plan(),
				"StandAlone on node2");
		assertWarns(healthy.with("node2", "storage", edited(recorded, " disk:UpToDate", " disk:Inconsistent")).plan(),
				"not up to date on node2");
	}

	@Test
	void whatIsNotMonitoredIsNotKnownToRun() throws IOException {
		assertWarns(healthy.withCib(cib -> cib.configuration().section("crm_config")
				.setPair("cluster_property_set", "maintenance-mode", "true")).settled().plan(), "would not notice");
	}
}

package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States in which a plan must not take what it has not seen for fine. */
@StartsPrograms
class ReviewFindingsTest {
	private static final String NFS = Designs.read("testdata/machines/nfs.cluster");
	private static final List<String> NODES = List.of("node1", "node2");

	@TempDir
	Path directory;

	private static String storage(String node) {
		return Designs.read("testdata/machines/recorded/storage/nfs-" + node + ".txt");
	}

	private SimulatedCluster running(String text) throws IOException {
		SimulatedCluster cluster = new SimulatedCluster(text, directory);
		NODES.forEach(node -> cluster.answer(node, "storage", storage(node)));
		ChangePlan unchanged = cluster.plan(text).plan();
		assertTrue(unchanged.steps().isEmpty() && unchanged.obstacles().isEmpty(), "set-up: " + shown(unchanged));
		return cluster;
	}

	private static String shown(ChangePlan plan) {
		return plan.summary() + " outage=" + plan.isOutage() + " destroys=" + plan.destroysData() + " "
				+ plan.steps().stream().map(step -> step.title() + " (" + step.effectText() + ")").toList()
				+ plan.obstacles();
	}

	@Test
	void aRunningClusterIsNotBuiltAgain() throws IOException {
		SimulatedCluster cluster = running(NFS);
		NODES.forEach(node -> cluster.answer(node, "file /etc/corosync/corosync.conf", null));
		assertRefused(() -> cluster.plan(NFS, _ -> Optional.of(SimulatedCluster.PASSWORD)));
	}

	@Test
	void ubuntuIsRecognized() throws IOException {
		String text = edited(NFS, "stack debian12", "stack ubuntu2404");
		SimulatedCluster cluster = running(text);
		NODES.forEach(node -> cluster.answer(node, "os-release", Designs.read("testdata/systems/ubuntu2404")));
		assertEquals(List.of(), cluster.plan(text).plan().obstacles());
	}

	@Test
	void aResumedApplyKeepsTheOnlyGoodCopyRunning() throws IOException {
		SimulatedCluster cluster = running(NFS);
		String next = Designs.read("testdata/machines/nfs-network.cluster");
		cluster.answer("node2", "storage", edited(storage("node2"), " disk:UpToDate", " disk:Inconsistent"));
		assertRefused(() -> cluster.plan(next));
		cluster.answer("node1", "marks", Marks.STANDBY + "\n");
		assertRefused(() -> cluster.plan(next));
	}

	@Test
	void aSilentPacemakerIsNotAsDesigned() throws IOException {
		SimulatedCluster cluster = running(NFS);
		String cib = cluster.survey(NFS).state().nodes().getFirst().section("cib");
		for (String node : NODES) {
			cluster.answer(node, "cib", "");
			cluster.answer(node, "monitor", null);
			cluster.answer(node, "processes", "");
			cluster.answer(node, "stored-cib", cib);
		}
		assertRefused(() -> cluster.plan(NFS));
	}

	@Test
	void aMountThatPacemakerKnowsByUuidIsNotUnmounted() {
		StoragePlan plan = StoragePlan.live(NFS, NFS, node -> storage(node)
				.replaceAll("(name=\"device\" value=)\"[^\"]*\"", "$1\"/dev/disk/by-uuid/1234\""));
		assertEquals(List.of(), plan.titles(), () -> shown(plan.plan()) + plan.commands("Put the first data"));
	}

	@Test
	void aResumedPlanDoesNotUndoSomebodysLaterChange() throws IOException {
		SimulatedCluster cluster = running(NFS);
		String next = edited(NFS, "delay 15s", "delay 20s");
		Proposal first = cluster.plan(next);
		SavedPlan saved = SavedPlan.of(first, Place.SITE, Optional.empty());
		cluster.operate(cib -> cib.section("crm_config").setPair("cluster_property_set", "stonith-timeout", "300"));
		assertThrows(IOException.class, () -> saved.check(cluster.plan(next)), "set-up");
		String failed = new JournalEntry(1, 2, "root", "1", "2", JournalEntry.FAILED, 1, 0, first.id(), "", List.of())
				.json();
		NODES.forEach(node -> cluster.answer(node, "entry", failed));
		Proposal now = cluster.plan(next);
		assertThrows(IOException.class, () -> saved.check(now), now.plan().steps().getLast().diff());
	}
}

package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.PacemakerActionsTest.assertSays;
import static org.clusterwright.tests.apply.RecordedCluster.DESIGN;
import static org.clusterwright.tests.apply.RecordedCluster.RESTARTING;
import static org.clusterwright.tests.apply.RecordedCluster.changed;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.clusterwright.tests.apply.Refusals.refusedPlan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes while a node or a fence device is down, and replacing a node or a disk, on recorded answers. */
@StartsPrograms
class RepairTest {
	private RecordedCluster cluster;

	@BeforeEach
	void start(@TempDir Path directory) {
		cluster = new RecordedCluster("built", directory);
	}

	private ChangePlan plan(Design design, String... without) throws IOException {
		cluster.changes.leaveOut(List.of(without));
		return cluster.plan(design).plan();
	}

	private static List<String> titles(ChangePlan plan) {
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().map(Step::title).toList();
	}

	@Test
	void aChangeGoesWithoutANodeOnlyOnceThatIsKnownToBeGone() throws IOException {
		assertSays("node1 is still in the cluster", obstacles(() -> plan(RESTARTING, "node1")));
		assertSays("nod1 is neither", obstacles(() -> plan(RESTARTING, "nod1")));
		assertThrows(IOException.class, () -> plan(RESTARTING, "node1", "node2"));
		cluster.loseFirstNode();
		assertSays("--without node1", obstacles(() -> plan(RESTARTING)));
		assertSays("confirm-fenced node1", obstacles(() -> plan(RESTARTING, "node1")));
		cluster.stopFirstNode();
		ChangePlan plan = plan(RESTARTING, "node1");
		assertEquals(List.of("Check that the cluster runs without node1", "Change the cluster's resources"),
				titles(plan));
		assertEquals(List.of("node2"), plan.steps().getLast().nodes());
		cluster.edit("node2", "monitor", "with_quorum=\"true\"", "with_quorum=\"false\"");
		assertSays("has no quorum", obstacles(() -> plan(RESTARTING, "node1")));
		assertThrows(Refusal.class, () -> cluster.perform(plan.steps().getFirst()));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			protect yes  | protect yes  totem { token 9s }    | "Reload corosync" is not safe without node1
			protect yes  | protect yes  totem { netmtu 1400 } | A full stop, because
			updelay 120s | updelay 60s                        | bring it back" is not safe without node1
			size 512MiB  | size 1GiB                          | The storage cannot change without node1
			rate 30MiB/s | rate 20MiB/s                       | The storage cannot change without node1
			""")
	void whatNeedsEveryNodeIsRefused(String passage, String replacement, String reason) throws IOException {
		cluster.stopFirstNode();
		assertSays(reason, obstacles(() -> plan(changed(passage, replacement), "node1")));
	}

	@Test
	void leavingOutTheSurvivorBuildsNoNewCluster() throws IOException {
		cluster.become("node1", "blank");
		ChangePlan plan = refusedPlan(() -> plan(DESIGN, "node2"));
		assertSays("Setting up node1 is not safe", plan.obstacles());
		assertEquals(List.of(), plan.steps());
	}

	@Test
	void aBrokenFenceDeviceCanBeLeftOut() throws IOException {
		cluster.reply("nodename=node2", 1, "Unable to obtain correct plug status");
		assertSays("--without bmc_node2", List.of(assertThrows(Refusal.class,
				() -> cluster.perform(plan(RESTARTING).steps().getFirst())).getMessage()));
		ChangePlan plan = plan(RESTARTING, "bmc_node2");
		cluster.perform(plan.steps().getFirst());
		assertSays("bmc_node2 is not checked", plan.warnings());
		assertSays("is not safe without bmc_node2", obstacles(() -> plan(RecordedCluster.REBOOTING, "bmc_node2")));
	}

	@Test
	void aNodeThatWasLeftOutGetsItsFilesBeforeItJoins() throws IOException {
		cluster.stopFirstNode();
		assertSays("--without node1", obstacles(() -> plan(DESIGN)));
		cluster.edit("node2", "entry", "\"number\": \\d+", "\"number\": 9, \"without\": [\"node1\"]");
		cluster.edit("node1", "file /etc/hosts", "192.168.10.50", "192.168.10.49");
		assertEquals(List.of("Install files", "Bring node1 back"), titles(plan(DESIGN)).subList(1, 3));
	}

	@Test
	void aBlankMachineGetsItsDisksBeforeItJoinsAndItsDataFromTheSurvivor() throws IOException {
		cluster.stopFirstNode();
		cluster.become("node1", "blank");
		ChangePlan plan = plan(DESIGN);
		List<String> titles = titles(plan);
		assertEquals(List.of("Partition the disk for data", "Create the metadata of files on node1",
				"Start the cluster on node1", "Copy the data of files to node1"),
				titles.subList(titles.size() - 4, titles.size()), titles.toString());
		assertTrue(plan.steps().stream().filter(step -> step.effect() != Effect.NONE)
				.allMatch(step -> step.nodes().equals(List.of("node1"))));
		assertFalse(plan.isOutage());
		assertSays("must run on undisturbed", obstacles(() -> plan(RecordedCluster.REBOOTING)));
		cluster.edit("node2", "storage", " disk:UpToDate", " disk:Outdated");
		assertSays("not up to date on node2, which has to fill it", obstacles(() -> plan(DESIGN)));
		assertThrows(Refusal.class, () -> cluster.perform(plan.steps().get(titles.size() - 3)));
		assertFalse(cluster.hasRun("create-md"));
	}

	@Test
	void theSampleClusterOfABlankMachineHasNoSayAndItsBmcIsUsedAgain() throws IOException {
		cluster.stopFirstNode();
		cluster.become("node1", "blank");
		List<String> titles = new ArrayList<>(titles(plan(DESIGN)));
		for (String heading : List.of("cib", "cmap", "monitor")) {
			cluster.answer("node1", heading,
					Designs.read("testdata/machines/recorded/survey/sample/" + heading + ".txt"));
		}
		cluster.answer("node1", "processes", "corosync\npacemakerd\n");
		cluster.edit("node2", "monitor", "<status code", """
				<failures><failure op_key="bmc_node1_start_0" node="node2.example.com" exitstatus="error" exitcode="1"
				call="58" status="Timed Out" interval="0" task="start"/></failures>$0""");
		titles.add(titles.indexOf("Start the cluster on node1"), "Clean up the failures of bmc_node1");
		assertEquals(titles, titles(plan(DESIGN)));
	}

	@Test
	void aReinstalledMachineWithItsOldCopyJoinsOnlyAPrimary() throws IOException {
		cluster.stopFirstNode();
		cluster.answer("node1", "marks", Marks.NEW);
		assertFalse(titles(plan(DESIGN)).isEmpty() || plan(DESIGN).destroysData());
		cluster.edit("node2", "storage", "role:Primary", "role:Secondary");
		assertSays("not primary on node2", obstacles(() -> plan(DESIGN)));
	}

	@Test
	void onlyABlankDiskIsFilled() throws IOException {
		cluster.edit("node2", "storage", " disk:UpToDate", " disk:Diskless");
		cluster.edit("node2", "storage", "(?m)(535805440) drbd$", "$1 ext4");
		assertSays("has no metadata of files, but holds data", obstacles(() -> plan(DESIGN)));
		cluster.edit("node2", "storage", "ext4", "-");
		assertEquals(List.of("Create the metadata of files on node2", "Copy the data of files to node2"),
				titles(plan(DESIGN)).subList(1, 3));
		cluster.edit("node2", "storage", "(?m)(535805440) -$", "$1 drbd");
		cluster.answer("node2", "marks", "drbd-refill-files");
		assertEquals("Copy the data of files to node2", titles(plan(DESIGN)).get(1));
		cluster.edit("node1", "storage", "exists connection .*", "");
		assertSays("StandAlone on node1", obstacles(() -> plan(DESIGN)));
	}

	@Test
	void aNewNodeGetsAFileThatItsPackageOnlySpellsDifferently() throws IOException {
		cluster.become("blank");
		cluster.answer("node1", "file /etc/drbd.conf", "# From the package\n" + DESIGN.text("node1", "/etc/drbd.conf"));
		assertTrue(plan(DESIGN).steps().stream().anyMatch(step -> step.diff().contains("-# From the package")));
	}
}

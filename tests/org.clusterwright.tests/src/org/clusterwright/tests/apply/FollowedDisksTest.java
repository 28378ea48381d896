package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.act.RestartAfterCopy;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.guests.ImageDesigns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which edits give a guest or a LUN another disk. EveryStateTest carries such changes out. */
class FollowedDisksTest {

	private static final String DESIGN = """
			cluster c {
				stack debian13
				network lan 192.0.2.0/24 on nic eno1 bridge br0 cluster replication
				fence-device bmc per node agent fence_ipmilan { username u  password secret bmc  lanplus yes }
				node n1 id 1 { nic eno1  bmc 192.0.2.101  method bmc { call bmc delay 15s } }
				node n2 id 2 { nic eno1  bmc 192.0.2.102  method bmc { call bmc } }
				disk sdb size 100GiB label gpt {
					partition 1 1GiB  partition 2 2GiB  partition 3 3GiB  partition 4 4GiB  partition 5 5GiB
				}
				disk sdc size 100GiB { shared yes }
				drbd {
					resource b on sdb2 { minor 2  port 7792 }
					resource c on sdb3 { minor 3  port 7793 }
					resource d on sdb4 { minor 4  port 7794 }
				}
				volume-group vg on /dev/sdc { volume one 1GiB }
				guest g { memory 1GiB  cpus 1  install import  resource b  resource c  bridge br0 }
				guest h { memory 1GiB  cpus 1  install import  volume vg/one  bridge br0 }
				vm g
				vm h
			}
			""";

	static ChangePlan plan(String earlier, String later) throws IOException {
		Design before = SimulatedCluster.design(earlier);
		Design after = SimulatedCluster.design(later);
		return ChangePlanner.plan(new Draft.Inputs(after, Optional.of(before), OfflineState.of(before, after),
				SecretSource.NONE, true, false), Optional.empty()).plan();
	}

	private static List<String> copies(ChangePlan plan) {
		return plan.steps().stream().map(Step::title).filter(title -> title.startsWith("Copy the disk "))
				.map(title -> title.substring("Copy the disk ".length())).toList();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			resource b  resource c | resource d  resource c             | /dev/drbd2 to /dev/drbd4
			resource b  resource c | resource b  resource d             | /dev/drbd3 to /dev/drbd4
			one                    | two                                | /dev/vg/one to /dev/vg/two
			volume vg/one          | resource d                         | /dev/vg/one to /dev/drbd4
			resource b  resource c | resource b  resource c  resource d |
			resource b  resource c | resource b                         |
			""")
	void aReplacedDiskIsCopied(String passage, String replacement, String copy) throws IOException {
		ChangePlan plan = plan(DESIGN, DESIGN.replace(passage, replacement));
		assertEquals(List.of(), plan.obstacles());
		assertEquals(Optional.ofNullable(copy).stream().toList(), copies(plan));
		assertEquals(List.of(), plan.warnings());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			resource b  resource c | resource c  resource b             | another disk in the place of /dev/drbd2
			resource b  resource c | resource c                         | another disk in the place of /dev/drbd2
			resource b  resource c | resource d  resource b  resource c | another disk in the place of /dev/drbd2
			resource b  resource c | image 2GiB  resource c             | only with its whole file system
			""")
	void whatCannotBeCopiedIsNamed(String passage, String replacement, String words) throws IOException {
		ChangePlan plan = plan(DESIGN, edited(DESIGN, passage, replacement));
		assertEquals(List.of(), copies(plan));
		String said = plan.obstacles().toString() + plan.warnings();
		assertTrue(said.contains(words), said);
	}

	/** The first start of DRBD leaves a guest's resource secondary, even if it may have two primaries. */
	@Test
	void aNewResourceIsPromotedForTheCopy() throws IOException {
		ChangePlan plan = plan(Designs.read("testdata/machines/guest-disks.cluster"),
				Designs.read("testdata/machines/guest-disks-moved.cluster"));
		String copy = plan.steps().stream().filter(step -> step.title().startsWith("Copy the disk"))
				.flatMap(step -> step.actions().stream()).toList().toString();
		assertTrue(copy.matches("(?s).*drbdadm primary larger.*drbdadm role larger.*drbdadm secondary larger.*"), copy);
	}

	@Test
	void aSmallerDiskIsRefused() throws IOException {
		ChangePlan plan = plan(DESIGN, DESIGN.replace("resource b  resource c", "resource a  resource c")
				.replace("resource b on", "resource a on sdb1 { minor 1  port 7791 }  resource b on"));
		assertTrue(plan.obstacles().toString().contains("Make it larger"), plan.obstacles()::toString);
	}

	@Test
	void twoGuestsDoNotExchangeTheirDisks() throws IOException {
		ChangePlan plan = plan(DESIGN, DESIGN.replace("resource b  resource c", "volume vg/one  resource c")
				.replace("import  volume vg/one  bridge", "import  resource b  bridge"));
		assertEquals(List.of(), copies(plan));
		assertTrue(plan.warnings().toString().matches(".*h uses that device.*g uses that device.*"),
				plan.warnings()::toString);
	}

	@Test
	void aMinorThatGoesToAnotherResourceIsAnotherDisk() throws IOException {
		ChangePlan plan = plan(DESIGN, DESIGN.replace("resource b on sdb2", "resource e on sdb5")
				.replace("resource b  resource c", "resource e  resource c"));
		assertTrue(plan.warnings().toString().contains("another DRBD resource with the same minor"),
				plan.warnings()::toString);
	}

	@Test
	void aLunKeepsItsDataUnderAnotherName() throws IOException {
		String design = Designs.read("examples/iscsi.cluster");
		ChangePlan plan = plan(design, edited(design, "resource iscsi on sdb1", "resource more on sdc1 { minor 1  "
				+ "port 7790 }\nresource iscsi on sdb1").replace("start drbd iscsi", "start drbd more")
				.replace("/dev/drbd0", "/dev/drbd1").replace("iscsi_lun", "larger_lun")
				.replace("protect yes", "disk sdc size 2TB label gpt { stable-name more  partition 1 rest }"));
		assertEquals(List.of("/dev/drbd0 to /dev/drbd1"), copies(plan));
		// Initiators get errors from a target without its LUN, but they wait for one that is gone.
		String start = plan.steps().stream().flatMap(step -> step.actions().stream())
				.filter(RestartAfterCopy.class::isInstance).map(action -> ((RestartAfterCopy) action).manual())
				.findFirst().orElseThrow();
		assertTrue(start.contains("iscsi_block") && start.contains("iscsi_target"), start);
	}

	@Test
	void withRgmanagerAnotherDiskIsNamed() throws IOException {
		String design = Designs.tutorial();
		ChangePlan plan = plan(design, design.replace("vm0001_1", "vm0001_2"));
		assertTrue(plan.warnings().toString().contains("on another disk than /dev/an1-vg0/vm0001_1"),
				plan.warnings()::toString);
	}

	@Test
	void aProcedureNeedsConsentForAnImageThatItDoesNotCopy(@TempDir Path folder) throws IOException {
		Path old = Files.writeString(folder.resolve("old.cluster"), ImageDesigns.ONE);
		Path next = Files.writeString(folder.resolve("new.cluster"),
				ImageDesigns.ONE.replace("image 32MiB", "image 32MiB  image-name other"));
		assertHas(Cli.run("runbook", next.toString(), "--since", old.toString()).assertExit(0).out(),
				"--uncopied " + ImageDesigns.STORE + "/vm1-disk1.qcow2 --only",
				"--uncopied " + ImageDesigns.STORE + "/other-disk1.qcow2 --older --only");
	}

	@Test
	void soDoesOneForRgmanager(@TempDir Path folder) throws IOException {
		String design = Designs.read("examples/an-clusterA.cluster");
		Path old = Files.writeString(folder.resolve("old.cluster"), design);
		Path next = Files.writeString(folder.resolve("new.cluster"), design.replace("vm0001_1", "vm0001_9"));
		assertHas(Cli.run("runbook", next.toString(), "--since", old.toString()).assertExit(0).out(),
				"--live-drbd --uncopied /dev/an1-vg0/vm0001_1 ");
	}
}

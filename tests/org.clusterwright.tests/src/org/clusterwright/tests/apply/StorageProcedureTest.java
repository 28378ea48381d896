package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The storage steps from one design to another, as a change procedure has them. */
class StorageProcedureTest {
	static final String NFS = Designs.read("testdata/machines/nfs.cluster");
	static final String GROWN = Designs.read("testdata/machines/nfs-grown.cluster");
	private static final String MESH = Designs.read("testdata/storage-pacemaker/mesh.cluster");
	private static final String GFS2 = Designs.read("examples/gfs2.cluster");

	private static StoragePlan change(String design, String from, String to) {
		assertHas(design, from);
		return StoragePlan.offline(design, design.replace(from, to));
	}

	private static StoragePlan withAllStorageNew(String design) {
		return StoragePlan.offline(design.substring(0, design.indexOf("    disk sda")) + "}", design);
	}

	@ParameterizedTest
	@ValueSource(strings = { "examples/nfs", "examples/postgresql", "examples/gfs2", "examples/drbd-quorum",
			"testdata/storage-pacemaker/mesh" })
	void anUnchangedDesignNeedsNothing(String name) {
		String design = Designs.read(name + ".cluster");
		StoragePlan plan = StoragePlan.offline(design, design);
		assertEquals(List.of(), plan.titles());
		assertEquals("", plan.notes());
	}

	@Test
	void storageGrowsFromTheBottomUpAndOnlyTheNewPartsAreSetUp() {
		StoragePlan plan = StoragePlan.offline(NFS, GROWN);
		assertEquals(List.of("Install the storage's files", "Adjust the options of the DRBD resource files on node1",
				"Adjust the options of the DRBD resource files on node2",
				"Grow partition 1 to 1.5 GiB on the disk for data", "Partition the disk for data",
				"Grow the DRBD resource files to 1.5 GiB", "Check the new size of files", "Sync the new space of files",
				"Create the metadata of the DRBD resource archive", "Start the DRBD resource archive",
				"Grow the file system at /srv/nfs", "Create the ext4 file system on /dev/drbd1",
				"Put the first data of archive on /srv/archive", "Stop the DRBD resource archive"), plan.titles());
		assertEquals(Map.of("node1", "drbdadm down archive", "node2", "drbdadm down archive"), plan.commands("Stop"));
		assertEquals(Map.of("node1", "echo yes | sh steps/42-service-file-systems.sh /dev/drbd1"),
				plan.commands("Create the ext4"));
		List<Step> steps = plan.plan().steps();
		assertEquals(List.of(4, 8, 11), steps.stream().filter(step -> step.effect() == Effect.DESTROYS_DATA)
				.map(steps::indexOf).toList());
		assertTrue(steps.stream().allMatch(step -> step.services().isEmpty() && !step.isOutage()));
		assertEquals(List.of("growing the file system at /srv/nfs"), steps.get(10).irreversible());
	}

	@Test
	void volumesGrowBelowAndAboveDrbd() {
		StoragePlan plan = StoragePlan.offline(MESH,
				MESH.replace("files 200GiB", "files 300GiB").replace("home 100GiB", "home 150GiB"));
		assertEquals(List.of("Grow the volume vg0/files to 300 GiB", "Grow the DRBD resource files to 299.99 GiB",
				"Check the new size of files", "Sync the new space of files", "Grow the group store",
				"Grow the volume store/home to 150 GiB", "Grow the file system at /srv/home"), plan.titles());
		assertEquals(Set.of("n2", "n3"), plan.commands("Grow the volume vg0").keySet());
		assertHas(plan.commands("Grow the volume store").get("n3"), "if vgs store", "lvextend -L 150g store/home");
		assertHas(plan.commands("Grow the file system").get("n2"), "xfs_growfs /srv/home");
	}

	@Test
	void oneNodeGrowsGfs2() {
		String small = GFS2.replace("lv_shared rest", "lv_shared 20GiB");
		StoragePlan plan = StoragePlan.offline(small, GFS2);
		assertEquals(List.of("Grow the volume vg_shared/lv_shared to 40 GiB",
				"Load the new size of vg_shared/lv_shared on all nodes", "Grow the file system at /shared"),
				plan.titles());
		assertHas(plan.commands("Grow the volume").get("node1"),
				"lvextend --lockopt shupdate -l +100%FREE vg_shared/lv_shared");
		assertHas(plan.commands("Load").get("node2"), "lvchange --refresh vg_shared/lv_shared");
		assertEquals(Set.of("node1"), plan.commands("Grow the file system").keySet());
	}

	@Test
	void aGroupGrowsWithItsWholeDisk() {
		StoragePlan plan = change(Designs.read("testdata/machines/gfs2.cluster"), "size 1GiB", "size 2GiB");
		assertEquals(Map.of("node1", "pvresize /dev/disk/by-id/virtio-data"), plan.commands("Grow the group"));
	}

	@Test
	void aNewVolumeLeavesItsRunningGroupActive() {
		StoragePlan plan = change(GFS2, "volume vm1 50GiB", "volume vm1 50GiB  volume spare 1GiB");
		assertEquals(List.of("Check LVM's settings", "Create the volumes of the group vg_node1",
				"Activate the new volumes of vg_node1"), plan.titles());
		assertEquals("lvchange -asy vg_node1/spare", plan.commands("Activate").get("node2"));
		assertTrue(plan.steps().needsLockManager());
	}

	@Test
	void aGuestIsInstalledByAPersonBeforeTheStorageIsReleased() {
		List<String> titles = withAllStorageNew(GFS2).titles();
		List<Integer> order = List.of("Start the DRBD resources r0, r1 and r2", "Let node2 use the group vg_shared",
				"Mount /shared", "Have the system of the guest vm1 installed", "Unmount /shared",
				"Deactivate the group vg_shared", "Stop the DRBD resources r0, r1 and r2").stream()
				.map(titles::indexOf).toList();
		assertFalse(order.contains(-1), titles.toString());
		assertEquals(order.stream().sorted().toList(), order);
	}

	@Test
	void eachNodeStartsItsOwnResources() {
		StoragePlan plan = withAllStorageNew(MESH);
		assertEquals("sh steps/31-drbd-first-start.sh web proxy db", plan.commands("Start").get("n1"));
		assertEquals("sh steps/31-drbd-first-start.sh web proxy files", plan.commands("Start").get("n3"));
		assertFalse(plan.steps().needsLockManager());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = {
			"1536MiB  partition 2 rest | 1GiB  partition 2 rest | Storage is never shrunk",
			"1536MiB  partition 2 rest | 1600MiB  partition 2 rest | Partitions are never moved",
			"minor 1 | minor 5 | has the minor 1, but in the design 5",
			"files on sdb1 { minor 0  port 7789 } | files on sdc { minor 0  port 7789 } | does not move data",
			"archive | vault | would get the disk /dev/disk/by-partlabel/data-2 of archive" })
	void whatWouldLoseDataIsRefused(String from, String to, String reason) {
		assertHas(refusal(() -> change(GROWN, from, to)), reason);
	}

	@Test
	void aVolumeIsNeverShrunk() {
		assertHas(refusal(() -> change(MESH, "home 100GiB", "home 99GiB")), "store/home has 100 GiB", "never shrunk");
	}

	@Test
	void anotherPortNeedsAFullStopWhichRulesOutGrowing() {
		StoragePlan plan = change(NFS, "port 7789", "port 7800");
		assertEquals(List.of("the DRBD resource files gets another address or port"), plan.fullStop());
		assertEquals("[/etc/drbd.d/files.res on node1, /etc/drbd.d/files.res on node2]",
				plan.whileStopped().toString());
		assertEquals(List.of(), plan.titles());
		assertHas(refusal(() -> StoragePlan.offline(NFS, GROWN.replace("port 7789", "port 7800"))),
				"change of their own");
	}

	@Test
	void aStableNameIsGivenOneNodeAtATime() {
		StoragePlan plan = StoragePlan.offline(NFS.replace("stable-name data", ""), NFS);
		assertEquals(List.of(), plan.fullStop());
		assertEquals(2, plan.whileStopped().size());
		assertEquals(List.of("Partition the disk for data"), plan.titles());
	}

	@Test
	void aRemovedResourceKeepsItsData() {
		String without = GROWN.replaceFirst("(?s)    service archive.*?\n    }\n", "")
				.replaceFirst("resource archive.*", "");
		StoragePlan plan = StoragePlan.offline(GROWN, without);
		assertEquals(List.of("Take down the DRBD resource archive"), plan.titles());
		assertHas(plan.commands("Take down").get("node2"), "drbdsetup down archive", "/etc/drbd.d/archive.res");
		assertEquals(List.of("The data of archive stays on its disks."), plan.plan().steps().getFirst().notes());
	}
}

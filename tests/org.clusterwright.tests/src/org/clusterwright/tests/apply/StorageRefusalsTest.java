package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.Answers.assertAccepted;
import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.Refusals.refusal;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.clusterwright.tests.apply.StorageProcedureTest.NFS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes to storage that the planner refuses, or lets through only with consent or a wait. */
@StartsPrograms
class StorageRefusalsTest {
	private static final String BASE = """
			cluster depot {
			    stack el9
			    network lan 10.20.0.0/16 on nic eno1 cluster replication
			    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc }
			    node a id 1 { nic eno1  bmc 10.20.1.1  method bmc { call bmc } }
			    node b id 2 { nic eno1  bmc 10.20.1.2  method bmc { call bmc } }
			    node c id 3 { nic eno1  bmc 10.20.1.3  method bmc { call bmc } }
			    %s
			}
			""";
	private static final String DISK = "disk sdb size 1GiB label gpt { stable-name data  partition 1 500MiB }\n";
	private static final String SERVICE = "service s in hosts { start drbd r { start ip 10.20.0.50/16 } }";
	private static final String PAIR = BASE.formatted(DISK + "drbd { resource r on sdb1 between a, b { minor 0 } }\n"
			+ "failover-domain hosts restricted { member a  member b }\n" + SERVICE);
	private static final String MOVED = edited(edited(PAIR, "a, b", "a, c"), "member b", "member c");
	private static final String GROUP = BASE.formatted("""
			volume-group g on /dev/mapper/lun { volume v 1GiB fs xfs }
			service s { start lvm g { vg-name g  start fs f { device /dev/g/v  mountpoint /srv/f  fstype xfs } } }""");
	private static final String GROUP_SEEN = """
			device /dev/mapper/lun /dev/dm-0 10737418240 LVM2_member
			pv /dev/dm-0 10733223936 1048576 g
			lv g v 1073741824
			end
			""";
	private static final String ACTIVE = "device /dev/g/v /dev/dm-1 1073741824 xfs\n";
	private static final Design FILES = design(NFS);

	static String recorded(String node) {
		return Designs.read("testdata/machines/recorded/storage/nfs-" + node + ".txt");
	}

	private static StoragePlan live(Design design, UnaryOperator<String> answers) {
		return StoragePlan.of(design, Optional.of(design), false, answers, Map.of());
	}

	private static Arguments change(String reason, String before, String from, String to) {
		return Arguments.of(reason, before, edited(before, from, to));
	}

	private static Arguments move(String reason, String from, String to) {
		return Arguments.of(reason, edited(PAIR, from, to), edited(MOVED, from, to));
	}

	@Test
	void aSharedDiskGrowsOnlyOnceEveryKernelHasItsNewSize() {
		String larger = ACTIVE + edited(GROUP_SEEN, "10737418240", "21474836480");
		assertHas(refusal(() -> live(design(GROUP), node -> node.equals("c") ? GROUP_SEEN : larger)),
				"/dev/mapper/lun is smaller on c than on a");
		assertHas(live(design(GROUP), _ -> larger).titles().toString(), "Grow the group g");
	}

	static Stream<Arguments> changes() {
		String array = BASE.formatted("""
				disk sdb size 1GiB label gpt { partition 1 500MiB }
				disk sdc size 1GiB label gpt { partition 1 500MiB }
				array md0 level 1 of sdb1, sdc1""");
		return Stream.of(change("The members of the RAID array md0 on a would change", array, "500MiB", "600MiB"),
				change("The volume group g is not on /dev/mapper/more", GROUP, "/lun", "/lun, /dev/mapper/more"),
				change("changes the volumes of the DRBD resource r", PAIR, "on sdb1 between a, b { minor 0 }",
						"between a, b { volume 0 on sdb1  volume 1 on /dev/sdc }"),
				change("one more copy, on c, but its metadata has room for a fixed number", PAIR, "a, b", "a, b, c"),
				move("No node that stays has the data of the DRBD resource r", "minor 0", "minor 0  peer a on none"),
				move("The file of the DRBD resource r has no node IDs", "minor 0", "minor 0  layout no-node-ids"),
				Arguments.of("cannot change while the cluster stops", PAIR, edited(MOVED, "minor 0", "port 7900")),
				Arguments.of("cannot grow while its nodes change", PAIR, edited(MOVED, "500MiB", "600MiB")));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("changes")
	void aChangeOfTheDesignIsRefused(String reason, String before, String after) {
		assertHas(refusal(() -> StoragePlan.offline(before, after)), reason);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			stable-name data | ''             | 512  | a has no disk /dev/sdb
			gpt              | gpt            | 4096 | /dev/sdx has sectors of 4096 bytes instead of 512
			500MiB | 500MiB mount /  partition 2 rest | 512 | /dev/sdx does not hold the root file system
			""")
	void theWrongDiskIsNotPartitioned(String from, String to, int sectorSize, String reason) {
		assertHas(refusal(() -> StoragePlan.build(BASE.formatted(edited(DISK, from, to)),
				_ -> "disk /dev/sdx 1073741824 " + sectorSize + " free - - -\nend\n")), reason);
	}

	@Test
	void aPartitionWithoutItsLinkDoesNotGrow() {
		assertHas(refusal(() -> live(FILES, node -> edited(recorded(node), " 2095071 ", " 1048576 ")
				.replaceAll("device /dev/disk.*\n", ""))),
				"cannot grow while /dev/disk/by-partlabel/data-1 does not lead to it");
	}

	@Test
	void oneDiskDoesNotStandForTwo() {
		String two = BASE.formatted(DISK + DISK.replace("sdb", "sdc").replace("data", "logs"));
		assertHas(refusal(() -> StoragePlan.build(two, _ -> recorded("node1"))),
				"No disk can be the disk for logs on a: /dev/sda is another disk of the design");
	}

	@Test
	void aNewCopyNeedsADiskAFreeNameAndPacemaker() {
		String source = "resource r\nhost a\nminor 0\nhost b\nminor 0\nend\n";
		String target = "exists resource name:r role:Secondary\nexists -\nend\n";
		assertHas(refusal(() -> live(design(edited(edited(MOVED, DISK, ""), "sdb1", "/dev/sdc")),
				node -> node.equals("c") ? target : source)),
				"c is to get a new copy of the DRBD resource r, but already runs", "/dev/sdc on c does not exist",
				"can only change while a service starts it");
	}

	@Test
	void aCopyIsNotStoppedInMaintenanceMode() throws IOException {
		Design before = design(PAIR);
		Design after = design(MOVED);
		assertAccepted(Answers.offline(before, after));
		ClusterState state = OfflineState.of(before, after);
		String held = CibEdits.withProperty(state.cib().orElseThrow(), "maintenance-mode", true).xml();
		assertRefused(() -> offline(before, after, "cib", held),
				"has to stop r on b, which is not safe while the cluster is in maintenance mode");
	}

	@Test
	void drbdDoesNotChangeUnseen() throws IOException {
		assertAccepted(offline(FILES, FILES, "skipped", "storage"));
		assertRefused(() -> offline(FILES, design(edited(NFS, "30MiB/s", "40MiB/s")), "skipped", "storage"),
				"DRBD's files change, which cannot be judged with --skip storage");
	}

	/** Plans as if the nodes were as the earlier design has them, except for one answer. */
	private static ChangePlan offline(Design before, Design after, String heading, String text) throws IOException {
		ClusterState state = new Answers(before, OfflineState.of(before, after), null).with(".*", heading, text)
				.state();
		return accepted(ChangePlanner.plan(new Draft.Inputs(after, Optional.of(before), state, SecretSource.NONE, true,
				false), Optional.empty()).plan());
	}

	@Test
	void theLockManagerIsNotAddedByHand() throws IOException {
		String shared = BASE.formatted("volume-group g on /dev/mapper/lun { volume v 4GiB gfs2 v mount /shared }");
		assertRefused(() -> Answers.offline(design(BASE.formatted("")), design(shared)), "has no lock manager yet");
	}

	@Test
	void aVolumeIsAddedWhereItsGroupIsActive() {
		Design more = design(edited(GROUP, "fs xfs }", "fs xfs  volume w 1GiB }"));
		String managed = "cib <nvpair name=\"vgname\" value=\"g\"/>\ncib <nvpair name=\"device\" value=\"/dev/g/v\"/>\n"
				+ GROUP_SEEN;
		assertDoesNotThrow(() -> live(more, node -> (node.equals("a") ? ACTIVE : "") + managed));
		assertHas(refusal(() -> live(more, node -> (node.equals("b") ? ACTIVE : "") + managed)),
				"A volume can only be added to the group g while it is active on a");
	}

	@Test
	void aFileSystemIsAddedWhereDrbdIsPrimary() {
		UnaryOperator<String> bare = node -> recorded(node).replaceAll("(?m)^(mounted|cib .*files_fs).*\n", "");
		assertHas(live(FILES, bare).scripts("Put the first data").get("node1"), "mkfs.ext4 /dev/drbd0");
		assertHas(live(FILES, node -> bare.apply(node.equals("node1") ? "node2" : "node1"))
				.scripts("Put the first data").get("node2"), "mkfs.ext4 /dev/drbd0");
		assertHas(refusal(() -> live(FILES, node -> bare.apply(node).replace("Primary", "Secondary"))),
				"can only be added on the DRBD resource files while it is primary on node1");
		assertEquals(List.of(), live(FILES, node -> "cib-device /dev/drbd0\n" + bare.apply(node)).titles());
	}

	@Test
	void onlyItsOwnMountsAreUnmountedByApply() {
		UnaryOperator<String> byHand = node -> recorded(node).replaceAll("(?m)^cib .*\n", "");
		assertHas(refusal(() -> live(FILES, byHand)), "/dev/drbd0 is mounted on node1, and apply unmounts nothing");
		assertDoesNotThrow(() -> StoragePlan.of(FILES, Optional.of(FILES), false, byHand,
				Map.of("node1", "mounted-dev-drbd0")));
		for (String since : List.of("expired mounted-dev-drbd0\n$0", "in-use /dev/drbd0")) {
			assertHas(refusal(() -> StoragePlan.of(FILES, Optional.of(FILES), false,
					node -> byHand.apply(node).replaceAll("(?m)^mounted .*", since),
					Map.of("node1", "mounted-dev-drbd0"))), "apply unmounts nothing");
		}
		assertHas(refusal(() -> live(design(GROUP), _ -> ACTIVE + "in-use /dev/dm-1\n" + GROUP_SEEN)),
				"/dev/g/v is mounted on a, and apply unmounts nothing");
	}

	@Test
	void pacemakerGetsNoFileSystemThatIsMountedWhereItDoesNotLook() {
		Design shared = design(BASE.formatted(
				"service s { start fs f { device /dev/mapper/lun  mountpoint /srv/f  fstype xfs } }"));
		String idle = "device /dev/mapper/lun /dev/dm-0 1073741824 xfs\nend\n";
		String mounted = "in-use /dev/dm-0\n" + idle;
		assertDoesNotThrow(() -> live(shared, _ -> idle));
		assertHas(refusal(() -> live(shared, node -> node.equals("b") ? mounted : idle)), "lun is mounted on b");
		assertEquals(List.of(),
				live(shared, node -> node.equals("b") ? "mounted 0 /dev/dm-0 /srv/f\n" + mounted : idle).titles());
	}

	@Test
	void aNewDiskOfAGroupNeedsConsent() {
		String local = BASE.formatted("volume-group g on /dev/sdc local { volume v 1GiB }");
		StoragePlan plan = StoragePlan.offline(local, edited(local, "/dev/sdc", "/dev/sdc, /dev/sdd"));
		assertHas(plan.commands("Initialize").get("a"), "vgextend g /dev/sdd");
		assertTrue(plan.plan().destroysData());
	}

	@Test
	void aRollingRebootOwnsUpToMovesAndWaitsForEveryDisk(@TempDir Path directory) throws IOException {
		String text = edited(PAIR, "a, b { minor 0", "a, b, c { options { quorum majority }  peer c on none");
		Design before = design(text);
		Design after = design(edited(text, "cluster replication", "cluster replication { mtu 9000 }"));
		ChangePlan plan = Answers.offline(before, after);
		assertAccepted(plan);
		assertHas(plan.summary(), "one node at a time", "moves the services");
		String wait = Answers.procedure(plan, before, after).markdown().lines()
				.filter(line -> line.contains("drbdadm dstate r")).findFirst().orElseThrow();
		Map.of("UpToDate/UpToDate/Diskless", true, "Diskless/UpToDate/Diskless", false,
				"Inconsistent/UpToDate/Diskless", false).forEach((states, passes) -> assertEquals(passes,
						Tool.run(directory, "sh", "-c", "drbdadm() { echo " + states + "; }\n" + wait).output().lines()
								.anyMatch("ok"::equals), states));
	}
}

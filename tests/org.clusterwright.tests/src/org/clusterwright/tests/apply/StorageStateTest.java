package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.Refusals.refusal;
import static org.clusterwright.tests.apply.Refusals.refusedPlan;
import static org.clusterwright.tests.apply.StorageProcedureTest.GROWN;
import static org.clusterwright.tests.apply.StorageProcedureTest.NFS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The storage steps from what nodes say. The answers are those of the virtual machines, or edits of them. */
class StorageStateTest {
	private static final String SYSTEM_DISK = """
			disk /dev/sdb 21474836480 512 root - gpt d01420ba-41f0-0145-adfa-9ba7e405285a
			partition /dev/sdb 1 2048 33554432
			end
			""";
	private static final String BLANK_DISK = "disk /dev/sda 1073741824 512 free - - -\n";
	private static final String ONLY_THE_RESIZE = "Grow the DRBD resource files to 1.5 GiB";

	/** The running NFS cluster, whose first node is the primary. */
	private static String running(String node) {
		return Designs.read("testdata/machines/recorded/storage/nfs-" + node + ".txt");
	}

	private static String enlarged(String node) {
		return running(node).replace(" 1073741824 ", " 2147483648 ");
	}

	private static UnaryOperator<String> edited(String node, String from, String to) {
		assertHas(enlarged(node), from);
		return name -> name.equals(node) ? enlarged(name).replace(from, to) : enlarged(name);
	}

	@Test
	void blankMachinesGetEverything() {
		assertEquals(List.of("Install the storage's files", "Partition the disk for data",
				"Create the metadata of the DRBD resource files", "Start the DRBD resource files",
				"Create the ext4 file system on /dev/drbd0", "Put the first data of files on /srv/nfs",
				"Stop the DRBD resource files"), StoragePlan.build(NFS, _ -> BLANK_DISK + SYSTEM_DISK).titles());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = {
			"disk /dev/sda 1073741824 512 free xfs - - | /dev/sda is not blank (xfs)",
			"disk /dev/sda 1073741824 512 free unknown - - | /dev/sda is not blank (unknown)",
			"disk /dev/sda 1073741824 512 held - - - | /dev/sda is in use",
			"disk /dev/sda 1073741824 512 free - dos 1234abcd | partition table of the type dos",
			"disk /dev/sda 1073741824 512 free - gpt x;partition /dev/sda 1 2048 4096 | partition 1 is not as designed",
			"disk /dev/sda 1073741824 512 free - gpt x;partition /dev/sda 2 2048 4096 | partition 2 is not in the",
			"disk /dev/sda 536870912 512 free - - - | but the design says 2097152",
			"disk /dev/sda 1073741824 512 free - - -;disk /dev/sdc 1073741824 512 free - - - | Several disks could be",
			"disk /dev/sda 1073741824 512 free - gpt x;partition /dev/sda 1 2048 2095071 data-1;"
					+ "device /dev/disk/by-partlabel/data-1 /dev/sda1 1072676352 ext4 | data-1 on node2 is not blank",
			"disk /dev/sda 1073741824 512 free - - -;disk /dev/sdc 512 512 free unknown unknown x | sdc cannot be read",
			"failed lvs | The storage of node2 is not known: lvs has failed" })
	void aDiskThatIsNotBlankIsRefused(String lines, String reason) {
		ChangePlan plan = refusedPlan(() -> StoragePlan.build(NFS,
				node -> (node.equals("node2") ? lines.replace(';', '\n') + "\n" : BLANK_DISK) + SYSTEM_DISK));
		assertHas(plan.obstacles().toString(), reason);
		assertEquals(1, plan.obstacles().size());
	}

	@Test
	void anAnswerThatBreaksOffIsNotTakenForABlankNode() {
		assertHas(refusal(() -> StoragePlan.build(NFS, _ -> BLANK_DISK)), "the answer is incomplete");
	}

	@Test
	void aBuiltClusterNeedsNothing() {
		StoragePlan plan = StoragePlan.live(NFS, NFS, StorageStateTest::running);
		assertEquals(List.of(), plan.titles());
		assertEquals(List.of(), plan.steps().runningDifferences());
	}

	@Test
	void theNodesLeadToTheSameStepsAsTheOldDesign() {
		assertEquals(StoragePlan.offline(NFS, GROWN).titles(),
				StoragePlan.live(NFS, GROWN, StorageStateTest::enlarged).titles());
	}

	@Test
	void aBuildThatPacemakerHasNotTakenOverGoesOnWithoutNewMetadata() {
		assertEquals(List.of("Start the DRBD resource files", "Create the ext4 file system on /dev/drbd0",
				"Put the first data of files on /srv/nfs", "Stop the DRBD resource files"),
				StoragePlan.live(NFS, NFS, node -> running(node).replaceAll("(?m)^(cib|exists|mounted) .*\n", ""))
						.titles());
	}

	@Test
	void growingGoesOnWhereItWasInterrupted() {
		String larger = NFS.replace("size 1GiB", "size 2GiB").replace("partition 1 rest", "partition 1 1536MiB");
		UnaryOperator<String> table = node -> enlarged(node).replace(" 2095071 ", " 3145728 ");
		UnaryOperator<String> kernel = node -> table.apply(node).replace(" 1072676352 ", " 1610612736 ");
		UnaryOperator<String> drbd = node -> kernel.apply(node).replace(" 1072603136 ", " 1610526720 ");
		assertEquals("Grow partition 1 to 1.5 GiB on the disk for data",
				StoragePlan.live(larger, larger, table).titles().getFirst());
		assertEquals(ONLY_THE_RESIZE, StoragePlan.live(larger, larger, kernel).titles().getFirst());
		assertEquals(List.of("Grow the file system at /srv/nfs"), StoragePlan
				.live(larger, larger, node -> drbd.apply(node).replace("mounted 0 ", "mounted 537923584 ")).titles());
		assertEquals(List.of(), StoragePlan.live(larger, larger, drbd).titles());
	}

	@Test
	void aDiskThatHasNotBeenEnlargedIsRefused() {
		assertHas(refusal(() -> StoragePlan.live(NFS, GROWN, StorageStateTest::running)),
				"(1 GiB), but the design says");
	}

	@ParameterizedTest
	@CsvSource({ "node1, role:Primary, role:Secondary", "node2, ' disk:UpToDate', ' disk:Inconsistent'",
			"node2, connection:Connected, connection:Connecting", "node2, name:files, name:other" })
	void disksOnlyGrowBelowAHealthyResource(String node, String from, String to) {
		assertHas(refusal(() -> StoragePlan.live(NFS, GROWN, edited(node, from, to))), "can only grow while it is");
	}

	@Test
	void metadataIsNeverCreatedForTheLastCopyOfAResourceThatPacemakerManages() {
		ChangePlan plan = refusedPlan(() -> StoragePlan.live(NFS, NFS,
				node -> running(node).replaceAll("(?m)^exists .*\n", "").replace(" drbd\n", " -\n")));
		assertHas(plan.obstacles().toString(), "its disk on node2 has no metadata");
	}

	@Test
	void optionsThatDifferFromTheFilesAreDriftAndAreAdjusted() {
		StoragePlan plan = StoragePlan.live(NFS, NFS, edited("node2", "end\n", "adjust files net-options\nend\n"));
		assertEquals(List.of("Adjust the options of the DRBD resource files on node2"), plan.titles());
		assertHas(plan.steps().runningDifferences().getFirst(), "On node2", "net-options");
	}

	@Test
	void aResourceThatIsDownOrStandsAloneIsNotAdjusted() {
		String options = Designs.read("testdata/machines/nfs-options.cluster");
		assertEquals(List.of("Install the storage's files"),
				StoragePlan.live(NFS, options, node -> running(node).replaceAll("(?m)^exists .*\n", "")).titles());
		ChangePlan split = refusedPlan(() -> StoragePlan.live(NFS, options,
				node -> running(node).replace("connection:Connected", "connection:StandAlone")));
		assertEquals(1, split.steps().size());
		assertHas(split.obstacles().toString(), "files is StandAlone on node1 and StandAlone on node2");
	}
}

package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which steps are said to destroy data. Apply's own probe reads an image file in the place of the data disk. */
@StartsPrograms
class BlankSpaceTest {
	private static final String BASE = """
			cluster depot {
			    stack el9
			    network lan 10.20.0.0/16 on nic eno1 cluster replication
			    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc }
			    node a id 1 { nic eno1  bmc 10.20.1.1  method bmc { call bmc } }
			    node b id 2 { nic eno1  bmc 10.20.1.2  method bmc { call bmc } }
			    %s
			}
			""";
	private static final String PARTITION = "Partition the disk for data";
	private static final String FORMAT = "Create the ext4 file system on /dev/drbd0";
	private static final List<String> ALL = List.of(PARTITION, "Create the metadata of the DRBD resource files",
			FORMAT);
	private static final String STAND_INS = """
			lsblk() { [ "$1" != -dnpro ] || echo image disk; }
			blockdev() { stat -c %s image; [ "$2" != --getss ] || echo 512; }
			ask() { "$2" 2> /dev/null; }
			rm -f image; truncate -s 512M image
			""";

	@TempDir
	Path directory;
	private RecordedCluster cluster;
	private static String blank;

	@BeforeEach
	void start() {
		blank = blank == null ? probe("") : blank;
		cluster = new RecordedCluster("blank", directory);
		RecordedCluster.NODES.forEach(node -> cluster.answer(node, "storage", blank));
	}

	private String probe(String preparation) {
		// Not every file system for temporary files has direct I/O.
		String script = StorageSteps.questions(RecordedCluster.DESIGN, "node1").replace("[ -b ", "[ -f ")
				.replace("iflag=direct,", "iflag=").replace("\nmanaged\ndrbd\nin_use\n", "\n")
				.replace("/dev/disk/by-id/", "by-id/");
		return Tool.run(directory, Map.of(), "PATH=$PATH:/usr/sbin\n" + STAND_INS + preparation + "\n" + script, "sh")
				.assertOk().output();
	}

	private Proposal plan() throws IOException {
		return cluster.plan(RecordedCluster.DESIGN, RecordedCluster.NEW_SECRETS);
	}

	private static List<String> destroying(ChangePlan plan) {
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().filter(step -> step.effect() == Effect.DESTROYS_DATA).map(Step::title).toList();
	}

	private static List<Step> onBlankSpace(ChangePlan plan) {
		return plan.steps().stream().filter(step -> step.consequences().formatsBlankSpace()).toList();
	}

	@Test
	void whatIsMadeOfZerosDestroysNothingButCannotBeUndone() throws IOException {
		ChangePlan plan = plan().plan();
		assertEquals(List.of(), destroying(plan));
		assertEquals(ALL, onBlankSpace(plan).stream().map(Step::title).toList());
		ChangePlan storage = new ChangePlan("files", onBlankSpace(plan));
		assertEquals(Set.of(), ClusterChanges.Consent.neededFor(storage));
		assertHas(storage.summary(), "formats new storage");
		assertEquals(ALL.size(), storage.irreversible().size());
	}

	@ParameterizedTest
	@ValueSource(strings = { "mkfs.ext4 -q image; wipefs -qa image", "printf x | dd of=image conv=notrunc status=none",
			"printf x | dd of=image bs=1 seek=536870911 conv=notrunc status=none",
			"yes | head -c 20M | dd of=image bs=1M seek=200 conv=notrunc status=none",
			"dd() { [ \"$2\" = of=/dev/null ]; }" })
	void oneDiskWithoutASignatureThatIsNotSeenBlankCountsForAllAboveIt(String preparation) throws IOException {
		cluster.answer("node2", "storage", probe(preparation));
		assertEquals(ALL, destroying(plan().plan()));
	}

	/** If not even its ends can be read, blkid has not seen it either. */
	@Test
	void aDiskThatCannotBeReadIsRefused() {
		cluster.answer("node2", "storage", probe("dd() { return 1; }"));
		Refusals.assertRefused(this::plan, "image cannot be read");
	}

	@Test
	void theSpaceIsReadAgainBeforeTheFirstWrite() throws IOException {
		Step partition = onBlankSpace(plan().plan()).getFirst();
		cluster.edit("node2", "storage", "zeros .*\n", "");
		assertHas(assertThrows(Refusal.class, () -> cluster.perform(partition)).getMessage(),
				"on node2 is no longer seen to be blank");
		assertFalse(cluster.hasRun("20-partition"));
		// A reboot may rename the disk.
		cluster.answer("node2", "storage", blank.replace("image", "/dev/sdz"));
		cluster.perform(partition);
		assertTrue(cluster.hasRun("20-partition"));
	}

	@Test
	void theScriptGetsTheDiskThatThePlanHasSeen() throws IOException {
		String link = probe("mkdir by-id; touch by-id/wwn-1; ln -s ../image by-id/ata-2; ln -s ../image by-id/wwn-2");
		cluster.answer("node2", "storage", link);
		cluster.perform(onBlankSpace(plan().plan()).getFirst());
		assertTrue(cluster.hasRun("20-partition-sdb.sh by-id/wwn-2"), link);
	}

	@Test
	void aDiskWithoutALinkIsGivenByTheKernelsName() throws IOException {
		cluster.perform(onBlankSpace(plan().plan()).getFirst());
		assertTrue(cluster.hasRun("20-partition-sdb.sh image"));
	}

	@Test
	void aPlanForBlankSpaceDoesNotCoverDataButTheReverseHolds() throws IOException {
		Proposal onBlank = plan();
		cluster.editAll("storage", "zeros .*\n", "");
		Proposal onData = plan();
		SavedPlan.of(onData, Place.SITE, Optional.empty()).check(onBlank);
		assertHas(assertThrows(Refusal.class, () -> SavedPlan.of(onBlank, Place.SITE, Optional.empty()).check(onData))
				.getMessage(), "no longer seen to be blank");
	}

	@ParameterizedTest
	@CsvSource({ "failed, true, none, drbd, false", "done, true, none, drbd, true", "failed, false, none, drbd, true",
			"failed, true, destroys-data, drbd, true", "failed, true, none, -, true" })
	void anInterruptedApplyRemembersWhatWasBlank(String outcome, boolean hasBegun, String effect, String content,
			boolean destroys) throws IOException {
		List<JournalEntry.StepRecord> steps = ALL.stream().map(title -> new JournalEntry.StepRecord(title, effect,
				List.of(), hasBegun && !title.equals(FORMAT), "storage", RecordedCluster.NODES, List.of())).toList();
		for (String node : RecordedCluster.NODES) {
			cluster.answer(node, "entry", new JournalEntry(JournalEntry.FORMAT_VERSION, 1, "ann", "", "", outcome, 1, 0,
					"plan", "", steps, "", List.of(), List.of(), "", List.of(), "").json());
			cluster.answer(node, "storage", """
					disk /dev/sda 536870912 512 free - gpt c34f03fd-d8c2-4a3e-8080-51c97d16e3c5
					partition /dev/sda 1 2048 1046495 data-1
					device /dev/disk/by-partlabel/data-1 /dev/sda1 535805440 %s
					end
					""".formatted(content));
		}
		assertEquals(destroys, destroying(plan().plan()).contains(FORMAT));
	}

	@Test
	void volumesAreBlankOnlyInANewGroupOnBlankDisks() {
		String text = BASE.formatted("""
				volume-group g on /dev/mapper/lun { volume v 1GiB fs xfs }
				service s {
				    start lvm g { vg-name g  start fs f { device /dev/g/v  mountpoint /srv/f  fstype xfs } }
				}""");
		String lun = "end\ndevice /dev/mapper/lun /dev/dm-0 10737418240 ";
		assertEquals(List.of(),
				destroying(StoragePlan.build(text, _ -> lun + "-\nzeros /dev/mapper/lun 0 10737418240").plan()));
		for (String content : List.of("-", "LVM2_member\npv /dev/dm-0 10733223936 1048576 g")) {
			assertEquals(List.of("Create the volumes of the group g", "Create the file systems in the group g"),
					destroying(StoragePlan.build(text, _ -> lun + content).plan()));
		}
	}

	@Test
	void anArrayIsBlankOnlyIfAllMembersAre() {
		String text = BASE.formatted("""
				disk sdb size 1GiB label gpt { partition 1 500MiB }
				disk sdc size 1GiB label gpt { partition 1 500MiB }
				array md0 level 1 of sdb1, sdc1""");
		String sdb = """
				disk /dev/sdb 1073741824 512 free - - -
				zeros /dev/sdb 0 1073741824
				zeros /dev/sdb 1048576 524288000
				""";
		String both = sdb + sdb.replace("sdb", "sdc") + "end\n";
		assertEquals(List.of(), destroying(StoragePlan.build(text, _ -> both).plan()));
		assertEquals(List.of("Partition /dev/sdc", "Create the RAID array md0"),
				destroying(StoragePlan.build(text, _ -> both.replaceAll("zeros /dev/sdc 1.*\n", "")).plan()));
	}
}

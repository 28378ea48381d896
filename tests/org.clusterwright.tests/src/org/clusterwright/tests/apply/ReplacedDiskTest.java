package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.PacemakerActionsTest.assertSays;
import static org.clusterwright.tests.apply.RecordedCluster.DESIGN;
import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.operate.ClusterActions;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Step;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither old metadata nor an old mark is believed over the disks. */
@StartsPrograms
class ReplacedDiskTest {
	private static final Design EXTERNAL = RecordedCluster.changed("port 7789", "port 7789  meta-disk /dev/nvme0n1p3");

	private RecordedCluster cluster;
	private Design design = DESIGN;

	@BeforeEach
	void start(@TempDir Path directory) {
		cluster = new RecordedCluster("built", directory);
	}

	/** As if it had been built with its metadata on another disk. The content "-" is raw data. */
	private void useExternalMetadata(String content) {
		design = EXTERNAL;
		for (String node : NODES) {
			cluster.answer(node, "design", design.textWithoutPasswords());
			cluster.answer(node, "file /etc/drbd.d/files.res", design.text(node, "/etc/drbd.d/files.res"));
			setContent(node, content);
		}
		cluster.editAll("storage", "meta-disk internal", "meta-disk /dev/nvme0n1p3");
		cluster.editAll("storage", "(?m)^end$",
				"device /dev/nvme0n1p3 /dev/nvme0n1p3 134217728 -\nmetadata files/0 consistent\nend");
	}

	private void setContent(String node, String content) {
		cluster.edit(node, "storage", "(?m)(535805440) \\S+$", "$1 " + content);
	}

	private void putInBlankDisk(String node) {
		cluster.edit(node, "storage", "(?m)^(device /dev/disk/by-partlabel/|partition .* data-1).*\n", "");
		cluster.edit(node, "storage", "(536870912 512 free) .*", "$1 - - -");
	}

	private void detachSecond(String content) {
		cluster.edit("node2", "storage", " disk:UpToDate", " disk:Diskless");
		cluster.edit("node1", "storage", "peer-disk:UpToDate", "peer-disk:Diskless");
		setContent("node2", content);
	}

	private void leaveOutFirst() {
		cluster.edit("node2", "entry", "\"number\": \\d+", "\"number\": 9, \"without\": [\"node1\"]");
	}

	private ChangePlan plan() throws IOException {
		return cluster.plan(design).plan();
	}

	private Step step(String verb) throws IOException {
		return plan().steps().stream().filter(step -> step.title().startsWith(verb)).findFirst().orElseThrow();
	}

	private void assertEndsWith(String verbs) throws IOException {
		ChangePlan plan = plan();
		assertEquals(List.of(), plan.obstacles());
		String all = String.join(" ", plan.steps().stream().map(step -> step.title().split(" ")[0]).toList());
		assertTrue(all.endsWith(verbs), all);
	}

	private void assertStops(Step step, String reason) {
		assertSays(reason, List.of(assertThrows(Refusal.class, () -> cluster.perform(step)).getMessage()));
		assertFalse(cluster.hasRun("drbdadm") || cluster.hasRun("steps/") || cluster.hasRun("--cleanup"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "ext4", "-" })
	void aCopyThatRunsOrIsInStandbyIsKept(String content) throws IOException {
		for (String state : List.of("built", "standby")) {
			cluster.become(state);
			useExternalMetadata(content);
			assertEquals(List.of(), plan().obstacles());
			assertEquals(List.of(), plan().steps());
		}
	}

	@Test
	void aBlankDiskWithOldExternalMetadataIsFilled() throws IOException {
		cluster.stopFirstNode();
		useExternalMetadata("ext4");
		leaveOutFirst();
		assertFalse(plan().destroysData());
		putInBlankDisk("node1");
		assertEndsWith("Discard Partition Create Bring Copy");
	}

	@Test
	void aReinstalledNodeWithABlankDiskAndOldExternalMetadataIsFilled() throws IOException {
		cluster.stopFirstNode();
		useExternalMetadata("ext4");
		cluster.answer("node1", "marks", Marks.NEW);
		assertFalse(plan().destroysData());
		putInBlankDisk("node1");
		assertEndsWith("Discard Partition Create Start Copy");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", Marks.NEW, "drbd-refill-files" })
	void rawDataOfANodeThatWasAwayIsCopiedAgain(String mark) throws IOException {
		cluster.stopFirstNode();
		useExternalMetadata("-");
		cluster.edit("node1", "storage", "consistent", "inconsistent");
		cluster.answer("node1", "marks", mark);
		if (mark.isEmpty()) {
			leaveOutFirst();
		}
		assertEquals(List.of("node1"), step("Discard").nodes());
	}

	@Test
	void aDiskThatWasPartitionedDuringAStandbyIsFilled() throws IOException {
		cluster.become("standby");
		useExternalMetadata("ext4");
		setContent("node1", "-");
		assertEndsWith("Discard Create Copy");
		assertStops(step("Copy"), "is not the disk that the metadata of files describes");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ext4", "-" })
	void aSwapGoesOnWhereItWasInterrupted(String content) throws IOException {
		useExternalMetadata(content);
		detachSecond("-");
		assertEndsWith("Check Discard Create Copy");
		assertStops(step("Copy"), "is not the disk that the metadata of files describes");
		assertEquals(Effect.DESTROYS_DATA, step("Discard").effect());
		cluster.perform(step("Discard"));
		assertTrue(cluster.hasRun("drbdadm -- --force wipe-md files/0"));
		cluster.edit("node2", "storage", "metadata .*\n", "");
		assertEndsWith("Check Create Copy");
		cluster.edit("node2", "storage", "(?m)^end$", "metadata files/0 new\nend");
		cluster.answer("node2", "marks", "drbd-refill-files");
		assertEndsWith("Check Copy");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			node2 | ' disk:Diskless' | ' disk:UpToDate' | DRBD has attached it
			node2 | 535805440 -      | 535805440 ext4   | now holds data
			node1 | ' disk:UpToDate' | ' disk:Outdated' | No other node has
			node1 | (?m)^end$        | ''               | is not known
			""")
	void nothingIsDiscardedOnceTheFactsHaveChanged(String node, String from, String to, String reason)
			throws IOException {
		useExternalMetadata("ext4");
		detachSecond("-");
		Step discard = step("Discard");
		cluster.edit(node, "storage", from, to);
		assertStops(discard, reason);
	}

	/** The design knows nothing of the external metadata. */
	@ParameterizedTest
	@CsvSource({ "START, true, ''", "START, false, standby", "UNSTANDBY, false, ''" })
	void noOperationLetsPacemakerAttachABlankDisk(Request.Kind kind, boolean isStopped, String mark,
			@TempDir Path home) throws IOException {
		cluster.become("standby");
		if (isStopped) {
			cluster.stopFirstNode();
		}
		cluster.answer("node1", "marks", mark);
		cluster.reply("cat \"$CIB_file\"", 0,
				cluster.sections("node2").get("cib").replaceAll("<nvpair [^>]*name=\"standby\"[^>]*>", ""));
		ClusterActions actions = new ClusterActions(cluster.shells(), DESIGN,
				new ReadOnlyMark(Map.of("HOME", home.toString()), DESIGN.name(), Place.SITE), Set.of());
		actions.trustIdentities();
		Request request = new Request(kind, "", "node1");
		NODES.forEach(node -> cluster.answer(node, "drbd-backing", "files 0 /dev/sdb - consistent\n"));
		assertEquals(List.of(), actions.plan(request).obstacles());
		cluster.edit("node2", "drbd-backing", " - ", " ext4 ");
		assertSays("/dev/sdb on node1 is blank", actions.plan(request).obstacles());
		cluster.edit("node1", "drbd-backing", "consistent", "new");
		assertEquals(List.of(), actions.plan(request).obstacles());
		cluster.sections("node1").put("status of drbd-backing", "124\n");
		cluster.sections("node1").compute("asked", (_, list) -> "drbd-backing\n" + list);
		assertSays("did not end in time", actions.plan(request).obstacles());
	}

	@Test
	void aNodeIsNotBroughtBackWithTheOldMetadata() throws IOException {
		cluster.stopFirstNode();
		leaveOutFirst();
		cluster.answer("node1", "drbd-backing", "files 0 /dev/sdb - consistent\n");
		cluster.answer("node2", "drbd-backing", "files 0 /dev/sdb ext4 consistent\n");
		assertStops(step("Bring"), "/dev/sdb on node1 is blank");
	}

	@Test
	void aUsedDiskDoesNotInheritTheMetadata() throws IOException {
		useExternalMetadata("ext4");
		detachSecond("xfs");
		assertSays("is not blank (xfs)", obstacles(() -> plan()));
	}

	@Test
	void aBlankDiskThatIsAttachedAlreadyIsNamed() throws IOException {
		useExternalMetadata("ext4");
		setContent("node2", "-");
		assertSays("run on node2: drbdadm invalidate files/0", obstacles(() -> plan()));
	}

	@Test
	void theFirstStartIsOnlyForUnmanagedResourcesOnTheirOwnDisks() throws IOException {
		useExternalMetadata("ext4");
		cluster.editAll("storage", "(?m)^(cib|exists \\w|mounted|in-use).*\n", "");
		Step start = step("Start");
		setContent("node2", "-");
		assertStops(start, "is not the disk");
		assertEquals(List.of("node2"), step("Create the metadata").nodes());
		cluster.become("built");
		assertStops(start, "Pacemaker now manages files");
	}

	/** The wait for node1's copy was canceled, and the resync has finished by itself. Then node2's disk fails. */
	@ParameterizedTest
	@ValueSource(strings = { "drbd-refill-files", "drbd-copy-files" })
	void anOldRefillMarkDoesNotDisownThePrimary(String mark) throws IOException {
		cluster.answer("node1", "marks", mark);
		assertEquals(List.of(), plan().steps());
		detachSecond("-");
		assertEndsWith("Create Copy Note");
		cluster.perform(step("Note"));
		assertTrue(cluster.hasRun("rm -f " + Marks.path(mark)));
	}

	@Test
	void theMetadataTellsWhetherAStoppedCopyWasFilled() throws IOException {
		cluster.become("standby");
		cluster.answer("node1", "marks", "drbd-refill-files");
		cluster.edit("node1", "storage", "(?m)^end$", "metadata files/0 inconsistent\nend");
		assertEndsWith("Copy");
		cluster.edit("node1", "storage", "inconsistent", "consistent");
		assertEquals(List.of(), plan().steps());
	}
}

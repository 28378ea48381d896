package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.RecordedCluster.DESIGN;
import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.backup.BackupFile;
import org.clusterwright.apply.backup.ClusterBackup;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup of the recorded cluster, and the plan that restores it on its blank machines. */
@StartsPrograms
class RestoreTest {
	private static final String KEY = "/etc/corosync/authkey";
	private static final String SURVIVING = """
			disk /dev/sda 536870912 512 free - gpt c34f03fd-d8c2-4a3e-8080-51c97d16e3c5
			partition /dev/sda 1 2048 1046495 data-1
			disk /dev/sdb 21474836480 512 root - gpt 6af2c38b-e842-7347-a3ea-48d797e39ace
			partition /dev/sdb 1 2048 33554432
			device /dev/disk/by-partlabel/data-1 /dev/sda1 535805440 drbd
			metadata files/0 consistent
			end
			""";

	private static final ApplyProgress QUIET = new ApplyProgress() {
		@Override
		public void stepStarted(int index, Step step) {
			// The journal is what counts.
		}

		@Override
		public void log(String line) {
			// So it is here.
		}
	};

	@TempDir
	Path directory;
	private RecordedCluster built;
	private RecordedCluster blank;

	@BeforeEach
	void record() {
		built = new RecordedCluster("built", directory);
		Map<String, String> answers = Map.of("paths-of-files", KEY + "\n", "files", "a2V5\n", "paths-of-settings", "",
				"settings", "", "accounts", "", "owners in /srv/nfs",
				"user shop 105 107 /var/lib/shop /bin/false\ngroup shop 107\n");
		for (String node : NODES) {
			answers.forEach((heading, text) -> {
				built.answer(node, heading, text);
				built.sections(node).compute("asked", (_, list) -> heading + "\n" + list);
			});
		}
		blank = new RecordedCluster("blank", directory);
		NODES.forEach(node -> blank.answer(node, "storage", SURVIVING));
	}

	private ClusterBackup.Result take() throws IOException {
		return built.changes.backup(DESIGN, SecretSource.NONE);
	}

	private static Proposal restore(RecordedCluster cluster, Backup backup) throws IOException {
		cluster.changes.restore(backup);
		return accepted(cluster.changes.plan(ClusterBackup.designIn(backup, Designs.LANGUAGE), SecretSource.NONE, 0));
	}

	private static List<String> titles(ChangePlan plan) {
		return plan.steps().stream().map(Step::title).toList();
	}

	private static String commands(ChangePlan plan) {
		return plan.steps().stream().map(Step::actions).toList().toString();
	}

	@Test
	void aBackupHasTheAppliedDesignAndTheClustersPasswords() throws IOException {
		ClusterBackup.Result result = built.changes.backup(RecordedCluster.RESTARTING, SecretSource.NONE);
		assertEquals(List.of(), result.gaps());
		assertEquals(RecordedCluster.TEXT, result.backup().design());
		assertEquals(Map.of("bmc", "rack-Secret-1"), result.backup().secrets());
		assertEquals(List.of("group shop 107", "user shop 105 107 /var/lib/shop /bin/false"),
				result.backup().accounts());
		assertFalse(result.toString().contains("rack-Secret-1"));
	}

	@Test
	void whatARestoreWouldNotBringBackIsNamed() throws IOException {
		built.editAll("cib", "(node2-instance_attributes-password\" name=\"password\" value=\")", "$1other-");
		built.editAll("cib", "rw,sync", "rw,async");
		built.answer("node2", "paths-of-files", "");
		NODES.forEach(node -> built.sections(node).put("status of owners in /srv/nfs", "222\n"));
		ClusterBackup.Result result = take();
		assertEquals(Map.of(), result.backup().secrets());
		assertEquals(4, result.gaps().size(), result.gaps()::toString);
		for (String words : List.of("different values", "node2 has no " + KEY, "differs from its design",
				"own the data in /srv/nfs")) {
			assertTrue(result.gaps().toString().contains(words), words);
		}
	}

	@Test
	void aStoppedClusterIsSavedAndAMissingNodeOnlyOnRequest() throws IOException {
		built.stopEverywhere();
		built.down.add("node1");
		assertTrue(assertThrows(Refusal.class, this::take).getMessage().contains("--without node1"));
		built.changes.leaveOut(List.of("node1"));
		ClusterBackup.Result result = take();
		assertEquals(List.of("A restore gives node1 the files of node2."), result.gaps());
		assertEquals("rack-Secret-1", result.backup().secrets().get("bmc"));
	}

	@Test
	void aFailedReadIsNoBackup() {
		built.sections("node2").put("status of files", "2\ntar: read error\n");
		assertTrue(assertThrows(Refusal.class, this::take).getMessage().contains("tar: read error"));
		built.become("node2", "blank");
		assertTrue(assertThrows(Refusal.class, this::take).getMessage().contains("node2 is not set up"));
	}

	@Test
	void theFileIsSealedAndOpensWithGpgAndTar() throws IOException {
		Backup taken = take().backup();
		Backup backup = new Backup(taken.cluster(), taken.taken(), taken.design(), Map.of("bmc", " \"odd\" é#="),
				taken.cib(), taken.accounts(), taken.files(), taken.settings(),
				new TreeMap<>(Map.of("journal/000007/entry.json", "{}")));
		Path file = directory.resolve("saved");
		BackupFile.write(backup, file, "words");
		assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
		Backup read = BackupFile.read(file, "words");
		assertEquals(List.of(backup.design(), backup.secrets(), backup.accounts(), backup.history(), backup.cib()),
				List.of(read.design(), read.secrets(), read.accounts(), read.history(), read.cib()));
		assertThrows(IOException.class, () -> BackupFile.read(file, "other"));
		assertThrows(IOException.class, () -> BackupFile.write(taken, file, "words"));
		assertEquals(backup.secrets(), BackupFile.read(file, "words").secrets());

		Tool.require("gpg");
		assertEquals("key", Tool.run(directory, "sh", "-c", "mkdir -m 700 home; gpg --homedir home -q --batch "
				+ "--no-autostart --no-symkey-cache --pinentry-mode loopback --passphrase words -d saved 2> /dev/null "
				+ "| tar -xO files/node2.tar").output());
	}

	@Test
	void aRestoreKeepsTheKeysAndFormatsNothing() throws IOException {
		ChangePlan plan = restore(blank, take().backup()).plan();
		assertEquals(List.of(), plan.secrets());
		assertEquals(Set.of(), ClusterChanges.Consent.neededFor(plan));
		List<String> titles = titles(plan);
		assertEquals("Give the owners of the data their old IDs", titles.getFirst());
		assertTrue(titles.containsAll(List.of("Restore the keys, the servers' settings and your files",
				"Start the DRBD resource files", "Find the ext4 file system on /dev/drbd0", "End the restore")),
				titles::toString);
		assertFalse(titles.toString().matches(".*(Create|Partition|first data).*"), titles::toString);
		assertTrue(commands(plan).contains("42-service-file-systems.sh /dev/drbd0 < /dev/null"));
		assertFalse(commands(plan).matches("(?s).*(echo yes \\| sh steps/[2-9]|mkfs|urandom).*"));
	}

	@Test
	void disksWithoutTheDataAreRefused() throws IOException {
		Backup backup = take().backup();
		blank.answer("node2", "storage", SURVIVING.replaceAll(".*data-1.*\n|metadata.*\n", ""));
		assertRefused(() -> restore(blank, backup), "formats nothing", "node2 has no /dev/disk/by-partlabel/data-1");
		blank.answer("node2", "storage", SURVIVING.replaceAll("drbd\nmetadata.*", "-"));
		assertRefused(() -> restore(blank, backup), "data-1 on node2 has no metadata");
		NODES.forEach(node -> blank.answer(node, "storage", SURVIVING.replace("consistent", "inconsistent")));
		assertRefused(() -> restore(blank, backup), "no node has a whole copy of files/0");
		blank.answer("node2", "storage", SURVIVING);
		restore(blank, backup);
	}

	@Test
	void noLayerOfStorageWritesInARestore() throws IOException {
		Backup taken = take().backup();
		// The partition is then smaller than designed.
		String text = SimulatedCluster.edited(taken.design(), "size 512MiB", "size 1GiB");
		NODES.forEach(node -> blank.answer(node, "storage", SURVIVING.replace("536870912", "1073741824")));
		assertRefused(() -> restore(blank, withDesign(taken, text)), "would need this step: Grow partition 1");
	}

	private static Backup withDesign(Backup taken, String text) {
		return new Backup(taken.cluster(), taken.taken(), text, taken.secrets(), taken.cib(), taken.accounts(),
				taken.files(), taken.settings(), taken.history());
	}

	@Test
	void aClusterThatIsStillThereIsLeftAlone() throws IOException {
		Backup backup = take().backup();
		assertRefused(() -> restore(built, backup), "still set up on node1 and node2");
		blank.become("node1", "built");
		assertRefused(() -> restore(blank, backup), "still set up on node1,", "To replace a node");
	}

	@Test
	void applyFinishesARestoreOnlyOncePacemakerHasTheServices() throws IOException {
		NODES.forEach(node -> blank.answer(node, "marks", "restoring\n"));
		assertRefused(() -> blank.plan(DESIGN, RecordedCluster.NEW_SECRETS), "A restore has not finished");
		Backup backup = take().backup();
		NODES.forEach(node -> built.answer(node, "marks", "restoring\n"));
		assertEquals(List.of("End the restore"), titles(built.plan(DESIGN).plan()));
		assertEquals(List.of("End the restore"), titles(restore(built, backup).plan()));
	}

	@Test
	void aNodeThatRunsTheServicesIsNotNewWhateverItsMarkSays() throws IOException {
		NODES.forEach(node -> built.answer(node, "marks", "new\n"));
		assertEquals(List.of(), titles(built.plan(DESIGN).plan()));
		assertEquals(List.of(), take().gaps());
	}

	@Test
	void aReinstalledNodeWithItsFilesReplacesTheOldOneAlsoWithoutAHistory() throws IOException {
		built.stopFirstNode();
		built.sections("node1").put("status of stored-cib", "222\n");
		built.answer("node1", "marks", "new\n");
		NODES.forEach(node -> List.of("entry", "design")
				.forEach(heading -> built.sections(node).putAll(Map.of(heading, "", "status of " + heading, "222\n"))));
		ChangePlan plan = built.planOrRefusal(DESIGN, SecretSource.NONE).plan();
		assertFalse(plan.isOutage());
		assertTrue(plan.steps().toString().contains("takes the place of the old one"), plan.obstacles()::toString);
	}

	@Test
	void aServiceThatWasDisabledStaysSo() throws IOException {
		built.editAll("cib", "(<group id=\"files\">)", "$1<meta_attributes id=\"m\">"
				+ "<nvpair id=\"r\" name=\"target-role\" value=\"Stopped\"/></meta_attributes>");
		ClusterBackup.Result result = take();
		assertEquals(List.of(), result.gaps());
		assertEquals(List.of("files"), RestoredStorageTest.disabled(restore(blank, result.backup()).inputs()));
	}

	@Test
	void theHistoryGoesOnAfterItsLastEntry() throws IOException {
		Backup taken = take().backup();
		Backup backup = new Backup(taken.cluster(), taken.taken(), taken.design(), taken.secrets(), taken.cib(),
				taken.accounts(), taken.files(), taken.settings(), new TreeMap<>(Map.of("journal/000007/entry.json",
						"seventh", "jobs/000030/entry.json", "a job")));
		blank.reply("refuse_account", 1, "");
		assertEquals(8, blank.changes.apply(restore(blank, backup), Set.of(), QUIET).entry().number());
		assertTrue(blank.hasRun("seventh") && blank.hasRun("marks/restoring"));
	}
}

package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No service is left on empty or stale files unless the user names the path. */
@StartsPrograms
class FollowedFilesTest {

	private static final String LOOK = "copy\" look ";
	private static final String SECOND = RecordedCluster.TEXT
			.replace("protect yes", "protect yes\ndisk mapper/more size 1GiB { shared no }")
			.replaceFirst("resource files .*", "$0\nresource more on /dev/mapper/more { minor 1  port 7790 }");
	private static final String MOVED = SECOND.replace("start drbd files", "start drbd more");

	@TempDir
	Path directory;

	private RecordedCluster built() {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.editAll("storage", "\\A", "device /dev/mapper/more /dev/sdx 1073741824 -\n");
		cluster.reply(LOOK, 0, "below 0 0 4 900000 2048");
		return cluster;
	}

	private static ChangePlan plan(RecordedCluster cluster, String design) throws IOException {
		return cluster.changes.plan(SimulatedCluster.design(design), RecordedCluster.NEW_SECRETS, 0).plan();
	}

	private static Step step(ChangePlan plan, String title) {
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().filter(step -> step.title().startsWith(title)).findFirst()
				.orElseThrow(() -> new AssertionError(plan.steps().stream().map(Step::title).toList()));
	}

	private static void assertLeavesFiles(ChangePlan plan) {
		assertEquals(List.of(RefusalCode.FILES_LEFT), List.copyOf(plan.refusals().values()),
				plan.obstacles()::toString);
		assertEquals(List.of("/srv/nfs"), AdvisedOption.LEAVE_FILES.valuesIn(plan.obstacles().getFirst()));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aMoveCopiesAfterThePromotionAndIsNoOutage(boolean keepsTheOldResource) throws IOException {
		ChangePlan plan = plan(built(), keepsTheOldResource ? MOVED : MOVED.replaceFirst("resource files .*", ""));
		Step copy = step(plan, "Copy the files at /srv/nfs to /dev/drbd1");
		assertEquals(step(plan, "Promote the DRBD resource more"), plan.steps().get(plan.steps().indexOf(copy) - 1));
		assertTrue(copy.notes().toString().matches(".*2 ?MiB are copied.*/dev/drbd0 stays.*"), copy.notes()::toString);
		assertFalse(plan.isOutage());
	}

	@Test
	void aSecondResourceDemotesNothing() throws IOException {
		ChangePlan plan = plan(built(), SECOND.replace("start nfsserver",
				"start drbd more { start fs more_fs { mountpoint /srv/more  fstype ext4 } }\nstart nfsserver"));
		assertEquals(List.of(), step(plan, "Change the cluster's resources").changes().stream()
				.filter(change -> change.resource().matches("drbd-files|files_fs")).toList());
		assertFalse(plan.isOutage());
	}

	@Test
	void onlyThePathItselfIsTheConsent() throws IOException {
		RecordedCluster cluster = built();
		cluster.changes.skip(Set.of(Skip.STORAGE));
		cluster.editAll("skipped", "(?s)\\A.*", "storage\n");
		String design = RecordedCluster.TEXT.replace("mountpoint /srv/nfs",
				"device /dev/disk/by-label/new  mountpoint /srv/nfs");
		cluster.changes.leaveFiles(List.of("/srv"));
		assertLeavesFiles(plan(cluster, design));
		cluster.changes.leaveFiles(List.of("/srv/nfs/"));
		assertFalse(step(plan(cluster, design), "Change the cluster's resources").risk().gaps().isEmpty());
		cluster.changes.leaveFiles(List.of());
		cluster.reply(LOOK, 0, "below 0 0 4 900000 2048\nsame-device");
		assertEquals(List.of(), plan(cluster, design).obstacles());
	}

	@Test
	void aMountPointMovesOnlyWithThePathsOfItsServers() throws IOException {
		String moved = RecordedCluster.TEXT.replace("mountpoint /srv/nfs", "mountpoint /srv/new");
		assertThrows(Refusal.class, () -> plan(built(), moved));
		assertLeavesFiles(plan(built(), moved.replace("start drbd files", "shared-path /srv/nfs  start drbd files")));
		assertEquals(List.of(), plan(built(), RecordedCluster.TEXT.replace("/srv/nfs", "/srv/new")).obstacles());
	}

	@Test
	void aBuildTakesTheFilesFromTheNodeThatHasThem() throws IOException {
		RecordedCluster cluster = new RecordedCluster("blank", directory);
		cluster.reply(LOOK, 0, "below 1 1 2048 900000 2048");
		cluster.edit("node2", "storage", "\\A", "own-files /srv/nfs\n");
		assertEquals(List.of("node2"), step(plan(cluster, RecordedCluster.TEXT), "Put the first data").nodes());
		cluster.edit("node1", "storage", "\\A", "own-files /srv/nfs\n");
		assertLeavesFiles(plan(cluster, RecordedCluster.TEXT));
		cluster.reply(LOOK, 0, "below 1 1 2048 900000 2048\ndigest 0123");
		assertEquals(List.of(), plan(cluster, RecordedCluster.TEXT).obstacles());
	}

	@Test
	void aProcedureMovesTheFilesThereAndBack() {
		List<String> designs = Stream.of("ledger", "ledger-moved")
				.map(name -> Designs.root().resolve("testdata/machines/" + name + ".cluster").toString()).toList();
		for (int minor = 0; minor < 2; minor++) {
			String text = Cli.run("runbook", designs.get(minor), "--since", designs.get(1 - minor)).assertExit(0).out();
			assertTrue(text.matches("(?s).*check-move.*Stopped.*sh move /var/lib/mysql /dev/drbd" + minor
					+ ".*sh use .*--replace.*"), text);
		}
	}

	@Test
	void anExportMayChangeToADirectoryThatHasFiles() throws IOException {
		String design = RecordedCluster.TEXT.replace("/srv/nfs/export", "/srv/nfs/other");
		String files = "below 1 1 2048 900000 2048";
		String none = "below 0 0 4 900000 4";
		// The last has its files on a mount of its own, which covers an empty directory.
		for (List<String> answers : List.of(List.of(files, none), List.of(files, files), List.of(none, none),
				List.of(none + "\nmounted", none))) {
			RecordedCluster cluster = new RecordedCluster("built", directory);
			cluster.reply(LOOK + "/srv/nfs/export", 0, answers.getFirst());
			cluster.reply(LOOK + "/srv/nfs/other", 0, answers.getLast());
			assertEquals(answers.getFirst().equals(answers.getLast()) ? List.of() : List.of("/srv/nfs/export"),
					plan(cluster, design).obstacles().stream()
							.flatMap(obstacle -> AdvisedOption.LEAVE_FILES.valuesIn(obstacle).stream()).toList());
		}
	}

	@Test
	void aDatabaseInAnotherDirectoryLeavesItsFiles() throws IOException {
		String design = Designs.read("examples/postgresql.cluster");
		Path old = Files.writeString(directory.resolve("old.cluster"), design);
		Path next = Files.writeString(directory.resolve("new.cluster"),
				design.replace("pgdata /var/lib/postgresql/15/main", "pgdata /var/lib/postgresql/15/other"));
		String text = Cli.run("runbook", next.toString(), "--since", old.toString()).assertExit(0).out();
		assertTrue(text.replaceAll("[>\\s]+", " ").contains("has its data in /var/lib/postgresql/15/main"), text);
	}
}

package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mount that comes or goes within a running service. */
@StartsPrograms
class MountChangeTest {
	private static final String LOOK = "copy\" look ";
	private static final String INNER = """
			<primitive id="inner" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="inner-a">
			<nvpair id="inner-d" name="directory" value="%s"/></instance_attributes></primitive>""";
	private static final String WITH_VOLUME = RecordedCluster.TEXT.replace("start nfsserver",
			"start fs inner { device /dev/mapper/more  mountpoint /srv/nfs/export  fstype xfs }\nstart nfsserver")
			.replace("protect yes", "protect yes\ndisk mapper/more size 1GiB");

	@TempDir
	Path directory;
	private RecordedCluster cluster;

	@BeforeEach
	void start() {
		cluster = new RecordedCluster("built", directory);
	}

	private static String orders(String name) {
		return Designs.root().resolve("testdata/machines/" + name + ".cluster").toString();
	}

	private static void assertInOrder(String text, String... parts) {
		assertTrue(Pattern.compile(Stream.of(parts).map(Pattern::quote).collect(Collectors.joining(".*")),
				Pattern.DOTALL)
				.matcher(text).find(), text);
	}

	@Test
	void theProcedureCopiesWhileTheServiceIsStopped() {
		assertInOrder(Cli.run("runbook", orders("orders-wal"), "--since", orders("orders")).assertExit(0).out(),
				"copy-files.sh check", "Stopped", "copy-files.sh onto", "--replace", "--delete-parameter");
		assertInOrder(Cli.run("runbook", orders("orders"), "--since", orders("orders-wal")).assertExit(0).out(),
				"Stopped", "copy-files.sh back", "--replace", "--delete-parameter");
	}

	@Test
	void aNewClusterFillsNestedFileSystemsTogether() {
		String wal = "/var/lib/pgsql/data/pg_wal";
		assertInOrder(Cli.run("runbook", orders("orders-wal")).assertExit(0).out(), "initdb", "first " + wal,
				"umount " + wal, "umount /var/lib/pgsql ");
	}

	private ChangePlan plan(Design design, String below) throws IOException {
		cluster.reply(LOOK, 0, below);
		return cluster.plan(design).plan();
	}

	private static String titles(ChangePlan plan) {
		return plan.steps().stream().map(Step::title).toList().toString();
	}

	private ChangePlan addVolume(String below) throws IOException {
		cluster.editAll("storage", "\\A", "device /dev/mapper/more /dev/sdx 1073741824 -\n");
		return plan(SimulatedCluster.design(WITH_VOLUME), below);
	}

	private ChangePlan removeVolume(String point, String below) throws IOException {
		cluster.editAll("cib", "<primitive [^>]*type=\"nfsserver\"", INNER.formatted(point) + "$0");
		cluster.settle();
		cluster.editAll("monitor", "(?s)(<resource id=\")files_fs(\".*?</resource>)", "$0$1inner$2");
		return plan(RecordedCluster.DESIGN, below);
	}

	@ParameterizedTest
	@CsvSource({ "below 1 1 500 0 0, Copy the files at /srv/nfs/export", "below 0 0 4 0 0, Put the first data" })
	void aNewVolumeGetsTheFilesThatItWouldHide(String below, String title) throws IOException {
		assertInOrder(titles(addVolume(below)), title);
	}

	@ParameterizedTest
	@CsvSource({ "below 1 1 2000000 0 0, Make it larger", "below 1, has not told what is at" })
	void aNewVolumeThatMayNotHoldTheFilesIsRefused(String below, String reason) {
		assertRefused(() -> addVolume(below), reason);
	}

	@Test
	void whatTheCopyLosesIsNamedInThePlan() throws IOException {
		String loss = "/srv/nfs/export/share has a project ID.";
		assertTrue(addVolume("below 1 1 500 0 0\nloses " + loss).warnings().contains(loss));
	}

	@Test
	void aMountThatMayNotEndTheCheckGetsAWarning() throws IOException {
		cluster.editAll("cib", "<nvpair [^>]*name=\"directory\"[^>]*>",
				"$0<nvpair id=\"force\" name=\"force_unmount\" value=\"false\"/>");
		cluster.settle();
		assertInOrder(addVolume("below 1 1 500 0 0").warnings().toString(), "has force_unmount off");
	}

	@Test
	void aRemovalCopiesTheFilesBack() throws IOException {
		assertInOrder(titles(removeVolume("/srv/nfs/export", "below 1 1 9 500 400")), "off their volume");
	}

	@Test
	void soDoesOneAboveAnEmptyDirectory() throws IOException {
		assertInOrder(titles(removeVolume("/srv/nfs/export", "below 0 0 4 500 400")), "off their volume");
	}

	@ParameterizedTest
	@CsvSource({ "/srv/nfs/export, below 1 1 9 300 400, Make room",
			"/opt/data, below 1 1 9 500 400, start on the stale files" })
	void aRemovalUncoversNoStaleFiles(String point, String below, String reason) {
		assertRefused(() -> removeVolume(point, below), reason);
	}
}

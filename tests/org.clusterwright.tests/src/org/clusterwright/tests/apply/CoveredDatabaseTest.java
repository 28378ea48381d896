package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new service's mount does not cover the files of a database that does not wait for it. */
@StartsPrograms
class CoveredDatabaseTest {
	private static final String FILES = "below 1 1 2048 900000 2048";
	private static final String NO_FILES = "below 0 0 4 900000 2048";
	private static final String MOUNT = "start drbd more { start fs new_fs { mountpoint %s  fstype ext4 } }";

	@TempDir
	Path directory;

	private String liveRole = "Started";
	private String wantedRole = "Started";
	private String agent = "ocf:heartbeat:mysql";
	private List<String> warnings;

	/** The cluster has a database "old", and the design adds a mount. One below /srv/nfs joins that service. */
	private List<String> obstacles(String datadir, String point, String seen) throws IOException {
		boolean isInner = point.startsWith("/srv/nfs/");
		boolean isUnit = agent.startsWith("systemd:");
		String mount = MOUNT.formatted(point);
		String design = RecordedCluster.TEXT.replace("protect yes", """
				protect yes
				disk mapper/more size 1GiB { shared no }
				primitive old %s { %s meta target-role=%s }
				%s""".formatted(agent, isUnit ? "" : "params datadir=" + datadir, wantedRole,
				isInner ? "order files_fs then old" : "service new { " + mount + "}"))
				.replace("start nfsserver", isInner ? mount + "\nstart nfsserver" : "start nfsserver")
				.replaceFirst("resource files .*", "$0\nresource more on /dev/mapper/more { minor 1  port 7790 }");
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.editAll("storage", "\\A", "device /dev/mapper/more /dev/sdx 1073741824 -\n");
		String head = isUnit ? "class='systemd' type='postgresql'>" : """
				class='ocf' provider='heartbeat' type='mysql'><instance_attributes id='old-params'>
				<nvpair id='old-datadir' name='datadir' value='%s'/></instance_attributes>""".formatted(datadir);
		cluster.editAll("cib", "</resources>", """
				<primitive id='old' %s
				<meta_attributes id='old-meta'><nvpair id='old-role' name='target-role' value='%s'/></meta_attributes>
				</primitive></resources>""".formatted(head, liveRole).replace('\'', '"'));
		if (isInner) {
			cluster.editAll("cib", "</constraints>", "<rsc_order id=\"later\" first=\"files_fs\" then=\"old\"/>$0");
		}
		cluster.settle();
		if (liveRole.equals("Started")) {
			cluster.editAll("monitor", "</resources>", """
					<resource id="old" resource_agent="%s" role="Started" active="true" managed="true"
					nodes_running_on="1"><node name="node2.example.com" id="2"/></resource></resources>"""
					.formatted(agent));
		}
		cluster.reply("copy\" look ", 0, seen);
		// Most of these designs have a danger too. The guard is for the clusters that validation cannot judge.
		ChangePlan plan = cluster.planOrRefusal(SimulatedCluster.design(design), RecordedCluster.NEW_SECRETS).plan();
		warnings = plan.warnings();
		return plan.obstacles();
	}

	private static void assertRefused(String point, List<String> obstacles) {
		assertTrue(obstacles.toString().contains("hide the files of old at " + point), obstacles::toString);
	}

	@ParameterizedTest
	@CsvSource({ "/var/lib/mysql,/var/lib/mysql", "/srv/db/mysql,/srv/db", "/var/lib/mysql,/var/lib/mysql/shop" })
	void aMountAtAboveOrInItsDirectoryIsRefusedIfThatHasFiles(String datadir, String point) throws IOException {
		assertRefused(point, obstacles(datadir, point, FILES));
		assertEquals(List.of(), obstacles(datadir, point, NO_FILES));
	}

	@Test
	void waitingForTheOuterMountIsNotEnough() throws IOException {
		String datadir = "/srv/nfs/mysql";
		assertRefused(datadir, obstacles(datadir, datadir, FILES));
	}

	@Test
	void aDatabaseThatStaysStoppedGetsOnlyAWarning() throws IOException {
		String datadir = "/var/lib/mysql";
		wantedRole = "Stopped";
		assertRefused(datadir, obstacles(datadir, datadir, FILES));
		liveRole = "Stopped";
		assertEquals(List.of(), obstacles(datadir, datadir, FILES));
		assertTrue(warnings.toString().contains("may hide files of old"), warnings::toString);
		wantedRole = "Started";
		assertRefused(datadir, obstacles(datadir, datadir, FILES));
	}

	@Test
	void aGuessedDirectoryOnlyWarnsOfAMountInIt() throws IOException {
		agent = "systemd:postgresql";
		assertEquals(List.of(), obstacles("", "/var/lib/postgresql/backups", FILES));
		assertTrue(warnings.toString().contains("may hide files of old"), warnings::toString);
		assertRefused("/var/lib/postgresql", obstacles("", "/var/lib/postgresql", FILES));
	}

	@Test
	void theStandardDirectoryIsNoGuessUnlessItIsSeenToBeEmpty() throws IOException {
		agent = "systemd:postgresql";
		for (String path : List.of("postgresql/17", "postgresql/17/main", "postgresql/15/main/pg_wal", "pgsql/data",
				"pgsql/16/data")) {
			assertRefused("/var/lib/" + path, obstacles("", "/var/lib/" + path, FILES));
		}
		assertEquals(List.of(), obstacles("", "/var/lib/postgresql/17/main", NO_FILES));
		assertEquals(List.of(), obstacles("", "/var/lib/pgsql/16/backups", FILES));
	}

	@Test
	void aProcedureTakesADatabaseForRunningUnlessTheOldDesignDisablesIt() throws IOException {
		String design = RecordedCluster.TEXT.replace("protect yes", """
				protect yes
				disk sdd size 1GiB { shared yes }
				primitive old ocf:heartbeat:mysql { meta target-role=Stopped }""");
		Path next = Files.writeString(directory.resolve("new.cluster"), design.replace("protect yes",
				"protect yes service new { start fs db { device /dev/sdd  mountpoint /var/lib/mysql  fstype ext4 } }"));
		for (String role : List.of("Started", "Stopped")) {
			Path old = Files.writeString(directory.resolve("old.cluster"), design.replace("=Stopped", "=" + role));
			String text = Cli.run("runbook", next.toString(), "--since", old.toString()).assertExit(0).out();
			assertEquals(role.equals("Started"), text.contains("would hide the files of old"), text);
		}
	}

	@Test
	void aDatabaseInAnotherDirectoryIsInNobodysWay() throws IOException {
		assertEquals(List.of(), obstacles("/var/lib/mysql", "/var/lib/mysql2", FILES));
	}
}

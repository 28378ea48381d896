package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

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

	/** The cluster has a database "old", and the design adds a mount. One below /srv/nfs joins that service. */
	private List<String> obstacles(String datadir, String point, String seen) throws IOException {
		boolean isInner = point.startsWith("/srv/nfs/");
		String mount = MOUNT.formatted(point);
		String design = RecordedCluster.TEXT.replace("protect yes", """
				protect yes
				disk mapper/more size 1GiB { shared no }
				primitive old ocf:heartbeat:mysql { params datadir=%s meta target-role=%s }
				%s""".formatted(datadir, wantedRole, isInner ? "order files_fs then old" : "service new { " + mount + "}"))
				.replace("start nfsserver", isInner ? mount + "\nstart nfsserver" : "start nfsserver")
				.replaceFirst("resource files .*", "$0\nresource more on /dev/mapper/more { minor 1  port 7790 }");
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.editAll("storage", "\\A", "device /dev/mapper/more /dev/sdx 1073741824 -\n");
		cluster.editAll("cib", "</resources>", """
				<primitive id="old" class="ocf" provider="heartbeat" type="mysql">
				<instance_attributes id="old-params"><nvpair id="old-datadir" name="datadir" value="%s"/>
				</instance_attributes>
				<meta_attributes id="old-meta"><nvpair id="old-role" name="target-role" value="%s"/></meta_attributes>
				</primitive></resources>""".formatted(datadir, liveRole));
		if (isInner) {
			cluster.editAll("cib", "</constraints>", "<rsc_order id=\"later\" first=\"files_fs\" then=\"old\"/>$0");
		}
		cluster.settle();
		if (liveRole.equals("Started")) {
			cluster.editAll("monitor", "</resources>", """
					<resource id="old" resource_agent="ocf:heartbeat:mysql" role="Started" active="true" managed="true"
					nodes_running_on="1"><node name="node2.example.com" id="2"/></resource></resources>""");
		}
		cluster.reply("copy\" look ", 0, seen);
		return cluster.changes.plan(SimulatedCluster.design(design), RecordedCluster.NEW_SECRETS, 0).plan().obstacles();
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
	void aDatabaseThatStaysStoppedIsInNobodysWay() throws IOException {
		String datadir = "/var/lib/mysql";
		wantedRole = "Stopped";
		assertRefused(datadir, obstacles(datadir, datadir, FILES));
		liveRole = "Stopped";
		assertEquals(List.of(), obstacles(datadir, datadir, FILES));
		wantedRole = "Started";
		assertRefused(datadir, obstacles(datadir, datadir, FILES));
	}

	@Test
	void neitherIsOneInAnotherDirectory() throws IOException {
		assertEquals(List.of(), obstacles("/var/lib/mysql", "/var/lib/mysql2", FILES));
	}
}

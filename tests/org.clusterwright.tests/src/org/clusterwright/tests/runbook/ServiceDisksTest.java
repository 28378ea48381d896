package org.clusterwright.tests.runbook;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.runbook.ServiceData;
import org.clusterwright.core.runbook.ServiceDisk;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server needs on the node and on its service's file system before it can start. */
class ServiceDisksTest {
	private static final String REDIS = Designs.read("examples/custom.cluster");

	private static ServiceDisk disk(Books.Case book) {
		return ServiceData.disks(Manuals.site(book.cluster(), book.plan()), book.cluster().services().all().getFirst())
				.getFirst();
	}

	private static String cib(String design) {
		return Books.of("db", design).plan().trees().getFirst().file("/etc/pacemaker/cib.xml").orElseThrow().content()
				.text();
	}

	@Test
	void aPracticeClusterGetsTheRunbooksOwnCommands() {
		for (String example : List.of("postgresql", "mariadb", "apache", "custom")) {
			Books.Case book = Books.of(example, Designs.read("examples/" + example + ".cluster"));
			ServiceDisk disk = disk(book);
			assertEquals(List.of("postgresql", "mariadb").contains(example), disk.hasDatabase(), example);
			assertHas(book.runbook().markdown().replace("\n", " && "), String.join(" && ", disk.commands()));
			assertEquals(example.equals("custom"), disk.commands().toString().contains("--reference"), example);
		}
	}

	/** The agent's default is in /var/log/mysql, which Debian's MariaDB does not have. */
	@Test
	void theMysqlAgentLogsToADirectoryThatExists() {
		String design = Designs.read("examples/mariadb.cluster").replace("stack el9", "stack debian12");
		assertHas(cib(design.replace("start systemd mariadb", "start mysql db")),
				"name=\"log\" value=\"/var/log/mysqld.log\"");
		assertHas(cib(design.replace("start systemd mariadb", "start mysql db { log /srv/db.log }")),
				"name=\"log\" value=\"/srv/db.log\"");
	}

	/** Redis does not stop while it cannot save its data, and a failed stop gets the node fenced. */
	@Test
	void theFileSystemOfAnyOtherServerKeepsTheOwnerOfItsMountPoint() {
		assertHas(Books.of("redis", REDIS).runbook().markdown(),
				"(cd /var/lib/redis && mount -t ext4 /dev/drbd0 /var/lib/redis && chown --reference=. /var/lib/redis");
		String nfs = Books.of("nfs", Designs.read("examples/nfs.cluster")).runbook().markdown();
		assertFalse(nfs.contains("--reference"), nfs);
	}

	@Test
	@StartsPrograms
	void theModeComesFromTheDirectoryThatTheMountHides(@TempDir Path directory) throws IOException {
		Path point = Files.createDirectory(directory.resolve("redis"));
		Files.setPosixFilePermissions(point, PosixFilePermissions.fromString("rwxr-x---"));
		ServiceDisk disk = disk(Books.of("redis", REDIS.replace("/var/lib/redis", "\"" + point + "\"")));
		String mount = "mount() { mv \"$4\" \"$4.hidden\" && mkdir -m 755 \"$4\"; }; mountpoint() { :; }; ";
		Tool.run(directory, "sh", "-c", mount + String.join(" && ", disk.commands())).assertOk();
		assertEquals(List.of(true, "rwxr-x---"), List.of(Files.isDirectory(directory.resolve("redis.hidden")),
				PosixFilePermissions.toString(Files.getPosixFilePermissions(point))));
	}
}

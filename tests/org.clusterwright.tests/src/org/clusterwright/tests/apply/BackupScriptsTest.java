package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.apply.backup.ClusterBackup;
import org.clusterwright.apply.plan.RestoreSteps;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real tar carries files from one node to a newly installed one. */
@StartsPrograms
class BackupScriptsTest {
	private static final String SETTINGS = "largest=100000 state=/var/tmp designed=etc/web/own.conf\n";
	private static final String BACKUP = SETTINGS + DataLines.text(ClusterBackup.class, "backup.sh") + "\n";
	private static final String RESTORE = "set -e\n" + SETTINGS + DataLines.text(RestoreSteps.class, "restore.sh")
			+ "\n";

	@TempDir
	Path root;
	private PrivateNode old;
	private PrivateNode fresh;

	@BeforeEach
	void install() throws IOException {
		old = new PrivateNode(Files.createDirectory(root.resolve("old")), RecordedCluster.DESIGN);
		fresh = new PrivateNode(Files.createDirectory(root.resolve("fresh")), RecordedCluster.DESIGN);
		fresh.standIn("systemctl", "");
	}

	private void carry(String from, String to, String paths) throws IOException {
		String archive = old.run(BACKUP + "if_there " + from + " /etc/absent " + paths).assertOk().output();
		fresh.run(RESTORE + "archive=" + archive.replace("\n", "") + "\n" + to + " " + paths).assertOk();
	}

	@Test
	void aKeyStaysAsPrivateAsItsDirectoryKeptIt() throws IOException {
		old.run("mkdir -p /etc/tls/live '/etc/-a b'; chmod 700 /etc/tls; echo key > /etc/tls/key7\n"
				+ "chmod 644 /etc/tls/key7\n"
				+ "ln -s ../key7 /etc/tls/live/key; echo odd > '/etc/-a b/*'; echo not > '/etc/-a b/other'").assertOk();
		fresh.write("/etc/tls/live/key", "the export's\n");
		carry("show_files", "add_files", "/etc/tls/live/key '/etc/-a b/*'");
		assertEquals("700\nkey\nodd\nthe export's\n", fresh.run("stat -c %a /etc/tls; cat /etc/tls/live/* "
				+ "/etc/-a\\ b/* /var/tmp/before-restore.*/etc/tls/live/key").output());
	}

	@Test
	void aServersSettingsReplaceThePackagesButNotTheDesigns() throws IOException {
		old.write("/etc/web/own.conf", "an old password\n");
		old.write("/etc/web/sites/shop", "shop\n");
		old.run("mkdir /etc/web/on; ln -s ../sites/shop /etc/web/on").assertOk();
		fresh.write("/etc/web/own.conf", "as designed\n");
		fresh.write("/etc/web/on/default", "welcome\n");
		carry("show_settings", "replace_settings", "/etc/web");
		assertEquals("shop\n../sites/shop\nas designed\nwelcome\n", fresh.run("ls /etc/web/on; "
				+ "readlink /etc/web/on/shop; cat /etc/web/own.conf /var/tmp/before-restore.*/etc/web/on/default")
				.output());
	}

	@Test
	void whatIsTooLargeOrUnreadableFails() throws IOException {
		old.write("/etc/large/file", "x".repeat(200_000));
		Tool.Result large = old.run(BACKUP + "if_there show_files /etc/passwd /etc/large");
		assertNotEquals(0, large.exit());
		assertTrue(large.output().contains("the largest is /etc/large"), large.output());
		old.run("mkdir /etc/tls; ln -s gone /etc/tls/key").assertOk();
		assertNotEquals(0, old.run(BACKUP + "if_there show_files /etc/tls").exit());
		assertEquals("", old.run(BACKUP + "if_there show_files /etc/absent").assertOk().output());
	}

	@Test
	void anAccountMustGetItsOldId() throws IOException {
		old.write("/etc/passwd", "root:x:0:0::/root:/bin/sh\nshop:x:105:107:The shop:/var/lib/shop:/bin/false\n");
		old.write("/etc/group", "root:x:0:\nshop:x:107:\n");
		String calls = old.run(BACKUP + "users='root shop absent' show_accounts /var/tmp").assertOk().output();
		assertEquals("group shop 107\nuser shop 105 107 /var/lib/shop /bin/false\n", calls);

		fresh.write("/etc/group", "root:x:0:\n");
		fresh.write("/etc/passwd", "root:x:0:0::/root:/bin/sh\nother:x:105:0::/:/bin/false\n");
		Tool.Result taken = fresh.run("PATH=$PATH:/usr/sbin\n" + RESTORE + calls);
		assertFalse(taken.exit() == 0 || !taken.output().contains("user shop must have the ID 105"), taken.output());
		fresh.write("/etc/passwd", "root:x:0:0::/root:/bin/sh\n");
		assertEquals("uid=105(shop) gid=107(shop) groups=107(shop)\n",
				fresh.run("PATH=$PATH:/usr/sbin\n" + RESTORE + calls + calls + "id shop").assertOk().output());
	}
}

package org.clusterwright.tests.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes' login to a target with two portals, with a stand-in for iscsiadm and the kernel. */
@StartsPrograms
class IscsiLoginTest {
	private static final String RECORD = "var/lib/iscsi/nodes/iqn.2003-01.com.example:a/10.0.0.1,3260";
	private static final String ISCSIADM = """
			#!/bin/sh
			echo "$*" >> calls
			address=${6%:*} number=${6#10.0.0.} number=${number%:*}
			case "$7 $ADMITTED" in
			-o*) mkdir -p "var/lib/iscsi/nodes/$4" && : > "var/lib/iscsi/nodes/$4/$address,3260" ;;
			--login*"$number"*)
				session=sys/class/iscsi_session/session$number
				connection=sys/class/iscsi_connection/connection$number:0
				mkdir -p "$session" "$connection"
				echo "$4" > "$session/targetname"
				echo LOGGED_IN > "$session/state"
				echo "$address" > "$connection/persistent_address"
				echo 3260 > "$connection/persistent_port"
				: > disk ;;
			*) echo authorization failure; exit 24 ;;
			esac
			""";

	@TempDir
	Path folder;

	private void write(String name, String text) throws IOException {
		Files.createDirectories(folder.resolve(name).getParent());
		assertTrue(Files.writeString(folder.resolve(name), text).toFile().setExecutable(true));
	}

	@BeforeEach
	void makeNode() throws IOException {
		write("program.py", DataLines.text(IscsiFiles.class, "iscsi_login.py")
				.replaceAll("Path\\(\"/(etc|var|sys)", "Path(\"" + folder + "/$1")
				.replaceAll("(?m)^(\\w+_SECONDS) = .*", "$1 = 0").replace("is_block_device()", "exists()"));
		write("etc/iscsi/targets.d/san.conf", """
				node.name = iqn.2003-01.com.example:a
				portal = 10.0.0.1:3260
				portal = 10.0.0.2:3260
				disk = disk
				node.session.auth.password = open sesame
				""");
		write("bin/iscsiadm", ISCSIADM);
		write("bin/systemctl", "#!/bin/sh\n");
		write("bin/udevadm", "#!/bin/sh\n");
	}

	private Tool.Result run(String admitted, String words) {
		return Tool.run(folder, Map.of("PATH", folder.resolve("bin") + ":/usr/bin:/bin", "ADMITTED", admitted), "",
				("python3 -B program.py " + words).split(" "));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1 2 | connect         | 0 | ''
			1   | connect         | 1 | 10.0.0.2:3260: authorization failure
			1   | connect --disks | 0 | ''
			1   | connect --any   | 0 | ''
			''  | connect --any   | 1 | disk did not appear: 10.0.0.1:3260: authorization failure
			""")
	void aChangeNeedsEveryPortalAndABootOnlyOne(String admitted, String words, int exit, String said) {
		Tool.Result result = run(admitted, words);
		assertEquals(exit, result.exit(), result.output());
		assertTrue(said.isEmpty() ? result.output().isEmpty() : result.output().contains(said), result.output());
	}

	@Test
	void onlyRootSeesThePassword() throws IOException {
		run("1 2", "connect").assertOk();
		assertTrue(Files.readString(folder.resolve(RECORD)).contains("node.session.auth.password = open sesame\n"));
		assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(RECORD))));
		assertFalse(Files.readString(folder.resolve("calls")).contains("sesame"));
	}
}

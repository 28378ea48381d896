package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.StorageProcedureTest.GROWN;
import static org.clusterwright.tests.apply.StorageProcedureTest.NFS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.formats.setup.SoftwareSteps;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of storage steps: sfdisk on an image file, the others against stand-ins. */
@StartsPrograms
class StorageCommandsTest {
	private static final StoragePlan GROWING = StoragePlan.offline(NFS, GROWN);

	@TempDir
	Path directory;
	private StagedNode node;

	@BeforeEach
	void stage() {
		node = new StagedNode(directory, "node1.example.com").silent("udevadm", "sync");
	}

	private Tool.Result run(String script) {
		return node.run("set -e\nPATH=$PATH:/usr/sbin\n" + script, "");
	}

	@Test
	void theProbeReadsWhatDrbdmetaWrites() {
		Tool.require("drbdmeta");
		// Not every file system for temporary files has direct I/O.
		String probe = NodeStorage.FUNCTIONS.replace(" iflag=direct", "")
				+ DataLines.text(StorageSteps.class, "probe.sh");
		assertEquals("metadata r/0 new\nmetadata r/0 inconsistent\nmetadata r/0 consistent\nmetadata r/0 new\n"
				+ "metadata r/1 new\n", run(probe + """
				change() { drbdmeta --force - "$@" > /dev/null 2>&1; metadata r/0 image 1; }
				blockdev() { stat -c %s "$2"; }
				truncate -s 300M image
				change v08 image 1 create-md
				change v08 image 1 set-gi 10:0:0:0:0
				change v08 image 1 set-gi 10:0:0:0:1
				change v08 image 1 wipe-md
				change v09 image 1 create-md 1
				change v09 image 1 wipe-md
				change v09 image internal create-md 1
				metadata r/1 image internal
				""").output());
		assertEquals("expired mounted-old\n",
				run(probe + "touch -d 2001-01-01 mounted-old; touch mounted-new; expired_marks .").output());
	}

	@Test
	void packagesAreInstalledInTheLocaleOfTheLogin() {
		node.with("LC_ALL", "C").with("LANG", "").program("dnf", "locale charmap");
		for (List<String> commands : List.of(SoftwareSteps.updateUnattended(Distribution.EL9),
				List.of(PackageStep.functions(Distribution.EL9), "install_packages any"))) {
			assertEquals("UTF-8\n", run(String.join("\n", commands)).output());
		}
	}

	@Test
	void aPartitionGrowsOnAnEnlargedDiskAndKeepsItsIdentity() {
		Tool.require("sfdisk");
		node.program("drbdadm", "echo UpToDate/UpToDate").program("lsblk", "echo $STATE/disk").silent("partx")
				.program("blockdev", "echo 1610612736");
		run("truncate -s 1G disk; echo 'start=2048, size=2095071, name=data-1' | sfdisk -q --label gpt disk")
				.assertOk();
		String before = run("sfdisk -d disk | tail -n 1; truncate -s 2G disk").assertOk().output();
		for (int i = 0; i < 2; i++) {
			run(GROWING.scripts("Grow partition").get("node1")).assertOk();
			assertHas(run("sfdisk -d disk").assertOk().output(), before.replace("2095071", "3145728"),
					"last-lba: 4194270");
		}
		assertHas(run("sfdisk --verify disk").assertOk().output(), "No errors detected");
	}

	@Test
	void aPartitionDoesNotGrowOnceDrbdHasLostItsPeer() {
		node.program("drbdadm", "echo UpToDate/DUnknown").silent("sfdisk", "partx", "lsblk");
		Tool.Result result = run(GROWING.scripts("Grow partition").get("node1"));
		assertEquals(1, result.exit());
		assertEquals("", node.calls());
	}

	private Tool.Result adjust(String calls) {
		node.program("drbdadm", "if [ $1 = -d ]; then [ -e $STATE/adjusted ] || printf '" + calls
				+ "'; else note drbdadm \"$@\"; : > $STATE/adjusted; fi");
		return run(GROWING.scripts("Adjust").get("node1"));
	}

	@Test
	void optionsAreAdjusted() {
		adjust("drbdsetup-84 disk-options 0 --set-defaults\\n").assertOk();
		assertEquals("drbdadm [adjust] [files]\n", node.calls());
	}

	@Test
	void nothingIsAdjustedIfThatWouldConnect() {
		Tool.Result result = adjust("drbdsetup-84 disk-options 0\\ndrbdsetup-84 connect files --shared-secret=s3\\n");
		assertEquals(1, result.exit());
		assertEquals("", node.calls());
		assertFalse(result.output().contains("s3"), result.output());
	}

	private Tool.Result fill() {
		node.silent("drbdadm", "mount", "umount").program("findmnt", "exit 1");
		String script = StoragePlan.build(NFS, _ -> "disk /dev/sda 1073741824 512 free - - -\nend")
				.scripts("Put the first data").get("node1");
		// CopyFilesTest runs that step, with real mounts.
		run("mkdir -p steps; : > steps/" + CopyFilesStep.NAME);
		return run(script.replace("/srv/nfs", "nfs").replace(Scripts.STATE, "state"));
	}

	@Test
	void firstDataGoesOnlyOntoAnEmptyFileSystem() throws IOException {
		Files.createDirectories(directory.resolve("nfs/lost+found"));
		fill().assertOk();
		Files.delete(directory.resolve("nfs/export"));
		fill().assertOk();
		assertFalse(Files.exists(directory.resolve("nfs/export")));
		assertTrue(node.calls().endsWith("drbdadm [secondary] [files]\n"), node.calls());
	}

	@Test
	void incompleteFirstDataIsNeverHandedOver() {
		node.program("ln", "exit 1");
		assertEquals(1, fill().exit());
		node.silent("ln");
		assertHas(fill().output(), "an interrupted run has left incomplete data");
		run("rmdir nfs/*").assertOk();
		fill().assertOk();
	}

	@Test
	void whatAPersonHasRestoredAfterAFailureStaysInPlace() {
		node.program("ln", "exit 1");
		assertEquals(1, fill().exit());
		node.silent("ln");
		run("mkdir -p nfs/export; echo restored > nfs/export/file").assertOk();
		assertHas(fill().output(), "If you have completed the data since, remove");
		run("rm state/filling*").assertOk();
		fill().assertOk();
		assertEquals("restored\n", run("cat nfs/export/file").output());
	}

	@Test
	void sshdIsUpgradedIfAPackageHasBrokenIt() {
		node.program("dnf", "echo \"$@\"").program("sshd", "echo OpenSSL version mismatch. >&2; exit 255");
		assertHas(run(PackageStep.functions(Distribution.EL9) + "install_packages any").output(),
				"upgrade openssh-server");
	}

	@Test
	void aDeviceFileWithoutItsDeviceIsAbsent() {
		Assumptions.assumeTrue(run("test -d /sys/dev/block && mknod drbd9999 b 147 9999").exit() == 0, "needs root");
		assertEquals("", run(DataLines.text(StorageSteps.class, "probe.sh") + "device drbd9999; disk drbd9999")
				.output());
	}
}

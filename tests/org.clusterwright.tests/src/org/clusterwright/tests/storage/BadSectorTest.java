package org.clusterwright.tests.storage;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One bad sector makes the real blkid overlook a file system. Such a disk must not pass for blank. */
@StartsPrograms
class BadSectorTest {
	/** It ends within a MiB. */
	private static final int BYTES = (32 << 20) + 65536;

	@TempDir
	Path directory;

	@BeforeEach
	void makeImage() {
		List.of("blkid", "losetup", "mkfs.ext4", "python3").forEach(Tool::require);
		assumeTrue(Files.isWritable(Path.of("/dev/loop-control")) && Files.isWritable(Path.of("/dev/fuse"))
				&& Tool.run(directory, "unshare", "--mount", "true").exit() == 0, "needs root, loop devices and FUSE");
		Tool.run(directory, "truncate", "-s", String.valueOf(BYTES), "image").assertOk();
	}

	/** What the survey says of the disk, and then what a step's check says. */
	private String ask(int badOffset) throws IOException {
		String step = StorageGoldenTest.file(Designs.tutorial(),
				"an-node01/.clusterwright/steps/" + Procedure.DRBD_METADATA);
		Files.writeString(directory.resolve("step.sh"),
				step.substring(0, step.indexOf("\nhosts=")) + "\nmust_be_blank \"$disk\"; say accepted\n");
		Files.writeString(directory.resolve("survey.sh"), NodeStorage.FUNCTIONS
				+ DataLines.text(StorageSteps.class, "probe.sh") + """
				device "$disk"
				drbdadm() {
					case $1 in sh-resources) echo r ;; sh-ll-dev) echo "$disk" ;; *) echo - - - none 0 ;; esac
				}
				backing_disks
				""");
		return Tool.run(directory, "unshare", "--mount", "python3",
				Tool.ownOracle("bad-sector.py").toAbsolutePath().toString(), "image", String.valueOf(badOffset),
				"sh survey.sh; sh step.sh").output().replaceAll("/dev/loop\\d+", "DISK");
	}

	@ParameterizedTest
	@ValueSource(ints = { 1024, BYTES - 512 })
	void aFileSystemWithABadSectorIsNotBlank(int offset) throws IOException {
		Tool.run(directory, "mkfs.ext4", "-q", "image").assertOk();
		String output = ask(offset);
		assertHas(output, BYTES + " unknown\n", "r 0 DISK unreadable", "DISK cannot be read");
		assertFalse(output.contains("accepted"), output);
	}

	@Test
	void aHealthyDiskWithoutDataIsBlank() throws IOException {
		assertEquals("device DISK DISK " + BYTES + " -\nr 0 DISK - \naccepted\n", ask(BYTES));
	}
}

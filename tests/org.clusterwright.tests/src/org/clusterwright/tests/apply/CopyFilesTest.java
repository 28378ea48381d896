package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that copies a service's files, on real file systems. */
@StartsPrograms
class CopyFilesTest {
	@ParameterizedTest
	@ValueSource(strings = { "whole", "killed", "damaged", "too-large", "in-use", "both-hold-files", "back",
			"database", "container", "inodes", "mount-inside", "immutable", "empty", "moved-by-hand", "abandoned",
			"written-since", "there-and-back", "unreadable", "bad-sector", "deleted-since", "no-room-for-both",
			"room-for-changes", "again-without-room", "slow", "canceled", "stays-busy", "planted-link", "project",
			"format-1", "second-rollback", "hangs-beside-a-writer", "written-while-half-placed" })
	void noFileIsLostOrHidden(String trial, @TempDir Path directory) throws IOException {
		requireLoopDevices(directory);
		if (trial.equals("project")) {
			Tool.require("mkfs.xfs");
			assumeTrue(Files.readString(Path.of("/proc/filesystems")).contains("xfs"), "needs a kernel with XFS");
		}
		Files.writeString(directory.resolve("copy"), CopyFilesStep.standalone());
		// The script reads the open files of every process that it sees, so it is not shown those of other tests.
		Tool.run(directory, "unshare", "--pid", "--fork", "--mount-proc", "sh",
				Tool.ownOracle("copy-files-cases.sh").toString(), trial).assertOk();
	}

	/** A sample of the trials; releng/bench/copy-faults runs all. */
	@Test
	void theWrittenWayBackWorksAfterAFault(@TempDir Path directory) throws IOException {
		requireLoopDevices(directory);
		Tool.require("crm_simulate");
		for (String name : List.of("ledger.cluster", "ledger-moved.cluster")) {
			Files.writeString(directory.resolve(name), Files.readString(Designs.root().resolve("testdata/machines")
					.resolve(name)).replace("password secret bmc", "password x"));
		}
		Cli.run("export", directory + "/ledger-moved.cluster", "--since", directory + "/ledger.cluster", "--node",
				"node1", "--format", "dir", "-o", directory + "/site").assertExit(0);
		Tool.run(directory, "unshare", "--mount", "--uts", "python3", Tool.ownOracle("copy_faults.py").toString(),
				"site/node1", "1").assertOk();
	}

	private static void requireLoopDevices(Path directory) throws IOException {
		Tool.require("mkfs.ext4");
		assumeTrue(Tool.run(directory, "unshare", "--mount", "losetup", "--find").exit() == 0, "needs a loop device");
	}
}

package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.formats.setup.CopyDiskStep;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that copies a guest's disk or a LUN, on real block devices. */
@StartsPrograms
class CopyDiskTest {
	@ParameterizedTest
	@ValueSource(strings = { "there-and-back", "other-data", "used-since", "killed", "damaged", "written-since",
			"unreadable", "too-small", "partitioned", "in-use", "resumed", "by-hand" })
	void noDataIsLost(String trial, @TempDir Path directory) throws IOException {
		Tool.require("sfdisk");
		assumeTrue(Tool.run(directory, "unshare", "--mount", "losetup", "--find").exit() == 0, "needs a loop device");
		Files.writeString(directory.resolve("copy"), CopyDiskStep.standalone());
		// The script reads the open files of every process that it sees, so it is not shown those of other tests.
		Tool.run(directory, "unshare", "--pid", "--fork", "--mount-proc", "sh",
				Tool.ownOracle("copy-disk-cases.sh").toString(), trial).assertOk();
	}
}

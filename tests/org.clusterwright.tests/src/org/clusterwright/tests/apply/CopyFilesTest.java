package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that copies a service's files, on real file systems. */
@StartsPrograms
class CopyFilesTest {
	@ParameterizedTest
	@ValueSource(strings = { "whole", "killed", "damaged", "too-large", "in-use", "both-hold-files", "back",
			"database", "container", "inodes", "mount-inside", "immutable", "empty", "moved-by-hand", "abandoned",
			"written-since", "there-and-back" })
	void noFileIsLostOrHidden(String trial, @TempDir Path directory) throws IOException {
		Tool.require("mkfs.ext4");
		assumeTrue(Tool.run(directory, "unshare", "--mount", "losetup", "--find").exit() == 0, "needs a loop device");
		Files.writeString(directory.resolve("copy"), CopyFilesStep.standalone());
		Tool.run(directory, "unshare", "--mount", "sh", Tool.ownOracle("copy-files-cases.sh").toString(), trial)
				.assertOk();
	}
}

package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workspace that a release left opens as it was left. */
class ReleasedWorkspaceTest {
	/** What the release showed when it was closed, after the script "leave" of {@link ProductScript}. */
	private static final Map<String, String> LEFT = Map.of(
			"editors", "an-clusterA.cluster",
			"page", "org.clusterwright.ui.page.fencing",
			"shown", "FileRef[node=an-node02, path=/etc/sysconfig/network-scripts/ifcfg-vbr0]",
			"share", "30",
			"caret", "Point {300, 4}",
			"folded", "5032 ",
			"wrap", "true",
			"welcome", "false");

	@TempDir
	Path top;
	private Path directory;

	private void unpackWorkspace(String release, String projectName) throws IOException, InterruptedException {
		directory = Files.createDirectory(top.resolve("release-" + release));
		Path archive = Path.of("../../testdata/released", release, "workspace.tar.gz").toRealPath();
		ProcessBuilder tar = new ProcessBuilder("tar", "--no-same-owner", "-xzf", archive.toString());
		assertEquals(0, tar.directory(directory.toFile()).redirectError(Redirect.INHERIT).start().waitFor());
		Path project = directory.resolve("workspace/" + projectName + "/.project");
		Files.writeString(project, Files.readString(project).replace("@DIRECTORY@", directory.toString()));
	}

	@Test
	void editorAndLayoutComeBackAndTheDesignCanBeSaved() throws IOException, InterruptedException {
		unpackWorkspace("", "home");
		assertComesBack(false);
	}

	@Test
	void soTheyDoFromLaterReleases() throws IOException, InterruptedException {
		List<String> releases = new ArrayList<>(
				Sweep.sample(List.of("33ea0c2b", "c6a8d753", "47131e58", "b2178f8e"), 0));
		// Most users come from the last one.
		releases.add("8c23595f");
		for (String release : releases) {
			unpackWorkspace(release, "left");
			assertComesBack(true);
		}
	}

	private void assertComesBack(boolean hasOutline) throws IOException, InterruptedException {
		Path design = directory.resolve("an-clusterA.cluster");
		String text = Files.readString(design);
		Map<String, String> found;
		try (ProductProcess product = ProductProcess.start(directory, "return")) {
			found = product.end();
		}
		assertFalse(found.containsKey("failure"), found::toString);
		LEFT.forEach((key, value) -> assertEquals(value, found.get(key), directory.getFileName() + ": " + key));
		assertEquals(String.valueOf(hasOutline), found.get("outline"));
		assertEquals("// more\n" + text, Files.readString(design));
	}
}

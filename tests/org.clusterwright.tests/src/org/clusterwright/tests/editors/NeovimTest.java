package org.clusterwright.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.FlatJava;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Neovim, headless, with the set-up of docs/design/editors.md and the server in a process of its own. */
@StartsPrograms
class NeovimTest {
	@TempDir
	Path home;

	@Test
	void getsColorsAProblemACompletionAndARename() throws IOException {
		Tool.require("nvim");
		String setUp = Designs.read("docs/design/editors.md").split("```lua\n")[1].split("```")[0];
		Files.writeString(Files.createDirectories(home.resolve("nvim")).resolve("init.lua"),
				setUp.replace("/usr/share/clusterwright", Designs.root().toString()));
		String java = FlatJava.command(List.of(), "org.clusterwright.cli.Main").stream().map(ShellQuote::single)
				.collect(Collectors.joining(" "));
		Files.setPosixFilePermissions(
				Files.writeString(home.resolve("clusterwright"), "#!/bin/sh\nexec " + java + " \"$@\"\n"),
				PosixFilePermissions.fromString("rwx------"));
		String text = "\uFEFF" + Designs.read("examples/nfs.cluster").replace("\n", "\r\n").replace("service files in",
				"/* \uD83D\uDE00 */ service files in");
		Path design = Files.writeString(home.resolve("a design.cluster"),
				text.replace("files in prefer_node1", "files in pre"));
		Map<String, String> environment = Map.of("PATH", home + ":" + System.getenv("PATH"), "LC_ALL", "C.UTF-8",
				"XDG_CONFIG_HOME", home.toString(), "XDG_CACHE_HOME", home.toString(), "XDG_DATA_HOME", home.toString(),
				"XDG_STATE_HOME", home.toString());

		Tool.Result run = Tool.run(home, environment, "",
				"sh", "-c", "exec nvim \"$@\" 2> messages", "nvim", "--headless",
				"-n", "-S", Designs.root().resolve("testdata/editors/neovim.lua").toString(), design.toString());

		assertEquals(List.of("color ^cluster clusterwrightKeyword", "color wait-for-all clusterwrightParameter",
				"color 192.168.10.0/24 clusterwrightNumber", "color rw,sync clusterwrightString",
				"color File server clusterwrightComment", "color /srv/\\zsnfs ",
				"color fence-\\zsdevice clusterwrightKeyword", "color prefer_\\zsnode1 ",
				"problem unresolved-reference pre", "completed", "renaming prefer_node1"),
				run.assertOk().output().lines().toList(), Files.readString(home.resolve("messages")));
		assertEquals(text.replace("prefer_node1", "first"), Files.readString(design));
	}
}

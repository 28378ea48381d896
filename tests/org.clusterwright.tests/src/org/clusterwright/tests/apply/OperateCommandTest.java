package org.clusterwright.tests.apply;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.cli.Main;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operate decides before it connects. With --practice and no practice cluster, nothing could be reached. */
class OperateCommandTest {
	@TempDir
	private Path home;

	private Cli run(String command, String file, String... words) throws IOException {
		Path design = Files.writeString(home.resolve(file), Designs.read("examples/nfs.cluster"));
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		int exit = Main.run(Stream.concat(Stream.of(command, design.toString(), "--practice"), Stream.of(words))
				.toArray(String[]::new), InputStream.nullInputStream(), out, out, Map.of("HOME", home.toString()));
		return new Cli(exit, out.toString(StandardCharsets.UTF_8), "");
	}

	@Test
	void readOnlyHoldsForEveryCopyOfTheDesign() throws IOException {
		run("operate", "a.cluster", "read-only", "on").assertExit(0);
		String lift = "operate " + home.resolve("b.cluster") + " read-only off --practice";
		run("operate", "b.cluster", "standby", "node1", "--yes").assertExit(1).assertSays(lift);
		run("apply", "b.cluster", "--yes").assertExit(1).assertSays(lift);
		run("rollback", "b.cluster", "--yes").assertExit(1).assertSays(lift);
		run("operate", "b.cluster", "read-only", "off").assertExit(0).assertSays("is not read-only");
	}

	@Test
	void aSlipIsAUsageError() throws IOException {
		run("operate", "a.cluster", "stanby", "node1").assertExit(2).assertSays("unknown action stanby");
		run("operate", "a.cluster", "maintenance").assertExit(2).assertSays("takes on or off");
		run("operate", "a.cluster", "maintenance", "on", "").assertExit(2).assertSays("needs the name");
		run("operate", "a.cluster", "disable", "a", "b").assertExit(2).assertSays("unexpected b");
		run("operate", "a.cluster", "move", "files", "--discard", "node1").assertExit(2).assertSays("only for");
		run("operate", "a.cluster", "stop", "").assertExit(2).assertSays("needs the name of a node");
		run("operate", "a.cluster", "reboot").assertExit(2).assertSays("needs the name of a node");
		run("operate", "a.cluster", "update", "--command", " ").assertExit(2).assertSays("must not be empty");
		run("apply", "a.cluster", "--without", "node1,").assertExit(2).assertSays("separated by commas");
	}
}

package org.clusterwright.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.remote.ReplayedNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands, options, exit codes and JSON fields of the releases keep working. */
@StartsPrograms
class ReleasedCommandsTest {
	private static final String UNKNOWN = "--no-such-option";

	/** A command line with the exit code and the JSON fields that it had in the release. */
	record RecordedRun(int exit, String line, List<String> fields) {
		@Override
		public String toString() {
			return line;
		}
	}

	@TempDir
	Path directory;

	static List<String> commands() throws IOException {
		return Stream.of(Released.lines("options.txt"), Released.lines("14ae6c67/options.txt"),
				Released.lines("33ea0c2b/options.txt"), Released.lines("c6a8d753/options.txt"),
				Released.lines("47131e58/options.txt"), Released.lines("b2178f8e/options.txt"),
				Released.lines("8c23595f/options.txt"))
				.flatMap(List::stream).distinct().toList();
	}

	static List<RecordedRun> runs() throws IOException {
		List<RecordedRun> runs = new ArrayList<>();
		for (String line : Released.lines("runs.txt")) {
			if (line.startsWith("\t")) {
				runs.getLast().fields().add(line.strip());
			} else {
				String[] parts = line.split(" ", 2);
				runs.add(new RecordedRun(Integer.parseInt(parts[0]), parts[1], new ArrayList<>()));
			}
		}
		return runs;
	}

	/** Options are read from left to right, so a complaint about the last one shows that the others are accepted. */
	@ParameterizedTest
	@MethodSource("commands")
	void commandAcceptsItsOptions(String line) {
		List<String> words = List.of(line.split(" "));
		String command = words.getFirst();
		Released.run(directory, "help " + command).assertExit(0);
		Released.run(directory, command + " --help").assertExit(0);
		Released.run(directory, command + " -h").assertExit(0);
		for (String option : words.subList(1, words.size())) {
			// The value is a stack's name, because only --stack checks its value this early.
			String written = option.replace("=", " el9");
			String complaint = Released.run(directory, command + " " + written + " " + UNKNOWN).assertExit(2).err();
			assertTrue(complaint.contains("unknown option " + UNKNOWN), option + ": " + complaint);
			if (option.endsWith("=")) {
				complaint = Released.run(directory, command + " " + option.replace("=", "")).assertExit(2).err();
				assertTrue(complaint.contains("needs a value"), option + ": " + complaint);
			}
		}
	}

	@ParameterizedTest
	@MethodSource("runs")
	void exitCodeAndJsonFieldsAreKept(RecordedRun recorded) throws IOException {
		Released.copyDesigns(directory);
		Released.unpack(Released.file("output.tar.gz"), directory);
		Files.copy(Released.file("node.log"), directory.resolve("node.log"));
		if (recorded.line().startsWith("import ./output")) {
			giveImportSomethingToNote();
		}
		Released.Run run = Released.run(directory, recorded.line()).assertExit(recorded.exit());
		assertEquals(recorded.line().contains("--json"), !recorded.fields().isEmpty(), "fields are recorded");
		if (!recorded.fields().isEmpty()) {
			JsonFields.assertHas(recorded.fields(), run.out());
		}
	}

	/** The release could not express one of its own firewall rules. Now it can, and a note's fields need a note. */
	private void giveImportSomethingToNote() throws IOException {
		for (String node : List.of("node1", "node2")) {
			Files.writeString(directory.resolve("output/" + node + "/etc/nftables.conf"),
					"include \"/etc/nftables.d/*.nft\"\n", StandardOpenOption.APPEND);
		}
	}

	@Test
	void commandsForRunningNodesKeepExitCodesAndJsonFields() throws Exception {
		Files.writeString(directory.resolve("d.cluster"), Designs.tutorial());
		String status = "status -F ./config ./d.cluster --json";
		String ssh = "ssh -F ./config ./d.cluster an-node01 exit 7";
		try (ReplayedNode one = ReplayedNode.start(directory, "an-node01")) {
			try (ReplayedNode two = ReplayedNode.start(directory, "an-node02")) {
				ReplayedNode.config(directory, Map.of("an-node01", one, "an-node02", two));
				Released.run(directory, status).assertExit(0);
				Released.run(directory, ssh).assertExit(7);
			}
			one.says("2-fencing");
			String json = Released.run(directory, status).assertExit(1).out();
			JsonFields.assertHas(Released.lines("status-fields.txt"), json);
		}
		Released.run(directory, status).assertExit(2);
		Released.run(directory, ssh).assertExit(255);
	}
}

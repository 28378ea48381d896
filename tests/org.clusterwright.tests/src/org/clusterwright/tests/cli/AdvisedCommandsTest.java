package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that refusals advise, and those in the manual's table, can be typed as they stand. */
class AdvisedCommandsTest {
	@TempDir
	Path home;

	/** The words are checked before the design is read. */
	private void assertParses(List<String> words) {
		String file = home.resolve(words.getFirst() + ".cluster").toString();
		CommandLine run = CommandLine.with(Map.of("HOME", home.toString()), "", words.stream()
				.map(word -> word.matches("FILE|ssh://.*") ? file : word).toArray(String[]::new));
		assertTrue(run.exit() == 0 || run.err().contains(file) && !run.err().contains("clusterwright help"),
				words + ": " + run.err());
	}

	@Test
	void everyRefusalNamesWholeCommands() throws IOException {
		Set<AdvisedCommand> commands = new HashSet<>();
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata/states/guards"))) {
			for (Path file : files.toList()) {
				String text = Files.readString(file);
				commands.addAll(AdvisedCommand.in(text));
				assertEquals(List.of(), AdvisedCommand.replaced(text, _ -> "").lines()
						.filter(line -> line.matches(".*clusterwright (operate|status|logs|apply).*")).toList());
			}
		}
		assertTrue(commands.size() > 15, commands.toString());
		for (AdvisedCommand command : commands) {
			assertParses(Stream.concat(Stream.of(command.verb(), "FILE"), command.words().stream()).toList());
			assertTrue(command.words().stream().noneMatch(word -> word.matches("[A-Z]+|null")), command.line());
		}
	}

	@Test
	void theTableForUsersOfPcsHasRealCommands() {
		List<String> commands = Pattern.compile("`clusterwright ([^`]+)`")
				.matcher(Designs.read("docs/start/pcs-and-crm.md")).results().map(found -> found.group(1)).toList();
		assertTrue(commands.size() >= 25, commands.toString());
		commands.forEach(command -> assertParses(List.of(command.split(" "))));
	}
}

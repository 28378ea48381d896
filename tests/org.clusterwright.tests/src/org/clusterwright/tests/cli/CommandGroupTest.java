package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** The help lists the commands by task. */
class CommandGroupTest {
	private static final Pattern GROUP = Pattern.compile("(?m)^\n([A-Z].*):\n((?:  [a-z-]+ +\\S.*\n)+)");

	@Test
	void everyCommandIsInExactlyOneGroup() {
		List<String> grouped = new ArrayList<>();
		Matcher group = GROUP.matcher(CommandLine.run("help").out());
		while (group.find()) {
			assertFalse(group.group(1).startsWith("Other"), "add these to a CommandGroup:\n" + group.group(2));
			group.group(2).lines().forEach(row -> grouped.add(row.strip().split(" ")[0]));
		}
		assertEquals(allCommands(), grouped.stream().sorted().toList());
	}

	/** Reads the complaint about an unknown command, as releng/cli/commands does. */
	private static List<String> allCommands() {
		String complaint = CommandLine.run("no-such-command").err();
		Matcher names = Pattern.compile("; the commands are (.*) \\(see ").matcher(complaint);
		assertTrue(names.find(), complaint);
		return Stream.of(names.group(1).split(", ")).sorted().toList();
	}
}

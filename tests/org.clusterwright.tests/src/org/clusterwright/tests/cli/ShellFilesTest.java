package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The completion scripts in their shells, and the man page in groff. */
class ShellFilesTest {
	@TempDir
	Path directory;

	private static List<String> commands() {
		return all("(?m)^  ([a-z-]+) ", CommandLine.run("help").out());
	}

	private static List<String> all(String pattern, String text) {
		return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
	}

	private static String sorted(String words) {
		return Stream.of(words.strip().split(" +")).sorted().distinct().collect(Collectors.joining(" "));
	}

	/** What is typed, and what is offered. */
	private static Map<String, String> cases() {
		Map<String, String> cases = new LinkedHashMap<>();
		cases.put("vali", "validate");
		cases.put("help ", String.join(" ", commands()));
		cases.put("validate --s", "--sarif --stack");
		cases.put("validate --apart my.cluster m", "my.cluster more");
		cases.put("validate --stack ", String.join(" ", StackName.all()));
		cases.put("diagram my.cluster --da", "--dark");
		cases.put("diagram --kind=s", "storage");
		cases.put("generate my.cluster -o m", "more");
		cases.put("generate my.cluster --node ", "");
		cases.put("prove --junit m", "my.cluster my.txt more");
		cases.put("new -o x postg", "postgresql");
		cases.put("practice --stack=el9 my.cluster ", "up status crash unplug cut fail heal wait down");
		cases.put("operate my.cluster maintenance of", "off");
		cases.put("operate --user root my.cluster uns", "unstandby");
		cases.put("explain syntax two-node-vot", "two-node-votes");
		cases.put("completion ", "bash zsh fish");
		return cases;
	}

	@ParameterizedTest
	@ValueSource(strings = { "bash", "zsh", "fish" })
	@StartsPrograms
	void theShellCompletes(String shell) throws IOException {
		Tool.require(shell);
		Path script = Files.writeString(directory.resolve("_clusterwright"),
				CommandLine.run("completion", shell).out());
		Path work = Files.createDirectories(directory.resolve("work/more")).getParent();
		Files.createFile(work.resolve("my.cluster"));
		Files.createFile(work.resolve("my.txt"));
		List<String> command = new ArrayList<>(shell.equals("fish") ? List.of(shell, "--no-config") : List.of(shell));
		command.addAll(List.of(Designs.root().resolve("testdata/editors/complete." + shell) + "", script + ""));
		cases().keySet().forEach(line -> command.add("clusterwright " + line));
		String output = Tool.run(work, Map.of("HOME", directory.toString(), "TERM", "dumb"), "",
				command.toArray(String[]::new)).assertOk().output();
		assertEquals(cases().values().stream().map(ShellFilesTest::sorted).toList(),
				output.lines().map(ShellFilesTest::sorted).toList(), output);
	}

	@Test
	void everyOptionInTheHelpIsOffered() {
		String script = CommandLine.run("completion", "bash").out();
		for (String command : commands()) {
			String help = CommandLine.run("help", command).out();
			List<String> offered = List.of(all(" " + command + "\\)\n +options='(.*)'", script).getFirst().split(" "));
			assertTrue(offered.containsAll(all("(?m)(?:^  |^ {6}|\\[)(--?[\\w-]+)", help)), command + offered);
		}
		assertEquals(2, CommandLine.run("completion", "csh").exit());
	}

	@Test
	@StartsPrograms
	void theManPageHasAllOfTheHelp() {
		Tool.require("groff");
		String source = CommandLine.run("man").out();
		assertEquals("", Tool.run(directory, Map.of(), source, "groff", "-man", "-Tutf8", "-ww", "-z").output());
		String page = Tool.run(directory, Map.of(), source, "groff", "-man", "-Tutf8", "-P-cbou").assertOk().output()
				.replaceAll("\\s", "");
		for (String command : commands()) {
			String[] help = CommandLine.run("help", command).out().split("\n\n", 3);
			assertTrue(page.contains((help[0].replace("usage:", "") + help[2]).replaceAll("\\s", "")), command);
		}
	}
}

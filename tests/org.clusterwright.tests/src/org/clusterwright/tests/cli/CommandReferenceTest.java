package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.cli.Main;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Pages;
import org.junit.jupiter.api.Test;

/**
 * docs/reference/commands.md is the output of "help", set into testdata/docs/commands.md. The flags and JSON fields
 * on the page are compared with those in the source.
 */
class CommandReferenceTest {
	private static final Pattern COMMAND_OR_GROUP = Pattern.compile("(?m)^(?:  ([a-z-]+) +(.*)|([A-Z].*):)$");
	private static final Pattern FLAG = Pattern.compile("\"(--[a-z][a-z0-9-]*|-[a-zA-Z])\"");
	private static final Pattern FIELD = Pattern.compile(
			"(?:(?<!Platform\\(\\)|daemon\\(\\))\\.name|addProperty|(?:json|to|root|object)\\.add|texts|seconds|print)"
					+ "\\((?:json, )?\"(\\w+)\"");
	private static final Set<String> OF_CRM_MON = Set.of("--inactive", "--one-shot");
	/** ReleasedChainsTest and the tests of these commands check their fields. */
	private static final Set<String> OF_CHANGES = Set.of("cli/ApplyDialog", "cli/DriftCommand", "cli/HistoryCommand",
			"cli/OperateCommand", "cli/OperatePrinter", "cli/RollbackCommand", "cli/ChangeSession",
			"cli/ApplyCommand",
			"cli/SupportCommand");
	/** For each heading of the JSON section, the classes that write its fields. */
	private static final Map<String, List<String>> WRITERS = Map.ofEntries(
			Map.entry("The common object", List.of("cli/FindingReport")),
			Map.entry("JSON of export", List.of("cli/Export", "cli/Collect")),
			Map.entry("JSON of import", List.of("cli/ImportPrinter")),
			Map.entry("JSON of migrate", List.of("cli/Migrate")),
			Map.entry("JSON of status", List.of("cli/StatusPrinter", "cli/FailoverPrinter",
					"cli/StatusOverview", "cli/ReadinessJson")),
			Map.entry("JSON of backup", List.of("cli/BackupCommand")),
			Map.entry("JSON of why", List.of("cli/Why")),
			Map.entry("JSON of console", List.of("cli/Console")),
			Map.entry("JSON of practice status", List.of("cli/PracticePrinter")),
			Map.entry("JSON of prove", List.of("prove/ProofJson")),
			Map.entry("JSON of what-if", List.of("cli/WhatIfPrinter", "core/diagram/whatif/PredictionJson")),
			Map.entry("JSON of logs", List.of("cli/LogPrinter", "cli/VerdictPrinter")));

	@Test
	void pageIsTheHelp() throws IOException {
		Pages.assertPage("reference/commands.md", page());
	}

	@Test
	void everyFlagIsOnThePage() throws IOException {
		Set<String> flags = new TreeSet<>();
		for (Path source : sources()) {
			flags.addAll(all(FLAG, Files.readString(source)));
		}
		assertFalse(flags.isEmpty());
		flags.removeAll(OF_CRM_MON);
		flags.removeAll(all(Pattern.compile("(?<![\\w-])(--?[a-zA-Z][\\w-]*)"), page()));
		assertEquals(Set.of(), flags, "describe them in the command's syntax()");
	}

	@Test
	void theJsonFieldsAreThoseThatTheCodeWrites() {
		String page = page();
		WRITERS.forEach((heading, classes) -> {
			Set<String> written = new TreeSet<>();
			classes.forEach(name -> written.addAll(all(FIELD, Designs.read(path(name) + ".java"))));
			String section = page.split("### " + heading + "\n")[1].split("\n#")[0];
			// Fields are in backticks in the first column; values and prose are in the second.
			String fields = String.join(" ", all(Pattern.compile("(?m)^\\| ([^|]*)\\|"), section));
			assertEquals(written, all(Pattern.compile("(\\w+)(?=(?:\\[])?[`.])"), fields), heading);
		});
	}

	@Test
	void everyClassThatWritesJsonIsCompared() throws IOException {
		List<String> compared = WRITERS.values().stream().flatMap(List::stream).toList();
		Set<String> writers = new TreeSet<>();
		for (Path source : sources()) {
			if (FIELD.matcher(Files.readString(source)).find()) {
				writers.add("cli/" + source.getFileName().toString().replace(".java", ""));
			}
		}
		writers.removeAll(compared);
		writers.removeAll(OF_CHANGES);
		assertEquals(Set.of(), writers);
	}

	/** @param name begins with that of its bundle */
	private static String path(String name) {
		return "bundles/org.clusterwright." + name.split("/")[0] + "/src/org/clusterwright/" + name;
	}

	private static String page() {
		StringBuilder list = new StringBuilder("| Command | Purpose |\n| --- | --- |\n");
		StringBuilder details = new StringBuilder();
		COMMAND_OR_GROUP.matcher(run("help")).results().forEach(command -> {
			if (command.group(3) != null) {
				list.append("| **" + command.group(3) + "** | |\n");
				return;
			}
			String name = command.group(1);
			list.append("| [`" + name + "`](#" + name + ") | " + Pages.cell(command.group(2)) + " |\n");
			String help = run("help", name).replace("\n\n" + command.group(2) + "\n", "\n");
			details.append("### " + name + "\n\n```text\n" + help.strip().replace(" \n", "\n") + "\n```\n\n");
		});
		String stacks = Stream.of(StackName.all()).map(name -> "`" + name + "`").collect(Collectors.joining(", "));
		return Designs.read("testdata/docs/commands.md").replace("{list}\n", list).replace("{stacks}", stacks)
				.replace("{details}\n\n", details);
	}

	private static String run(String... arguments) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		assertEquals(0, Main.run(arguments, InputStream.nullInputStream(), out, out));
		return out.toString(StandardCharsets.UTF_8);
	}

	private static List<Path> sources() throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve(path("cli")))) {
			return files.toList();
		}
	}

	private static Set<String> all(Pattern pattern, String text) {
		return pattern.matcher(text).results().map(m -> m.group(1)).collect(Collectors.toCollection(TreeSet::new));
	}
}

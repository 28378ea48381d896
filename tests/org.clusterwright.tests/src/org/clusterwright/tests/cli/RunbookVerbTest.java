package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunbookVerbTest {
	@TempDir
	Path directory;

	@Test
	void whatWasWrittenIntoADocumentIsKept() throws IOException {
		Path design = Files.writeString(directory.resolve("d.cluster"), Designs.tutorial());
		Path plan = directory.resolve("plan.md");
		String[] write = {"runbook", design.toString(), "--test-plan", "-o", plan.toString()};
		assertEquals(0, CommandLine.run(write).exit());
		Files.writeString(design, Designs.tutorial().replace("an-clusterA", "renamed"));
		if (Files.getFileStore(directory).supportsFileAttributeView("user")) {
			assertEquals("", CommandLine.run(write).err(), "nobody had edited it");
		}
		Files.writeString(plan, "passed on Monday\n", StandardOpenOption.APPEND);
		assertTrue(CommandLine.run(write).err().contains("the edited version was saved as " + directory.toRealPath().resolve("plan.md~")));
		assertTrue(Files.readString(directory.resolve("plan.md~")).endsWith("passed on Monday\n"));
		assertFalse(Files.readString(plan).contains("Monday"));
		assertEquals(2, CommandLine.run("runbook", design.toString(), "--format", "md", "-o", design.toString()).exit());
		assertTrue(Files.readString(design).startsWith(Designs.tutorial().substring(0, 20)));
	}

	@Test
	void markdownIsPrinted() {
		CommandLine run = CommandLine.with(Map.of(), Designs.tutorial(), "runbook", "-");
		assertEquals(0, run.exit(), run.err());
		assertTrue(run.out().startsWith("# Runbook for an-clusterA\n") && run.out().contains("\n/etc/init.d/cman start\n"), run.out());
		assertTrue(CommandLine.with(Map.of(), Designs.tutorial(), "runbook", "-", "--test-plan").out().startsWith("# Test plan for an-clusterA\n"));
	}

	@Test
	void aFilesNameSaysItsFormat() throws Exception {
		Path html = directory.resolve("run.html");
		assertEquals(0, CommandLine.with(Map.of(), Designs.tutorial(), "runbook", "-", "-o", html.toString()).exit());
		assertTrue(Files.readString(html).startsWith("<!DOCTYPE html>"));
		assertEquals(0, CommandLine.with(Map.of(), Designs.tutorial(), "runbook", "-", "--format", "md", "-o", html.toString()).exit());
		assertTrue(Files.readString(html).startsWith("# Runbook"), "what is said counts more than the name");
		try (Stream<Path> left = Files.list(directory)) {
			assertEquals(1, left.count(), "something is left over");
		}
	}

	@Test
	void aDesignWithErrorsHasNone() {
		CommandLine run = CommandLine.with(Map.of(), Designs.tutorial().replace("on sda6", "on sda9"), "runbook", "-");
		assertEquals(1, run.exit());
		assertEquals("", run.out());
		assertTrue(run.err().contains("device-unknown"), run.err());
	}

	@Test
	void secretsOfTheEnvironmentStayOut() {
		CommandLine run = CommandLine.with(Map.of("CLUSTERWRIGHT_SECRET_PDU", "hunter2"), Designs.tutorial(), "runbook", "-", "--format", "html");
		assertEquals(0, run.exit());
		assertFalse(run.out().contains("hunter2"));
	}

	@Test
	void wrongWordsAreSaid() {
		assertEquals(2, CommandLine.with(Map.of(), Designs.tutorial(), "runbook", "-", "--format", "pdf").exit());
		assertEquals(2, CommandLine.run("runbook").exit());
	}
}

package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code stack NAME} chooses what a design is planned for, and {@code --stack NAME} goes before it. */
class StackOptionTest {
	@TempDir
	Path top;

	private String design(String stack) throws IOException {
		return Files.writeString(top.resolve("d.cluster"), Designs.tutorial().replace("stack rhcs3", stack)).toString();
	}

	@Test
	void aStackThatIsNotThereIsAnErrorThatNamesThoseThatAre() throws IOException {
		CommandLine run = CommandLine.run("validate", design("stack el5"));
		assertEquals(1, run.exit());
		assertTrue(run.out().contains("'el5' is not one of rhcs3, el9, debian12, debian13"), run.out());
		CommandLine chosen = CommandLine.run("validate", "--stack", "el5", design("stack rhcs3"));
		assertEquals(2, chosen.exit());
		assertTrue(chosen.err().contains("unknown stack el5; the stacks are rhcs3"), chosen.err());
		assertTrue(CommandLine.run("validate", design("stack rhcs3"), "--stack").err().contains("--stack needs a value: rhcs3"));
	}

	@Test
	void theOptionGoesBeforeTheDesignInEachVerb() throws IOException {
		String unknown = design("stack el5");
		String out = top.resolve("out").toString();
		for (String[] words : new String[][] {{"validate", unknown}, {"generate", unknown, "-o", out}, {"show", unknown, "/etc/hosts"}, {"diagram", unknown}, {"runbook", unknown},
				{"export", unknown, "-o", out + "2"}}) {
			assertEquals(1, CommandLine.run(words).exit(), words[0]);
			String[] more = java.util.Arrays.copyOf(words, words.length + 1);
			more[words.length] = "--stack=rhcs3";
			CommandLine run = CommandLine.run(more);
			assertEquals(0, run.exit(), words[0] + ": " + run.err());
		}
		assertEquals(0, CommandLine.run("validate", design(""), "--stack", "rhcs3").exit());
	}
}

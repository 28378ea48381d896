package org.clusterwright.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.cli.Main;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/** What release 1.0.0 wrote, in testdata/released, and today's command line to try it on. */
final class Released {
	/** One run of today's command line. */
	record Run(int exit, String out, String err) {
		Run assertExit(int expected) {
			assertEquals(expected, exit, out + err);
			return this;
		}
	}

	private Released() {
	}

	static Path file(String name) {
		return Designs.root().resolve("testdata/released").resolve(name);
	}

	/** The lines of a list, without comments and empty lines. */
	static List<String> lines(String name) throws IOException {
		return Files.readAllLines(file(name)).stream().filter(l -> !l.isBlank() && !l.startsWith("#")).toList();
	}

	/** Unpacks an archive with its modes and times. The files belong to the user who runs the test. */
	static void unpack(Path archive, Path directory) throws IOException {
		Files.createDirectories(directory);
		Tool.run(directory, "tar", "--no-same-owner", "-xpzf", archive.toString()).assertOk();
	}

	static void copyDesigns(Path directory) throws IOException {
		try (Stream<Path> designs = Files.list(file("designs"))) {
			for (Path design : designs.toList()) {
				Files.copy(design, directory.resolve(design.getFileName()));
			}
		}
	}

	/** Runs a line of arguments that are separated by spaces. A leading {@code ./} stands for the directory. */
	static Run run(Path directory, String line) {
		String[] words = Stream.of(line.split(" +"))
				.map(word -> word.startsWith("./") ? directory.resolve(word.substring(2)).toString() : word)
				.toArray(String[]::new);
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int exit = Main.run(words, InputStream.nullInputStream(), out, err);
		return new Run(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
	}
}

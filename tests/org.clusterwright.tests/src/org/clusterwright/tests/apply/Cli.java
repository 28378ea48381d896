package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.clusterwright.cli.Main;

/** One run of the command line in this process. */
public record Cli(int exit, String out, String err) {
	public static Cli run(String... arguments) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int exit = Main.run(arguments, InputStream.nullInputStream(), out, err);
		return new Cli(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
	}

	public Cli assertExit(int expected) {
		assertEquals(expected, exit, out + err);
		return this;
	}

	Cli assertSays(String words) {
		assertTrue((out + err).contains(words), out + err);
		return this;
	}
}

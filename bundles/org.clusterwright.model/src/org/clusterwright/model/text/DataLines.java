package org.clusterwright.model.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Reads a script or a table that lies beside a class. */
public final class DataLines {
	private DataLines() {
	}

	/** The whole file. */
	public static String text(Class<?> beside, String name) {
		try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(name), name)) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8);
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	/** A part of a shell script, without its line for the linter. */
	public static String script(Class<?> beside, String name) {
		return text(beside, name).replaceFirst("# shellcheck.*\n", "");
	}

	/** Without comments and empty lines. */
	public static List<String> of(Class<?> beside, String name) {
		return text(beside, name).lines().filter(line -> !line.startsWith("#") && !line.isBlank()).toList();
	}
}

package org.clusterwright.model.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The lines of a data file beside a class, without comments. */
public final class DataLines {
	private DataLines() {
	}

	/** A part of a shell script, without its line for the linter. */
	public static String script(Class<?> beside, String name) {
		try (InputStream in = beside.getResourceAsStream(name)) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceFirst("# shellcheck.*\n", "");
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	public static List<String> of(Class<?> beside, String name) {
		try (InputStream in = beside.getResourceAsStream(name)) {
			List<String> lines = new ArrayList<>();
			for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
				if (!line.startsWith("#") && !line.isBlank()) {
					lines.add(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
				}
			}
			return List.copyOf(lines);
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}
}

package org.clusterwright.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A line of a file, or several that are one statement: {@code source} byte for byte with its end, {@code key} what it is about, empty for comments and blanks. */
public record NativeLine(int offset, String source, String key) {
	public NativeLine {
		Objects.requireNonNull(source);
		Objects.requireNonNull(key);
	}

	/** Without blanks around it, for messages. */
	public String shown() {
		String text = source.strip();
		return text.length() > 100 ? text.substring(0, 100) + "\u2026" : text;
	}

	/** Splits a text without losing a character. The key is the line without its indentation; lines that start with # have none. */
	public static List<NativeLine> split(String text) {
		List<NativeLine> lines = new ArrayList<>();
		for (int start = 0, end; start < text.length(); start = end) {
			int newline = text.indexOf('\n', start);
			end = newline < 0 ? text.length() : newline + 1;
			String source = text.substring(start, end);
			lines.add(new NativeLine(start, source, source.strip().startsWith("#") ? "" : source.strip()));
		}
		return lines;
	}

	/** The length without trailing white space. */
	public int length() {
		return source.stripTrailing().length();
	}
}

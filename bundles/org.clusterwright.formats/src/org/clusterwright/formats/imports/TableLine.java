package org.clusterwright.formats.imports;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A line of a file that has one record per line, such as fstab or the output of fdisk. {@code source} includes the line break. */
public record TableLine(int offset, String source) {
	private static final Pattern BLANKS = Pattern.compile("\\s+");
	/** Longer lines are no records, and not worth running patterns on. */
	private static final int LONGEST = 2_000;

	/** Splits a text without losing a character. Lazy, since a broken file can have millions of lines. */
	public static Stream<TableLine> of(String text) {
		return Stream.iterate(at(text, 0), line -> !line.source.isEmpty(), line -> at(text, line.offset + line.source.length()));
	}

	/** The lines that may be records. */
	public static Stream<TableLine> records(String text) {
		return of(text).filter(line -> line.source.length() <= LONGEST && !line.source.isBlank());
	}

	private static TableLine at(String text, int offset) {
		int end = text.indexOf('\n', offset);
		return new TableLine(offset, text.substring(offset, end < 0 ? text.length() : end + 1));
	}

	/** The line without its indentation, and with single spaces between its words. */
	public String text() {
		return BLANKS.matcher(source.strip()).replaceAll(" ");
	}

	/** The words, without the single quotes that a generated script puts around some. */
	public List<String> words() {
		return List.of(text().replace("'", "").split(" ", -1));
	}

	/** The first match of a pattern in {@link #text}. */
	public Optional<MatchResult> find(Pattern pattern) {
		return pattern.matcher(text()).results().findFirst();
	}

	public int length() {
		return source.stripTrailing().length();
	}

	public NativeFact fact(String key, Object value) {
		return new NativeFact(key, String.valueOf(value), offset, length());
	}
}

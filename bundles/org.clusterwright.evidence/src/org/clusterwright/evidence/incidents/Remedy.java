package org.clusterwright.evidence.incidents;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The next step for an error that no rule knows, from {@code remedies.txt}.
 *
 * @param isGeneral whether its words only name a part of the cluster, and not what went wrong
 */
record Remedy(Pattern words, String advice, boolean isGeneral) {
	private static final List<Remedy> ALL = read();

	/** By what went wrong, in the first text that says so. */
	static Optional<String> of(Stream<String> texts) {
		return texts.flatMap(text -> find(text, false).stream()).findFirst();
	}

	static Optional<String> of(List<Logged> lines) {
		return of(lines.stream().map(Logged::message));
	}

	/** By the part of the cluster that a line names. */
	static Optional<String> general(String line) {
		return find(line, true);
	}

	private static Optional<String> find(String text, boolean isGeneral) {
		return ALL.stream().filter(remedy -> remedy.isGeneral == isGeneral && remedy.words.matcher(text).find())
				.map(Remedy::advice).findFirst();
	}

	private static List<Remedy> read() {
		try (InputStream in = Remedy.class.getResourceAsStream("remedies.txt")) {
			// The comment, the specific ones and the general ones.
			String[] parts = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n\n");
			return Stream.concat(parse(parts[1], false), parse(parts[2], true)).toList();
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	private static Stream<Remedy> parse(String entries, boolean isGeneral) {
		return Stream.of(entries.split("\n(?=\\S)")).map(entry -> entry.split("\n"))
				.map(entry -> new Remedy(Pattern.compile("(?i)" + entry[0]), entry[1].strip(), isGeneral));
	}
}

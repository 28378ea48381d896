package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.text.DataLines;

/**
 * The next step for an error that no rule knows, from {@code remedies.txt}.
 *
 * @param actions      those that it fits; empty for all
 * @param protectsData whether the error is a refusal that must not simply be overridden
 */
record Remedy(Pattern phrases, List<String> actions, String advice, boolean protectsData) {
	private static final String NO_ACTION = "none";
	private static final String ON = "  on: ";
	private static final List<Remedy> ALL = read();

	/** For a refusal that protects data, or else for the first text that says what went wrong. */
	static Optional<String> of(List<String> texts, String action) {
		return texts.stream().flatMap(text -> ALL.stream().filter(remedy -> remedy.fits(text, action)))
				.min(Comparator.comparing(remedy -> !remedy.protectsData)).map(Remedy::advice);
	}

	static Optional<String> of(Stream<String> texts) {
		return of(texts.toList(), NO_ACTION);
	}

	static Optional<String> of(List<Logged> lines) {
		return of(lines.stream().map(Logged::message));
	}

	private boolean fits(String text, String action) {
		return (actions.isEmpty() || actions.stream().anyMatch(action::startsWith)) && phrases.matcher(text).find();
	}

	private static List<Remedy> read() {
		String[] blocks = DataLines.text(Remedy.class, "remedies.txt").split("\n\n");
		return Stream.concat(parse(blocks[1], true).stream(), parse(blocks[2], false).stream()).toList();
	}

	private static List<Remedy> parse(String block, boolean protectsData) {
		List<Remedy> remedies = new ArrayList<>();
		for (String entry : block.replaceAll("(?m)^#.*\n", "").split("\n(?=\\S)")) {
			List<String> lines = entry.lines().toList();
			List<String> actions = lines.get(1).startsWith(ON) ? List.of(lines.get(1).substring(ON.length()).split(" "))
					: List.of();
			remedies.add(new Remedy(Pattern.compile("(?i)" + lines.getFirst()), actions, lines.getLast().strip(),
					protectsData));
		}
		return remedies;
	}
}

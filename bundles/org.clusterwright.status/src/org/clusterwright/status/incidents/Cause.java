package org.clusterwright.status.incidents;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.status.incidents.IncidentVerdict.Certainty;
import org.clusterwright.status.logs.Severity;

/**
 * Why something happened.
 *
 * @param lines those that it rests on
 * @param clues unusual lines that are quoted beside them, and decide nothing
 */
record Cause(String kind, Certainty certainty, String text, String advice, List<Logged> lines, List<Logged> clues) {
	static Cause shown(String kind, String text, String advice, List<Logged> lines) {
		return new Cause(kind, Certainty.SHOWN, text, advice, lines, List.of());
	}

	static Cause suggested(String kind, String text, String advice, List<Logged> lines) {
		return new Cause(kind, Certainty.SUGGESTED, text, advice, lines, List.of());
	}

	static Cause unknown(String kind, String text, String advice) {
		return new Cause(kind, Certainty.UNKNOWN, text, advice, List.of(), List.of());
	}

	boolean isShown() {
		return certainty == Certainty.SHOWN;
	}

	Cause alsoFrom(Stream<Logged> more) {
		return new Cause(kind, certainty, text, advice, Stream.concat(lines.stream(), more).toList(), clues);
	}

	/** With the first few of these clues. The less sure the cause, the more are quoted. */
	Cause with(List<Logged> ranked) {
		Set<String> said = lines.stream().map(Logged::text).collect(Collectors.toCollection(HashSet::new));
		return new Cause(kind, certainty, text, advice, lines, ranked.stream()
				.filter(line -> said.add(line.text()) && (!isShown() || mayBeBehind(line)))
				.limit(isShown() ? 2 : certainty == Certainty.SUGGESTED ? 3 : 4).toList());
	}

	/** A cause that is shown may have a cause itself. */
	private boolean mayBeBehind(Logged clue) {
		return !kind.equals("requested") && (clue.severity().isAtLeast(Severity.CRITICAL) || clue.severity().isProblem()
				&& lines.stream().anyMatch(line -> line.host().equals(clue.host())
						&& Math.abs(line.time() - clue.time()) <= LogEvidence.AFTER_MILLIS));
	}

	/** @param marks the lines that show what happened */
	IncidentVerdict verdict(String what, IncidentVerdict.Subject subject, IncidentVerdict.Course course,
			Stream<Logged> marks) {
		Stream<Logged> quoted = Stream.of(lines.stream(), clues.stream(), marks).flatMap(part -> part);
		return new IncidentVerdict(kind, what, certainty, text, advice, subject, course,
				Logged.quotes(quoted.sorted(Logged.ORDER)), List.of());
	}

	/** The text with a period at its end. */
	static String sentence(String text) {
		return text.matches(".*[.!?]") ? text : text + ".";
	}

	/** The first, where a fault begins, one that says what went wrong, and the last, with which a program gives up. */
	static List<Logged> firstAndLast(Stream<Logged> lines) {
		Set<Frequency> seen = new HashSet<>();
		Set<String> said = new HashSet<>();
		List<Logged> all = lines.filter(line -> seen.add(line.frequency()) && said.add(line.text())).toList();
		return all.size() <= 3 ? all : List.of(all.getFirst(), all.subList(1, all.size() - 1).stream()
				.filter(line -> Remedy.of(List.of(line)).isPresent()).findFirst().orElse(all.get(1)), all.getLast());
	}
}

package org.clusterwright.status.readiness;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.model.text.ShellQuote;

/**
 * What a node keeps of the last time that a client has tried a service there.
 *
 * @param resource     the ID of the service's resource at the top
 * @param isCurrent    whether the cluster's resources and the applied design are still those of that time
 * @param failedChecks the user's own checks that have failed there, and have not succeeded since
 */
public record ServedRecord(String resource, Instant time, Outcome outcome, boolean isCurrent,
		List<CheckKind> failedChecks) {
	public enum Outcome {
		ANSWERS, FAILS,
		/** It has run there, and no client could tell more. */
		UNCHECKED
	}

	/** Where a check of the user's comes from. */
	public enum CheckKind {
		DESIGN("the design's check-command"), LOCAL("your check");

		private final String title;

		CheckKind(String title) {
			this.title = title;
		}

		public String title() {
			return title;
		}

		String word() {
			return name().toLowerCase(Locale.ROOT);
		}
	}

	/** Defines {@code show_served}, and what {@link #command} calls. */
	public static final String FUNCTIONS = ReadinessScript.servedFunctions();
	private static final Pattern LINE = Pattern
			.compile("served (\\S+) (\\d{1,11}) (answers|fails|unchecked) (same|changed)((?: design| local)*)");

	/**
	 * A line that writes one on the node that runs it.
	 *
	 * @param marks those of the answers that have failed
	 */
	public static String command(String resource, Outcome outcome, List<String> marks) {
		return "note_served " + ShellQuote.single(resource) + " " + outcome.name().toLowerCase(Locale.ROOT)
				+ (marks.isEmpty() ? "" : " " + ShellQuote.single(String.join(" ", marks))) + "\n";
	}

	/** A line that notes the result of such a check. It has to come before {@link #command}. */
	public static String checkCommand(String resource, CheckKind kind, boolean passes) {
		return "note_own_check " + ShellQuote.single(resource) + " " + kind.word() + (passes ? " passes" : " fails")
				+ "\n";
	}

	/** What stands for the resource in the record of a check while another node was out. */
	public static String without(String resource, String node) {
		return resource + "@" + node;
	}

	public boolean hasFailed() {
		return outcome == Outcome.FAILS;
	}

	/** Reads a line of {@code show_served}. */
	public static Optional<ServedRecord> of(String line) {
		Matcher match = LINE.matcher(line);
		return !match.matches() ? Optional.empty() : Optional.of(new ServedRecord(match.group(1),
				Instant.ofEpochSecond(Long.parseLong(match.group(2))),
				Outcome.valueOf(match.group(3).toUpperCase(Locale.ROOT)), match.group(4).equals("same"),
				Stream.of(CheckKind.values()).filter(kind -> match.group(5).contains(kind.word())).toList()));
	}
}

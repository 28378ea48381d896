package org.clusterwright.core.readiness;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.text.ShellQuote;

/**
 * What a node keeps of the last time that a client has tried a service there.
 *
 * @param resource  the ID of the service's resource at the top
 * @param isCurrent whether the cluster's resources and the applied design are still those of that time
 */
public record ServedRecord(String resource, Instant time, Outcome outcome, boolean isCurrent) {
	public enum Outcome {
		ANSWERS, FAILS,
		/** It has run there, and no client could tell more. */
		UNCHECKED
	}

	/** Defines {@code show_served}, and what {@link #command} calls. */
	public static final String FUNCTIONS = ReadinessScript.resource("served.sh");
	private static final Pattern LINE = Pattern
			.compile("served (\\S+) (\\d{1,11}) (answers|fails|unchecked) (same|changed)");

	/**
	 * A line that writes one on the node that runs it.
	 *
	 * @param marks those of the answers that have failed
	 */
	public static String command(String resource, Outcome outcome, List<String> marks) {
		return "note_served " + ShellQuote.single(resource) + " " + outcome.name().toLowerCase(Locale.ROOT)
				+ (marks.isEmpty() ? "" : " " + ShellQuote.single(String.join(" ", marks))) + "\n";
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
				Outcome.valueOf(match.group(3).toUpperCase(Locale.ROOT)), match.group(4).equals("same")));
	}
}

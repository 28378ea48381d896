package org.clusterwright.status.incidents;

import java.util.List;
import java.util.Locale;

import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.LogSecrets;

/**
 * What the evidence says about one incident.
 *
 * @param kind     the cause as a word, such as {@code stop-failed}; {@code unknown} if there is not even a class for it
 * @param what     what happened, as a sentence
 * @param cause    the cause, or that it is not shown
 * @param advice   what to do; if the cause is not shown, the command or log that would show it
 * @param quotes   in the order of time
 * @param settings those of the cluster that bear on it, each as a sentence with its place
 */
public record IncidentVerdict(String kind, String what, Certainty certainty, String cause, String advice,
		Subject subject,
		Course course, List<Quote> quotes, List<String> settings) {
	/** Syslog has whole seconds, and clocks differ a little. */
	public static final long MOMENT = 1000;
	public static final long NEVER = Long.MAX_VALUE / 2;
	/** The kind for a line that no rule knows, and that repeats up to the end. */
	public static final String COMPLAINT = "complaint";

	/** How sure the cause is. */
	public enum Certainty {
		SHOWN, SUGGESTED, UNKNOWN;

		public String word() {
			return name().toLowerCase(Locale.ROOT);
		}

		public String text() {
			return this == UNKNOWN ? "cause not shown" : "cause " + word();
		}
	}

	/**
	 * Each part may be empty.
	 *
	 * @param node         as the log spells it
	 * @param timedOut     the operation whose time ran out
	 * @param isMembership whether it keeps the node from being a member
	 */
	public record Subject(String node, String resource, String timedOut, boolean isMembership) {
		public static Subject ofNode(String node) {
			return new Subject(node, "", "", true);
		}
	}

	/**
	 * The times are those of {@link LogLine#time}, or 0 if the source has none.
	 *
	 * @param end     that of its last sign
	 * @param over    when it was over, if it is
	 * @param outcome what became of it, in sentences; may be empty
	 * @param times   how often it happened
	 */
	public record Course(long begin, long end, long over, String outcome, int times) {
		public boolean isOver() {
			return over < NEVER;
		}

		public Course from(long time) {
			return new Course(time, end, over, outcome, times);
		}
	}

	/** @param line see {@link LogLines#number}; -1 where the line is in no index */
	public record Quote(String text, int line) {
		public Quote {
			text = new LogSecrets().hide(text);
		}
	}

	public IncidentVerdict {
		// People paste the answer into tickets and forums.
		what = new LogSecrets().hide(what);
		cause = new LogSecrets().hide(cause);
		what = what.replaceFirst("^th(?=is node|e node of)", "Th").replaceFirst("^node ID", "Node ID");
	}

	/** @param comesFirst whether it stands above the incidents, whose cause it may be */
	public static IncidentVerdict ofConfiguration(String what, String cause, boolean comesFirst) {
		return new IncidentVerdict("configuration", what, Certainty.SHOWN, cause,
				"Correct that on every node that has it.",
				new Subject("", "", "", false), new Course(0, comesFirst ? NEVER : 0, NEVER, "", 1),
				List.of(), List.of());
	}

	public IncidentVerdict with(List<String> found) {
		return new IncidentVerdict(kind, what, certainty, cause, advice, subject, course, quotes, found);
	}

	public IncidentVerdict with(Course other) {
		return new IncidentVerdict(kind, what, certainty, cause, advice, subject, other, quotes, settings);
	}

	public IncidentVerdict withAdvice(String other) {
		return new IncidentVerdict(kind, what, certainty, cause, other, subject, course, quotes, settings);
	}

	public IncidentVerdict withQuotes(List<Quote> others) {
		return new IncidentVerdict(kind, what, certainty, cause, advice, subject, course, others, settings);
	}

	public long time() {
		return course.begin();
	}

	public long end() {
		return course.end();
	}

	public boolean isOver() {
		return course.isOver();
	}

	/** When and what, and how sure its cause is. */
	public String heading() {
		return title() + " [" + certainty.text() + "]";
	}

	/** When and what. */
	public String title() {
		return (time() == 0 ? "" : LogMoment.text(time()) + "  ") + what;
	}

	/** How often it happened, and what became of it. */
	public String outcome() {
		return ((course.times() > 1 && end() - time() >= MOMENT
				? course.times() + " times until " + LogMoment.text(end()) + ". " : "") + course.outcome()).strip();
	}

	public List<String> lines() {
		return quotes.stream().map(Quote::text).toList();
	}
}

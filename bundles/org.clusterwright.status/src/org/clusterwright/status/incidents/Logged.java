package org.clusterwright.status.incidents;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.status.logs.EventRule;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.OtherProblems;
import org.clusterwright.status.logs.Severity;

/**
 * A line that was kept as evidence, whether or not a rule knows it.
 *
 * @param place     its position among those kept; it orders lines of the same second
 * @param host      the node that logged it
 * @param node      the node that it names or, if it names none, the one that logged it
 * @param prefix    how many characters stand before the message
 * @param frequency how often its host logs such a line
 */
record Logged(int place, long time, String host, String node, String program, Severity severity, int prefix,
		LogEvent event, Frequency frequency) {
	/** Stands in for the rule of a line that has none. */
	static final EventRule NO_RULE = new EventRule("", "", "", "", EventRule.Tone.PLAIN, "", Optional.empty(),
			Optional.empty());
	private static final Pattern STORAGE = Pattern.compile("(?i)iscsi|multipath|lvm|dmeventd|mdadm|md/|drbd|block drbd"
			+ "|d-con |dlm|gfs2|ocfs2|o2(?:cb|net)|booth|sanlock|device-mapper|connection[0-9]|sd [0-9]"
			+ "|nvme|EXT4-fs|XFS");
	static final Comparator<Logged> ORDER = Comparator.comparingLong(Logged::time).thenComparingInt(Logged::place);

	static List<IncidentVerdict.Quote> quotes(Stream<Logged> lines) {
		return lines.distinct().map(line -> new IncidentVerdict.Quote(line.quote(), line.event().line())).toList();
	}

	/** The ID of its rule; empty if it has none. */
	String kind() {
		return event.rule().id();
	}

	boolean is(String... kinds) {
		return Arrays.asList(kinds).contains(kind());
	}

	/** Empty if its rule reads no such word. */
	String word(String name) {
		return event.words().getOrDefault(name, "");
	}

	/** Corosync's IDs of nodes. */
	List<String> ids() {
		return Stream.of((word("ids") + word("members")).split(" ")).filter(id -> id.matches("-?[0-9]+")).toList();
	}

	/** Without the number of a clone's instance. */
	String resource() {
		String service = word("service");
		return service.indexOf(':') < 0 ? service : service.replaceFirst(":[0-9]+$", "");
	}

	String line() {
		return word("line");
	}

	/** Without the date that a line gets if it has none. */
	String quote() {
		return line().replaceFirst("^1970-01-..T(?:00:00:00 )?", "");
	}

	String message() {
		return line().substring(Math.min(prefix, line().length())).strip();
	}

	/** In the words of its rule, or else in its own. */
	String text() {
		return event.text().isEmpty() ? message() : event.text();
	}

	/** What its rule says to look at, as a step. */
	String advice() {
		String look = event.rule().look();
		return look.matches("(?:Run|Copy|Compare|Decide|Reboot|Start|Add|Fix|Read|Nothing|If)\\b.*") ? look : "Check "
				+ (look.matches("[A-Z][a-z].*") ? Character.toLowerCase(look.charAt(0)) + look.substring(1) : look);
	}

	/** The same line, as if it had been logged at another time. */
	Logged at(long other) {
		return new Logged(place, other, host, node, program, severity, prefix, event, frequency);
	}

	boolean isBefore(Logged other) {
		return ORDER.compare(this, other) < 0;
	}

	boolean isRoutine() {
		return frequency.isRoutineAt(time);
	}

	boolean isError() {
		return severity.isAtLeast(Severity.ERROR);
	}

	boolean isOfCluster() {
		return OtherProblems.isWatched(program) && !program.equals("kernel") && !program.equals("multipathd");
	}

	/** Or of the storage below it. */
	boolean isOfClusterOrStorage() {
		return isOfCluster() || STORAGE.matcher(program.equals("kernel") ? message() : program).lookingAt();
	}

	// A line is itself only; comparing its words would be slow.
	@Override
	public boolean equals(Object other) {
		return other instanceof Logged line && place == line.place;
	}

	@Override
	public int hashCode() {
		return place;
	}
}

package org.clusterwright.status.incidents;

import java.util.regex.Pattern;

/** Which replica a line of DRBD is about. DRBD 8 names a resource or a minor, but never both. */
final class LoggedReplicas {
	private static final Pattern MINOR = Pattern.compile("drbd[0-9]+");
	/** The minors of a resource connect within this time of its handshake. */
	private static final long HANDSHAKE_MILLIS = 10_000;

	private final IncidentTimeline timeline;
	private final boolean hasOneResource;

	LoggedReplicas(IncidentTimeline timeline) {
		this.timeline = timeline;
		hasOneResource = timeline.all().stream().filter(line -> line.kind().matches("drbd-.*|split-brain.*"))
				.map(LoggedReplicas::resource).filter(name -> !name.isEmpty() && !isMinor(name)).distinct()
				.count() <= 1;
	}

	/** The name of the resource, or else its minor, such as drbd1. */
	static String resource(Logged line) {
		return (line.word("volume").isEmpty() ? line.word("device") : line.word("volume")).replaceFirst("/.*", "");
	}

	/** Empty if the line names none. DRBD 9 writes a minor where a peer could stand. */
	static String peer(Logged line) {
		return isMinor(line.word("peer")) ? "" : line.word("peer");
	}

	static boolean isMinor(String name) {
		return MINOR.matcher(name).matches();
	}

	/** Whether one line names a resource and the other a minor, and nothing shows that they belong together. */
	boolean mayDiffer(Logged fault, Logged later) {
		String resource = resource(fault);
		if (hasOneResource || resource.isEmpty() || isMinor(resource) == isMinor(resource(later))) {
			return false;
		}
		return timeline.by(later.host(), Math.max(fault.time(), later.time() - HANDSHAKE_MILLIS), later.time(),
				"drbd-handshake").noneMatch(line -> resource(line).equals(resource));
	}
}

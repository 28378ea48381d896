package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A line that a rule knows is often not the first sign of a fault. These are the errors and warnings that the node's
 * kernel, storage and cluster logged before it. They are quoted, and decide nothing.
 */
record FirstErrors(IncidentTimeline timeline, NodeHistory nodes) {
	private static final int MOST = 3;
	/** A kind of line that was there so long before is not new. */
	private static final long KNOWN_MILLIS = 1_800_000;
	/** Every machine complains about its hardware and its disks as it starts. */
	private static final long BOOT_MILLIS = 60_000;

	/** What follows another incident on the same node gets none, since that one has them. */
	List<IncidentVerdict> addTo(List<IncidentVerdict> verdicts) {
		Set<String> quoted = new HashSet<>();
		verdicts.forEach(verdict -> quoted.addAll(verdict.lines()));
		List<IncidentVerdict> all = new ArrayList<>();
		for (IncidentVerdict verdict : verdicts) {
			List<Logged> errors = before(verdict, quoted);
			List<IncidentVerdict.Quote> quotes = Logged.quotes(errors.stream());
			quotes.forEach(quote -> quoted.add(quote.text()));
			all.add(verdict.withQuotes(Stream.concat(quotes.stream(), verdict.quotes().stream()).toList()));
		}
		return all;
	}

	private List<Logged> before(IncidentVerdict verdict, Set<String> quoted) {
		String node = verdict.subject().node();
		long from = nodes.soundSince(node, verdict.time());
		List<Logged> errors = timeline.by(node, from, verdict.time()).filter(line -> line.severity().isProblem())
				.takeWhile(line -> !quoted.contains(Logged.quotes(Stream.of(line)).getFirst().text()))
				.filter(line -> mayBeFirst(line, verdict.time())).toList();
		if (errors.isEmpty()) {
			return errors;
		}
		Set<Frequency> seen = new HashSet<>();
		timeline.by(node, from - KNOWN_MILLIS, from - 1).forEach(line -> seen.add(line.frequency()));
		return errors.stream().filter(line -> seen.add(line.frequency())).limit(MOST).toList();
	}

	private boolean mayBeFirst(Logged line, long fault) {
		return (line.program().equals("kernel") || line.isOfClusterOrStorage()) && !RankedLines.isOfManager(line)
				&& !line.is("agent-said") && RankedLines.mayTell(line) && !line.isRoutine()
				&& !timeline.isOfEarlierStart(line, fault) && timeline.by(line.host(), line.time() - BOOT_MILLIS,
						line.time() + IncidentTimeline.MOMENT, "booted").findAny().isEmpty();
	}
}

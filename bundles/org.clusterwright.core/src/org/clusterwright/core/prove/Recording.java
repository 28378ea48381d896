package org.clusterwright.core.prove;

import java.util.List;
import java.util.Map;

import org.clusterwright.core.practice.Event;

/**
 * Everything that is known about one test after it ran. It is plain data, so it can be saved and judged again.
 *
 * @param begun   when the fault was injected, in milliseconds since 1970
 * @param journal what the simulated hardware did since
 * @param logs    what each node logged since
 * @param stall   the longest time that this machine kept the test waiting, in milliseconds
 */
public record Recording(long begun, long ended, Snapshot before, Snapshot after, List<Event> journal, Map<String, List<String>> logs, long stall) {
	List<Event> events(Event.Kind kind) {
		return journal.stream().filter(e -> e.kind() == kind).toList();
	}

	/** When a fence device took a node's power. */
	List<Event> powerCuts() {
		return events(Event.Kind.POWER_OFF).stream().filter(e -> !e.subject().isEmpty()).toList();
	}

	/** The nodes whose power a fence device took. */
	List<String> poweredOff() {
		return powerCuts().stream().map(Event::node).distinct().toList();
	}
}

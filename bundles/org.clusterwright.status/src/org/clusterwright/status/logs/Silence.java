package org.clusterwright.status.logs;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** When a node was first missed: corosync does not say which one it waits for, and names it only when it has given up. */
final class Silence {
	private static final Set<String> SIGNS = Set.of("peer-silent", "link-down", "evicted");
	/** Longer than any sensible token and consensus timeouts. */
	private static final long MOST_MILLIS = 60_000;

	private final Map<String, Integer> members = new HashMap<>();
	private LogEvent first;
	/** A node was fenced for it: the next sign is of something new. Others that were missed at the same time may still wait for their turn. */
	private boolean isSettled;

	void add(LogEvent event) {
		if (SIGNS.contains(event.rule().id())) {
			// Links go down a little earlier, but the verdicts count from the loss of the token.
			if (first == null || isSettled || event.time() - first.time() > MOST_MILLIS
					|| first.rule().id().equals("link-down") && event.rule().id().equals("peer-silent")) {
				first = event;
				isSettled = false;
			}
		} else if (event.rule().id().equals("fenced")) {
			isSettled = true;
		} else if (event.rule().id().equals("node-back") || event.rule().id().equals("members") && hasGrown(event)) {
			first = null;
		}
	}

	/** Those who were missed before are there again. */
	private boolean hasGrown(LogEvent event) {
		String count = event.words().getOrDefault("count", "");
		if (!count.matches("\\d{1,4}")) {
			return false;
		}
		Integer before = members.put(event.host(), Integer.valueOf(count));
		return before != null && before < Integer.parseInt(count);
	}

	/** The first sign that led to this event; the event itself where there was none. */
	LogEvent before(LogEvent event) {
		return first != null && event.time() - first.time() <= MOST_MILLIS ? first : event;
	}
}

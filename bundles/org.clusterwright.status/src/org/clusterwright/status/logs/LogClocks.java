package org.clusterwright.status.logs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Guesses how much the clocks of hosts differ: some things are logged by all of them at the same moment, as that a membership was formed. The difference at which most of these agree is
 * that of the clocks.
 */
public final class LogClocks {
	private static final Set<String> AT_ONCE = Set.of("members", "node-lost", "node-back", "fenced", "drbd-connected", "quorum-regained");
	/** Hosts do not log in the same moment, and syslog has whole seconds. */
	private static final long SAME_MILLIS = 2000;
	private static final int FEWEST = 2;
	private static final int MOST = 300;

	private LogClocks() {
	}

	/** By how many milliseconds each host's clock is ahead of that of the host with the most to compare; only those for which it is clear, and more than a moment. Hosts have their short names. */
	public static Map<String, Long> guess(List<LogEvent> events) {
		Map<String, List<LogEvent>> byHost = new LinkedHashMap<>();
		for (LogEvent event : events) {
			List<LogEvent> same = byHost.computeIfAbsent(LogStories.shortName(event.host()), h -> new ArrayList<>());
			if (AT_ONCE.contains(event.rule().id()) && same.size() < MOST) {
				same.add(event);
			}
		}
		Map<String, Long> ahead = new LinkedHashMap<>();
		List<LogEvent> first = byHost.values().stream().reduce(List.of(), (a, b) -> b.size() > a.size() ? b : a);
		byHost.forEach((host, own) -> {
			long difference = own == first ? 0 : difference(first, own);
			if (Math.abs(difference) > SAME_MILLIS) {
				ahead.put(host, difference);
			}
		});
		return ahead;
	}

	private static long difference(List<LogEvent> first, List<LogEvent> other) {
		Map<String, List<Long>> times = new HashMap<>();
		first.forEach(e -> times.computeIfAbsent(e.text(), t -> new ArrayList<>()).add(e.time()));
		List<Long> found = new ArrayList<>();
		other.forEach(e -> times.getOrDefault(e.text(), List.of()).forEach(t -> found.add(e.time() - t)));
		long[] sorted = found.stream().mapToLong(Long::longValue).sorted().toArray();
		int most = 0;
		int begin = 0;
		for (int low = 0, high = 0; low < sorted.length; low++) {
			while (high < sorted.length && sorted[high] - sorted[low] <= SAME_MILLIS) {
				high++;
			}
			boolean nearer = high - low == most && Math.abs(sorted[low]) < Math.abs(sorted[begin]);
			if (high - low > most || nearer) {
				most = high - low;
				begin = low;
			}
		}
		return most < FEWEST ? 0 : sorted[begin + most / 2];
	}
}

package org.clusterwright.status.logs;

import java.util.HashMap;
import java.util.Map;

/** Says where the lines of one log stand in time: those of a host stay in their order, while the clocks of the hosts in a common log may differ. */
final class Placing {
	private final long unknown;
	private final Map<String, Long> others = new HashMap<>();
	private String host = "";
	private long last = Long.MIN_VALUE;

	/** @param unknown time of lines before the first stamp */
	Placing(long unknown) {
		this.unknown = unknown;
	}

	long time(LogReader line) {
		if (line.hasStamp()) {
			if (!line.host().equals(host)) {
				others.put(host, last);
				host = line.host();
				last = others.getOrDefault(host, Long.MIN_VALUE);
			}
			last = LogReader.placed(line.time(), last);
		}
		return time();
	}

	/** Of the last line. */
	long time() {
		return last == Long.MIN_VALUE ? unknown : last;
	}
}

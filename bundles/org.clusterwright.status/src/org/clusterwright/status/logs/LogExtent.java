package org.clusterwright.status.logs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.model.text.VisibleText;

/** From when to when lines of a host were read: whoever says that nothing happened says it of these only. */
public record LogExtent(String host, long from, long to) {

	/** With another line. */
	public LogExtent with(long time) {
		return time >= from && time <= to ? this : new LogExtent(host, Math.min(from, time), Math.max(to, time));
	}

	/** Those of all hosts that have lines here, in the order of their first lines. */
	public static List<LogExtent> of(LogLines lines) {
		int hosts = lines.hosts().size();
		List<LogExtent> extents = new ArrayList<>();
		Set<String> seen = new HashSet<>();
		for (int i = 0; i < lines.size() && seen.size() < hosts; i++) {
			if (seen.add(lines.host(i))) {
				extents.add(new LogExtent(lines.host(i), lines.time(i), lines.time(i)));
			}
		}
		seen.clear();
		for (int i = lines.size() - 1; i >= 0 && seen.size() < extents.size(); i--) {
			if (seen.add(lines.host(i))) {
				long last = lines.time(i);
				String host = lines.host(i);
				extents.replaceAll(e -> e.host().equals(host) ? e.with(last) : e);
			}
		}
		return extents;
	}

	public String text() {
		return VisibleText.of(host) + "  " + LogMoment.text(from) + " – " + LogMoment.text(to);
	}
}

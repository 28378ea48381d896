package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.LogSecrets;

/** A list of events in which what keeps happening takes one line, with its count and span. */
final class FoldedEvents {
	/** A node that is fenced twice is news both times. */
	private static final int LISTED_SINGLY = 3;
	private static final long PAUSE_MILLIS = 300_000;
	private static final Set<String> MEASURING = Set.of("high-load", "node-stalled", "token-late");

	private static final class Row {
		private final LogEvent first;
		/** Which of such events in a row this is. */
		private final int number;
		private LogEvent highest;
		private long last;
		private int count;

		Row(LogEvent first, int number) {
			this.first = first;
			this.number = number;
			highest = first;
		}
	}

	private final List<Row> rows = new ArrayList<>();
	private final Map<String, Row> latest = new HashMap<>();
	private final boolean folds;

	FoldedEvents(boolean folds) {
		this.folds = folds;
	}

	private static String text(LogEvent event) {
		return LogMoment.text(event.time()) + "  " + event.host() + "  " + new LogSecrets().hide(event.text())
				+ (event.seconds().isPresent() ? " (took " + event.seconds().getAsLong() + " s)" : "");
	}

	void add(LogEvent event) {
		boolean measures = MEASURING.contains(event.rule().id());
		String key = event.host() + " " + (measures ? event.rule().id() : event.text());
		Row row = latest.get(key);
		boolean goesOn = folds && row != null
				&& (event.time() - row.last <= PAUSE_MILLIS || event.rule().id().equals("high-load"));
		if (!goesOn || !measures && row.number < LISTED_SINGLY) {
			row = new Row(event, goesOn ? row.number + 1 : 1);
			rows.add(row);
			latest.put(key, row);
		}
		row.count++;
		row.last = event.time();
		row.highest = measures && value(event) > value(row.highest) ? event : row.highest;
	}

	private static String written(LogEvent event) {
		return event.words().getOrDefault("load", event.words().getOrDefault("time", ""));
	}

	private static double value(LogEvent event) {
		return written(event).matches("[0-9]+(?:\\.[0-9]+)?") ? Double.parseDouble(written(event)) : 0;
	}

	int size() {
		return rows.size();
	}

	/** Empties the list. */
	List<String> take() {
		List<String> lines = rows.stream().map(row -> text(row.first) + (row.count == 1 ? ""
				: " (" + row.count + " times until " + LogMoment.text(row.last)
						+ (row.highest == row.first ? "" : ", up to " + written(row.highest)) + ")")).toList();
		rows.clear();
		latest.clear();
		return lines;
	}
}

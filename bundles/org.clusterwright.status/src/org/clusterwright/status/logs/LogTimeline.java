package org.clusterwright.status.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What happened to the cluster, over all hosts.
 *
 * @param events  in the order of time, each with the line that tells of it
 * @param stories what became of each trouble, by their beginnings
 */
public record LogTimeline(List<LogEvent> events, List<LogStory> stories) {
	/** Of a log that says the same for months the end counts. */
	private static final int MOST = 20_000;

	/** Reads the lines that tell of events. Takes a moment for thousands; best given those that a {@link LogView} with {@link LogFilter#ofEvents} has found. */
	public static LogTimeline of(LogLines lines) {
		EventWatch watch = new EventWatch(EventRules.ours());
		LogStories stories = new LogStories();
		List<LogEvent> events = new ArrayList<>();
		int first = lines.size();
		for (int count = 0; first > 0 && count < MOST; first--) {
			count += lines.isEvent(first - 1) ? 1 : 0;
		}
		for (int i = first; i < lines.size(); i++) {
			Optional<LogEvent> event = lines.isEvent(i) ? watch.event(lines.line(i)) : Optional.empty();
			if (event.isPresent()) {
				events.add(event.get().at(lines.number(i)));
				stories.add(event.get().at(lines.number(i)));
			}
		}
		return new LogTimeline(List.copyOf(events), stories.all());
	}
}

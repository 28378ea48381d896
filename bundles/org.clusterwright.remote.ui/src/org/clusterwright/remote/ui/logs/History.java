package org.clusterwright.remote.ui.logs;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.status.logs.EventRule.Tone;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogExtent;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogStory;

/**
 * What the timeline shows of all logs.
 *
 * @param from    time of the first line, in the clock of the logs
 * @param to      time of the last line
 * @param marks   in the order of their times
 * @param bars    lines and problems in as many equal parts of the time
 * @param stories what became of each trouble, by their beginnings
 * @param outages of nodes
 * @param clocks  by how many milliseconds those of hosts seem to be ahead
 * @param read    from when to when there are lines of each host
 */
record History(long from, long to, List<Lane> lanes, List<Mark> marks, List<Bar> bars, List<LogStory> stories, List<Outage> outages, Map<String, Long> clocks, List<LogExtent> read) {
	static final History NONE = new History(0, 0, List.of(), List.of(), List.of(), List.of(), List.of(), Map.of(), List.of());
	/** Less than that is no picture. */
	private static final long LEAST = 10_000;
	/** What begins within this time is likely to have one cause. */
	private static final long TOGETHER = 60_000;

	/**
	 * A host.
	 *
	 * @param colour  its number
	 * @param state   what there is to say of its clock or connection; empty for nothing
	 * @param trouble what is wrong with its connection; empty where nothing is
	 * @param wanted  its lines are shown
	 */
	record Lane(String host, int colour, String state, String trouble, boolean wanted) {
	}

	/**
	 * An event in its lane.
	 *
	 * @param number among all events
	 */
	record Mark(LogEvent event, int lane, int number) {
		/** When it was over. */
		long time() {
			return event.time();
		}

		long begin() {
			return event.time() - event.seconds().orElse(0) * 1000;
		}

		Tone tone() {
			return event.rule().tone();
		}

		String text() {
			return event.text();
		}
	}

	/** A node is away: from when it was missed until it is back or logs something again. */
	record Outage(String node, Span span, String text) {
	}

	record Bar(int lines, int problems) {
	}

	/** A part of the time; both ends belong to it. */
	record Span(long from, long to) {
		long length() {
			return Math.max(1, to - from);
		}
	}

	/** With these lanes, and each event in that of its host. */
	History with(List<Lane> hosts) {
		Map<String, Integer> places = new HashMap<>();
		hosts.forEach(h -> places.put(h.host(), places.size()));
		List<Mark> placed = marks.stream().map(m -> new Mark(m.event(), places.getOrDefault(m.event().host(), -1), m.number())).toList();
		return new History(from, to, hosts, placed, bars, stories, outages, clocks, read);
	}

	Span whole() {
		return new Span(from, Math.max(to, from + 1000));
	}

	/** The event that a line tells of, by the number of the line. */
	Optional<Mark> at(int line) {
		return marks.stream().filter(m -> m.event().line() == line).findFirst();
	}

	/** The last story that an event is in, whether it is told there or not. */
	Optional<LogStory> story(LogEvent event) {
		return stories.reversed().stream().filter(s -> s.steps().stream().anyMatch(t -> t.event().line() == event.line())
				|| event.time() >= s.begin() && event.time() <= s.end() && event.about().filter(a -> isSame(a, s.about())).isPresent()).findFirst();
	}

	private static boolean isSame(LogEvent.Subject one, LogEvent.Subject other) {
		return one.kind().equals(other.kind()) && LogFilter.isWanted(one.name(), List.of(other.name()));
	}

	/** The time of a story and of those that belong to it by their times, with some before it and room for words behind it. */
	Span span(LogStory story) {
		long first = story.begin();
		long last = story.end();
		for (LogStory other : stories) {
			if (Math.abs(other.begin() - story.begin()) < TOGETHER) {
				first = Math.min(first, other.begin());
				last = Math.max(last, other.end());
			}
		}
		long length = Math.max(last - first, LEAST);
		return new Span(first - length / 8, first + length * 3 / 2);
	}

	/** The newest first; but a node that is lost takes other things with it, and comes before them. */
	List<LogStory> newest() {
		return stories.stream().sorted(Comparator.comparingLong((LogStory s) -> s.begin() + (s.about().kind().equals("node") ? TOGETHER : 0)).reversed()).toList();
	}
}

package org.clusterwright.remote.ui.logs;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.remote.ui.logs.History.Bar;
import org.clusterwright.remote.ui.logs.History.Mark;
import org.clusterwright.remote.ui.logs.History.Outage;
import org.clusterwright.remote.ui.logs.History.Span;
import org.clusterwright.status.logs.LogClocks;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogExtent;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.LogStory;
import org.clusterwright.status.logs.LogTimeline;

/** Makes histories from lines. The events are read anew only when there are others. */
final class Historian {
	private static final int BARS = 300;

	/** @param events those of all lines that tell of events */
	record Lines(LogLines all, LogLines events) {
	}

	private LogLines before;
	private LogTimeline timeline = new LogTimeline(List.of(), List.of());

	History tell(Lines lines) {
		LogLines all = lines.all();
		if (all.size() == 0) {
			return History.NONE;
		}
		if (before == null || before.size() != lines.events().size() || before.common(lines.events()) < before.size()) {
			timeline = LogTimeline.of(lines.events());
		}
		before = lines.events();
		List<Mark> marks = new ArrayList<>();
		for (LogEvent event : timeline.events()) {
			marks.add(new Mark(event, -1, marks.size()));
		}
		long from = all.time(0);
		long to = all.time(all.size() - 1);
		LogLines.Histogram histogram = all.histogram(from, to, BARS);
		List<Bar> bars = new ArrayList<>();
		for (int i = 0; i < BARS; i++) {
			bars.add(new Bar(histogram.lines()[i], histogram.problems()[i]));
		}
		List<Outage> outages = timeline.stories().stream().filter(s -> s.about().kind().equals("node")).map(s -> outage(s, all)).toList();
		List<LogExtent> read = LogExtent.of(all);
		return new History(from, to, List.of(), marks, bars, timeline.stories(), outages, LogClocks.guess(timeline.events()), read);
	}

	private static Outage outage(LogStory story, LogLines lines) {
		LogStory.Step last = story.steps().getLast();
		long to = last.event().time();
		if (!last.event().rule().id().equals("node-back")) {
			int next = lines.at(to + 1);
			while (next < lines.size() && !LogFilter.isWanted(lines.host(next), List.of(story.about().name()))) {
				next++;
			}
			to = lines.time(Math.min(next, lines.size() - 1));
		}
		return new Outage(story.about().name(), new Span(story.begin(), to), story.fate().text());
	}
}

package org.clusterwright.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.logs.EventRule;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogExtent;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.LogReport;
import org.clusterwright.status.logs.LogSecrets;
import org.clusterwright.status.logs.LogStory;
import org.clusterwright.status.logs.OtherProblems;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** How lines of logs are shown. */
sealed interface LogPrinter {

	/** @param isLive whether events must be shown as they come, so that the verdicts can only follow them */
	static LogPrinter of(Output out, boolean events, boolean json, boolean isLive, VerdictPrinter.Detail detail) {
		if (json) {
			return new Json(out);
		}
		return events ? new Events(out, new LinkedHashSet<>(), new VerdictPrinter(out, isLive, detail)) : new Lines(out);
	}

	/** @param event that the line tells of; always there when events are printed */
	void print(LogLine line, Optional<LogEvent> event);

	/** After the last line, and before {@link #end}. */
	default void answer(Diagnosis diagnosis, List<OtherProblems.Group> others) {
	}

	/** After the last line. @param clocks by how many milliseconds those of hosts are ahead; times in the stories are corrected @param stories what became of the troubles @param read of which lines this is said */
	default void end(Map<String, Long> clocks, List<LogStory> stories, Collection<LogExtent> read) {
	}

	/** The lines as they are; those of a daemon's own log, which does not name its host, get it where syslog has it. */
	record Lines(Output out) implements LogPrinter {
		private static final byte[] NEWLINE = {'\n'};

		@Override
		public void print(LogLine line, Optional<LogEvent> event) {
			int begin = line.start();
			if (line.missingHost() >= 0) {
				write(line.bytes(), begin, line.missingHost());
				out.write(VisibleText.of(line.host()) + " ");
				begin = line.missingHost();
			}
			write(line.bytes(), begin, line.end());
			out.write(NEWLINE);
		}

		private void write(byte[] bytes, int from, int to) {
			if (VisibleText.isPlain(bytes, from, to)) {
				out.write(bytes, from, to - from);
			} else {
				out.write(VisibleText.of(bytes, from, to));
			}
		}
	}

	/** The lines of running nodes, without passwords. Each host has its own mask, since a key takes several lines. */
	record MaskedLines(Output out, boolean json, Map<String, LogSecrets> masks) implements LogPrinter {
		@Override
		public void print(LogLine line, Optional<LogEvent> event) {
			LogSecrets mask = masks.computeIfAbsent(line.host(), host -> new LogSecrets());
			if (json) {
				new Json(out).print(line, event, mask.hide(line.text()));
				return;
			}
			int gap = line.missingHost();
			String head = gap < 0 ? "" : VisibleText.of(line.bytes(), line.start(), gap) + VisibleText.of(line.host()) + " ";
			out.write(head + mask.hide(VisibleText.of(line.bytes(), gap < 0 ? line.start() : gap, line.end())) + "\n");
		}
	}

	/** The events, and below them once for each kind what it means. */
	record Events(Output out, Set<EventRule> seen, VerdictPrinter verdicts) implements LogPrinter {
		@Override
		public void answer(Diagnosis diagnosis, List<OtherProblems.Group> others) {
			verdicts.print(diagnosis, others);
		}

		@Override
		public void print(LogLine line, Optional<LogEvent> event) {
			event.ifPresent(e -> {
				seen.add(e.rule());
				verdicts.event(e);
			});
		}

		@Override
		public void end(Map<String, Long> clocks, List<LogStory> stories, Collection<LogExtent> read) {
			if (seen.isEmpty() && !verdicts.hasVerdicts()) {
				out.line(read.isEmpty() ? "no log lines read" : "no cluster events in the lines read:");
				read.forEach(e -> out.line("  " + e.text()));
			}
			if (!verdicts.hasDetails()) {
				return;
			}
			if (!stories.isEmpty()) {
				out.line("");
				out.line("Summary");
				stories.forEach(s -> out.line("  " + new LogSecrets().hide(s.text())));
			}
			clocks.forEach((host, millis) -> out.line("The clock of " + host + " is about " + Math.abs(Math.round(millis / 1000.0)) + " s " + (millis > 0 ? "ahead" : "behind") + "; the summary above is corrected for this, but individual events are not"));
			verdicts.printOthers();
			for (EventRule rule : verdicts.explainsEvents() ? seen : Set.<EventRule>of()) {
				out.line("");
				out.line(rule.says().replaceAll("\\{\\w+}", "…"));
				Paragraph.print("Meaning:", rule.meaning(), out);
				Paragraph.print("Check:", rule.look(), out);
			}
		}
	}

	/** Nothing is shown: the lines go to an archive. */
	record Saved(LogReport report) implements LogPrinter {
		@Override
		public void print(LogLine line, Optional<LogEvent> event) {
			try {
				report.add(line);
			} catch (IOException e) {
				throw new UncheckedIOException(e);
			}
		}
	}

	/** One object a line, so that the first can be read before the last is there. */
	record Json(Output out) implements LogPrinter {
		@Override
		public void answer(Diagnosis diagnosis, List<OtherProblems.Group> others) {
			verdicts(diagnosis.verdicts(), others);
			out.line(VisibleText.escaped(VerdictPrinter.json(diagnosis).toString()));
		}

		public void verdicts(List<IncidentVerdict> verdicts, List<OtherProblems.Group> others) {
			VerdictPrinter.json(verdicts, others).forEach(object -> out.line(VisibleText.escaped(object.toString())));
		}


		@Override
		public void print(LogLine line, Optional<LogEvent> event) {
			print(line, event, event.isPresent() ? new LogSecrets().hide(line.text()) : line.text());
		}

		private void print(LogLine line, Optional<LogEvent> event, String text) {
			JsonObject object = new JsonObject();
			if (line.hasStamp()) {
				object.addProperty("time", LogMoment.iso(line.time()));
			}
			object.addProperty("host", line.host());
			object.addProperty("program", line.program());
			event.ifPresent(e -> {
				object.addProperty("event", e.rule().id());
				object.addProperty("says", new LogSecrets().hide(e.text()));
				e.about().ifPresent(a -> object.addProperty("about", (a.kind() + " " + a.name()).strip()));
				e.seconds().ifPresent(s -> object.addProperty("seconds", s));
				object.addProperty("means", e.rule().meaning());
				object.addProperty("look", e.rule().look());
			});
			object.addProperty("text", text);
			out.line(VisibleText.escaped(object.toString()));
		}

		@Override
		public void end(Map<String, Long> clocks, List<LogStory> stories, Collection<LogExtent> read) {
			for (LogStory story : stories) {
				JsonObject object = new JsonObject();
				object.addProperty("story", new LogSecrets().hide(story.text()));
				object.addProperty("about", (story.about().kind() + " " + story.about().name()).strip());
				object.addProperty("time", LogMoment.iso(story.begin()));
				object.addProperty("over", story.isOver());
				JsonArray steps = new JsonArray();
				for (LogStory.Step step : story.steps()) {
					JsonObject one = new JsonObject();
					one.addProperty("event", step.event().rule().id());
					one.addProperty("host", step.event().host());
					one.addProperty("after", step.seconds());
					one.addProperty("says", new LogSecrets().hide(step.text()));
					steps.add(one);
				}
				object.add("steps", steps);
				out.line(VisibleText.escaped(object.toString()));
			}
		}
	}
}

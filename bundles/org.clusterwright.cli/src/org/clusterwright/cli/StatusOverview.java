package org.clusterwright.cli;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.FailoverOutlook;
import org.clusterwright.status.StatusBrief;
import org.clusterwright.status.StatusBrief.Grade;

import com.google.gson.stream.JsonWriter;

/** Asks several clusters at the same time, and gives each one line. */
final class StatusOverview {
	/** When no other cluster has finished for this long, the rest is told as far as it is known. */
	private static final int LULL_SECONDS = 5;

	private record Line(String operand, Grade grade, FailoverOutlook.Reply failover, String text,
			Optional<ClusterStatus> status) {
		Line(String operand, StatusBrief brief, Optional<ClusterStatus> status) {
			this(operand, brief.grade(), brief.failover(), brief.text(), status);
		}

		static Line unread(String operand, String why) {
			return new Line(operand, StatusBrief.unread(why), Optional.empty());
		}

		boolean is(Grade state, FailoverOutlook.Reply reply) {
			return grade == state
					|| status.filter(known -> !known.isBlind() && known.expectedFailover() == reply).isPresent();
		}

		String word() {
			return grade.name().toLowerCase(Locale.ROOT);
		}
	}

	private final Arguments arguments;
	private final ClusterLanguage language;
	private final Streams streams;
	private final LocalTerminal terminal;
	private final Map<String, StatusReading> open = new ConcurrentHashMap<>();
	private final BlockingQueue<Line> finished = new LinkedBlockingQueue<>();

	StatusOverview(Arguments arguments, ClusterLanguage language, Streams streams, LocalTerminal terminal) {
		this.arguments = arguments;
		this.language = language;
		this.streams = streams;
		this.terminal = terminal;
	}

	int run() throws IOException {
		List<String> operands = arguments.operands().stream().distinct().toList();
		List<Thread> threads = operands.stream().map(operand -> Thread.ofPlatform().daemon()
				.name("status of " + operand).start(() -> finished.add(ask(operand)))).toList();
		try {
			Map<String, Line> done = await(operands.size());
			return report(operands.stream().map(operand -> done.computeIfAbsent(operand, this::unfinished))
					.sorted(Comparator.comparing(Line::grade).thenComparing(Line::failover)).toList());
		} catch (InterruptedException e) {
			throw new IOException("cancelled", e);
		} finally {
			threads.forEach(Thread::interrupt);
		}
	}

	private Map<String, Line> await(int count) throws InterruptedException {
		Map<String, Line> done = new HashMap<>();
		long start = System.nanoTime();
		long lull = TimeUnit.SECONDS.toNanos(LULL_SECONDS);
		boolean hasAnswer = false;
		while (done.size() < count) {
			boolean wasAsking = terminal.isAsking();
			Line line = finished.poll(lull, TimeUnit.NANOSECONDS);
			if (line != null) {
				done.put(line.operand, line);
				// On a slow machine or line, the others get as long again as the first has taken.
				lull = hasAnswer ? lull : Math.max(lull, System.nanoTime() - start);
				hasAnswer |= line.grade != Grade.UNKNOWN;
			} else if (hasAnswer && !wasAsking && !terminal.isAsking()) {
				break;
			}
		}
		return done;
	}

	private Line ask(String operand) {
		try (StatusReading reading = StatusReading.of(operand, arguments, () -> language, streams, terminal, _ ->
				{ })) {
			open.put(operand, reading);
			return line(operand, reading.first());
		} catch (IOException e) {
			return Line.unread(operand, IoMessages.of(e));
		} catch (UsageException | InterruptedException | RuntimeException e) {
			return Line.unread(operand, Objects.toString(e.getMessage(), e.toString()));
		} finally {
			open.remove(operand);
		}
	}

	private Line unfinished(String operand) {
		return Optional.ofNullable(open.get(operand)).map(StatusReading::now)
				.filter(status -> !status.isBlind()).map(status -> line(operand, status))
				.orElseGet(() -> Line.unread(operand, "no answer yet; ask it alone, to wait longer"));
	}

	private static Line line(String operand, ClusterStatus status) {
		return new Line(operand, StatusBrief.of(status), Optional.of(status));
	}

	private int report(List<Line> lines) {
		int exit = lines.stream().anyMatch(line -> line.is(Grade.ERROR, FailoverOutlook.Reply.NO)) ? Verb.FINDINGS
				: lines.stream().anyMatch(line -> line.is(Grade.UNKNOWN, FailoverOutlook.Reply.UNKNOWN)) ? Verb.FAILED
				: Verb.OK;
		if (exit == Verb.FAILED) {
			streams.complain(lines.getFirst().grade == Grade.UNKNOWN ? "the state of some clusters could not be read"
					: "it is not known whether the services of some clusters would fail over");
		}
		if (arguments.has("--json")) {
			new FindingReport().printJson(streams, json -> json(lines, json));
		} else {
			int width = lines.stream().mapToInt(line -> line.operand.length() + 1).max().orElseThrow();
			lines.forEach(line -> streams.out().line(VisibleText.of(("%-8s %-" + width + "s failover: %-8s %s")
					.formatted(line.grade == Grade.ERROR ? "ERROR" : line.word(), line.operand, line.failover().id(),
							line.text))));
		}
		return exit;
	}

	private void json(List<Line> lines, JsonWriter json) throws IOException {
		json.name("clusters").beginArray();
		for (Line line : lines) {
			json.beginObject().name("source").value(line.operand).name("state").value(line.word()).name("says")
					.value(line.text);
			if (line.status.isPresent()) {
				new StatusPrinter(streams.out(), new PastedCommands(line.operand, arguments,
						streams.environment())).json(line.status.get(),
						DriftVerdict.notChecked("several clusters were asked"), json);
			}
			json.endObject();
		}
		json.endArray();
	}
}

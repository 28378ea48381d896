package org.clusterwright.prove;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.prove.trial.FenceTry;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.EventWatch;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.MergedLogs;

/** What the nodes say happened during a test: the lines of their logs that tell of the cluster, in the order of time. */
final class Testimony {
	/** The kinds of {@code events.txt} that judging depends on, and two for a single device. */
	static final String LOST = "node-lost";
	static final String REQUESTED = "fencing";
	static final String DELAYED = "fence-delayed";
	static final String FENCED = "fenced";
	static final String FENCE_FAILED = "fence-failed";
	static final String STALLED = "node-stalled";
	static final String STARTED = "service-started";
	static final String START_FAILED = "service-failed";
	static final String DEVICE_WORKED = "device-worked";
	static final String DEVICE_FAILED = "device-failed";

	/**
	 * @param millis since the fault
	 * @param host   that logged it
	 * @param node   that it is about, or empty
	 * @param words  what else the message names
	 */
	record Line(long millis, String kind, String host, String node, Map<String, String> words, String text) {
		String word(String name) {
			return words.getOrDefault(name, "");
		}
	}

	private final List<Line> lines = new ArrayList<>();

	/** @param called turns the cluster's name for a node into the design's */
	Testimony(Map<String, List<String>> logs, long begun, UnaryOperator<String> called) {
		Instant moment = Instant.ofEpochMilli(begun);
		long zero = LogMoment.of(moment);
		List<LogFile> files = logs.entrySet().stream().map(log -> new LogFile(log.getKey(), moment, zero, log.getKey(),
				() -> new ByteArrayInputStream((String.join("\n", log.getValue()) + "\n").getBytes(StandardCharsets.UTF_8)))).toList();
		EventWatch watch = new EventWatch(EventRules.ours());
		try (MergedLogs merged = new MergedLogs(files, (name, failure) -> {
			throw new IllegalStateException("reading from memory failed", failure);
		})) {
			while (merged.next()) {
				read(merged.line(), zero, watch, called).ifPresent(lines::add);
			}
		}
	}

	private static Optional<Line> read(LogLine line, long zero, EventWatch watch, UnaryOperator<String> called) {
		long millis = line.time() - zero;
		String host = called.apply(line.host());
		String text = VisibleText.of(line.text());
		return FenceTry.of(text).map(t -> new Line(millis, t.worked() ? DEVICE_WORKED : DEVICE_FAILED, host, called.apply(t.victim()), Map.of("device", t.device()), text))
				.or(() -> watch.event(line).map(e -> new Line(millis, e.rule().id(), host, called.apply(e.words().getOrDefault("node", "")), e.words(), text)));
	}

	List<Line> lines() {
		return lines;
	}

	List<Line> of(String kind) {
		return lines.stream().filter(l -> l.kind().equals(kind)).toList();
	}

	List<Line> about(String kind, String node) {
		return of(kind).stream().filter(l -> l.node().equals(node)).toList();
	}

	boolean says(String host, String kind, String node) {
		return about(kind, node).stream().anyMatch(l -> l.host().equals(host));
	}

	/** The devices that worked, or failed, on a node. */
	List<String> devices(String kind, String node) {
		return about(kind, node).stream().map(l -> l.word("device")).distinct().toList();
	}

	/** The longest time for which corosync says that it got no processor, in milliseconds. */
	long stall() {
		return of(STALLED).stream().map(l -> l.word("time")).filter(t -> t.matches("[0-9]{1,9}(\\.[0-9]*)?")).mapToLong(t -> (long) Double.parseDouble(t)).max().orElse(0);
	}
}

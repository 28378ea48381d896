package org.clusterwright.prove;

import static org.clusterwright.core.runbook.RunbookCluster.listed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.clusterwright.practice.Event;
import org.clusterwright.prove.Testimony.Line;
import org.clusterwright.prove.trial.TestRun.Moment;
import org.clusterwright.status.PacemakerView.Resource;

/**
 * A recording, retold for people.
 *
 * @param summary    what came of it, as a sentence without its period
 * @param poweredOff the nodes whose power a fence device took
 * @param fenced     the nodes that the cluster considers fenced
 * @param log        the lines that tell of the cluster
 */
public record Account(String summary, List<String> poweredOff, List<String> fenced, List<Whereabouts> services, Times times, List<Moment> moments, List<String> log) {
	/** The nodes that ran a service before and after the test. */
	public record Whereabouts(String name, List<String> before, List<String> after) {
	}

	private record Step(long millis, String text) {
	}

	static final Account NONE = new Account("", List.of(), List.of(), List.of(), Times.NONE, List.of(), List.of());
	private static final int MOST_LINES = 60;
	/** What the nodes' own words say better, or that is of no interest. */
	private static final Set<Event.Kind> UNTOLD = Set.of(Event.Kind.STARTED, Event.Kind.STOPPED);

	public static Account of(Subject subject, Recording recording) {
		Testimony log = new Testimony(recording.logs(), recording.begun(), subject::called);
		List<Resource> services = recording.before().services();
		List<Whereabouts> places = services.stream().map(r -> new Whereabouts(subject.name(r.id()), recording.before().nodesOf(r.id()), recording.after().nodesOf(r.id()))).toList();
		List<Step> starts = new ArrayList<>();
		for (Resource service : services) {
			log.of(Testimony.STARTED).stream().filter(l -> l.word("service").equals(service.members().getLast()))
					.forEach(l -> starts.add(new Step(l.millis(), subject.name(service.id()) + " runs on " + l.node())));
		}
		LongStream migrations = recording.events(Event.Kind.MIGRATED).stream().mapToLong(e -> e.millis() - recording.begun());
		Times times = new Times(log.of(Testimony.LOST).stream().mapToLong(Line::millis).min(), log.of(Testimony.FENCED).stream().mapToLong(Line::millis).max(),
				LongStream.concat(starts.stream().mapToLong(Step::millis), migrations).max());
		List<String> fenced = log.of(Testimony.FENCED).stream().map(Line::node).distinct().toList();
		return new Account(summary(recording, log, fenced, places, !starts.isEmpty()), recording.poweredOff(), fenced, places, times, moments(recording, log, starts), lines(log, services));
	}

	private static String summary(Recording recording, Testimony log, List<String> fenced, List<Whereabouts> places, boolean started) {
		List<String> parts = new ArrayList<>();
		fenced.forEach(n -> parts.add(n + " was fenced by " + listed(log.devices(Testimony.DEVICE_WORKED, n))));
		List<String> off = recording.poweredOff().stream().filter(n -> !fenced.contains(n)).toList();
		if (!off.isEmpty()) {
			parts.add(listed(off) + " lost power");
		}
		Map<List<String>, List<String>> moved = new LinkedHashMap<>();
		places.stream().filter(p -> !p.before().equals(p.after())).forEach(p -> moved.computeIfAbsent(p.after(), k -> new ArrayList<>()).add(p.name()));
		moved.forEach((nodes, names) -> parts.add(listed(names) + (nodes.isEmpty() ? (names.size() == 1 ? " is" : " are") + " not running" : " moved to " + listed(nodes))));
		if (parts.isEmpty()) {
			return !log.of(Testimony.LOST).isEmpty() ? "No node was fenced, and nothing moved" : started ? "Everything is running where it was before" : "Every node stayed in the cluster, and nothing moved";
		}
		return String.join("; ", parts);
	}

	private static List<Moment> moments(Recording recording, Testimony log, List<Step> starts) {
		Stream<Step> hardware = recording.journal().stream().filter(e -> !UNTOLD.contains(e.kind())).map(e -> new Step(e.millis() - recording.begun(), e.text()));
		Stream<Step> nodes = log.lines().stream().flatMap(l -> told(l).map(text -> new Step(l.millis(), text)).stream());
		Set<String> said = new HashSet<>();
		return Stream.of(hardware, nodes, starts.stream()).flatMap(s -> s).sorted(Comparator.comparingLong(Step::millis)).filter(s -> said.add(s.text()))
				.map(s -> new Moment(Math.round(Math.max(0, s.millis()) / 1000.0), s.text())).toList();
	}

	private static Optional<String> told(Line line) {
		return Optional.ofNullable(switch (line.kind()) {
			case Testimony.LOST -> line.host() + " declares " + line.node() + " lost";
			case Testimony.REQUESTED -> line.host() + " begins to fence " + line.node();
			case Testimony.DELAYED -> line.host() + " gives " + line.node() + " a head start of " + line.word("time");
			case Testimony.DEVICE_FAILED -> line.word("device") + " fails to fence " + line.node();
			case Testimony.FENCED -> "The cluster considers " + line.node() + " fenced";
			case Testimony.FENCE_FAILED -> "Every method has failed to fence " + line.node();
			case Testimony.START_FAILED -> line.word("service") + " fails to start on " + line.node();
			case Testimony.STALLED -> "This machine stalls " + line.host();
			case "quorum-lost" -> line.host() + " has no quorum";
			case "quorum-regained" -> line.host() + " has quorum";
			default -> null;
		});
	}

	/** Without the starts of the storage below the services, and with the date and the microseconds left out. */
	private static List<String> lines(Testimony log, List<Resource> services) {
		List<String> lines = log.lines().stream().filter(l -> !l.kind().equals(Testimony.STARTED) || services.stream().anyMatch(s -> s.members().contains(l.word("service"))))
				.map(l -> l.text().replaceFirst("^[0-9-]{10}T([0-9:]{8}\\.[0-9]{3})\\S*", "$1").strip()).toList();
		return lines.size() <= MOST_LINES ? lines : Stream.concat(lines.stream().limit(MOST_LINES), Stream.of("\u2026 and " + (lines.size() - MOST_LINES) + " more lines")).toList();
	}
}

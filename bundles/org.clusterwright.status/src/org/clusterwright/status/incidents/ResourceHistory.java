package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.clusterwright.model.text.WordList;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.saved.SavedStatus;

/** The states of each resource over time. An incident runs from a first failure until the resource works again. */
final class ResourceHistory {
	private static final String[] RESULTS = { "operation-failed", "service-failed", "resource-failed" };
	/** What other daemons log of the same failure. They stand in for a log that is missing. */
	private static final String[] ECHOES = { "operation-timed-out", "failure-recorded", "action-failed",
		"migration-failed", "operation-stuck" };
	private static final String[] WORKS = { "service-started", "service-watched", "service-promoted", "service-moved",
		"service-migrated" };
	private static final long ECHO_MILLIS = 30_000;
	/** A failure that the scheduler names later than this is only repeated. */
	static final long OLD_MILLIS = 300_000;
	/** In a loop of failures, later ones are only counted. */
	private static final int MOST_READ = 20;

	/** Failures of one resource, until it works again. */
	private static final class Stretch {
		private final List<ResourceFailure> failures = new ArrayList<>();
		private Logged end;
		/** The line that repeats an old failure, if only that tells of it. */
		private Logged repeat;
	}

	private final IncidentTimeline timeline;
	private final List<SavedStatus> statuses;
	private final Set<String> recorded = new HashSet<>();
	private final List<Stretch> stretches = new ArrayList<>();
	private final Map<String, Stretch> open = new HashMap<>();
	/** By rgmanager's resource. */
	private final Map<String, String> services = new HashMap<>();
	/** By resource and node, and by those with the operation. */
	private final Map<String, Long> lastFailure = new HashMap<>();
	private final Map<String, Logged> lastResult = new HashMap<>();
	private final Map<String, Long> lastStart = new HashMap<>();
	private final NavigableMap<Long, List<ResourceFailure>> byTime = new TreeMap<>();
	/** By resource and time, the first line that shows it working, and the first that shows it promoted. */
	private final Map<String, NavigableMap<Long, Logged>> works = new HashMap<>();
	private final Map<String, NavigableMap<Long, Logged>> promotions = new HashMap<>();

	ResourceHistory(IncidentTimeline timeline, List<SavedStatus> statuses) {
		this.statuses = statuses;
		this.timeline = timeline;
		timeline.all().stream().filter(line -> line.is("resource-failed")).forEach(line -> serviceOf(line)
				.ifPresent(service -> services.putIfAbsent(ResourceFailure.part(line), service)));
		index(works, WORKS);
		index(promotions, "service-promoted");
		for (Logged line : timeline.all()) {
			if (line.is(RESULTS) || line.is(ECHOES)) {
				failed(line);
			} else if (line.is(WORKS) || line.is("service-stopped")) {
				worked(line);
			}
		}
	}

	private void index(Map<String, NavigableMap<Long, Logged>> byResource, String... kinds) {
		timeline.between(-IncidentTimeline.NEVER, IncidentTimeline.NEVER, kinds).forEach(line -> byResource
				.computeIfAbsent(line.resource(), _ -> new TreeMap<>()).putIfAbsent(line.time(), line));
	}

	private void failed(Logged line) {
		String resource = !line.is("resource-failed") ? line.resource()
				: serviceOf(line).orElse(services.getOrDefault(ResourceFailure.part(line), ResourceFailure.part(line)));
		String place = resource + " " + line.node();
		ResourceFailure failure = new ResourceFailure(timeline, line, resource,
				Optional.ofNullable(lastResult.get(place)));
		// Pacemaker 1.1.7 does not record which operation it was.
		String key = failure.action().equals("failure") ? place : place + " " + failure.action();
		boolean isEcho = line.is(ECHOES) || line.is("service-failed") && failure.isOfRgmanager();
		long since = line.time() - lastFailure.getOrDefault(key, -IncidentTimeline.NEVER);
		if (line.is("failure-recorded")) {
			OptionalLong date = dateOf(failure);
			if (!recorded.add(key + line.word("date"))
					|| lastFailure.containsKey(key) && date.orElse(0) <= lastFailure.get(key) + ECHO_MILLIS) {
				return;
			} else if (date.isPresent() && line.time() - date.getAsLong() > OLD_MILLIS) {
				lastFailure.put(key, date.getAsLong());
				addOld(line, resource, date.getAsLong());
				return;
			}
		}
		if (since <= (isEcho ? ECHO_MILLIS : IncidentTimeline.MOMENT) || line.is(ECHOES) && hasResultSoon(failure)) {
			return;
		}
		lastFailure.put(key, line.time());
		lastFailure.put(place, line.time());
		lastResult.put(place, line);
		byTime.computeIfAbsent(line.time(), _ -> new ArrayList<>()).add(failure);
		open.computeIfAbsent(resource, _ -> {
			stretches.add(new Stretch());
			return stretches.getLast();
		}).failures.add(failure);
	}

	/** Before 2.0.3, only a status has the date. One in the future is of another time zone. */
	private OptionalLong dateOf(ResourceFailure record) {
		LongStream ofStatus = statuses.stream().flatMap(status -> status.problems().stream())
				.filter(problem -> problem.resource().equals(record.resource())
						&& problem.action().equals(record.action())
						&& timeline.names().of(problem.node()).equals(record.node()))
				.flatMapToLong(problem -> problem.time().stream());
		return LongStream.concat(SavedStatus.time(record.line().word("date")).stream(), ofStatus).limit(1)
				.map(timeline::inYearOfLogs).filter(date -> date <= record.time() + ECHO_MILLIS).findFirst();
	}

	/** It is a stretch of its own, since what fails now has nothing to do with it. */
	private void addOld(Logged repeat, String resource, long date) {
		Stretch stretch = new Stretch();
		stretch.failures.add(new ResourceFailure(timeline, repeat.at(date), resource, Optional.empty()));
		stretch.repeat = repeat;
		stretch.end = Optional.ofNullable((ResourceFailure.action(repeat).equals("promote") ? promotions : works)
				.get(resource)).map(lines -> lines.ceilingEntry(date + IncidentTimeline.MOMENT))
				.map(Map.Entry::getValue)
				.orElse(null);
		stretches.add(stretch);
	}

	private boolean hasResultSoon(ResourceFailure echo) {
		return timeline.between(echo.time(), echo.time() + ECHO_MILLIS, RESULTS)
				.anyMatch(line -> line.resource().equals(echo.resource()) && line.node().equals(echo.node())
						&& (ResourceFailure.action(line).equals(echo.action()) || echo.action().equals("failure")));
	}

	/** rgmanager names only the resource. Its service is the one that it was working on, or stops next. */
	private Optional<String> serviceOf(Logged line) {
		if (line.word("type").equals("vm")) {
			return Optional.of(ResourceFailure.part(line));
		}
		String[] begun = line.word("action").equals("stop") ? new String[] { "service-stopping" }
				: new String[] { "service-starting", "service-recovering" };
		return timeline.by(line.host(), line.time(), line.time() + IncidentTimeline.MOMENT, "service-failed")
				.filter(line::isBefore).findFirst()
				.or(() -> timeline.by(line.host(), line.time() - RankedLines.WINDOW, line.time(), begun)
						.filter(other -> other.isBefore(line) && !line.word("action").equals("status")
								&& lastStart.getOrDefault(other.resource() + " " + other.host(), -1L) < other.time())
						.max(Logged.ORDER))
				.or(() -> timeline.by(line.host(), line.time(), line.time() + ECHO_MILLIS, "service-stopping",
						"service-failed").filter(line::isBefore).findFirst())
				.map(Logged::resource);
	}

	private void worked(Logged line) {
		String place = line.resource() + " " + line.node();
		if (!line.is("service-watched")) {
			lastResult.put(place, line);
		}
		if (line.is(WORKS)) {
			lastStart.put(place, line.time());
		}
		Stretch stretch = open.get(line.resource());
		if (stretch == null) {
			return;
		}
		ResourceFailure first = stretch.failures.getFirst();
		// A check that is set up in the same moment was planned before the failure.
		boolean isLater = !line.is("service-watched") || line.time() > stretch.failures.getLast().time();
		if (first.action().equals("promote") ? line.is("service-promoted") : line.is(WORKS) ? isLater
				: first.action().equals("stop") && first.node().equals(line.node())) {
			stretch.end = line;
			open.remove(line.resource());
		}
	}

	Stream<ResourceFailure> failures(long from, long to) {
		return byTime.subMap(from, true, to, true).values().stream().flatMap(List::stream);
	}

	/** One for each operation and cause in a stretch. The lines that they rest on are added to those told. */
	List<IncidentVerdict> verdicts(Set<Logged> told) {
		Simultaneous verdicts = new Simultaneous();
		for (Stretch stretch : stretches) {
			Map<String, List<ResourceFailure>> alike = new LinkedHashMap<>();
			Map<String, String> lastKey = new HashMap<>();
			int read = 0;
			for (ResourceFailure failure : stretch.failures) {
				if (told.contains(failure.line())) {
					continue;
				}
				if (read++ < MOST_READ || !lastKey.containsKey(failure.action())) {
					Cause cause = failure.cause();
					told.addAll(cause.lines());
					// The same failure on a node whose log is missing is no news.
					if (cause.certainty() != IncidentVerdict.Certainty.UNKNOWN
							|| !lastKey.containsKey(failure.action())) {
						lastKey.put(failure.action(), failure.action() + cause.text().replaceAll("[0-9]+", ""));
					}
				}
				alike.computeIfAbsent(lastKey.get(failure.action()), _ -> new ArrayList<>()).add(failure);
			}
			alike.values().stream().map(same -> verdict(stretch, same)).forEach(verdict -> verdicts
					.add(verdict.kind() + verdict.subject().node() + verdict.cause(), verdict));
		}
		return verdicts.all();
	}

	private IncidentVerdict verdict(Stretch stretch, List<ResourceFailure> same) {
		ResourceFailure failure = same.getFirst();
		String nodes = WordList.of(same.stream().map(ResourceFailure::node).distinct().toList());
		Cause cause = failure.cause(nodes);
		Optional<ResourceFailure> unstopped = stretch.failures.stream().takeWhile(other -> other != failure)
				.filter(other -> other.isOfRgmanager() && other.action().equals("stop")
						&& !other.node().equals(failure.node())).findFirst();
		if (unstopped.isPresent()) {
			cause = new Cause(cause.kind(), cause.certainty(), cause.text(), "Begin on " + unstopped.get().node()
					+ ": it could not stop there, so that node may still hold it.", cause.lines(), cause.clues());
		}
		return cause.verdict(failure.what(nodes) + ".", failure.subject(), new IncidentVerdict.Course(failure.time(),
				stretch.repeat == null ? same.getLast().time() : stretch.repeat.time(),
				stretch.end == null ? IncidentTimeline.NEVER : stretch.end.time(),
				outcome(stretch, failure), same.size()), Stream.of(failure.line()));
	}

	private String outcome(Stretch stretch, ResourceFailure failure) {
		Logged end = stretch.end;
		if (stretch.repeat != null) {
			return "The line of " + LogMoment.text(stretch.repeat.time()) + " is no new failure: Pacemaker repeats it "
					+ "until it is cleaned up.";
		} else if (end == null) {
			return failure.line().is("failure-recorded") && dateOf(failure).isEmpty()
					? "Pacemaker repeats this until it is cleaned up, so it may be older than these logs."
					: "These logs do not show that it " + (failure.action().equals("promote") ? "was promoted"
							: failure.action().startsWith("migrate") ? "moved" : "worked") + " later.";
		}
		boolean isUntried = failure.action().equals("start")
				&& lastStart.getOrDefault(failure.resource() + " " + failure.node(),
				-IncidentTimeline.NEVER) < failure.time();
		return "It " + (end.is("service-stopped") ? "stopped" : end.is("service-promoted") ? "was promoted" : "ran")
				+ " on " + end.node() + " after "
				+ IncidentTimeline.duration(end.time() - stretch.failures.getFirst().time())
				+ (isUntried ? ", but has not started on " + failure.node() + " since." : ".");
	}
}

package org.clusterwright.status.incidents;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.logs.LogClocks;
import org.clusterwright.status.logs.LogMoment;

/** The evidence of all nodes in the order of time, with one clock and one name for each node. */
final class IncidentTimeline {
	static final long MOMENT = IncidentVerdict.MOMENT;
	/** Less is not corrected: a reboot changes a clock by that much, so it would be wrong for a part of the log. */
	static final long SKEW = 10_000;
	static final long NEVER = IncidentVerdict.NEVER;
	private static final long START_MILLIS = 5000;
	private static final long SAME_YEAR_MILLIS = 60 * 86_400_000L;
	private static final long SAME_DAY_MILLIS = 86_400_000L;
	private static final Pattern ID = Pattern.compile("[0-9]+");

	private record Log(HostLog times, long ahead) {
	}

	private final List<Logged> lines;
	private final Map<String, List<Logged>> byKind;
	private final Map<String, List<Log>> logs = new HashMap<>();
	private final NodeNames names;
	private final Optional<Configuration> configuration;
	private final Map<String, String> agents;
	private Set<String> fenceDevices;

	IncidentTimeline(LogEvidence evidence, Optional<Configuration> configuration, Map<String, String> agents) {
		this.agents = agents;
		this.configuration = configuration;
		List<Logged> read = evidence.lines().sorted(Logged.ORDER).toList();
		names = new NodeNames(read, evidence.hosts());
		Map<String, Long> ahead = new HashMap<>();
		LogClocks.guess(read.stream().map(Logged::event).toList())
				.forEach((host, millis) -> ahead.put(names.of(host), millis));
		ahead.values().removeIf(millis -> Math.abs(millis) < SKEW);
		lines = read.stream().map(line -> {
			String host = names.of(line.host());
			String node = ID.matcher(line.word("node")).matches() ? names.ofId(line.node()) : names.of(line.node());
			return new Logged(line.place(), line.time() - ahead.getOrDefault(host, 0L), host, node, line.program(),
					line.severity(), line.prefix(), line.event(), line.frequency());
		}).sorted(Logged.ORDER).toList();
		byKind = lines.stream().collect(Collectors.groupingBy(Logged::kind));
		evidence.hosts().forEach((written, log) -> {
			String host = names.of(VisibleText.of(written));
			logs.computeIfAbsent(host, _ -> new ArrayList<>()).add(new Log(log, ahead.getOrDefault(host, 0L)));
		});
	}

	List<Logged> all() {
		return lines;
	}

	Optional<Configuration> configuration() {
		return configuration;
	}

	/** Empty if it is not known. */
	String agent(String resource) {
		return agents.getOrDefault(resource, "");
	}

	NodeNames names() {
		return names;
	}

	/** Both times are included. Without kinds, lines of every kind. */
	Stream<Logged> between(long from, long to, String... kinds) {
		if (kinds.length <= 1) {
			return part(kinds.length == 0 ? lines : byKind.getOrDefault(kinds[0], List.of()), from, to).stream();
		}
		return Stream.of(kinds).flatMap(kind -> between(from, to, kind)).sorted(Logged.ORDER);
	}

	/** Those that one node logged. */
	Stream<Logged> by(String host, long from, long to, String... kinds) {
		return between(from, to, kinds).filter(line -> line.host().equals(host));
	}

	private static List<Logged> part(List<Logged> sorted, long from, long to) {
		return from > to ? List.of() : sorted.subList(firstFrom(sorted, from), firstFrom(sorted, to + 1));
	}

	private static int firstFrom(List<Logged> sorted, long time) {
		// No line equals the key, so the search ends where lines of that time begin.
		return -1 - Collections.binarySearch(sorted, null, (line, _) -> line.time() < time ? -1 : 1);
	}

	/** Whether it is from a start that was over before this time. Machines and daemons complain then, and work. */
	boolean isOfEarlierStart(Logged line, long time) {
		long from = line.time() - RankedLines.WINDOW;
		Optional<Logged> start = by(line.host(), from, line.time() + MOMENT, "booted", "corosync-started")
				.max(Logged.ORDER);
		return time - line.time() > 2 * START_MILLIS && start.filter(last -> line.time() - last.time() <= START_MILLIS
				|| last.is("booted") && by(line.host(), line.time(), time, "corosync-started").findAny().isPresent())
				.isPresent();
	}

	/** The last second in which a node logged anything, up to this time. */
	OptionalLong lastLogged(String host, long until) {
		return logs.getOrDefault(host, List.of()).stream().flatMapToLong(log -> log.times()
				.lastUntil(until + log.ahead()).stream().map(time -> time - log.ahead())).max();
	}

	boolean hasLogged(String host, long from, long to) {
		return lastLogged(host, to).orElse(-NEVER) > from - MOMENT;
	}

	boolean worksAfter(String host, String program, long time) {
		return logs.getOrDefault(host, List.of()).stream()
				.anyMatch(log -> log.times().worksAfter(program, time + log.ahead()));
	}

	/** A sentence for each clock that was corrected. */
	Stream<String> skews() {
		return new TreeMap<>(logs).entrySet().stream().flatMap(host -> host.getValue().stream().limit(1)
				.filter(log -> log.ahead() != 0).map(log -> "The clock of " + host.getKey() + " is "
						+ duration(Math.abs(log.ahead())) + (log.ahead() > 0 ? " ahead" : " behind")
						+ "; its quoted lines keep their own times."));
	}

	/** Empty if no line was read. */
	OptionalLong end(long until) {
		return logs.keySet().stream().flatMapToLong(host -> lastLogged(host, until).stream()).max();
	}

	/**
	 * The time of another source, such as a status, for comparing it with lines. Syslog has no years, so that of old
	 * logs is guessed wrongly. A day near their end is then taken to be of the same year.
	 */
	long inYearOfLogs(long time) {
		if (lines.isEmpty() || time == 0 || time >= NEVER) {
			return time;
		}
		Logged last = lines.getLast();
		LocalDateTime end = LocalDateTime.ofInstant(Instant.ofEpochMilli(last.time()), ZoneOffset.UTC);
		String prefix = last.line().substring(0, Math.min(last.prefix(), last.line().length()));
		if (!Pattern.compile("(?<![0-9\\[.])" + end.getYear() + "(?![0-9])").matcher(prefix).find()) {
			LocalDateTime stated = LocalDateTime.ofInstant(Instant.ofEpochMilli(time), ZoneOffset.UTC);
			long now = LocalDateTime.now().toInstant(ZoneOffset.UTC).toEpochMilli();
			for (int year = end.getYear() - 1; year <= end.getYear() + 1; year++) {
				long moved = stated.withYear(year).toInstant(ZoneOffset.UTC).toEpochMilli();
				if (Math.abs(moved - last.time()) <= SAME_YEAR_MILLIS) {
					// Logs that end in the future are of another time zone, so the present is no limit for them.
					return moved > time && moved > now && last.time() <= now ? time : moved;
				}
			}
		}
		return time;
	}

	/**
	 * The time of a status, for deciding which faults it may end. One of an earlier year may really be that old, so it
	 * is taken to be of the year of the logs only if it was made within a day of their end.
	 */
	long earliestInYearOfLogs(long time) {
		long moved = inYearOfLogs(time);
		return moved > time && Math.abs(moved - lines.getLast().time()) > SAME_DAY_MILLIS ? time : moved;
	}

	static String clock(long time) {
		String text = LogMoment.text(time);
		return text.substring(text.lastIndexOf(' ') + 1);
	}

	static String duration(long millis) {
		long seconds = Math.max(1, Math.round(millis / 1000.0));
		return seconds < 180 ? seconds + " s" : seconds < 7200 ? Math.round(seconds / 60.0) + " min"
				: Math.round(seconds / 3600.0) + " h";
	}

	boolean isFenceDevice(String id) {
		if (fenceDevices == null) {
			fenceDevices = between(-NEVER, NEVER, "fence-device-added", "fence-device-used").map(Logged::resource)
					.collect(Collectors.toSet());
		}
		return fenceDevices.contains(id) || agent(id).startsWith("stonith:");
	}
}

package org.clusterwright.status.incidents;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.logs.EventRule;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.EventWatch;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.Severity;

/**
 * What verdicts need of the logs: every line that a rule knows, and all others from the minutes around a sign of
 * trouble. It sees each line once, in the order of time, and its memory is bounded.
 */
public final class LogEvidence {
	/** Of the lines that rules know, the last ones count. */
	static final int MOST_EVENTS = 30_000;
	static final long BEFORE_MILLIS = 600_000;
	static final long AFTER_MILLIS = 15_000;
	private static final int MOST_OTHERS = 20_000;
	private static final int MOST_RECENT = 4000;
	private static final int MOST_IN_BURST = 8;
	private static final int MOST_FREQUENCIES = 100_000;
	private static final int MOST_FIRST_PROBLEMS = 2000;
	private static final int MOST_HOSTS = 200;
	private static final int LONGEST_QUOTE = 400;

	private final EventRules rules;
	private final long until;
	private final EventWatch watch;
	private final Map<String, HostLog> hosts = new HashMap<>();
	private final Map<Long, Frequency> frequencies = new HashMap<>();
	private final Map<Frequency, Logged> firstProblems = new LinkedHashMap<>();
	private final Deque<Logged> known = new ArrayDeque<>();
	private final Deque<Logged> repeated = new ArrayDeque<>();
	private final Deque<Logged> others = new ArrayDeque<>();
	/** Apart, so that a flood of ordinary lines does not push an error out. */
	private final Deque<Logged> recentProblems = new ArrayDeque<>();
	private final Deque<Logged> recentOrdinary = new ArrayDeque<>();
	private long trouble = Long.MIN_VALUE / 2;
	private int places;
	private boolean hasDropped;

	/** @param until the end of the time of interest; later lines count only while there is room for them */
	public LogEvidence(EventRules rules, long until) {
		this.until = until;
		this.rules = rules;
		watch = new EventWatch(rules);
	}

	/** Returns the same as {@link EventWatch#event}. */
	public Optional<LogEvent> add(LogLine line) {
		return add(line, -1);
	}

	/** @param number see {@link LogLines#number} */
	Optional<LogEvent> add(LogLine line, int number) {
		Severity severity = line.severity();
		if (line.hasStamp()) {
			HostLog log = host(line.host());
			log.add(line.time(), line.program(), severity);
			if (line.missingHost() < 0) {
				log.setNamed();
			}
		}
		Frequency frequency = frequency(line, severity);
		int repeats = frequency.add(line.time());
		Optional<LogEvent> read = watch.read(line);
		if (read.isPresent()) {
			Optional<LogEvent> listed = watch.listed(read.get());
			if (listed.isPresent() || read.get().rule().isStep()) {
				addKnown(logged(line, severity, read.get(), frequency, number));
			} else if (repeats < MOST_IN_BURST) {
				keepLast(repeated, logged(line, severity, read.get(), frequency, number), MOST_RECENT);
			}
			return listed;
		}
		if (repeats < MOST_IN_BURST && (severity.isProblem() || !frequency.isRoutineAt(line.time()))
				&& line.message() < line.end() && !line.program().isEmpty() && !rules.excuses(line)) {
			LogEvent bare = new LogEvent(line.time(), VisibleText.of(line.host()), Logged.NO_RULE, "",
					Map.of("line", text(line, line.end())), OptionalLong.empty(), number);
			addOther(logged(line, severity, bare, frequency, number));
		}
		return read;
	}

	HostLog host(String name) {
		return hosts.size() < MOST_HOSTS ? hosts.computeIfAbsent(name, _ -> new HostLog())
				: hosts.getOrDefault(name, new HostLog());
	}

	private Frequency frequency(LogLine line, Severity severity) {
		if (frequencies.size() == MOST_FREQUENCIES) {
			frequencies.clear();
		}
		return frequencies.computeIfAbsent(Frequency.key(line, severity.isProblem()), _ -> new Frequency());
	}

	private static String text(LogLine line, int end) {
		return VisibleText.of(line.bytes(), line.start(), Math.min(end, line.start() + LONGEST_QUOTE));
	}

	private Logged logged(LogLine line, Severity severity, LogEvent event, Frequency frequency, int number) {
		LogEvent numbered = event.line() == number ? event : new LogEvent(event.time(), event.host(), event.rule(),
				event.text(), event.words(), event.seconds(), number);
		return new Logged(places++, line.time(), event.host(), event.words().getOrDefault("node", event.host()),
				VisibleText.of(line.program()), severity, text(line, line.message()).length(), numbered, frequency);
	}

	private void addKnown(Logged line) {
		hasDropped |= keepLast(known, line, MOST_EVENTS);
		// The scheduler repeats what it has on record for days.
		if (isTrouble(line.event().rule()) && !line.is("failure-recorded", "threshold-reached")) {
			keepRecent(line.time());
		}
		noteProblem(line);
	}

	/** A boot may be the first sign of a crash. */
	private static boolean isTrouble(EventRule rule) {
		return rule.tone() == EventRule.Tone.BAD || rule.tone() == EventRule.Tone.ODD
				|| Set.of("booted", "fenced", "left-silently", "agent-said", "operation-stuck").contains(rule.id());
	}

	private void addOther(Logged line) {
		noteProblem(line);
		if (DaemonExit.isOne(line)) {
			keepRecent(line.time());
		}
		if (Math.abs(line.time() - trouble) <= AFTER_MILLIS) {
			keepLast(others, line, MOST_OTHERS);
			return;
		}
		Deque<Logged> recent = line.severity().isProblem() ? recentProblems : recentOrdinary;
		// A machine may be down for hours between its last words and its boot.
		long now = recent.isEmpty() ? line.time() : recent.getLast().time();
		while (recent.size() >= MOST_RECENT || recent.size() > MOST_IN_BURST * MOST_IN_BURST
				&& now - recent.getFirst().time() > BEFORE_MILLIS) {
			Logged old = recent.remove();
			old.frequency().addHarmless(old.time());
		}
		recent.add(line);
	}

	private void noteProblem(Logged line) {
		if (line.severity().isProblem() && firstProblems.size() < MOST_FIRST_PROBLEMS) {
			firstProblems.putIfAbsent(line.frequency(), line);
		}
	}

	private void keepRecent(long time) {
		trouble = time;
		for (Deque<Logged> recent : List.of(recentProblems, recentOrdinary)) {
			for (Logged line : recent) {
				if (recent.getLast().time() - line.time() > BEFORE_MILLIS) {
					line.frequency().addHarmless(line.time());
				}
				keepLast(others, line, MOST_OTHERS);
			}
			recent.clear();
		}
	}

	/** Returns whether the first had to go. */
	private boolean keepLast(Deque<Logged> kept, Logged line, int most) {
		if (kept.size() < most || line.time() <= until) {
			kept.add(line);
		}
		return kept.size() > most && kept.remove() != null;
	}

	/** Whether there were more than {@link #MOST_EVENTS}, so that early incidents are missing. */
	boolean hasDropped() {
		return hasDropped;
	}

	Stream<Logged> lines() {
		return Stream.of(known, repeated, others, recentProblems, recentOrdinary, firstProblems.values())
				.flatMap(Collection::stream).distinct();
	}

	Map<String, HostLog> hosts() {
		return hosts;
	}
}

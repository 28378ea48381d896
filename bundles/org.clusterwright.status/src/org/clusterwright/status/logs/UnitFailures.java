package org.clusterwright.status.logs;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.text.VisibleText;

/**
 * What systemd units logged just before they failed. Pacemaker reports only their state, and their lines are no events.
 * It sees every line, so it only copies the latest ones, and reads them when a unit fails.
 */
final class UnitFailures {
	private static final int RECENT_LINES = 128;
	private static final int LONGEST = 300;
	private static final int MOST_FAILURES = 50;
	private static final long JUST_BEFORE = 10_000;
	/** A monitor may notice a dead unit only so much later. */
	private static final long MONITOR_MILLIS = 180_000;
	private static final byte[] RESULT = ".service: Failed with result".getBytes(StandardCharsets.US_ASCII);
	/** A mark of severity at the start of a message is not part of {@link LogLine#message}. */
	private static final int MARK_LENGTH = 16;
	private static final Pattern MARK = Pattern
			.compile("(?i)\\b(alert|emerg|crit|error|fatal|warn|notice|info)\\w*\\W*$");
	/** Redis quotes the line that it rejects, and the name of the setting may be what is misspelled. */
	private static final Pattern QUOTED_SECRET = Pattern.compile("^(>>> '\\S*(?:pas|auth|requi|user)\\S*) .*");
	private static final Pattern UNIT = Pattern.compile("(\\S+)\\.service\\b");
	private static final Pattern INTERPRETER = Pattern.compile("(?:ba|da)?sh|env|python[0-9.]*|perl|java|node");

	/** Reused, so that reading a log allocates nothing here. */
	private static final class Recent {
		private final byte[] message = new byte[LONGEST];
		private int start;
		private int length;
		private long time;
		private String host;
		private String program;

		String text() {
			return QUOTED_SECRET.matcher(VisibleText.of(message, start, length).strip()).replaceFirst("$1 (hidden)'");
		}

		String marked() {
			Matcher mark = MARK.matcher(VisibleText.of(message, 0, start));
			return (mark.find() ? "[" + mark.group(1) + "] " : "") + text();
		}
	}

	private record Failure(String host, String unit, long time, String said) {
	}

	private final Recent[] recent = Stream.generate(Recent::new).limit(RECENT_LINES).toArray(Recent[]::new);
	private final Deque<Failure> failures = new ArrayDeque<>();
	private int next;

	void add(LogLine line) {
		if (line.program().equals("systemd")) {
			failedUnit(line).ifPresent(unit -> failed(line, unit));
		} else if (line.program().startsWith("pacemaker")) {
			// When several units fail at once, its bookkeeping would push their lines out.
			return;
		}
		Recent kept = recent[next];
		next = (next + 1) % RECENT_LINES;
		kept.start = Math.min(MARK_LENGTH, line.message() - line.start());
		kept.length = kept.start + Math.clamp(line.end() - line.message(), 0, LONGEST - kept.start);
		System.arraycopy(line.bytes(), line.message() - kept.start, kept.message, 0, kept.length);
		kept.time = line.time();
		kept.host = line.host();
		kept.program = line.program();
	}

	private static Optional<String> failedUnit(LogLine line) {
		byte[] bytes = line.bytes();
		for (int at = line.message(); at + RESULT.length <= line.end() && bytes[at] != ' '; at++) {
			if (bytes[at] == '.' && Arrays.equals(bytes, at, at + RESULT.length, RESULT, 0, RESULT.length)) {
				return Optional.of(VisibleText.of(bytes, line.message(), Math.min(at, line.message() + LONGEST)));
			}
		}
		return Optional.empty();
	}

	private void failed(LogLine line, String unit) {
		List<Recent> before = IntStream.range(0, RECENT_LINES).mapToObj(i -> recent[(next + i) % RECENT_LINES])
				.filter(kept -> line.host().equals(kept.host) && line.time() - kept.time <= JUST_BEFORE).toList();
		List<Recent> own = writtenBy(unit, before);
		List<String> errors = ErrorLines.of(own.stream().map(Recent::marked).toList());
		List<String> said = own.stream().filter(kept -> errors.contains(kept.marked())).map(Recent::text).distinct()
				.toList();
		if (said.isEmpty()) {
			String prefix = unit + ".service: ";
			Stream<String> ofSystemd = before.stream().map(Recent::text).filter(text -> text.startsWith(prefix))
					.map(text -> text.substring(prefix.length()))
					.filter(text -> text.contains(" exited") || text.matches("Failed (?:to|at step) .*"));
			said = Stream.concat(ofSystemd.distinct(), own.reversed().stream().limit(1)
					.map(last -> "its last line: " + last.text())).toList();
		}
		if (!said.isEmpty()) {
			failures.addFirst(new Failure(line.host(), unit, line.time(), String.join(" / ", said)));
			if (failures.size() > MOST_FAILURES) {
				failures.removeLast();
			}
		}
	}

	/** A log names only the program. Its lines count for a unit if no other unit of that moment fits it as well. */
	private static List<Recent> writtenBy(String unit, List<Recent> lines) {
		Set<String> others = new HashSet<>();
		for (Recent line : lines) {
			if (line.program.equals("systemd")) {
				UNIT.matcher(line.text()).results().forEach(match -> others.add(match.group(1)));
			}
		}
		others.remove(unit);
		List<Recent> own = new ArrayList<>();
		for (Recent line : lines) {
			int fit = fit(line.program, unit);
			if (fit > 0 && others.stream().allMatch(other -> fit(line.program, other) < fit)) {
				own.add(line);
			}
		}
		return own;
	}

	/** 0 if the names have nothing in common. apache2 logs as apachectl, and mariadb as mariadbd. */
	private static int fit(String program, String unit) {
		String name = program.replace(".service", "").replace('-', '.');
		String whole = unit.replace('-', '.');
		if (name.equals(whole)) {
			return Integer.MAX_VALUE;
		}
		int stem = whole.indexOf('@') > 0 ? whole.indexOf('@') : whole.length();
		while (stem > 1 && !name.regionMatches(0, whole, 0, stem) && Character.isDigit(whole.charAt(stem - 1))) {
			stem--;
		}
		if (name.regionMatches(0, whole, 0, stem)) {
			return name.length() > stem && Character.isDigit(name.charAt(stem)) ? 0 : stem + 1;
		}
		return INTERPRETER.matcher(program).matches() ? 1 : 0;
	}

	/** What each unit said that has lately failed on the host of this line. */
	Map<String, String> before(LogLine line) {
		Map<String, String> said = new HashMap<>();
		for (Failure failure : failures) {
			if (failure.host().equals(line.host()) && line.time() - failure.time() <= MONITOR_MILLIS) {
				said.putIfAbsent(failure.unit(), failure.said());
			}
		}
		return said;
	}
}

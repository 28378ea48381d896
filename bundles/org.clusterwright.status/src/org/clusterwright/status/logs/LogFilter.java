package org.clusterwright.status.logs;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Which lines are wanted.
 *
 * @param since    first time, see {@link LogLine#time}
 * @param until    last time
 * @param hosts    with or without their domains; empty for all
 * @param programs empty for all
 * @param severity at least so bad
 * @param events   only lines that tell of events of the cluster; in an index, since only it knows them
 * @param text     found somewhere in the line
 */
public record LogFilter(long since, long until, List<String> hosts, List<String> programs, Severity severity, boolean events, Optional<Pattern> text) {
	/** All lines: what the others are made from. */
	public static final LogFilter ALL = new LogFilter(Long.MIN_VALUE, Long.MAX_VALUE, List.of(), List.of(), Severity.DEBUG, false, Optional.empty());

	public LogFilter between(long first, long last) {
		return new LogFilter(first, last, hosts, programs, severity, events, text);
	}

	public LogFilter ofHosts(List<String> wanted) {
		return new LogFilter(since, until, List.copyOf(wanted), programs, severity, events, text);
	}

	public LogFilter ofPrograms(List<String> wanted) {
		return new LogFilter(since, until, hosts, List.copyOf(wanted), severity, events, text);
	}

	public LogFilter atLeast(Severity wanted) {
		return new LogFilter(since, until, hosts, programs, wanted, events, text);
	}

	public LogFilter ofEvents() {
		return new LogFilter(since, until, hosts, programs, severity, true, text);
	}

	/** With these words as they are, in upper or lower case; nothing for all lines. */
	public LogFilter containing(String words) {
		return words.isEmpty() ? matching(null) : matching(Pattern.compile(words, Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE));
	}

	/** @param wanted null for all lines */
	public LogFilter matching(Pattern wanted) {
		return new LogFilter(since, until, hosts, programs, severity, events, Optional.ofNullable(wanted));
	}

	public boolean accepts(LogLine line) {
		return line.time() >= since && line.time() <= until && isFrom(line.host(), line.program()) && (severity == Severity.DEBUG || line.severity().isAtLeast(severity))
				&& (text.isEmpty() || text.get().matcher(line.text()).find());
	}

	boolean isFrom(String host, String program) {
		return isWanted(host, hosts) && (programs.isEmpty() || programs.contains(program));
	}

	/** Whether a host is one of those named, or none are named. */
	public static boolean isWanted(String host, List<String> wanted) {
		return wanted.isEmpty() || wanted.stream().anyMatch(w -> same(w, host));
	}

	/** Whether two names are one host's: a log has the short name of a host, a design often the full one. */
	public static boolean isNamed(String wanted, String host) {
		return !host.isEmpty() && same(wanted, host);
	}

	private static boolean same(String wanted, String host) {
		return host.length() < wanted.length() ? within(wanted, host) : within(host, wanted);
	}

	private static boolean within(String full, String name) {
		return full.regionMatches(true, 0, name, 0, name.length()) && (full.length() == name.length() || full.charAt(name.length()) == '.');
	}
}

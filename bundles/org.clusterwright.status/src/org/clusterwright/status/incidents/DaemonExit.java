package org.clusterwright.status.incidents;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.status.logs.Severity;

/** A daemon of the cluster that did not start, or ended without being asked to. Its last errors are the cause. */
record DaemonExit(IncidentTimeline timeline, Logged line) {
	private static final long LAST_WORDS_MILLIS = 90_000;
	private static final long DYING_MILLIS = 30_000;
	private static final Pattern FAREWELL = Pattern
			.compile("(?i)\\b(?:exiting|shutting down|terminating|aborting start|fatal error)\\b");
	/** systemd names a unit, or describes it. */
	private static final Pattern UNIT = Pattern.compile("(?i)(?:(corosync|pacemaker|sbd|dlm|lvmlockd)([-_]\\w+)?"
			+ "\\.service:? (?:Failed with result|failed|(?:main|control) process exited(?!.*status=0/))"
			+ "|(?:Failed to start|Dependency failed for) (corosync|pacemaker)([- ]q\\w+)?)");
	/** Corosync says these when it does not find its node in the node list, too. */
	private static final Pattern NOT_LISTED = Pattern
			.compile("nodelist or quorum.expected_votes|No interfaces defined|No valid name found for local host");
	/** From exec/util.h of corosync 1.4 to 3.1. */
	private static final Map<String, String> STATUS = Map.of("8", "it cannot use its configuration", "9",
			"it cannot set up its logging", "16", "its state directory is missing", "18", "another corosync is running",
			"21", "it cannot store its ring ID");

	static boolean isOne(Logged line) {
		if (!line.kind().isEmpty()) {
			return line.is("daemon-died", "daemon-hung", "daemon-exited", "corosync-gone", "pacemaker-gave-up",
					"corosync-refuses", "config-differs", "sbd-not-started");
		}
		return line.program().equals("systemd") ? UNIT.matcher(line.message()).lookingAt()
				: line.isError() && line.isOfCluster()
						&& !line.program().matches(".*\\)|.*fence_.*|rgmanager|clurgmgrd")
						&& FAREWELL.matcher(line.message()).find();
	}

	/** Whether the node is no member without this daemon. Pacemaker starts its own again. */
	static boolean endsCluster(Logged line) {
		return isOne(line) && (line.is("pacemaker-gave-up") || daemon(line).matches("corosync|pacemakerd"));
	}

	static String daemon(Logged line) {
		Matcher unit = UNIT.matcher(line.message());
		if (line.program().equals("systemd") && unit.lookingAt()) {
			String name = IntStream.rangeClosed(1, unit.groupCount()).mapToObj(unit::group).filter(Objects::nonNull)
					.collect(Collectors.joining()).toLowerCase(Locale.ROOT).replace(' ', '-');
			return Map.of("pacemaker", "pacemakerd", "dlm", "dlm_controld", "pacemaker_remote", "pacemaker-remoted")
					.getOrDefault(name, name);
		}
		return line.is("corosync-gone") ? "corosync"
				: line.word("process").isEmpty() ? line.program() : line.word("process");
	}

	String what() {
		boolean isStart = line.is("corosync-refuses", "sbd-not-started") || line.message().matches(
				"(?i)Failed to start.*|Dependency.*|.*control process.*") || cause().text().contains("failed to load");
		return daemon(line) + (isStart ? " did not start" : line.is("daemon-hung") ? " hung"
				: line.is("daemon-died", "corosync-gone") ? " died" : " exited with an error") + " on " + line.host();
	}

	/** A daemon that has only announced its end logs a little more. */
	boolean runsAgain() {
		return timeline.worksAfter(line.host(), daemon(line),
				line.time() + (line.word("pid").isEmpty() ? DYING_MILLIS : 0))
				|| timeline.by(line.host(), line.time() + IncidentTimeline.MOMENT, line.time() + DYING_MILLIS,
				"node-back")
						.anyMatch(_ -> endsCluster(line))
				|| daemon(line).equals("sbd") && timeline
						.by(line.host(), line.time(), line.time() + DYING_MILLIS, "sbd-healthy")
						.anyMatch(line::isBefore);
	}

	Cause cause() {
		String daemon = daemon(line);
		String kind = line.is("config-differs") ? "corosync-mismatch"
				: line.is("corosync-refuses", "sbd-not-started") ? line.kind() : "daemon-died";
		Optional<Logged> memory = before().filter(other -> other.is("out-of-memory")
				&& daemon.startsWith(other.word("process"))).findFirst();
		if (memory.isPresent()) {
			return Cause.shown("out-of-memory", EventRole.explain(memory.get()), memory.get().advice(),
					List.of(memory.get(), line));
		} else if (line.is("daemon-died")) {
			return Cause.shown(kind, "It crashed or was killed: " + line.message(), line.advice(),
					List.of(line)).alsoFrom(before().filter(other -> other.isError() && other.isBefore(line)
							&& other.message().contains(daemon)).limit(2));
		} else if (line.is("daemon-hung", "corosync-gone", "config-differs", "sbd-not-started")) {
			return Cause.shown(kind, EventRole.explain(line), line.advice(), List.of(line));
		}
		List<Logged> own = before().filter(other -> other.program().equals(daemon) && !other.is("daemon-exited")
				&& (other.severity() != Severity.DEBUG)).toList();
		List<Logged> errors = Cause.firstAndLast(own.stream().filter(other -> (other.isError() || other.equals(line))
				&& RankedLines.mayTell(other) && !other.is("quorum-lost")));
		String journal = "\"journalctl -b -t " + daemon + "\" on " + line.host();
		if (line.message().startsWith("Dependency")) {
			return Cause.unknown(kind, "A unit that it needs has failed.",
					"\"systemctl --failed\" names that unit, and \"journalctl -b -u UNIT\" shows why.");
		} else if (errors.isEmpty() && daemon.equals("corosync") && STATUS.containsKey(status())) {
			return Cause.shown(kind, "Its exit status " + status() + " means that " + STATUS.get(status()) + ".",
					"Run " + journal + " for its own words, and \"pgrep -a corosync\".", List.of(line));
		} else if (errors.isEmpty()) {
			// Syslog drops the severity, and not every error sounds like one.
			return own.isEmpty() || line.time() - own.getLast().time() > IncidentTimeline.MOMENT
					? Cause.unknown(kind, "These logs have no error of " + daemon + " itself.",
							"Run " + journal + ".")
					: Cause.suggested(kind, "Its last words: " + own.getLast().message(),
							"Run " + journal + " for the rest.", List.of(own.getLast()));
		}
		String said = errors.stream().map(Logged::message).collect(Collectors.joining(" / "));
		return Cause.shown(kind, "It says: " + said, NOT_LISTED.matcher(said).find()
				? "If corosync.conf has a node list, the node did not find itself in it. Its ring0_addr must resolve "
						+ "(\"getent hosts NAME\") to an address that it has (\"ip address\") when corosync starts."
				: Remedy.of(errors).orElse("Correct what the first error names.") + " Then start it again. " + journal
						+ " has all of its lines.", errors);
	}

	/** Whether corosync has only failed to start because one runs already. */
	boolean findsAnother() {
		return timeline.by(line.host(), line.time() - 2 * IncidentTimeline.MOMENT, line.time()
				+ 2 * IncidentTimeline.MOMENT)
				.anyMatch(other -> isOne(other) && new DaemonExit(timeline, other).status().equals("18"));
	}

	private String status() {
		return line.message().replaceFirst(".*(?:exited, status=|with status )([0-9]+).*", "$1");
	}

	private Stream<Logged> before() {
		return timeline.by(line.host(), line.time() - LAST_WORDS_MILLIS, line.time())
				.filter(other -> !line.isBefore(other) || other.isError() && line.program().equals("systemd"));
	}
}

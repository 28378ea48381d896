package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.incidents.EventRole.Trait;
import org.clusterwright.status.logs.ErrorLines;
import org.clusterwright.status.saved.SavedStatus;

/**
 * An operation of a resource that failed, and why.
 *
 * @param previous the result of its previous operation on this node; what the agent said before belongs to that one
 */
record ResourceFailure(IncidentTimeline timeline, Logged line, String resource, Optional<Logged> previous) {
	private static final long BESIDE_MILLIS = 180_000;
	/** Pacemaker logs an agent's output after the result. */
	private static final long OUTPUT_MILLIS = 2000;
	private static final String CONTROLLED = "Cluster Controlled ";
	private static final Pattern DEVICE = Pattern
			.compile("(?<=/dev/)[\\w-]{3,}(?![\\w/-])|(?<![\\w/])/[\\w./-]{3,}\\w|\\b(?:[0-9]+\\.){3}[0-9]+");
	/** Parts of names that say nothing about the resource. */
	private static final Set<String> COMMON = Set.of("service", "server", "resource", "cluster", "clone", "group",
			"master", "data", "node", "test", "daemon", "primary", "virtual", "share", "shared", "file", "files");

	long time() {
		return line.time();
	}

	String node() {
		return line.node();
	}

	static String action(Logged line) {
		String action = line.word("action").replaceFirst("^(?:probe|status)$", "monitor");
		return !action.isEmpty() ? action : line.is("migration-failed") ? "migrate"
				: line.word("result").isEmpty() && line.message().contains("to stop") ? "stop" : "start";
	}

	/** rgmanager's resource, such as "fs:data". */
	static String part(Logged line) {
		return line.word("type") + ":" + line.word("name");
	}

	String action() {
		return action(line);
	}

	boolean isOfRgmanager() {
		return line.program().matches("rgmanager.*|clurgmgrd.*");
	}

	/** Such as "db could not stop on n1". */
	String what(String nodes) {
		String part = line.is("resource-failed") && !resource.equals(part(line))
				? line.word("type") + " " + line.word("name") + " of " : "";
		return part + resource + switch (action()) {
			case "start", "stop" -> " could not " + action() + " on ";
			case "promote", "demote" -> " could not be " + action() + "d on ";
			case "migrate", "migrate_to" -> " could not migrate from ";
			case "migrate_from" -> " could not migrate to ";
			case "monitor" -> " failed its health check on ";
			case "failure" -> " failed on ";
			default -> " failed its " + action() + " on ";
		} + nodes;
	}

	IncidentVerdict.Subject subject() {
		return new IncidentVerdict.Subject(node(), resource, timedOut() ? action() : "", false);
	}

	private String result() {
		return !line.word("time").isEmpty() ? "Timed out after " + line.word("time")
				: line.is("operation-stuck") ? "Timed out"
				: line.word("result").replaceFirst(" \\(Investigate reason.*", "");
	}

	private boolean timedOut() {
		return result().matches("(?i).*(?:timed out|reason for timeout|did not complete).*");
	}

	private long begin() {
		return Math.max(time() - LogEvidence.BEFORE_MILLIS, previous.map(Logged::time).orElse(-IncidentTimeline.NEVER));
	}

	/** A log without hosts gives its own name to all of its lines. */
	private Stream<Logged> here(long from, long to) {
		return timeline.between(from, to).filter(other -> other.host().equals(node())
				|| other.host().equals(NodeNames.UNNAMED) || other.is("agent-printed") && other.node().equals(node()));
	}

	/** The agent's own errors. */
	private List<Logged> said() {
		if (isOfRgmanager()) {
			return saidToRgmanager();
		}
		String operation = "(?:" + Pattern.quote(line.word("node")) + "-)?" + Pattern.quote(resource)
				+ "(?::[0-9]+)?[_:](?:probe|" + Pattern.quote(action()) + ")(?:_[0-9]+)?";
		// Where the log has fractions of a second, what follows a failed check belongs to the recovery.
		long end = time() % IncidentTimeline.MOMENT != 0 && line.host().equals(node()) && action().equals("monitor")
				? time()
				: time() + IncidentTimeline.MOMENT;
		List<Logged> near = here(begin(), end).filter(other -> other.is("agent-said")
				&& other.word("resource").equals(resource) && previous.filter(other::isBefore).isEmpty()).toList();
		// Between two logs, the order within a second means nothing.
		List<Logged> errors = Cause.firstAndLast(near.stream()
				.filter(other -> !line.isBefore(other) || line.isBefore(near.getFirst())));
		// What a program that the agent ran has printed often says more than the agent.
		Stream<Logged> printed = here(begin(), time() + OUTPUT_MILLIS).filter(other -> other.is("agent-printed")
				&& other.word("operation").matches(operation) && !other.word("reason").matches("[] ]*|\\++ .*")
				&& !news(other, errors).isEmpty());
		List<Logged> all = Cause.firstAndLast(Stream.concat(errors.stream(), printed.limit(2)));
		// A fence device is a resource too, but its agent's lines do not name it.
		boolean mayBeDevice = timeline.agent(resource).matches("|stonith:.*") && !isUnitState()
				&& !action().equals("stop");
		return !all.isEmpty() || !mayBeDevice ? all : Cause.firstAndLast(here(time() - OUTPUT_MILLIS, time())
				.filter(other -> other.is("fence-agent-said", "fence-agent-no-login")));
	}

	/** Pacemaker logs all output as one line. These are its errors, without what the agent has logged itself. */
	private static List<String> news(Logged output, List<Logged> said) {
		List<String> lines = new ArrayList<>();
		for (String printed : output.word("reason").split("\\\\n|#012")) {
			String text = printed.replace("ocf-exit-reason:", "").strip();
			if (!text.isEmpty() && said.stream().noneMatch(error -> error.is("agent-said")
					&& text.contains(error.word("reason")))) {
				lines.add(text);
			}
		}
		List<String> errors = ErrorLines.of(lines);
		return lines.size() <= 2 || errors.isEmpty() ? lines : errors;
	}

	private static List<String> reasons(List<Logged> said) {
		return said.stream().flatMap(line -> line.is("agent-printed") ? news(line, said).stream()
				: Stream.of(line.event().words().getOrDefault("reason", line.text()))).distinct().toList();
	}

	/** Its agents log under its name, with their type in brackets, and syslog drops their severity. */
	private List<Logged> saidToRgmanager() {
		long from = Math.max(begin(), time() - BESIDE_MILLIS);
		// Agents of one type run side by side.
		RankedLines neighbors =
				new RankedLines(timeline, node(), time(), timeline.by(node(), from, time() + BESIDE_MILLIS,
				"resource-failed").map(other -> other.word("name")).filter(name -> !line.word("name").contains(name)
						&& line.is("resource-failed")).collect(Collectors.toSet()));
		List<Logged> own = here(from, time()).filter(other -> other.program().equals(line.program())
				&& other.kind().isEmpty() && other.isBefore(line) && previous.filter(other::isBefore).isEmpty()
				&& (other.message().contains(line.word("name")) || !neighbors.names(other))
				&& (other.message().startsWith("[" + line.word("type"))
						|| !other.message().startsWith("[") && other.severity().isProblem())).toList();
		List<Logged> errors = Cause.firstAndLast(own.stream().filter(other -> other.severity().isProblem()));
		return !errors.isEmpty() || own.isEmpty() || time() - own.getLast().time() > OUTPUT_MILLIS
				|| own.getLast().message().matches("\\S+ \\w+ing .*") ? errors : List.of(own.getLast());
	}

	/** Its name, the telling parts of that, its agent, and what the agent's lines name. */
	private Set<String> terms() {
		Set<String> terms = new HashSet<>();
		timeline.configuration().ifPresent(known -> terms.addAll(known.terms(resource)));
		for (String name : List.of(resource, line.word("name"))) {
			terms.add(name);
			Stream.of(name.split("[-_:.]")).filter(part -> part.matches("\\p{L}{3}.+|nfs|lvm|dlm|smb")
					&& !part.equals(node())).forEach(terms::add);
		}
		here(begin(), time()).filter(other -> other.equals(line) || other.program().endsWith("(" + resource + ")"))
				.forEach(other -> {
					DEVICE.matcher(other.message()).results().map(MatchResult::group).forEach(terms::add);
					terms.add(other.equals(line) ? "" : other.program().replaceFirst("\\(.*", ""));
				});
		// That is how Pacemaker has systemd describe the units that it runs.
		here(time() - 2 * OUTPUT_MILLIS, time()).map(Logged::message).filter(text -> text.startsWith("Failed")
				&& text.contains(CONTROLLED) && new FailedUnits(timeline, line).neighbors().isEmpty())
				.forEach(text -> terms.add(text.replaceAll(".*" + CONTROLLED + "|\\.$", "")));
		return terms.stream().map(term -> term.toLowerCase(Locale.ROOT).strip())
				.filter(term -> term.length() > 1 && !COMMON.contains(term)).collect(Collectors.toSet());
	}

	Cause cause() {
		return cause(node());
	}

	/** @param nodes all on which it failed like this. The advice is for each, since a cleanup forgets them all. */
	Cause cause(String nodes) {
		RankedLines ranking = new RankedLines(timeline, node(), time(), terms());
		List<Logged> clues =
				ranking.rank(timeline.between(Math.max(time() - RankedLines.WINDOW, action().equals("monitor")
				? begin() : time() - BESIDE_MILLIS), time()).filter(other -> other.isBefore(line)
						|| other.severity().isProblem() && !RankedLines.isOfManager(other) && !isOfRgmanager()));
		Optional<Logged> beside = Stream.concat(here(time() - BESIDE_MILLIS, time()),
				// The kernel reports a task only when it has hung for minutes.
				timeline.by(node(), time(), time() + BESIDE_MILLIS, "hung-task")).filter(each -> hampers(each, ranking))
				.min(Comparator.comparing((Logged other) -> other.is("high-load")).thenComparing(Logged.ORDER));
		String kind = action().replaceFirst("_.*", "").replace("failure", "resource") + "-failed";
		String besideText = beside.map(other -> " At that time, on that node: " + other.text() + ".").orElse("");
		Optional<Logged> outside = stoppedOutside(ranking);
		if (outside.isPresent()) {
			return Cause.shown(kind, "Its unit was stopped outside the cluster, as by \"systemctl stop\" or an update.",
					advice("Stop and restart it only through the cluster, or in maintenance."), List.of(outside.get()));
		}
		List<Logged> said = said();
		Optional<Cause> ofUnit = said.isEmpty() ? refusal(kind, nodes).or(() -> ofUnit(kind, nodes, beside))
				: Optional.empty();
		if (ofUnit.isPresent()) {
			return ofUnit.get();
		}
		Optional<String> stated = stated(said);
		if (stated.isPresent()) {
			String step = repair(Stream.concat(reasons(said).stream(), Stream.of(result())).toList(), nodes, beside);
			return Cause.shown(kind, beside.isEmpty() ? stated.get() : Cause.sentence(stated.get()) + besideText,
					advice(step), said).alsoFrom(Stream.concat(beside.stream(), Stream.of(line)))
					.with(clues.stream().filter(clue -> isAboutIt(clue, ranking)).toList());
		}
		Optional<Logged> named = clues.stream().filter(other -> other.host().equals(node()) && other.isError()
				&& (ranking.names(other) || isOfOldAgent(other)) && !RankedLines.isOfManager(other)
				&& other.time() >= begin() && !other.isRoutine() && !isOfOtherAgent(other)).findFirst()
				.or(() -> new LowerFaults(timeline, node(), time()).fullDisk());
		if (beside.isPresent() || named.isPresent()) {
			return Cause.suggested(kind, symptom() + besideText + named.filter(_ -> !named.equals(beside))
					.map(other -> " Just before, " + other.program() + " said: " + other.message()).orElse(""),
					advice(Remedy.of(named.map(Logged::message).stream().toList(), action())
							.or(() -> beside.map(Logged::advice))
							.orElse("Look into that on " + nodes + ".") + (timedOut() ? " " + waiting() : "")),
					Stream.concat(beside.stream(), named.stream()).toList()).with(clues);
		}
		return Cause.unknown(kind, (symptom() + " " + (isUnitState() ? "Its own lines in the system log of " + node()
				+ ", just before, would show why." : RankedLines.notShown(clues))).strip(),
				advice((timedOut() ? waiting() + " " : "") + search(nodes))).with(clues);
	}

	/** In a failover, other services fail and stop in the same second. */
	private boolean isAboutIt(Logged clue, RankedLines ranking) {
		return ranking.names(clue) || !isOfOtherAgent(clue)
				&& (clue.host().equals(node()) || clue.host().equals(NodeNames.UNNAMED));
	}

	private boolean isOfOtherAgent(Logged other) {
		return other.is("agent-said") && !other.word("resource").equals(resource);
	}

	private String repair(List<String> errors, String nodes, Optional<Logged> beside) {
		return Remedy.of(errors, action()).or(() -> beside.map(Logged::advice)).map(text -> "On " + nodes + ": " + text)
				.orElse(timedOut() ? waiting()
						: "Find the reason for that on " + nodes + "; the application's log may say more.");
	}

	/** The application never ran, so it has logged nothing. */
	private Optional<Cause> refusal(String kind, String nodes) {
		if (!result().contains("Unable to invoke systemd DBus method")) {
			return Optional.empty();
		}
		String advice = advice(repair(List.of(result()), nodes, Optional.empty()));
		String refused = "systemd refused the " + action();
		return Optional.of(here(time() - OUTPUT_MILLIS, time()).filter(other -> other.message()
				.contains("DBus request for") && other.message().contains(" " + resource + " failed: ")).findFirst()
				.map(why -> Cause.shown(kind, refused + ": " + why.message(), advice, List.of(why)))
				.orElse(Cause.suggested(kind, refused + ", as it does for a masked unit.", advice, List.of(line))));
	}

	private Optional<Cause> ofUnit(String kind, String nodes, Optional<Logged> beside) {
		FailedUnits units = new FailedUnits(timeline, line);
		Optional<String> own = isUnitState() ? units.of(resource).or(units::remaining)
				: units.of(resource).filter(_ -> !timedOut() && timeline.agent(resource).startsWith("systemd:"));
		if (own.filter(units::hasOnlyExitStatus).isPresent() && beside.isEmpty()) {
			String step = "Run \"journalctl -u " + ShellWords.quote(own.get()) + "\" on " + nodes
					+ ", and correct what it shows.";
			return Optional.of(Cause.suggested(kind, "These logs do not say which lines are its own. "
					+ units.told(own.get()), advice(step), units.lines(own.get())).alsoFrom(Stream.of(line)));
		} else if (own.isPresent()) {
			String told = units.told(own.get());
			String text = beside.map(other -> Cause.sentence(told) + " At that time, on that node: " + other.text()
					+ ".").orElse(told);
			return Optional.of(Cause.shown(kind, text, advice(repair(List.of(told), nodes, beside)),
					units.lines(own.get())).alsoFrom(Stream.concat(beside.stream(), Stream.of(line))));
		} else if (!isUnitState() || units.unclaimed().isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(Cause.unknown(kind, "Several failed at once, and the logs do not show which unit is whose. "
				+ units.unclaimed().stream().map(units::told).map(Cause::sentence).collect(Collectors.joining(" ")),
				advice("Add the output of \"crm_mon -1rf\", which names the units. " + search(nodes))));
	}

	/** A stop that Pacemaker has asked for ends with a result, which would be the previous one. */
	private Optional<Logged> stoppedOutside(RankedLines ranking) {
		return timeline.by(node(), begin(), time(), "unit-stopping").filter(stop -> action().equals("monitor")
				&& previous.filter(stop::isBefore).isEmpty() && ranking.names(stop)
				&& timeline.by(node(), stop.time(), time(), "service-stopped").noneMatch(done -> done.isBefore(line)))
				.max(Logged.ORDER);
	}

	/** The agents of that time do not name their resource. */
	private boolean isOfOldAgent(Logged other) {
		return line.message().startsWith("LRM operation") && other.line().contains("ERROR: ") && other.kind().isEmpty()
				&& time() - other.time() <= OUTPUT_MILLIS;
	}

	/** A slow machine explains only a timeout, and a fault of something else explains nothing. */
	private boolean hampers(Logged other, RankedLines ranking) {
		return EventRole.has(other, Trait.HAMPERS) && switch (other.kind()) {
			case "drbd-refused", "drbd-handler-broken", "split-brain" -> action().matches("promote|demote")
					|| ranking.names(other);
			case "out-of-memory", "paths-lost", "io-error", "gfs2-withdraw", "bond-dead", "nic-down" ->
				other.time() >= begin() || !action().equals("monitor");
			default -> timedOut() || ranking.names(other);
		};
	}

	private Optional<String> stated(List<Logged> said) {
		String result = result();
		if (!said.isEmpty()) {
			String reasons = String.join(" / ", reasons(said));
			return Optional.of("The agent says: " + reasons + FailedFencing.hint(reasons)
					+ (timedOut() ? " Then its time ran out." : "")
					+ (timedOut() && Remedy.of(reasons(said), action()).isEmpty()
							? " What it waited for may be only in the application's own log." : ""));
		} else if (!isUnitState() && !timedOut() && result.matches("[^0-9].*(?:\\(.*[^0-9-].*\\)|: .+)")) {
			return Optional.of((result.startsWith("Internal") ? "Pacemaker" : "The agent") + " says: " + result);
		}
		return Optional.empty();
	}

	/** For a unit, the reason is only its state. */
	private boolean isUnitState() {
		return isUnitState(result());
	}

	static boolean isUnitState(String result) {
		return result.matches(".*(?:\\((?:failed|inactive)\\)|: (?:failed|inactive))")
				|| FailedUnits.JOB.matcher(result).find();
	}

	/** What the result alone says. */
	private String symptom() {
		String result = result();
		if (timedOut()) {
			return "The agent did not finish in time: " + result + ".";
		} else if (isUnitState()) {
			return "systemd reports the unit as " + (result.contains("inactive") ? "inactive." : "failed.");
		} else if (result.matches("(?i).*not running.*|7 .*")) {
			return action().matches("monitor|failure")
					? "It was found stopped: it crashed, or somebody stopped it outside the cluster."
					: "It was not running afterward.";
		} else if (result.matches("(?i).*not installed.*")) {
			return "Its agent, or a program or file that the agent needs, is missing on " + node() + ".";
		} else if (result.matches("(?i).*(?:not configured|invalid (?:parameter|argument)).*")) {
			return "The agent rejects one of its parameters.";
		}
		return result.isEmpty() ? "" : "The result is \"" + result + "\".";
	}

	private String waiting() {
		return "Find out what it waited for; raise its " + action() + " timeout only if it needs longer.";
	}

	private String search(String nodes) {
		if (isUnitState()) {
			return "Run \"journalctl -u UNIT\" on " + nodes + ".";
		}
		String logs = "Read the application's own log" + (timeline.hasLogged(node(), time() - OUTPUT_MILLIS, time())
				? " on " : " and the system log of ") + nodes + ".";
		return logs + (isOfRgmanager() ? " The agent's lines are in /var/log/cluster/rgmanager.log."
				: " There, \"crm_resource --force-check -V -r " + resource + "\" shows what the agent finds.");
	}

	private String advice(String first) {
		if (isOfRgmanager()) {
			String service = resource.matches("(?:service|vm):.*") ? resource : "SERVICE";
			return first + (action().equals("stop") ? " Make sure that it has stopped; then \"clusvcadm -d " + service
					+ "\" and \"clusvcadm -e " + service + "\"." : "");
		}
		boolean isDevice = result().contains("Fence agent") || timeline.isFenceDevice(resource);
		String agent = timeline.agent(resource);
		String repair = !agent.startsWith("systemd:") ? first
				: first.replace(" UNIT", " " + ShellWords.quote(VisibleText.of(agent.replace("systemd:", ""))));
		return (isDevice ? SavedStatus.checkDevice(resource) : repair)
				+ (action().equals("stop") ? " With fencing, a failed stop gets the node fenced." : "")
				+ " " + SavedStatus.cleanup(resource);
	}
}

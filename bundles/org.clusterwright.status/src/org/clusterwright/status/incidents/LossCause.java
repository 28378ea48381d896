package org.clusterwright.status.incidents;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.text.WordList;
import org.clusterwright.status.incidents.EventRole.Trait;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.Severity;

/**
 * Why a node was lost or fenced. Whichever came first decides where to look: the decision to fence it, or its silence.
 * A line counts only if it is earlier than that, and fits what the node did next.
 */
final class LossCause {
	private static final long NEAR_MILLIS = 45_000;
	private static final long BEFORE_MILLIS = 120_000;
	/** A quiet node may log nothing for this long. */
	private static final long COVERED_MILLIS = 3_600_000;
	private static final long AT_ONCE_MILLIS = 10_000;
	private static final String LINK_ADVICE = "Check the links (\"corosync-cfgtool -s\"), the firewall and the "
			+ "switches' logs. Corosync should have two links that share no switch.";
	private static final Map<String, String> PHRASES = Map.of("panic", "crashed", "stall", "stalled", "out-of-memory",
			"ran out of memory", "daemon-died", "lost its cluster software", "network", "lost the cluster network");

	/** @param what happened, without a period */
	record Finding(String what, Cause cause, IncidentVerdict.Subject subject) {
	}

	private final IncidentTimeline timeline;
	private final NodeIncident incident;
	private final Outage outage;
	private final String node;
	private final long begin;
	private final long from;
	private final NodeHistory nodes;
	private final ResourceHistory resources;
	private final List<Logged> clues;

	LossCause(NodeIncident incident, NodeHistory nodes, ResourceHistory resources) {
		this.incident = incident;
		this.nodes = nodes;
		this.resources = resources;
		timeline = incident.timeline();
		outage = incident.outage();
		node = outage.node;
		begin = incident.begin();
		from = nodes.soundSince(node, begin);
		clues = new RankedLines(timeline, node, begin - AT_ONCE_MILLIS, Set.of()).rank(Stream.concat(before(),
				afterward().filter(line -> line.severity().isProblem() && !RankedLines.isOfManager(line)
						&& !EventRole.has(line, Trait.FOLLOWS))));
	}

	private OptionalLong lastLogged() {
		return timeline.lastLogged(node, begin).stream().filter(time -> begin - time <= COVERED_MILLIS).findFirst();
	}

	private Stream<Logged> before() {
		Logged first = incident.first();
		return timeline.between(from, begin + IncidentTimeline.MOMENT)
				.filter(line -> line.isBefore(first) || line.host().equals(node) && !first.host().equals(node));
	}

	/** A pause is logged when it is over. */
	private Stream<Logged> afterward() {
		return timeline.by(node, begin, Math.min(outage.endOfRun(), begin + BEFORE_MILLIS));
	}

	Finding find() {
		return halves().or(this::collapse).or(this::race)
				.or(() -> incident.wasMissed() ? Optional.empty() : decision()).or(this::fault)
				.or(this::hungCard).or(this::split).or(this::blackout).orElseGet(this::silence);
	}

	private Optional<Finding> hungCard() {
		return new LowerFaults(timeline, node, begin).hungCard("network").filter(_ -> incident.wasMissed())
				.map(cause -> finding(plainly(), cause));
	}

	private Optional<Finding> blackout() {
		return nodes.outagesIn(begin, begin + NEAR_MILLIS).filter(other -> other != outage && other.isCrash()
				&& incident.first().is("booted") && other.begin() >= begin - NEAR_MILLIS).findFirst()
				.map(other -> finding(plainly(), Cause.suggested("blackout", "So did " + other.node + ", and neither "
						+ "missed the other first. They may share their power or their hypervisor.",
						"See the logs of the UPS, the BMCs (\"ipmitool sel list\") or the hypervisor.", List.of())));
	}

	private Finding finding(String what, Cause cause) {
		return new Finding(what, cause.with(clues), IncidentVerdict.Subject.ofNode(node));
	}

	private String did(String what) {
		return node + " " + (what.isEmpty() ? "" : what + " and ") + incident.fate();
	}

	/** Says no more than the others saw. */
	private String plainly() {
		return did(incident.wasAlone() ? "lost all its peers at once"
				: !incident.mirrors().isEmpty() ? "lost contact with " + peers()
				: incident.wasMissed() ? "stopped answering" : "");
	}

	private String peers() {
		return WordList.of(incident.mirrors().stream().map(other -> other.node).sorted().toList());
	}

	private Optional<Finding> halves() {
		List<String> fenced = incident.outages().stream().filter(Outage::isFenced).map(each -> each.node).toList();
		return Split.of(incident.outages()).map(split -> finding("The cluster split: " + WordList.of(split.one())
				+ " lost " + WordList.of(split.other()) + (fenced.isEmpty() ? ""
						: "; " + WordList.of(fenced) + (fenced.size() == 1 ? " was" : " were") + " fenced"),
				Cause.suggested("network", "Both sides kept running, so the fault is between them: an uplink, a "
						+ "switch or a firewall.", LINK_ADVICE, timeline.between(begin, begin + NEAR_MILLIS, "members")
								.filter(distinctMembers()).toList())));
	}

	private static Predicate<Logged> distinctMembers() {
		Set<List<String>> seen = new HashSet<>();
		return line -> seen.add(line.ids());
	}

	private Optional<Finding> collapse() {
		return noticed().filter(_ -> incident.hasFallenApart()).map(line -> finding("All "
				+ (incident.mirrors().size() + 1) + " nodes lost each other", Cause.suggested("network",
						"They did so in the same moment, so what they share is the suspect, such as a switch.",
						LINK_ADVICE, List.of(line))));
	}

	/** If a delay or quorum lets one node win, that is how it should be. */
	private Optional<Finding> race() {
		return incident.mirrors().stream().filter(other -> Stream.of(outage, other)
				.allMatch(each -> each.has("fencing")
						&& (each.isFenced() || !each.has("fence-delayed", "fence-failed")))
				&& outage.isFenced() == other.isFenced()).findFirst().map(other -> {
					Cause split = fault().or(this::split).orElseGet(this::silence).cause();
					List<Logged> lines = Stream.concat(split.lines().stream(), Stream.of(outage, other)
							.flatMap(each -> each.first("fencing").stream())).toList();
					return finding(WordList.of(Stream.of(node, other.node).sorted().toList()) + " tried to fence each "
							+ "other", new Cause("fence-race", split.certainty(), split.text()
									+ " Neither is shown to have a head start.", "Make sure that one node has a "
											+ "fence delay. " + split.advice(), lines, List.of()));
				});
	}

	/** The reason for which a member was to be fenced. */
	private Optional<Finding> decision() {
		Optional<Logged> decided = outage.first("fencing-decided")
				.filter(line -> line.time() - begin <= AT_ONCE_MILLIS);
		String reason = decided.map(line -> line.word("reason")).orElse("");
		Optional<Logged> request = outage.first("fencing-requested").filter(line -> line.equals(incident.first()))
				.or(() -> decided.filter(_ -> reason.endsWith("was requested")));
		Optional<Finding> replication = decided.isEmpty() ? replication() : Optional.empty();
		if (replication.isPresent()) {
			return replication;
		} else if (request.isPresent()) {
			return request.map(this::request);
		} else if (reason.contains("not been seen") || reason.isEmpty() && isAtStart()) {
			return Optional.of(finding(did("did not join in time"), Cause.shown("startup-fencing",
					incident.first().host() + " started the cluster and did not see " + node + ". A node that may be "
							+ "running services is fenced first.", "If it was meant to be down, nothing. Otherwise "
							+ "start the nodes together, and check the firewall and the network between them."
							+ (reason.isEmpty() ? " post_join_delay says how long fenced waits." : ""),
					decided.stream().toList())));
		}
		boolean isForResource = reason.matches(".*(?:failed there|resource failure).*");
		return resources.failures(begin - NEAR_MILLIS, begin
				+ (isForResource ? IncidentTimeline.SKEW : IncidentTimeline.MOMENT))
				.filter(failure -> failure.node().equals(node) && !failure.isOfRgmanager())
				.filter(failure -> reason.matches(Pattern.quote(failure.resource()) + "(?::[0-9]+)? failed there.*")
						|| reason.startsWith("resource failure")
						|| failure.action().equals("stop") && (isForResource || reason.isEmpty()))
				.max(Comparator.comparing(failure -> failure.action().equals("stop"))).map(this::failure)
				.or(() -> decided.filter(_ -> isForResource).map(_ -> finding(did("") + ": " + reason,
						Cause.unknown("resource-failed", "These logs do not show the failure.", "Read the system log "
								+ "of " + node + " just before this time, such as with \"journalctl -b -1 -e\"."))));
	}

	private boolean isAtStart() {
		Logged first = incident.first();
		return first.program().equals("fenced")
				&& timeline.by(first.host(), begin - RankedLines.WINDOW, begin, "corosync-started").max(Logged.ORDER)
						.filter(start -> timeline.between(start.time(), begin, "node-back")
								.noneMatch(line -> line.node().equals(node) && !line.host().equals(node))).isPresent();
	}

	private Finding request(Logged line) {
		if (line.word("client").matches("stonith-api.*|stonith_admin\\.cman.*")) {
			return fault().orElseGet(() -> finding(did(""), Cause.unknown("unknown",
					"dlm or cman asked for that, as they do when they miss a node. " + RankedLines.notShown(clues),
					ownLog())));
		}
		Optional<Logged> own = new LoggedChanges(timeline).at(line.time())
				.filter(work -> work.word("work").matches("(?:fence|confirm-fenced) .*"));
		if (own.isPresent()) {
			return finding(did("") + " on request",
					Cause.shown("requested", "That was " + LoggedChanges.describe(own.get())
					+ ".", "Nothing, if that was meant. It is entry " + own.get().word("entry")
							+ " of " + command("history") + ".", List.of(own.get(), line)));
		}
		return finding(did("") + " on request", Cause.shown("requested", line.is("fencing-decided")
				? "Somebody asked Pacemaker to fence it; the cluster had found no fault." : EventRole.explain(line),
				"Find out who asked for it, and why: see the logins and the shell history of that time.",
				List.of(line)));
	}

	private Finding failure(ResourceFailure failure) {
		return new Finding(failure.what(node) + (outage.isFenced() ? ", so " : ", and ") + did(""),
				failure.cause().alsoFrom(Stream.of(failure.line())), failure.subject());
	}

	/** DRBD may miss a dead peer before corosync does, so its handler alone does not prove a broken link. */
	private Optional<Finding> replication() {
		List<Logged> losses = timeline.between(Math.max(from, begin - BEFORE_MILLIS), begin + AT_ONCE_MILLIS,
				"drbd-lost", "drbd-fences").toList();
		if (losses.isEmpty() || incident.first().isBefore(losses.getFirst()) || outage.isCrash()) {
			return Optional.empty();
		}
		String what = "DRBD lost its peer, and then " + did("");
		Optional<Logged> link = before().filter(line -> line.is("bond-dead", "nic-down")).findFirst();
		if (link.isEmpty() && losses.stream().noneMatch(line -> line.host().equals(node))) {
			return fault().or(() -> Optional.of(finding(what, Cause.unknown("unknown", "DRBD's handler fences a peer "
					+ "that does not answer. Either " + node + " died, or the storage network failed.", ownLog()))));
		}
		return Optional.of(finding(what, Cause.suggested("replication", link.map(line -> "On " + line.host() + ": "
				+ line.text() + ".").orElse("The storage network failed while the nodes kept running."),
				"Repair the storage network before the node comes back.",
				Stream.concat(link.stream(), losses.stream().limit(2)).toList())));
	}

	/** Of the lines that fit, one that proves it, or else a near one; and of those the first. */
	private Optional<Finding> fault() {
		Stream<Logged> pauses = timeline.between(begin, begin + BEFORE_MILLIS, "node-stalled");
		List<Logged> fitting = Stream.concat(before(), pauses).filter(this::fits)
				.sorted(Comparator.comparing((Logged line) -> !proves(line))
						.thenComparing(line -> begin - line.time() > NEAR_MILLIS)
						.thenComparing(line -> !line.host().equals(node))
						.thenComparing(line -> line.kind().isEmpty()).thenComparing(Logged.ORDER)).toList();
		return fitting.stream().findFirst().map(this::blame).map(found -> {
			// What followed it is the same chain.
			Set<String> kinds = new HashSet<>();
			return finding(found.what(), found.cause().alsoFrom(fitting.stream()
					.filter(line -> kinds.add(line.kind()) && fitting.getFirst().isBefore(line)).limit(3)));
		});
	}

	private boolean fits(Logged line) {
		if (begin - line.time() > BEFORE_MILLIS || timeline.by(line.host(), line.time(), begin - AT_ONCE_MILLIS,
				"nic-up", "link-restored", "sbd-healthy").anyMatch(end -> EventRole.ends(line, end))) {
			return false;
		} else if (line.is("node-stalled")) {
			String millis = line.word("time");
			double paused = millis.matches("[0-9]+(?:\\.[0-9]+)?") ? Double.parseDouble(millis) : 0;
			return isInvolved(line) && line.time() - paused <= begin
					+ (line.host().equals(node) ? IncidentTimeline.SKEW : 0)
					&& line.time() >= begin - NEAR_MILLIS;
		} else if (EventRole.has(line, Trait.SPLITS)) {
			return isInvolved(line) && incident.wasMissed()
					&& (begin - line.time() <= NEAR_MILLIS || line.is("mtu-mismatch"));
		} else if (!line.host().equals(node) || noticed().isPresent() && !line.is("lockup", "")) {
			return false;
		} else if (DaemonExit.isOne(line)) {
			// Corosync answers without Pacemaker.
			return noticed().isEmpty() && (DaemonExit.daemon(line).equals("corosync")
					|| !incident.first().is("peer-silent") || outage.has("sbd-reset"));
		}
		return EventRole.has(line, Trait.SHOWS) || EventRole.has(line, Trait.SUGGESTS) || line.kind().isEmpty()
				&& line.program().equals("kernel") && !line.isRoutine()
				&& begin - line.time() <= NEAR_MILLIS && !line.message().startsWith("Call Trace")
				&& (line.severity().isAtLeast(Severity.CRITICAL) || line.message().contains("BUG"));
	}

	/** A card also loses its link when the node at the other end of the cable dies. */
	private boolean isInvolved(Logged line) {
		return line.host().equals(node) || outage.observers().equals(Set.of(line.host()))
				&& (noticed().isPresent() || !line.is("nic-down", "bond-dead"));
	}

	private boolean proves(Logged line) {
		if (line.is("node-stalled")) {
			return line.time() >= begin - AT_ONCE_MILLIS
					&& (line.host().equals(node) || Math.abs(line.time() - begin) <= IncidentTimeline.MOMENT);
		}
		return EventRole.has(line, Trait.SHOWS) || DaemonExit.isOne(line) && (DaemonExit.endsCluster(line)
				|| begin - line.time() <= AT_ONCE_MILLIS)
				|| line.is("out-of-memory") && line.word("process").equals("corosync");
	}

	private Finding blame(Logged line) {
		String kind = EventRole.of(line).map(fault -> fault.kind().replace("link", "network")).orElse("kernel");
		String advice = line.kind().isEmpty() ? "Read the kernel's lines from there on, and the crash dump if there is "
				+ "one." : line.is("system-stopping") ? "Stop the cluster on a node before its network goes down, and "
						+ "find out who shut it down." : line.advice();
		if (!proves(line)) {
			return finding(plainly(), Cause.suggested(DaemonExit.isOne(line) ? "daemon-died" : kind,
					IncidentTimeline.duration(begin - line.time()) + " earlier, on " + line.host() + ": "
					+ EventRole.explain(line),
					DaemonExit.isOne(line) ? new DaemonExit(timeline, line).cause().advice() : advice, List.of(line)));
		}
		Cause cause = Cause.shown(kind, EventRole.explain(line), advice, List.of(line));
		if (DaemonExit.isOne(line)) {
			DaemonExit exit = new DaemonExit(timeline, line);
			Cause own = exit.cause();
			cause = Cause.shown(own.kind(), exit.what() + ". " + own.text(), own.advice(),
					Stream.concat(own.lines().stream(), Stream.of(line)).toList());
		}
		String phrase = PHRASES.getOrDefault(cause.kind(), PHRASES.get("daemon-died"));
		return finding(line.host().equals(node) ? did(phrase) : line.host() + " " + phrase + ", and " + did(""), cause);
	}

	/** A node that notices the silence itself was running. */
	private Optional<Logged> noticed() {
		return timeline.by(node, Math.max(from, begin - AT_ONCE_MILLIS), Math.min(outage.endOfRun(),
				begin + NEAR_MILLIS), "peer-silent", "node-lost", "left-silently").findFirst();
	}

	private Optional<Finding> split() {
		if (!incident.wasMissed() || noticed().isEmpty()) {
			return Optional.empty();
		}
		if (incident.wasAlone()) {
			return Optional.of(finding(plainly(), Cause.suggested("network", "It lost " + peers() + " in the same "
					+ "moment, so its own network is the suspect, unless they failed together.",
					"If they are running, begin on " + node + ". " + LINK_ADVICE,
					noticed().stream().toList())));
		}
		// Without the others' line, nothing shows when they noticed it.
		boolean isMutual = timeline.between(begin, begin + NEAR_MILLIS, "peer-silent")
				.anyMatch(line -> !line.host().equals(node));
		// One that notices it much later may have been paused.
		return noticed().filter(line -> isMutual && !outage.observers().isEmpty() && incident.first().is("peer-silent")
				&& (line.time() <= begin + 2 * IncidentTimeline.MOMENT || !line.is("peer-silent")))
				.map(line -> finding(did("kept running, but lost the cluster network"), Cause.suggested("network",
						"The nodes lost each other at the same time, so the fault is likely between them: a link, a "
								+ "switch or a firewall.", LINK_ADVICE, List.of(line))));
	}

	private String ownLog() {
		return "Read the end of the log of " + node + " together with these: \"journalctl -b -1 -e\" there, or "
				+ "/var/log/messages. If it simply ends, see \"ipmitool sel list\" or the hypervisor's log.";
	}

	/** A fencing or a restart whose reason is in a log that is missing. */
	private Finding unexplained() {
		String reason = outage.first("fencing-decided").map(line -> "Pacemaker's reason: " + line.word("reason"))
				.or(() -> outage.first("expelled").map(Logged::text))
				.or(() -> outage.first("sbd-reset").filter(line -> !line.word("by").isEmpty())
						.map(line -> line.word("by") + " asked for it")).map(text -> text + ". ")
				.orElse(outage.isCrash() ? "Its log breaks off at " + LogMoment.text(begin) + ". " : "");
		String advice = !outage.observers().isEmpty() && !reason.isEmpty() ? ownLog()
				: "Read the logs of the other nodes for the minutes before, together with these." + (outage.isCrash()
						? " If none fenced it, see \"ipmitool sel list\" or the hypervisor's log." : "");
		Logged first = incident.first();
		Optional<Logged> prompt = timeline.by(first.host(), begin - IncidentTimeline.MOMENT, begin).filter(line -> line
				.isBefore(first) && line.program().equals(first.program()) && !outage.isCrash()).max(Logged.ORDER);
		return finding(plainly(), Cause.unknown("unknown", reason + RankedLines.notShown(clues), advice)
				.alsoFrom(prompt.stream()));
	}

	private Finding silence() {
		if (!incident.wasMissed()) {
			return unexplained();
		} else if (!incident.mirrors().isEmpty()) {
			return finding(plainly(), Cause.unknown("unknown", "The network between them failed, or one of them "
					+ "paused. " + RankedLines.notShown(clues), "Read the whole logs of both, and check the links "
							+ "(\"corosync-cfgtool -s\"), the firewall and the switches."));
		} else if (lastLogged().isEmpty()) {
			return finding(plainly(), Cause.unknown("unknown", "These logs have no line of " + node + " from before."
					+ " It died or stalled, or the network to it failed.", ownLog() + " If it kept running, check the "
							+ "route and the firewall between the nodes."));
		}
		long gone = Math.min(outage.endOfRun(), outage.lastSign());
		if (gone > begin + IncidentTimeline.MOMENT
				&& timeline.hasLogged(node, begin + 2 * IncidentTimeline.MOMENT, gone)) {
			return finding(plainly(), Cause.unknown("unknown", "It went on logging, so the machine was running. "
					+ RankedLines.notShown(clues),
					"Check corosync there (\"journalctl -u corosync\", \"coredumpctl list\"), "
							+ "and its network."));
		}
		if (outage.back().isPresent() && outage.restart().isEmpty() && !outage.isFenced()) {
			return finding(plainly(), Cause.unknown("unknown", "It came back by itself, so it or the network had "
					+ "paused. " + RankedLines.notShown(clues), "Read its log and the switches' or the hypervisor's."));
		}
		String text = "Its log " + (outage.restart().isPresent() ? "breaks off" : "ends") + " at "
				+ IncidentTimeline.clock(lastLogged().getAsLong()) + " without stating a cause. "
				+ (outage.restart().isPresent() ? "It" : "If that is all of it, the node")
				+ " may have hung, crashed or lost power; a node's last lines often do not reach its disk.";
		String advice = "See its BMC's event log (\"ipmitool sel list\") or the hypervisor's log, and the crash dump if"
				+ " there is one, before you let it run services again.";
		return finding(plainly(), Cause.unknown("node-died", text, advice));
	}
}

package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.status.incidents.EventRole.Trait;
import org.clusterwright.status.logs.EventRule;

/** Trouble that is neither a lost node nor a failed resource: each stretch from its first line to what ends it. */
final class FaultHistory {
	/** Of trouble whose end is not logged, a line after this time begins another stretch. */
	private static final long QUIET_MILLIS = 1_800_000;
	private static final long NEAR_MILLIS = 60_000;
	private static final long SETTLE_MILLIS = 300_000;
	private static final int MOST_READ = 10;
	private static final int MOST_OPEN = 200;

	/** Lines of one fault of one thing. */
	private static final class Stretch {
		private final List<Logged> lines = new ArrayList<>();
		private Logged end;

		Logged first() {
			return lines.getFirst();
		}

		Logged last() {
			return lines.getLast();
		}
	}

	private final IncidentTimeline timeline;
	private final NodeHistory nodes;
	private final LoggedReplicas replicas;
	private final List<Stretch> stretches = new ArrayList<>();
	private final LinkedHashMap<String, Stretch> open = new LinkedHashMap<>();

	FaultHistory(IncidentTimeline timeline, NodeHistory nodes) {
		this.timeline = timeline;
		this.nodes = nodes;
		replicas = new LoggedReplicas(timeline);
		for (Logged line : timeline.all()) {
			if (DaemonExit.isOne(line) || EventRole.of(line).isPresent() && !EventRole.has(line, Trait.MINOR)) {
				add(line);
			} else if (!line.kind().isEmpty()) {
				open.values().removeIf(stretch -> close(stretch, line));
			}
		}
	}

	private void add(Logged line) {
		String key = EventRole.of(line).map(fault -> fault.kind() + " " + line.word("bond") + line.word("ring")
				+ line.word("service") + line.word("resource") + line.word("device")
				+ (line.is("knet-link-down") ? line.word("link") : "")
				+ (line.is("drbd-lost") ? " " + line.word("peer") : ""))
				.orElse("daemon") + " " + (line.is("connectivity-lost") ? line.node() : line.host());
		Stretch stretch = open.get(key);
		long pause = EventRole.has(line, Trait.FOLLOWS) || DaemonExit.isOne(line) && !DaemonExit.endsCluster(line)
				? SETTLE_MILLIS : QUIET_MILLIS;
		if (stretch == null || line.time() - stretch.last().time() > pause && !hasEnd(stretch.first())) {
			stretch = new Stretch();
			stretches.add(stretch);
			open.putLast(key, stretch);
		}
		stretch.lines.add(line);
		if (open.size() > MOST_OPEN) {
			open.pollFirstEntry();
		}
	}

	private static boolean hasEnd(Logged line) {
		return EventRole.of(line).filter(fault -> !fault.ends().isEmpty() || fault.traits().contains(Trait.LASTS))
				.isPresent();
	}

	private boolean close(Stretch stretch, Logged line) {
		Logged first = stretch.first();
		boolean isHere = line.host().equals(first.host());
		boolean ends = EventRole.ends(first, line) && !replicas.mayDiffer(first, line) && !isOfOtherPeer(stretch, line)
				&& (isHere || isOtherEnd(first, line) || first.is("no-fencing", "active-twice", "dlm-blocked",
						"connectivity-lost", "stale-replica", "primary-awaited"));
		boolean isRestart = isHere && !EventRole.has(first, Trait.LASTS)
				&& (line.is("booted") || line.is("corosync-started")
						&& (first.isOfCluster() || DaemonExit.isOne(first)));
		boolean isHealed = isHere && line.is("node-back", "quorum-regained", "members-same")
				&& first.is("peer-silent", "token-late", "retransmits")
				// The scheduler repeats this at each decision, for as long as it is true.
				|| line.is("scheduled") && first.is("no-fencing")
						&& line.time() - stretch.last().time() > IncidentTimeline.MOMENT;
		boolean isMember = first.is("quorum-lost", "no-quorum", "waits-for-all")
				&& nodes.isListedBy(line, first.host());
		stretch.end = ends || isRestart || isHealed || isMember ? line : null;
		return stretch.end != null;
	}

	/** DRBD 9 may name the peer of a split brain only in a later line. */
	private static boolean isOfOtherPeer(Stretch stretch, Logged line) {
		String peer = LoggedReplicas.peer(line);
		return stretch.first().is("split-brain") && !peer.isEmpty() && stretch.lines.stream().map(LoggedReplicas::peer)
				.filter(named -> !named.isEmpty()).findFirst().filter(named -> !named.equals(peer)).isPresent();
	}

	/** Either end of a connection can tell that it is back. DRBD 8 has only one peer, and does not name it. */
	private boolean isOtherEnd(Logged lost, Logged line) {
		if (!lost.is("drbd-lost")) {
			return false;
		} else if (lost.word("peer").isEmpty()) {
			return line.word("peer").isEmpty();
		}
		return timeline.names().of(lost.word("peer")).equals(line.host())
				&& timeline.names().of(line.word("peer")).equals(lost.host());
	}

	/** @param told the lines on which other verdicts rest */
	List<IncidentVerdict> verdicts(Set<Logged> told) {
		Simultaneous verdicts = new Simultaneous();
		for (Stretch stretch : stretches) {
			Logged first = stretch.first();
			// A symptom that explains another failure still needs its own repair.
			boolean needsRepair = EventRole.has(first, Trait.SYMPTOM) && EventRole.has(first, Trait.HAMPERS)
					&& !EventRole.has(first, Trait.FOLLOWS);
			boolean isTold = !needsRepair && stretch.lines.stream().anyMatch(told::contains)
					|| isPartOfOutage(stretch);
			if (isTold && !EventRole.has(first, Trait.LASTS) && !outlivesOutage(stretch) || isRoutine(stretch)
					|| isExplained(first) || isWaitOfFailedStart(first)) {
				continue;
			}
			// Both ends of a link tell of one fault, and a switch takes several links along.
			verdicts.add(first.kind() + (DaemonExit.isOne(first) ? first.host() : ""), verdict(stretch));
		}
		return verdicts.all();
	}

	/** What a node logs once it is lost is an effect, and so is what the others always log when one goes. */
	private boolean isPartOfOutage(Stretch stretch) {
		Logged line = stretch.first();
		long lead = (line.is("drbd-lost") ? 2 : 1) * NEAR_MILLIS;
		return nodes.outagesIn(line.time(), line.time() + lead).anyMatch(outage -> {
			if (line.time() > Math.min(outage.end() + LogEvidence.AFTER_MILLIS, outage.lastSign() + SETTLE_MILLIS)) {
				return false;
			} else if (!outage.isIncident()) {
				return EventRole.has(line, Trait.FOLLOWS) && !isLastingLossOfQuorum(stretch) && !line.is("peer-silent");
			}
			return EventRole.has(line, Trait.FOLLOWS) || outage.node.equals(line.host())
					&& line.time() >= outage.begin()
					&& (line.time() <= outage.endOfRun() || outage.has("fenced-but-alive") && DaemonExit.isOne(line));
		});
	}

	/** A link or a replica that is still down long after all nodes are back is trouble of its own. */
	private boolean outlivesOutage(Stretch stretch) {
		Logged line = stretch.first();
		long back = nodes.outagesIn(line.time(), line.time() + SETTLE_MILLIS).mapToLong(Outage::end).max()
				.orElse(IncidentTimeline.NEVER);
		return stretch.end == null && line.is("link-failed", "bond-dead", "ring-faulty", "drbd-lost")
				&& back > line.time() && timeline.hasLogged(line.host(), back + SETTLE_MILLIS, IncidentTimeline.NEVER);
	}

	private boolean isLastingLossOfQuorum(Stretch stretch) {
		Logged line = stretch.first();
		return (stretch.end == null ? line.is("quorum-lost", "no-quorum", "waits-for-all")
				: line.is("quorum-lost") && stretch.end.is("quorum-regained", "members"))
				&& !nodes.isStopping(line.host(), line.time())
				&& !nodes.isStopping(line.host(), line.time() + SETTLE_MILLIS);
	}

	private boolean isRoutine(Stretch stretch) {
		Logged line = stretch.first();
		if (DaemonExit.isOne(line)) {
			return nodes.isStopping(line.host(), line.time()) && line.is("", "daemon-exited");
		} else if (line.is("io-error")) {
			return isUnused(line.word("disk"));
		} else if (EventRole.has(line, Trait.FOLLOWS) && !line.is("peer-silent") && !isLastingLossOfQuorum(stretch)
				&& (nodes.isAnyStopping(line.time()) || nodes.isAnyStopping(line.time() + NEAR_MILLIS))) {
			return true;
		}
		boolean isStart = line.is("no-fencing", "waits-for-all", "no-quorum") || timeline.by(line.host(),
				line.time() - NEAR_MILLIS, line.time() + IncidentTimeline.MOMENT, "booted", "corosync-started",
				"node-back")
				.findAny().isPresent();
		boolean hasSettled = stretch.end != null
				&& (line.is("no-fencing") || stretch.end.time() - line.time() <= 2 * SETTLE_MILLIS)
				|| nodes.isStopping(line.host(), line.time() + SETTLE_MILLIS)
				|| !hasEnd(line) && stretch.last().time() - line.time() < NEAR_MILLIS
						&& timeline.hasLogged(line.host(), stretch.last().time() + NEAR_MILLIS, IncidentTimeline.NEVER);
		return EventRole.has(line, Trait.SETTLES) && isStart && hasSettled;
	}

	/** Tools probe these devices, which are no hardware. A file system or DRBD on one would log errors of its own. */
	private boolean isUnused(String disk) {
		return disk.matches("(?:loop|nbd|z?ram|sr|fd)[0-9]+") && timeline.configuration().stream().noneMatch(known ->
				known.cib().resources().stream().anyMatch(resource -> known.terms(resource.id()).contains(disk)));
	}

	/** Corosync waits for quorum as it starts. If it then exits, that is the trouble. */
	private boolean isWaitOfFailedStart(Logged line) {
		boolean isWait = line.is("waits-for-all") || line.is("quorum-lost", "no-quorum") && timeline
				.by(line.host(), line.time() - NEAR_MILLIS, line.time(), "corosync-started").findAny().isPresent();
		return isWait && timeline.by(line.host(), line.time(), line.time() + NEAR_MILLIS)
				.anyMatch(later -> DaemonExit.endsCluster(later) && !nodes.isStopping(later.host(), later.time()));
	}

	/** A worse fault of the same thing, or the cause of this symptom, has a verdict. */
	private boolean isExplained(Logged line) {
		String[] worse = switch (line.kind()) {
			case "path-failed" -> new String[] { "paths-lost" };
			case "drbd-lost" -> new String[] { "split-brain", "drbd-unrelated", "drbd-wrong-secret", "drbd-peer-slow" };
			case "active-twice" -> new String[] { "operation-failed", "action-failed" };
			case "quorum-lost", "no-quorum", "waits-for-all" -> new String[] { "peer-silent", "interface-down",
				"wrong-key", "totem-stuck" };
			case "token-late", "peer-silent" -> new String[] { "node-stalled", "not-receiving", "interface-down" };
			case "retransmits", "knet-link-down" -> new String[] { "mtu-mismatch", "not-receiving", "node-stalled",
				"link-failed", "peer-silent" };
			default -> new String[0];
		};
		return worse.length > 0 && timeline.between(line.time() - NEAR_MILLIS, line.time() + NEAR_MILLIS, worse)
				.findAny().isPresent();
	}

	private IncidentVerdict verdict(Stretch stretch) {
		Logged line = stretch.lines.stream().limit(MOST_READ).filter(each -> each.is("bond-dead", "peer-silent")
				|| DaemonExit.isOne(each) && DaemonExit.daemon(each).equals(DaemonExit.daemon(stretch.first()))
						&& new DaemonExit(timeline, each).cause().isShown()).findFirst().orElse(stretch.first());
		boolean isExit = DaemonExit.isOne(line);
		Set<String> terms = Stream.of(line.word("device"), line.word("disk"), line.word("bond"), line.word("service"),
				isExit ? DaemonExit.daemon(line) : "").filter(term -> !term.isEmpty())
				.map(term -> term.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
		List<Logged> clues = new RankedLines(timeline, line.host(), line.time(), terms).rank(timeline
				.between(nodes.soundSince(line.host(), line.time()), line.time())
				.filter(other -> other.frequency() != line.frequency() && (isExit || !other.is(line.kind())))
				.filter(other -> other.isBefore(line) || other.kind().isEmpty() && other.isError()));
		String what = isExit ? new DaemonExit(timeline, line).what()
				: line.is("peer-silent") ? line.host() + " lost contact with another node" + (timeline.by(line.host(),
						line.time(), line.time() + NEAR_MILLIS, "quorum-lost").findAny().isEmpty() ? ""
								: ", and with it its quorum")
				: line.is("fence-agent-said") ? "A fence agent reported an error on " + line.host()
				: (line.text().contains(line.host()) ? "" : "On " + line.host() + ": ") + line.text()
						+ (line.is("drbd-lost") ? (" " + line.word("peer")).stripTrailing() : "");
		Cause cause = isExit ? new DaemonExit(timeline, line).cause() : cause(line, clues);
		IncidentVerdict.Subject subject = new IncidentVerdict.Subject(line.host(), "", "",
				DaemonExit.endsCluster(line) || cause.kind().equals("quorum-lost"));
		return cause.with(clues).verdict(Cause.sentence(what), subject, course(stretch), Stream.of(line));
	}

	private Cause cause(Logged line, List<Logged> clues) {
		String kind = EventRole.of(line).orElseThrow().kind();
		EventRule rule = line.event().rule();
		if (line.is("fence-agent-said")) {
			return Cause.shown(kind, line.text(), Remedy.of(List.of(line)).orElse(line.advice()), List.of(line));
		} else if (!EventRole.has(line, Trait.SYMPTOM)) {
			return EventRole.has(line, Trait.GUESS)
					? Cause.suggested(kind, rule.meaning(), line.advice(), List.of(line))
					: Cause.shown(kind, rule.meaning(), line.advice(), List.of(line));
		}
		Optional<Logged> split = timeline.between(line.time() - NEAR_MILLIS, line.time())
				.filter(other -> EventRole.has(other, Trait.SPLITS) && EventRole.has(line, Trait.FOLLOWS))
				// The link may be another network's, or lead straight to a node that has died.
				.filter(other -> !line.is("peer-silent") || !other.is("nic-down", "bond-dead")).findFirst();
		String meaning = line.is("peer-silent") ? "That node died or paused, or the network to it failed."
				: rule.meaning();
		String advice = line.is("peer-silent")
				? "Read the other nodes' logs together with this one. \"corosync-cfgtool -s\" shows the links."
				: line.advice();
		Optional<Cause> lower = split.map(fault -> LowerFaults.justBefore(fault, kind))
				.or(() -> new LowerFaults(timeline, line.host(), line.time()).below(line, kind));
		if (lower.isPresent()) {
			// Repairing the cause does not bring back what it has broken.
			return Cause.suggested(kind, Cause.sentence(lower.get().text()) + " " + meaning,
					lower.get().advice() + " " + advice, lower.get().lines());
		}
		Optional<Logged> same = timeline.by(line.host(), line.time(), line.time() + NEAR_MILLIS, "members-same")
				.filter(_ -> line.is("peer-silent")).findFirst();
		if (same.isPresent()) {
			return Cause.suggested("token", "All nodes stayed members, so the token was only late: the network or a"
					+ " node paused for longer than the token timeout.",
					"Check the latency and losses of the network, and the nodes' load. If such pauses are normal, "
							+ "raise the token timeout.", List.of(same.get()));
		}
		Optional<Outage> left = nodes.outagesIn(line.time(), line.time() + IncidentTimeline.MOMENT)
				.filter(outage -> kind.equals("quorum-lost") && line.time() - outage.begin() < NEAR_MILLIS
						&& !outage.node.equals(line.host())).findFirst();
		if (left.isPresent()) {
			return Cause.shown(kind, left.get().node + " left, and the rest has too few votes. " + meaning,
					"See the votes with \"corosync-quorumtool\". Two nodes need two_node, or a quorum device that "
							+ "answers.", List.of(left.get().first()));
		}
		Optional<String> remedy = Remedy.of(clues.stream()
				.filter(clue -> line.is("drbd-lost") && clue.message().contains("_drbd_send")).toList());
		return Cause.unknown(kind, RankedLines.notShown(clues) + " " + meaning,
				remedy.map(step -> step + " " + advice).orElse(advice));
	}

	private IncidentVerdict.Course course(Stretch stretch) {
		Logged first = stretch.first();
		Logged last = stretch.last();
		long quiet = timeline.lastLogged(first.host(), IncidentTimeline.NEVER).orElse(last.time()) - last.time();
		boolean isOver = true;
		String outcome;
		Logged end = EventRole.has(last, Trait.BRIEF) ? null : stretch.end;
		if (end != null) {
			outcome = (end.is("booted", "corosync-started") ? first.host() + " started again" : "It ended")
					+ " after " + IncidentTimeline.duration(end.time() - first.time()) + ".";
		} else if (DaemonExit.isOne(first)) {
			isOver = new DaemonExit(timeline, last).runsAgain();
			outcome = isOver ? "It ran again later." : "These logs do not show it running again.";
		} else if (EventRole.has(last, Trait.BRIEF)) {
			isOver = quiet >= IncidentTimeline.MOMENT || !last.is("panic", "hard-lockup");
			outcome = isOver ? "" : "The log ends there.";
		} else {
			isOver = !hasEnd(first) && quiet >= QUIET_MILLIS;
			outcome = isOver ? "It is not logged again in the next 30 min, nor is a repair."
					: "These logs do not show that it ended.";
		}
		int times = (int) stretch.lines.stream().filter(line -> line.frequency() == first.frequency())
				.map(Logged::time).distinct().count();
		return new IncidentVerdict.Course(first.time(), last.time(),
				isOver ? Objects.requireNonNullElse(end, last).time() : IncidentTimeline.NEVER, outcome, times);
	}
}

package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The states of each node over time: booted, member, stopping, lost, to be fenced, fenced, back. */
final class NodeHistory {
	/** Longer than corosync takes from a lost token to the new membership. */
	static final long CONSENSUS_MILLIS = 90_000;
	/** A few lines of a boot come before the kernel's first. */
	private static final long BOOT_MILLIS = 5000;
	private static final long STOP_MILLIS = 600_000;
	/** A machine has its own name within this time of its boot. */
	private static final long NAMING_MILLIS = 60_000;

	/** What a line says of a node. */
	private record Statement(Logged line, LoggedNode state) {
	}

	private final IncidentTimeline timeline;
	private final Memberships memberships;
	private final List<Outage> outages = new ArrayList<>();
	private final Map<String, NavigableMap<Long, Outage>> byNode = new HashMap<>();
	private final Map<String, Outage> latest = new HashMap<>();
	private final Map<String, Logged> silences = new HashMap<>();
	private final Map<Logged, Long> answered = new HashMap<>();
	private final Map<String, List<String>> members = new HashMap<>();
	private final Map<String, NavigableMap<Long, Boolean>> stopping = new HashMap<>();
	private final Map<String, List<Statement>> states = new TreeMap<>();
	private final Set<String> running = new HashSet<>();
	private final Map<String, NavigableMap<Long, Boolean>> quorums = new HashMap<>();
	/** By host, the beginnings of the times without quorum in which it fenced all the same. */
	private final Map<String, Set<Long>> ignoredQuorums = new HashMap<>();

	NodeHistory(IncidentTimeline timeline) {
		this.timeline = timeline;
		memberships = new Memberships(timeline);
		timeline.all().forEach(this::add);
		latest.values().forEach(this::waive);
		outages.sort(Comparator.comparingLong(Outage::begin));
		outages.forEach(each -> byNode.computeIfAbsent(each.node, _ -> new TreeMap<>()).put(each.begin(), each));
	}

	private void add(Logged line) {
		switch (line.kind()) {
			case "booted", "corosync-started" -> started(line);
			case "shutdown", "manager-stopping", "corosync-stopping", "system-stopping" -> stopping(line);
			case "peer-silent" -> silences.put(line.host(), silence(line).orElse(line));
			case "members" -> membership(line);
			case "left-silently", "members-left" -> line.ids().forEach(id -> lost(timeline.names().ofId(id), line));
			case "node-lost", "evicted" -> lost(line.node(), line);
			case "node-back" -> joined(isFormerOwnName(line) ? line.host() : line.node(), line);
			case "no-quorum", "quorum-lost", "waits-for-all" -> setQuorum(line, false);
			case "quorum-regained" -> setQuorum(line, true);
			case "fencing", "fencing-decided", "fencing-requested", "drbd-fences", "fence-delayed", "fenced",
					"fence-confirmed", "fence-failed", "fence-device-failed", "no-fence-device", "cannot-fence",
					"fenced-but-alive", "sbd-reset", "expelled" -> fencing(line);
			case "service-started", "service-promoted" -> states.putIfAbsent(line.node(),
					new ArrayList<>(List.of(new Statement(line, LoggedNode.MEMBER))));
			default -> { }
		}
		if (DaemonExit.endsCluster(line)) {
			running.remove(line.host());
			boolean isCorosync = DaemonExit.daemon(line).equals("corosync");
			if (isCorosync ? !new DaemonExit(timeline, line).findsAnother()
					: !isLastState(line.host(), LoggedNode.NO_COROSYNC)) {
				set(line.host(), line, isCorosync ? LoggedNode.NO_COROSYNC : LoggedNode.NO_PACEMAKER);
			}
		} else if (line.isOfCluster() && !DaemonExit.isOne(line)) {
			running.add(line.host());
		}
	}

	/** As long as it wants a node fenced, the scheduler says so at each decision. */
	private void waive(Outage outage) {
		if (outage.back().isEmpty() && !outage.isFenced() && outage.has(Outage.UNFENCED)) {
			timeline.between(outage.lastSign() + STOP_MILLIS, IncidentTimeline.NEVER, "scheduled", "service-started")
					.filter(line -> !line.host().equals(outage.node)
					&& !lacksQuorum(line.host(), IncidentTimeline.NEVER))
					.findFirst().ifPresent(line -> {
						outage.setWaived(line);
						set(outage.node, line, LoggedNode.LEFT);
					});
		}
	}

	private void set(String node, Logged line, LoggedNode state) {
		states.computeIfAbsent(node, _ -> new ArrayList<>()).add(new Statement(line, state));
	}

	private boolean isLastState(String node, LoggedNode state) {
		return states.containsKey(node) && states.get(node).getLast().state() == state;
	}

	private void setQuorum(Logged line, boolean hasQuorum) {
		if (hasQuorum == lacksQuorum(line.host(), line.time())) {
			quorums.computeIfAbsent(line.host(), _ -> new TreeMap<>()).put(line.time(), hasQuorum);
		}
	}

	private boolean lacksQuorum(String host, long time) {
		Map.Entry<Long, Boolean> last = quorums.containsKey(host) ? quorums.get(host).floorEntry(time) : null;
		return last != null && !last.getValue();
	}

	private void started(Logged line) {
		String host = line.host();
		boolean isAway = latest.containsKey(host) && (latest.get(host).back().isEmpty()
				|| latest.get(host).takes(line));
		long lastLogged = timeline.lastLogged(host, line.time() - BOOT_MILLIS).orElse(line.time());
		if (line.is("booted") && running.remove(host) && !isAway && lastStop(host, line.time()).isEmpty()) {
			begin(Outage.ofCrash(line, lastLogged), lastLogged);
		}
		Optional.ofNullable(latest.get(host)).ifPresent(outage -> outage.setRestarted(line));
		// Checking a configuration logs a start too, so only a boot changes the state.
		if (line.is("booted") && !isPassingName(line)) {
			set(host, line, LoggedNode.JOINING);
		}
		latest.values().forEach(outage -> outage.dropRequestsOf(host));
		members.remove(host);
		silences.remove(host);
		setStopping(host, line, false);
	}

	/** A machine may boot as localhost, or with the name of its image. The logs then go on without that name. */
	private boolean isPassingName(Logged boot) {
		long named = boot.time() + NAMING_MILLIS;
		return !states.containsKey(boot.host()) && !timeline.hasLogged(boot.host(), named, IncidentTimeline.NEVER)
				&& timeline.end(IncidentTimeline.NEVER).orElse(named) > named;
	}

	/** Whoever joins a membership of one is its host, as in the sample cluster that Debian's package starts. */
	private boolean isFormerOwnName(Logged joining) {
		return members.getOrDefault(joining.host(), List.of()).size() == 1 && !states.containsKey(joining.node())
				&& timeline.lastLogged(joining.node(), IncidentTimeline.NEVER).isEmpty() && timeline.by(joining.host(),
						joining.time() + IncidentTimeline.MOMENT, IncidentTimeline.NEVER, "corosync-started").findAny()
						.isPresent();
	}

	private void stopping(Logged line) {
		// Pacemaker also shuts down in order after one of its daemons has failed.
		if (timeline.by(line.node(), line.time() - BOOT_MILLIS, line.time())
				.noneMatch(earlier -> earlier.isBefore(line) && DaemonExit.endsCluster(earlier))) {
			setStopping(line.node(), line, true);
			set(line.node(), line, LoggedNode.STOPPED);
		}
	}

	private void setStopping(String node, Logged line, boolean isStopping) {
		stopping.computeIfAbsent(node, _ -> new TreeMap<>()).put(line.time(), isStopping);
	}

	private void membership(Logged line) {
		List<String> now = line.ids();
		List<String> before = Objects.requireNonNullElse(members.put(line.host(), now), List.of());
		before.stream().filter(id -> !now.contains(id)).forEach(id -> lost(timeline.names().ofId(id), line));
		Set<String> stayed = new HashSet<>();
		before.forEach(id -> stayed.add(timeline.names().ofId(id)));
		if (before.containsAll(now)) {
			stayed.addAll(memberships.of(line));
		}
		for (String node : memberships.of(line)) {
			Outage outage = latest.get(node);
			boolean isAway = outage != null && outage.back().isEmpty();
			if (isAway && isOnlyMissedByOutsiders(outage, line)) {
				// Its own list is its sign of life, whichever side has logged the change first.
				if (node.equals(line.host()) && now.size() > 1 && isLastState(node, LoggedNode.LOST)) {
					set(node, line, LoggedNode.MEMBER);
				}
			} else if (isAway && !memberships.showsReturn(line, node)) {
				if (hasNeverLeft(outage)) {
					set(node, line, LoggedNode.MEMBER);
				}
				continue;
			}
			// The first list of a log, after a silence, has those who stayed. The other side may have lost them.
			boolean hasStayed = before.isEmpty() && now.size() > 1 && outage != null && silence(line).isPresent()
					&& !outage.observers().contains(line.host());
			// A node may leave and join in one change, so that the list stays the same.
			boolean hasLeft = outage != null && outage.has("left-silently") && outage.observers().contains(line.host());
			if (!hasStayed && (!stayed.contains(node) || hasLeft || isAwayForLong(outage, line)
					|| isAwayForLong(latest.get(line.host()), line))) {
				joined(node, line);
			} else if (!isLastState(node, LoggedNode.STOPPED) && !isLastState(node, LoggedNode.NO_PACEMAKER)
					&& (outage == null || outage.back().isPresent() || !outage.isFenced())) {
				// Corosync goes on listing a node whose Pacemaker has ended.
				set(node, line, LoggedNode.MEMBER);
			}
		}
	}

	/** What only nodes that are cut off have missed has never left the side that wrote this list. */
	private boolean isOnlyMissedByOutsiders(Outage outage, Logged list) {
		return outage.has(Outage.LOSS) && !outage.has(Outage.REQUEST) && !outage.isFenced()
				&& !outage.observers().contains(list.host()) && outage.observers().stream()
						.allMatch(other -> lacksQuorum(other, outage.lastSign() + IncidentTimeline.MOMENT));
	}

	/** A node that is to be fenced for a failed resource stays in corosync's lists until that is done. */
	private static boolean hasNeverLeft(Outage outage) {
		return !outage.has(Outage.LOSS) && !outage.isFenced() && !outage.has(Outage.UNFENCED)
				&& outage.lines().stream().anyMatch(line -> line.message().endsWith(" failed there"));
	}

	/** Right after a loss, a list may still be that of a node which has not noticed it. */
	private static boolean isAwayForLong(Outage outage, Logged list) {
		return outage != null && outage.back().isEmpty() && list.time() - outage.lastSign() > LogEvidence.AFTER_MILLIS;
	}

	private Optional<Logged> silence(Logged line) {
		return Optional.ofNullable(silences.get(line.host())).filter(silence -> isUnanswered(silence, line));
	}

	/** Corosync does not say whom it misses. That is whoever is named next, and nobody later. */
	private boolean isUnanswered(Logged silence, Logged now) {
		return now.time() - silence.time() <= CONSENSUS_MILLIS
				&& now.time() - answered.getOrDefault(silence, now.time()) <= LogEvidence.AFTER_MILLIS;
	}

	private void lost(String node, Logged line) {
		if (!node.equals(line.host())) {
			Outage outage = outage(node, line);
			set(node, line, outage.isFenced() ? LoggedNode.FENCED : outage.isIncident() ? LoggedNode.LOST
					: isStopping(node, line.time()) ? LoggedNode.STOPPED : LoggedNode.LEFT);
		}
	}

	private void fencing(Logged line) {
		// Without quorum, Pacemaker says that it cannot fence the nodes that it does not see.
		if (line.is("cannot-fence") && lacksQuorum(line.host(), line.time())) {
			return;
		}
		if (line.is("fencing", "fencing-decided") && lacksQuorum(line.host(), line.time())) {
			ignoredQuorums.computeIfAbsent(line.host(), _ -> new HashSet<>())
					.add(quorums.get(line.host()).floorKey(line.time()));
		}
		Outage outage = outage(line.node(), line);
		if (line.is(Outage.FENCED)) {
			latest.values().forEach(other -> other.dropRequestsOf(line.node()));
		}
		if (outage.back().isEmpty()) {
			set(line.node(), line, outage.isFenced() ? LoggedNode.FENCED
					: line.is("sbd-reset", "expelled", "fenced-but-alive") ? LoggedNode.LEFT : LoggedNode.TO_FENCE);
		}
	}

	private Outage outage(String node, Logged line) {
		if (!latest.containsKey(node) || !latest.get(node).takes(line)) {
			begin(new Outage(node), line.time());
		}
		Outage outage = latest.get(node);
		// Only the node whose timer runs out first may notice the silence.
		Optional<Logged> silence = silence(line).or(() -> silences.values().stream().filter(other -> line
				.is("left-silently") && isUnanswered(other, line)).min(Logged.ORDER));
		silence.filter(_ -> !node.equals(line.host()) || line.is("sbd-reset", "expelled")).ifPresent(each -> {
			answered.putIfAbsent(each, line.time());
			outage.add(each);
		});
		outage.add(line);
		return outage;
	}

	private void begin(Outage outage, long time) {
		Optional.ofNullable(latest.put(outage.node, outage)).ifPresent(earlier -> earlier.setNext(time));
		outages.add(outage);
	}

	private void joined(String node, Logged line) {
		// Each side of a split has lost the other. That a node sees itself proves nothing.
		for (String each : new TreeSet<>(List.of(node, line.host()))) {
			Outage outage = latest.get(each);
			boolean isAway = outage != null && outage.back().isEmpty();
			if (isAway && !node.equals(line.host())
					&& (each.equals(node) || outage.restart().isPresent() || outage.observers().contains(node))) {
				outage.setBack(line);
				silences.clear();
				isAway = outage.back().isEmpty();
			}
			if (!isAway || outage.restart().isPresent()) {
				set(each, line, isAway ? LoggedNode.JOINING : LoggedNode.MEMBER);
			}
		}
		if (line.is("node-back")) {
			setStopping(node, line, false);
		}
	}

	List<Outage> outages() {
		return outages;
	}

	/** Those that begin in this time, and each node's last one before it. */
	Stream<Outage> outagesIn(long from, long to) {
		return byNode.values().stream().flatMap(own -> own
				.subMap(Objects.requireNonNullElse(own.floorKey(from), from), true, to, true).values().stream());
	}

	private Optional<Long> lastStop(String node, long time) {
		return Optional.ofNullable(stopping.get(node)).map(changes -> changes.floorEntry(time))
				.filter(Map.Entry::getValue).map(Map.Entry::getKey);
	}

	/** Whether somebody is stopping the cluster or the machine. */
	boolean isStopping(String node, long time) {
		return lastStop(node, time).filter(stop -> time - stop <= STOP_MILLIS).isPresent();
	}

	boolean isAnyStopping(long time) {
		return stopping.keySet().stream().anyMatch(node -> isStopping(node, time));
	}

	/** What was logged before a node last started or came back cannot explain what happens to it at this time. */
	long soundSince(String node, long time) {
		long from = time - RankedLines.WINDOW;
		long back = outagesIn(from, time).filter(outage -> outage.isIncident() && outage.end() < time)
				.mapToLong(Outage::end).max().orElse(from);
		return timeline.by(node, from, time - IncidentTimeline.MOMENT, "booted", "corosync-started")
				.mapToLong(Logged::time)
				.reduce(Math.max(from, back), Math::max);
	}

	/** The newest statement on each node. A node of which there is none is left out. */
	Map<String, LoggedNode> statesAt(long time) {
		Map<String, LoggedNode> found = new TreeMap<>();
		for (String node : states.keySet()) {
			newest(node, time).ifPresent(statement -> found.put(node, statement.state()));
		}
		found.keySet().removeIf(node -> NodeNames.isOnlyId(node) && (found.get(node) == LoggedNode.MEMBER
				|| !latest.containsKey(node) || !latest.get(node).isIncident() || isAlsoNamed(latest.get(node))));
		return found;
	}

	/** If several nodes go at once, nothing ties their IDs to the names that Pacemaker then logs. */
	private boolean isAlsoNamed(Outage ofId) {
		return ofId.first(Outage.LOSS).filter(loss -> memberships.lostAround(loss) >= (loss.is("members") ? 1
				: loss.ids().size())).isPresent();
	}

	/** The newest statement on the node up to this time, if it says that the node is a member. */
	Optional<Logged> seenAsMember(String node, long time) {
		return newest(node, time).filter(statement -> statement.state() == LoggedNode.MEMBER).map(Statement::line);
	}

	private Optional<Statement> newest(String node, long time) {
		Set<String> outside = new HashSet<>();
		long doubted = -IncidentTimeline.NEVER;
		for (Statement statement : states.getOrDefault(node, List.of()).reversed()) {
			Logged line = statement.line();
			if (line.time() > time) {
				continue;
			}
			boolean isView = switch (statement.state()) {
				case MEMBER, LOST, LEFT, TO_FENCE -> !line.is("sbd-reset", "expelled", "fenced-but-alive");
				default -> false;
			};
			if (isView && isOutside(line.host(), line.time())) {
				// What it said before is out of date, since it has seen a change.
				outside.add(line.host());
				doubted = Math.max(doubted, beginOfChange(node, line));
			} else if (!outside.contains(line.host())) {
				// The node may as well have died, so its membership from before that change no longer counts.
				return statement.state() == LoggedNode.MEMBER && line.time() < doubted ? Optional.empty()
						: Optional.of(statement);
			}
		}
		return Optional.empty();
	}

	/** Both sides log one change, and the side that was cut off may do so much later. */
	private long beginOfChange(String node, Logged view) {
		return Stream.of(node, view.host()).flatMap(each -> outageOf(each, view.time()).stream())
				.mapToLong(Outage::begin).reduce(view.time() - IncidentTimeline.MOMENT, Math::min);
	}

	/** A node without quorum, or one that the cluster has lost, cannot tell who is in the cluster. */
	private boolean isOutside(String host, long time) {
		return lacksQuorum(host, time + IncidentTimeline.MOMENT) && !ignoresQuorum(host, time + IncidentTimeline.MOMENT)
				|| outageOf(host, time).filter(outage -> outage.isFenced() || outage.has(Outage.LOSS) && outage
						.observers().stream().anyMatch(other -> !isOverruled(other, outage.lastSign()))).isPresent();
	}

	/** With no-quorum-policy=ignore, a node without quorum goes on to fence, and so acts as the cluster. */
	private boolean ignoresQuorum(String host, long time) {
		return ignoredQuorums.containsKey(host) && ignoredQuorums.get(host).contains(quorums.get(host).floorKey(time));
	}

	private boolean isOverruled(String host, long time) {
		// The loss of quorum is logged a moment after that of the nodes.
		return lacksQuorum(host, time + IncidentTimeline.MOMENT) || outageOf(host, time).filter(Outage::isFenced)
				.isPresent();
	}

	private Optional<Outage> outageOf(String node, long time) {
		return outagesIn(time, time + LogEvidence.AFTER_MILLIS).filter(outage -> outage.node.equals(node)
				&& outage.isIncident() && time < outage.end()).findFirst();
	}

	/** Whether the line is a list from a node of the cluster, and has this node. */
	boolean isListedBy(Logged line, String node) {
		return line.is("members") && line.ids().size() > 1 && memberships.showsReturn(line, node)
				&& !isOutside(line.host(), line.time());
	}
}

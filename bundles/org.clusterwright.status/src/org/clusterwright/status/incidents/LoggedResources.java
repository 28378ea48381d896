package org.clusterwright.status.incidents;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.status.state.Condition;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ResourceState.Trait;

/** Where the logs leave each resource: where it runs, where it is barred, and since when it is stopped. */
final class LoggedResources {
	/** Longer than a burst, in which repeated lines are not kept. */
	private static final long REPEAT_MILLIS = 15_000;
	private static final Pattern FATAL = Pattern.compile("(?i)(?:6 \\()?not configured");
	private static final Pattern REPLICA = Pattern.compile(".*-(?:podman|docker|bundle)-(?:[0-9]+|ip-.*)");

	/** Its lines are null if the logs have none. */
	static final class Resource {
		final Set<String> running = new TreeSet<>();
		final Set<String> promoted = new TreeSet<>();
		final Map<String, Logged> barred = new TreeMap<>();
		/** By node, the results "not configured". While one stands, Pacemaker starts the resource nowhere. */
		final Map<String, Logged> fatal = new TreeMap<>();
		/** Since when each node has had a fail count for it. */
		final Map<String, Long> counted = new HashMap<>();
		private final Set<String> stoppedOn = new HashSet<>();
		/** The scheduler's last decision. */
		Logged planned;
		/** With which it went out of service. */
		Logged stopped;
		Logged cleaned;
		Logged deleted;
		/** When it last started or stopped. */
		long changed;
		boolean waitsForFencing;
		private boolean isPromotable;
		private boolean isClone;
		private boolean isStranded;

		private Set<String> serving() {
			return isPromotable ? promoted : running;
		}

		private void leave(String node, Logged line) {
			stopped = stopped == null || serving().contains(node) ? line : stopped;
			changed = running.contains(node) || changed == 0 ? line.time() : changed;
			promoted.remove(node);
			if (!line.is("service-demoted")) {
				running.remove(node);
				stoppedOn.add(node);
			}
		}
	}

	private final IncidentTimeline timeline;
	private final Map<String, LoggedNode> nodes;
	private final Set<String> members;
	/** What ran on a node is down from its loss, and not only from its fencing. */
	private final Map<String, Logged> losses = new HashMap<>();
	private final Map<String, Resource> resources = new LinkedHashMap<>();
	private long lastDecision;

	/** @param nodes at that time */
	LoggedResources(IncidentTimeline timeline, Map<String, LoggedNode> nodes, long until) {
		this.timeline = timeline;
		this.nodes = nodes;
		members = nodes.keySet().stream().filter(node -> nodes.get(node) == LoggedNode.MEMBER
				&& !NodeNames.isOnlyId(node)).collect(Collectors.toSet());
		timeline.between(-IncidentTimeline.NEVER, until).forEach(this::add);
		resources.values().forEach(this::strand);
		// The scheduler names a bar at each decision, for as long as it lasts.
		resources.values().forEach(one -> one.barred.values()
				.removeIf(bar -> bar.is("threshold-reached") && lastDecision - bar.time() > REPEAT_MILLIS));
	}

	private void add(Logged line) {
		if (FATAL.matcher(line.word("result")).lookingAt() && !line.resource().isEmpty()) {
			of(line).fatal.putIfAbsent(line.node(), line);
			of(line).changed = Math.max(of(line).changed, of(line).fatal.get(line.node()).time());
		} else if (line.is("shutdown", "manager-stopping", "fenced", "fence-confirmed", "booted")) {
			resources.values().forEach(one -> one.fatal.remove(line.node()));
		}
		switch (line.kind()) {
			case "service-started", "service-watched", "service-promoted" -> runs(of(line), line);
			case "service-stopped", "service-demoted" -> of(line).leave(line.node(), line);
			case "service-planned" -> planned(of(line), line);
		case "service-deleted" -> of(line).deleted = line;
			case "service-failed" -> of(line).deleted = null;
			case "threshold-reached" -> of(line).barred.merge(line.node(), line,
					(known, again) -> known.is("failures-counted") ? known : again);
			case "failures-counted" -> counted(of(line), line);
				case "node-lost" -> losses.putIfAbsent(line.node(), line);
		case "node-back" -> losses.remove(line.node());
		case "scheduled" -> lastDecision = line.time();
			// A node's fail counts end with its membership.
			case "shutdown", "manager-stopping" -> resources.values().forEach(one -> one.barred.remove(line.node()));
			case "fenced", "fence-confirmed", "booted" -> resources.values().forEach(one -> {
				one.barred.remove(line.node());
				one.leave(line.node(), losses.getOrDefault(line.node(), line));
			});
			default -> { }
		}
	}

	private Resource of(Logged line) {
		return resources.computeIfAbsent(line.resource(), _ -> new Resource());
	}

	/** The log of a lost node is often missing, but the scheduler says what it takes from there. */
	private void planned(Resource one, Logged line) {
		one.planned = line;
		one.isClone = !line.word("service").equals(line.resource());
		List<String> from = List.of(line.word("places").split("->", 2)[0].strip().split(" "));
		String node = timeline.names().of(from.getLast());
		if (losses.containsKey(node) && line.word("change").matches("Stop|Move")) {
			one.running.add(node);
			if (from.getFirst().matches("Promoted|Master")) {
				one.isPromotable = true;
				one.promoted.add(node);
			}
		}
	}

	/** What waits for the fencing of its node is out of service. A clone may also run where no log shows it. */
	private void strand(Resource one) {
		boolean isKnown = one.planned != null && (!one.isClone || one.planned.word("change").equals("Promote"));
		for (String node : List.copyOf(one.serving())) {
			if (isKnown && !members.isEmpty() && losses.containsKey(node) && losses.get(node).isBefore(one.planned)
					&& nodes.get(node) == LoggedNode.TO_FENCE) {
				one.leave(node, losses.get(node));
				one.waitsForFencing = true;
				one.isStranded = !one.planned.word("change").equals("Stop");
			}
		}
	}

	private static void runs(Resource one, Logged line) {
		one.running.add(line.node());
		one.fatal.clear();
		one.stoppedOn.remove(line.node());
		one.deleted = null;
		one.changed = line.time();
		if (line.is("service-promoted")) {
			one.isPromotable = true;
			one.promoted.add(line.node());
		} else if (line.is("service-started")) {
			one.barred.remove(line.node());
		}
	}

	private static void counted(Resource one, Logged line) {
		one.counted.putIfAbsent(line.node(), line.time());
		if (line.word("count").equals("INFINITY")) {
			one.barred.put(line.node(), line);
		} else if (line.word("count").matches("\\((?:unset|null)\\)")) {
			one.cleaned = line;
			one.fatal.remove(line.node());
			one.counted.remove(line.node());
			one.barred.remove(line.node());
		}
	}

	Set<String> ids() {
		return resources.keySet();
	}

	Resource get(String id) {
		return resources.getOrDefault(id, new Resource());
	}

	/** Empty if the logs do not show it. */
	Optional<Condition> condition(String id) {
		Resource one = get(id);
		boolean isDeleted = one.deleted != null && one.running.isEmpty();
		if (!isDeleted && !one.fatal.isEmpty() && one.running.isEmpty() && isService(id)) {
			return Optional.of(Condition.DOWN);
		}
		boolean isSeenServing = one.serving().stream()
				.anyMatch(node -> nodes.getOrDefault(node, LoggedNode.MEMBER).condition != NodeCondition.LOST);
		// The system log has the same lines for a ban, a standby and a resource that is disabled.
		return Optional.of(new ResourceState(id, one.serving(), one.barred.keySet(), isDeleted ? Set.of(Trait.DELETED)
				: one.isStranded || isRetried(one)
				|| one.barred.keySet().containsAll(members) ? Set.of()
				: Set.of(Trait.PURPOSE_UNKNOWN)).condition())
				.filter(_ -> isDeleted || isSeenServing
						|| one.serving().isEmpty() && isService(id) && (one.isStranded || staysStopped(one)));
	}

	/** A failure has barred it from a node, and the scheduler's newest decision is to start it. */
	private boolean isRetried(Resource one) {
		return !one.barred.isEmpty() && one.planned != null && one.planned.word("change").matches("Recover|Move|Start")
				&& lastDecision - one.planned.time() <= REPEAT_MILLIS;
	}

	private boolean isService(String id) {
		return !timeline.isFenceDevice(id) && !REPLICA.matcher(id).matches();
	}

	/** A start elsewhere would show only in the log of that node, or of the one that schedules. */
	private boolean staysStopped(Resource one) {
		if (members.isEmpty() || one.stopped == null || one.planned == null
				|| one.isClone && !one.isPromotable && !one.stoppedOn.containsAll(members)) {
			return false;
		}
		boolean hasAllLogs = members.stream().allMatch(node -> timeline.hasLogged(node, one.stopped.time(),
				IncidentTimeline.NEVER));
		String change = one.planned.word("change");
		if (one.isPromotable) {
			return hasAllLogs && !change.equals("Promote");
		}
		// A move ends halfway if the next decision no longer has its start.
		boolean isDropped = hasAllLogs && one.planned.isBefore(one.stopped) && lastDecision > one.stopped.time();
		return hasAllLogs && isRetried(one)
				|| (isDropped || change.equals("Stop") || one.planned.word("why").endsWith("(blocked)")) && (hasAllLogs
				|| members.contains(one.planned.host()) && timeline.by(one.planned.host(), one.planned.time(),
						IncidentTimeline.NEVER, "booted", "shutdown").findAny().isEmpty());
	}
}

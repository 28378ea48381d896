package org.clusterwright.model.why;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Situation;

/** Answers for one CIB, on any thread. */
public final class Explainer {
	private final CibStatus status;
	private final OffsetDateTime time;
	private final Obstacles obstacles;
	private final Rivals present;
	private final Dependencies now;
	private final Loops loops;
	private Dependencies next;

	/**
	 * @param cib    with its status. It is changed, so nothing else may use it.
	 * @param time   on the nodes; a scheduler's input has its own
	 * @param called gives the reader's name for a node of the CIB
	 */
	public Explainer(ResourceGraph cib, OffsetDateTime time, UnaryOperator<String> called) {
		this.time = time;
		status = new CibStatus(cib, time, called);
		obstacles = new Obstacles(status, false);
		present = new Rivals(status, new Layout(hosts(Role.STARTED), hosts(Role.PROMOTED), Map.of(), Map.of()));
		now = new Dependencies(status, obstacles, present.layout());
		loops = new Loops(status, now, present.layout());
	}

	private Map<String, List<String>> hosts(Role role) {
		Map<String, List<String>> hosts = new HashMap<>();
		status.primitives().forEach(primitive -> hosts.put(primitive.id(), status.nodesOf(primitive, role)));
		hosts.values().removeIf(List::isEmpty);
		return hosts;
	}

	/** The IDs, in the order of the CIB. */
	public List<String> resources() {
		return Stream.concat(status.graph.resources().stream(), status.graph.implied().primitives().stream())
				.map(CibResource::id).toList();
	}

	/** As the reader calls them. */
	public List<String> nodes() {
		return status.nodes.stream().map(status.called).toList();
	}

	/**
	 * Why it is not in service or, if it is, not on the other nodes. Empty if the CIB lacks the resource or the node.
	 *
	 * @param node the only one to ask about, by either of its names
	 */
	public synchronized Optional<Explanation> why(String id, Optional<String> node) {
		List<String> named = status.nodes.stream().filter(uname -> node.isEmpty() || Stream
				.of(uname, status.called.apply(uname), uname.split("\\.")[0]).anyMatch(node.get()::equalsIgnoreCase))
				.toList();
		String plain = CibStatus.withoutNumber(id);
		return status.graph.named(plain).stream().filter(found -> found.id().equals(plain)
				&& (node.isEmpty() || !named.isEmpty())).findFirst().map(resource -> explain(resource, named));
	}

	/**
	 * The time of the last result of a resource that is out of service, so it has been since then or longer. Empty
	 * unless every node has a result: one that is away may have run it later.
	 */
	public synchronized Optional<OffsetDateTime> downSince(String id) {
		return status.graph.resource(id).filter(_ -> why(id, Optional.empty()).stream()
				.noneMatch(Explanation::isInService)).map(resource -> status.nodes.stream().mapToLong(node -> resource
						.primitives().stream().filter(_ -> status.isHeard(node))
						.flatMap(primitive -> status.history(primitive, node).stream())
						.flatMap(history -> CibStatus.results(history).stream())
						.mapToLong(result -> result.number("last-rc-change")).max().orElse(0)).summaryStatistics())
				.filter(times -> times.getMin() > 0 && times.getMax() > 0 && times.getMax() <= time.toEpochSecond())
				.map(times -> Instant.ofEpochSecond(times.getMax()).atOffset(time.getOffset()));
	}

	private Explanation explain(CibResource resource, List<String> named) {
		List<String> running = status.nodesOf(resource, Role.STARTED);
		Role serving = status.isPromotable(resource) ? Role.PROMOTED : Role.STARTED;
		List<String> hosts = status.nodesOf(resource, serving);
		List<String> asked = now.candidates(resource).stream()
				.filter(node -> hosts.containsAll(named) || named.contains(node)).toList();
		Role role = Collections.disjoint(running, asked) && !closed(now, resource, asked, Role.STARTED).values()
				.stream().anyMatch(Dependencies.Found::isEmpty) ? Role.STARTED : serving;
		Map<String, Dependencies.Found> closed = closed(now, resource, asked, role);
		if (closed.values().stream().anyMatch(Dependencies.Found::isEmpty)) {
			Map<String, Dependencies.Found> later = closed(next(), resource, asked, role);
			if (later.values().stream().noneMatch(Dependencies.Found::isEmpty)) {
				closed = later;
			}
		}
		List<String> staying = hosts.stream().filter(node -> now.of(resource, node, role).isEmpty()).toList();
		List<String> open = new ArrayList<>();
		closed.forEach((node, found) -> {
			if (found.isEmpty() && !hosts.contains(node)) {
				attractions(resource, running.contains(node) ? role : Role.STARTED, staying, node, asked.size() == 1)
						.forEach(found::add);
				open.addAll(found.isEmpty() ? List.of(node) : List.of());
			}
		});
		return assembled(resource, state(resource, running, hosts, staying), !hosts.isEmpty(), closed,
				doubt(resource, open, staying.isEmpty(), asked.isEmpty()));
	}

	private Map<String, Dependencies.Found> closed(Dependencies judge, CibResource resource, List<String> nodes,
			Role role) {
		Map<String, Dependencies.Found> closed = new LinkedHashMap<>();
		nodes.forEach(node -> closed.put(node, judge.of(resource, node, role)));
		Dependencies.Found loop = loops.of(resource, role);
		closed.values().forEach(found -> found.add(loop));
		return closed;
	}

	private List<Blocker> attractions(CibResource resource, Role role, List<String> staying, String node,
			boolean isOnlyOne) {
		CibResource top = resource.top();
		if (top.hasInstances() && role == Role.STARTED) {
			return present.limit(resource, node, role).filter(_ -> !staying.isEmpty()).stream().toList();
		} else if (staying.isEmpty()) {
			// The start of a group may hold the rest on a node that is closed to them.
			return present.nodes(top, role).stream().filter(host -> top.isGroup() && !host.equals(node)
					&& now.of(top.children().getFirst(), host, role).isEmpty()
					&& !now.of(resource, host, role).isEmpty())
					.map(host -> Blocker.of(BlockKind.TOGETHER, resource.id(), "").with("",
							top.children().getFirst() + ", which is on " + status.called.apply(host))).toList();
		}
		return new Attractions(status, obstacles).of(resource, role, staying.getFirst(), node, isOnlyOne);
	}

	/** A scheduler's input is from before its transition, in which others may take the room. */
	private Dependencies next() {
		if (next == null) {
			Dependencies alone = new Dependencies(status, obstacles, Layout.EMPTY);
			Map<String, Set<String>> bans = new HashMap<>();
			status.primitives().filter(primitive -> !primitive.top().isBundle()).forEach(primitive -> bans.put(
					primitive.id(), status.nodes.stream().filter(node -> alone.of(primitive, node, Role.STARTED).ways()
							.keySet().stream().anyMatch(cause -> cause.kind() != BlockKind.UNFENCED))
							.collect(Collectors.toSet())));
			next = new Dependencies(status, obstacles, status.scheduler.next(present.layout(), new Situation(
					status.scheduler.nodes().stream().filter(status::isHeard).collect(Collectors.toSet()), Map.of(),
					bans, Set.of())));
		}
		return next;
	}

	private String state(CibResource resource, List<String> running, List<String> hosts, List<String> staying) {
		if (!status.isKnown()) {
			return "This CIB has no status, so it does not show where " + resource + " runs, or what has failed.";
		} else if (running.isEmpty()) {
			return resource + (resource.primitives().stream().allMatch(part -> present.layout().nodes(part).isEmpty())
					? " does not run." : " runs only in part.");
		} else if (hosts.isEmpty()) {
			return resource + " runs on " + present.named(running) + ", but is not promoted.";
		} else if (hosts.size() > 1 && !resource.top().hasInstances()) {
			return resource + " is active on " + present.named(hosts) + " at once. Unless it is migrating, that can "
					+ "destroy its data; by default, Pacemaker stops it everywhere and starts it once.";
		}
		return resource + (status.isPromotable(resource) ? " is promoted on " : " runs on ") + present.named(hosts)
				+ (staying.isEmpty() ? ", but may not stay." : ".");
	}

	private String doubt(CibResource resource, List<String> open, boolean isDown, boolean hasNoNode) {
		if (open.isEmpty()) {
			return hasNoNode ? "It runs only on cluster nodes." : "";
		}
		Optional<String> pending = status.primitives().flatMap(primitive -> status.nodes.stream()
				.flatMap(node -> status.history(primitive, node).stream().map(CibStatus::results).flatMap(List::stream)
						.filter(result -> result.isPending() && result.number("interval") == 0)
						.map(result -> "The " + result.task() + " of " + primitive + " is under way on "
								+ status.called.apply(node) + "."))).findFirst();
		return "Cannot tell why not on " + present.named(open) + ": nothing was found that keeps " + resource
				+ " away. " + pending.orElse(isDown || resource.top().hasInstances()
						? "The cluster may be about to act." : "Among equal nodes, Pacemaker spreads the resources.");
	}

	private Explanation assembled(CibResource resource, String state, boolean isInService,
			Map<String, Dependencies.Found> closed, String doubt) {
		Dependencies.Found all = new Dependencies.Found();
		Map<Blocker, List<String>> nodes = new LinkedHashMap<>();
		Set<Blocker> afterward = new LinkedHashSet<>();
		closed.forEach((node, found) -> {
			all.add(found);
			boolean hasOther = !status.isKnown() || !obstacles.provisional.containsAll(found.ways().keySet());
			found.ways().keySet().forEach(cause -> {
				if (hasOther && obstacles.provisional.contains(cause)) {
					afterward.add(cause);
				} else {
					nodes.computeIfAbsent(cause, _ -> new ArrayList<>()).add(status.called.apply(node));
				}
			});
		});
		// What only closes nodes that the configuration closes anyway comes last, since curing it would not help.
		Set<String> unmeant = nodes.keySet().stream().filter(cause -> all.ways().get(cause).isEmpty()
				&& (cause.kind() == BlockKind.LOCATION || cause.kind() == BlockKind.NOT_ADMITTED))
				.map(Blocker::node).collect(Collectors.toSet());
		return new Explanation(resource.id(), state, isInService, nodes.keySet().stream()
				.sorted(Comparator.<Blocker, Boolean>comparing(cause -> unmeant.containsAll(nodes.get(cause)))
						.thenComparing(Blocker::kind))
				.map(cause -> new Explanation.Chain(nodes.get(cause), all.ways().get(cause), cause)).toList(),
				List.copyOf(afterward), doubt);
	}
}

package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/** What the constraints say about outermost resources: which run together, in what order, and on which nodes. */
final class StatedPlaces {

	private final EffectiveCluster cluster;
	private final boolean isSymmetric;
	private final Map<CibResource, List<CibResource>> runsWith = new HashMap<>();
	private final Map<CibResource, List<CibResource>> startsAfter = new HashMap<>();
	private final Map<CibResource, List<Location>> locations;

	StatedPlaces(EffectiveCluster cluster, ResourceGraph graph) {
		this.cluster = cluster;
		isSymmetric = graph.property("symmetric-cluster").map(on -> CibResource.isTrue(on.value())).orElse(true);
		graph.colocations().stream().filter(tie -> tie.isMandatory()
				&& tie.constraint().value("node-attribute").orElse("#uname").equals("#uname"))
				.forEach(tie -> link(runsWith, tie.dependent(), tie.primary()));
		graph.orderings().stream().filter(order -> order.thenAction().equals("start"))
				.forEach(order -> link(startsAfter, order.then(), order.first()));
		locations = graph.locations().stream().filter(location -> location.role() != Role.PROMOTED)
				.filter(location -> CibOwnership.ofConstraint(location.constraint().id()) == ValueOwner.DESIGN)
				.collect(Collectors.groupingBy(location -> location.resource().top()));
	}

	private static void link(Map<CibResource, List<CibResource>> links, CibResource from, CibResource to) {
		links.computeIfAbsent(from.top(), _ -> new ArrayList<>()).add(to.top());
	}

	/** Some resources and all that they lead to, each after those that it leads to. */
	private static Stream<CibResource> closure(List<CibResource> from, Map<CibResource, List<CibResource>> links) {
		List<CibResource> found = new ArrayList<>();
		Set<CibResource> seen = new HashSet<>();
		// Without recursion, because a chain can be longer than the stack is deep.
		Deque<CibResource> path = new ArrayDeque<>();
		Deque<Iterator<CibResource>> left = new ArrayDeque<>(List.of(from.iterator()));
		while (left.peek().hasNext() || !path.isEmpty()) {
			if (!left.peek().hasNext()) {
				left.pop();
				found.add(path.pop());
				continue;
			}
			CibResource next = left.peek().next();
			if (seen.add(next)) {
				path.push(next);
				left.push(links.getOrDefault(next, List.of()).iterator());
			}
		}
		return found.stream();
	}

	/** What a resource directly runs with or starts after. */
	Stream<CibResource> needed(CibResource top) {
		return Stream.of(startsAfter, runsWith).flatMap(links -> links.getOrDefault(top, List.of()).stream());
	}

	/** Divides resources into lists in start order. Those that may join and must share a node are in one list. */
	List<List<CibResource>> chains(List<CibResource> tops, Predicate<CibResource> mayJoin) {
		Set<CibResource> joining = tops.stream().filter(mayJoin).collect(Collectors.toSet());
		Map<CibResource, List<CibResource>> neighbors = new HashMap<>();
		joining.forEach(top -> runsWith.getOrDefault(top, List.of()).stream().filter(joining::contains)
				.forEach(other -> {
					link(neighbors, top, other);
					link(neighbors, other, top);
				}));
		Set<CibResource> done = new HashSet<>();
		List<List<CibResource>> chains = new ArrayList<>();
		for (CibResource top : tops) {
			if (!neighbors.containsKey(top)) {
				chains.add(List.of(top));
			} else if (!done.contains(top)) {
				Set<CibResource> tied = closure(List.of(top), neighbors).collect(Collectors.toSet());
				done.addAll(tied);
				// Where the order is open, what waits for storage comes first.
				List<CibResource> first = tops.stream().filter(tied::contains)
						.sorted(Comparator.comparing(each -> needed(each).allMatch(tied::contains))).toList();
				chains.add(closure(closure(first, runsWith).toList(), startsAfter).filter(tied::contains).toList());
			}
		}
		return chains;
	}

	/** The nodes that are not closed to them, the best first. All, if they only run on remote nodes or nowhere. */
	List<EffectiveNode> allowed(List<CibResource> tops) {
		List<CibResource> together = closure(tops, runsWith).toList();
		List<EffectiveNode> open = cluster.nodes().stream()
				.filter(node -> together.stream().allMatch(top -> isOpen(top, node)))
				.sorted(Comparator.comparingInt(node -> -score(tops, node))).toList();
		return open.isEmpty() ? cluster.nodes() : open;
	}

	private boolean isOpen(CibResource top, EffectiveNode node) {
		return score(top, node) > -Scores.INFINITY && (isSymmetric || locations.getOrDefault(top, List.of()).stream()
				.anyMatch(location -> location.node().map(node.uname().value()::equals).orElse(true)));
	}

	/** The first node, unless another is as good. */
	Optional<EffectiveNode> preferred(List<CibResource> tops, List<EffectiveNode> nodes) {
		return nodes.stream().findFirst()
				.filter(best -> nodes.stream().skip(1).allMatch(other -> score(tops, other) < score(tops, best)));
	}

	private int score(List<CibResource> tops, EffectiveNode node) {
		return tops.stream().mapToInt(top -> score(top, node)).reduce(0, Scores::add);
	}

	private int score(CibResource top, EffectiveNode node) {
		String uname = node.uname().value();
		return locations.getOrDefault(top, List.of()).stream()
				.flatMap(location -> location.node().filter(uname::equals).isPresent()
						? Stream.of(location.constraint())
						: location.rules().stream().filter(rule -> alwaysHolds(rule, uname)
								&& Role.of(rule.value("role").orElse("")) != Role.PROMOTED))
				.mapToInt(scored -> Scores.parse(scored.value("score").orElse(""))).reduce(0, Scores::add);
	}

	/** Only a node's name is sure not to change. */
	private static boolean alwaysHolds(ConfigElement part, String uname) {
		if (part.tag().equals("rule")) {
			Predicate<ConfigElement> holds = inner -> alwaysHolds(inner, uname);
			return part.value("boolean-op").orElse("").equals("or") ? part.children().stream().anyMatch(holds)
					: part.children().stream().allMatch(holds);
		}
		return part.value("attribute").orElse("").equals("#uname") && part.value("operation").orElse("")
				.equals(uname.equalsIgnoreCase(part.value("value").orElse("")) ? "eq" : "ne");
	}
}

package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;

/**
 * Shows in one pass over the constraints that every enabled resource starts, whichever nodes the scheduler chooses.
 * That spares most designs a run of the scheduler after each keystroke. It gives up on anything unusual.
 */
public final class StartProof {
	private final ResourceGraph graph;
	private final Supplier<Map<String, String>> monitored;
	private final Set<String> nodes = new HashSet<>();
	/** For each enabled outermost resource: a clone runs on all these nodes, and any other on one of them. */
	private final Map<CibResource, Set<String>> places = new HashMap<>();
	/** Nodes with a finite negative score, which other scores may or may not outweigh. */
	private final Map<CibResource, Set<String>> disliked = new HashMap<>();
	/** The resource that chooses the node for another. */
	private final Map<CibResource, CibResource> leaders = new HashMap<>();
	private Map<String, String> monitoredValues;

	private StartProof(ResourceGraph graph, Supplier<Map<String, String>> monitored) {
		this.graph = graph;
		this.monitored = monitored;
	}

	/**
	 * False means that only the scheduler can tell.
	 *
	 * @param monitored gives the attributes that agents set alike on all healthy nodes
	 */
	public static boolean holds(ResourceGraph graph, Supplier<Map<String, String>> monitored) {
		StartProof proof = new StartProof(graph, monitored);
		return proof.readNodes() && proof.readResources() && proof.applyLocations() && proof.applyColocations()
				&& proof.areOrdersMet() && !OrderLoops.arePossible(graph);
	}

	private boolean readNodes() {
		for (ConfigElement node : graph.cib().section("nodes")) {
			if (node.value("type").orElse("").equals("remote")
					|| !node.children().isEmpty() && graph.values(node, "instance_attributes").containsKey("standby")) {
				return false;
			}
			nodes.add(node.value("uname").orElse(""));
		}
		return graph.implied().nodes().isEmpty() && hasDefault("placement-strategy", "default")
				&& hasDefault("node-health-strategy", "none") && hasDefault("symmetric-cluster", "true");
	}

	private boolean hasDefault(String property, String value) {
		return graph.property(property).isEmpty() || graph.property(property).get().value().equals(value);
	}

	private boolean readResources() {
		for (CibResource resource : graph.resources()) {
			String role = resource.meta("target-role").orElse("Started");
			if (resource.isBundle() || !resource.isPrimitive() && resource.children().isEmpty()
					|| resource.meta().containsKey("container") || resource.meta().containsKey("clone-min")
					|| resource.isClone() && Traits.flag(resource, "globally-unique", false)
					|| !role.equalsIgnoreCase(resource.top().meta("target-role").orElse("Started"))
					|| Role.of(role) == Role.UNPROMOTED) {
				return false;
			}
			if (resource.parent().isEmpty() && !role.equalsIgnoreCase("Stopped")) {
				places.put(resource, new HashSet<>(nodes));
				disliked.put(resource, new HashSet<>());
			}
		}
		return true;
	}

	private boolean applyLocations() {
		for (Location location : graph.locations()) {
			if (!places.containsKey(location.resource().top())) {
				continue;
			}
			if (location.constraint().value("resource-discovery").orElse("").equals("exclusive")) {
				return false;
			}
			if (location.node().isPresent() && location.score() < 0) {
				boolean isBan = location.score() == -Scores.INFINITY;
				if (!isBan && location.resource().isClone() || location.role() != Role.STARTED
						|| location.resource().parent().isPresent()) {
					return false;
				}
				if (isBan) {
					places.get(location.resource()).remove(location.node().get());
				} else {
					disliked.get(location.resource()).add(location.node().get());
				}
			}
			for (ConfigElement rule : location.rules()) {
				if (mayBan(rule, location.resource())) {
					return false;
				}
			}
		}
		return true;
	}

	private boolean mayBan(ConfigElement rule, CibResource resource) {
		if (rule.value("score").isEmpty()) {
			return !monitoredValues().containsKey(rule.value("score-attribute").orElse(""));
		}
		if (Scores.parse(rule.value("score").get()) >= 0) {
			return false;
		}
		for (ConfigElement expression : rule.children()) {
			if (!monitoredValues().containsKey(expression.value("attribute").orElse(""))) {
				return true;
			}
		}
		return Rules.holds(graph, rule, resource, monitoredValues()::get, _ -> Optional.empty());
	}

	private Map<String, String> monitoredValues() {
		if (monitoredValues == null) {
			monitoredValues = monitored.get();
		}
		return monitoredValues;
	}

	private boolean applyColocations() {
		Precedence precedence = new Precedence();
		Map<CibResource, List<Colocation>> ties = new HashMap<>();
		for (CibResource top : places.keySet()) {
			precedence.add(top);
			ties.put(top, new ArrayList<>());
		}
		for (Colocation tie : graph.colocations()) {
			if (!places.containsKey(tie.dependent().top())) {
				continue;
			}
			if (tie.dependent().parent().isPresent() || !isAvailable(tie.primary(), tie.primaryRole())
					|| tie.dependentRole() != Role.STARTED || tie.constraint().value("node-attribute").isPresent()
					|| tie.score() < 0 && (tie.dependent().isClone() || tie.primary().isClone())) {
				return false;
			}
			precedence.add(tie.primary().top(), tie.dependent());
			ties.get(tie.dependent()).add(tie);
		}
		Optional<List<CibResource>> sorted = precedence.sorted();
		for (CibResource top : sorted.orElse(List.of())) {
			if (!findsNode(top, ties.get(top))) {
				return false;
			}
		}
		return sorted.isPresent();
	}

	private boolean findsNode(CibResource top, List<Colocation> ties) {
		Set<String> own = places.get(top);
		Set<CibResource> followed = new HashSet<>();
		int rivals = 0;
		for (Colocation tie : ties) {
			CibResource primary = tie.primary().top();
			if (tie.score() < 0) {
				rivals++;
			} else if (tie.isMandatory() && isOnAllItsNodes(primary, tie.primaryRole())) {
				own.retainAll(places.get(primary));
			} else if (tie.isMandatory()) {
				if (top.isClone()) {
					return false;
				}
				followed.add(leaders.getOrDefault(primary, primary));
			}
		}
		if (followed.isEmpty()) {
			return own.size() > rivals + disliked.get(top).size()
					&& (!top.isClone() || Traits.count(top, "clone-max", nodes.size()) >= own.size());
		}
		CibResource leader = followed.iterator().next();
		// Among several promoted instances, it chooses for itself.
		leaders.put(top, leader.isClone() && promotedMax(leader) > 1 ? top : leader);
		return followed.size() == 1 && rivals == 0 && disliked.get(top).isEmpty()
				&& own.containsAll(places.get(leader));
	}

	private boolean areOrdersMet() {
		for (Ordering order : graph.orderings()) {
			CibResource then = order.then().top();
			if (!order.mandatory() || !places.containsKey(then)) {
				continue;
			}
			Role role = order.firstAction().equals("promote") ? Role.PROMOTED : Role.STARTED;
			if (!isAvailable(order.first(), role)) {
				return false;
			}
			// An interleaved instance needs its partner on the same node.
			if (then.isClone() && order.first().isClone() && !(isOnAllItsNodes(order.first(), role)
					&& places.get(order.first()).containsAll(places.get(then)))) {
				return false;
			}
		}
		return true;
	}

	private boolean isAvailable(CibResource resource, Role role) {
		return places.containsKey(resource.top()) && resource.isClone() == resource.top().isClone()
				&& (role == Role.STARTED
						|| role == Role.PROMOTED && resource.isPromotable() && promotedMax(resource) > 0);
	}

	private boolean isOnAllItsNodes(CibResource top, Role role) {
		return top.isClone() && (role == Role.STARTED || promotedMax(top) >= places.get(top).size());
	}

	private static int promotedMax(CibResource clone) {
		return Traits.count(clone, "promoted-max", 1);
	}
}

package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.text.CibValues;

/**
 * Where location constraints let each resource run. A rule about anything but a node's name depends on the running
 * cluster, so it is taken to allow all that it can.
 */
final class AllowedNodes {
	private final List<String> nodes;
	private final boolean optIn;
	private final Map<CibResource, List<Location>> locations;

	AllowedNodes(ResourceGraph graph) {
		nodes = Stream.concat(graph.cib().section("nodes").stream().flatMap(node -> node.value("uname").stream()),
				graph.resources().stream().flatMap(AllowedNodes::remoteNode)).distinct().toList();
		optIn = Optional.ofNullable(graph.cib().settings("crm_config").get("symmetric-cluster"))
				.filter(symmetric -> CibValues.isFalse(symmetric.value())).isPresent();
		locations = graph.locations().stream().collect(Collectors.groupingBy(location -> location.resource().top()));
	}

	/** Including remote and guest nodes. */
	List<String> all() {
		return nodes;
	}

	/** Whether resources run only where a location constraint lets them. */
	boolean isOptIn() {
		return optIn;
	}

	List<String> of(Ties.Unit unit) {
		List<Location> own = locations.getOrDefault(unit.top(), List.of());
		Set<String> banned = new HashSet<>();
		Set<String> named = new HashSet<>();
		for (Location location : own) {
			banned.addAll(banned(location, unit));
			if (optIn && (location.score() >= 0 || !location.rules().isEmpty())) {
				location.node().ifPresentOrElse(node -> named.add(lower(node)),
						() -> nodes.forEach(node -> named.add(lower(node))));
			}
		}
		return nodes.stream().filter(node -> !banned.contains(lower(node)) && (!optIn || named.contains(lower(node))))
				.toList();
	}

	/** The constraints that keep it off some node. */
	List<ConfigElement> bans(Ties.Unit unit) {
		return locations.getOrDefault(unit.top(), List.of()).stream()
				.filter(location -> !banned(location, unit).isEmpty()).map(Location::constraint).toList();
	}

	private List<String> banned(Location location, Ties.Unit unit) {
		if (location.rules().isEmpty()) {
			return location.score() == -Scores.INFINITY && applies(location.role(), unit)
					? location.node().map(AllowedNodes::lower).stream().toList() : List.of();
		}
		return location.rules().stream()
				.filter(rule -> Scores.parse(rule.value("score").orElse("")) == -Scores.INFINITY)
				.filter(rule -> applies(rule.value("role").map(Role::of).orElse(location.role()), unit))
				.flatMap(rule -> nodes.stream().filter(node -> holds(rule, node))).map(AllowedNodes::lower).toList();
	}

	private static boolean applies(Role role, Ties.Unit unit) {
		return role == Role.STARTED || role == Role.PROMOTED && unit.promoted();
	}

	/** True only if it is certain. */
	private static boolean holds(ConfigElement rule, String node) {
		if (rule.tag().equals("rule")) {
			return rule.value("boolean-op").filter("or"::equals).isPresent()
					? rule.children().stream().anyMatch(part -> holds(part, node))
					: !rule.children().isEmpty() && rule.children().stream().allMatch(part -> holds(part, node));
		}
		boolean equal = rule.value("value").filter(node::equalsIgnoreCase).isPresent();
		return rule.value("attribute").filter("#uname"::equals).isPresent() && rule.value("value-source").isEmpty()
				&& rule.value("operation").filter((equal ? "eq" : "ne")::equals).isPresent();
	}

	private static Stream<String> remoteNode(CibResource resource) {
		return resource.agent().equals("ocf:pacemaker:remote") ? Stream.of(resource.id())
				: resource.meta("remote-node").stream();
	}

	private static String lower(String node) {
		return node.toLowerCase(Locale.ROOT);
	}
}

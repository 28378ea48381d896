package org.clusterwright.model.placement;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.model.constraints.Bundle;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.Effective;

/** The meta attributes of a resource that matter for its placement, parsed once. */
public record Traits(int priority, int stickiness, boolean stopped, boolean neverPromoted, boolean managed,
		boolean critical,
		boolean interleaved, boolean promotable, Map<String, Long> utilization) {
	static Traits of(ResourceGraph graph, CibResource resource) {
		String role = resource.meta("target-role").orElse("").toLowerCase(Locale.ROOT);
		int stickiness = resource.meta("resource-stickiness").map(Scores::parse)
				.orElse(resource.top().isClone() ? 1 : 0);
		boolean managed = flag(resource, "is-managed", true) && !flag(resource, "maintenance", false)
				&& graph.property("maintenance-mode").map(Effective::value).filter(CibResource::isTrue).isEmpty();
		return new Traits(resource.meta("priority").map(Scores::parse).orElse(0), stickiness, role.equals("stopped"),
				Role.of(role) == Role.UNPROMOTED, managed, flag(resource, "critical", true),
				flag(resource, "interleave", false),
				resource.isPromotable() || resource.isBundle() && graph.implied().bundle(resource).promotedMax() > 0,
				amounts(graph.values(consumer(graph, resource).element(), "utilization")));
	}

	/** A bundle's container takes the capacity that the primitive inside it asks for. */
	private static CibResource consumer(ResourceGraph graph, CibResource resource) {
		return resource.parent().filter(CibResource::isBundle).map(graph.implied()::bundle)
				.filter(bundle -> bundle.replicas().stream().anyMatch(replica -> replica.container() == resource))
				.flatMap(Bundle::inner).orElse(resource);
	}

	static Map<String, Long> amounts(Map<String, Effective<String>> values) {
		Map<String, Long> amounts = new HashMap<>();
		values.forEach((name, value) -> amounts.put(name,
				value.value().matches("[0-9]{1,15}") ? Long.parseLong(value.value()) : 0));
		return amounts;
	}

	/** A count, by its name or else by its name in Pacemaker 1. */
	public static int count(CibResource resource, String name, int otherwise) {
		Optional<String> text = resource.meta(name).or(() -> resource.meta(name.replace("promoted-", "master-")));
		return text.filter(value -> value.matches("[0-9]{1,9}")).map(Integer::parseInt).orElse(otherwise);
	}

	public static boolean flag(CibResource resource, String name, boolean otherwise) {
		return resource.meta(name).filter(value -> !value.equalsIgnoreCase("default")).map(CibResource::isTrue)
				.orElse(otherwise);
	}
}

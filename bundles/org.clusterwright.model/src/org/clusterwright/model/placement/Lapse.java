package org.clusterwright.model.placement;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Scores;

/** A kind of constraint that Pacemaker does not always follow. */
public enum Lapse {
	/** Pacemaker knows the ID of what is inside a clone only from the history of an anonymous instance. */
	INSIDE_CLONE,
	/** In 2.1.5, a group that has a node but cannot start does not block the resources that are colocated with it. */
	WITH_BLOCKED_GROUP;

	public List<ConfigElement> constraints(ResourceGraph graph) {
		if (this == WITH_BLOCKED_GROUP) {
			return graph.colocations().stream()
					.filter(tie -> tie.score() == Scores.INFINITY && tie.primary().top().isGroup())
					.map(tie -> tie.constraint()).distinct().toList();
		}
		Predicate<CibResource> inside = resource -> resource.top().isClone() && !resource.isClone();
		return Stream.of(
				graph.locations().stream().filter(at -> inside.test(at.resource())).map(at -> at.constraint()),
				graph.colocations().stream().filter(tie -> inside.test(tie.dependent()) || inside.test(tie.primary()))
						.map(tie -> tie.constraint()),
				graph.orderings().stream().filter(order -> inside.test(order.first()) || inside.test(order.then()))
						.map(order -> order.constraint()))
				.flatMap(constraints -> constraints).distinct().toList();
	}
}

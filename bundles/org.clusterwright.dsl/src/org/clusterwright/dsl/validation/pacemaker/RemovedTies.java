package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ActionOrder;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.design.ServiceResource;

/** The generated constraints whose effect the finished CIB does not get in any other way. */
record RemovedTies(ResourceGraph result, CibView derived) {
	List<ConfigElement> constraints() {
		ResourceGraph generated = new ResourceGraph(derived);
		ActionOrder order = new ActionOrder(result);
		Ties ties = new Ties(result, Scores.INFINITY);
		Stream<ConfigElement> orders = generated.orderings().stream()
				.filter(o -> isLost(o.then(), o.first(), (then, first) -> order.waits(then, first,
						o.firstAction().equals("promote")))).map(Ordering::constraint);
		Stream<ConfigElement> colocations = generated.colocations().stream()
				.filter(c -> isLost(c.dependent(), c.primary(), (dependent, primary) -> c.score() > 0 && ties
						.keeps(dependent, Ties.Unit.of(primary, c.primaryRole() == Role.PROMOTED))))
				.map(Colocation::constraint);
		return Stream.concat(orders, colocations).toList();
	}

	/**
	 * A service without a group is one line of resources, and an imported cluster may tie them in any other shape.
	 * {@link MissingConstraints} judges those by what the resources do.
	 */
	private boolean isLost(CibResource dependent, CibResource primary, BiPredicate<CibResource, CibResource> holds) {
		return !(dependent.element().origin().element() instanceof ServiceResource) && result.resource(dependent.id())
				.flatMap(one -> result.resource(primary.id()).filter(other -> !holds.test(one, other))).isPresent();
	}
}

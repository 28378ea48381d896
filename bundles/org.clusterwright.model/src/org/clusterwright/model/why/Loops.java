package org.clusterwright.model.why;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.constraints.ActionOrder;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.OrderLoops;
import org.clusterwright.model.text.WordList;

/** Names the loop of orders that a resource is in, or waits for. */
final class Loops {
	private static final int MOST_NAMED = 8;

	private final CibStatus status;
	private final Dependencies dependencies;
	private final Layout layout;
	private final Map<ActionOrder.Action, List<Ordering>> stuck;

	Loops(CibStatus status, Dependencies dependencies, Layout layout) {
		this.status = status;
		this.dependencies = dependencies;
		this.layout = layout;
		stuck = OrderLoops.arePossible(status.graph) ? OrderLoops.stuck(status.graph, this::isDue) : Map.of();
	}

	private boolean isDue(ActionOrder.Action action) {
		if (action.promotion() && !status.isPromotable(action.resource())) {
			return false;
		}
		Role role = action.promotion() ? Role.PROMOTED : Role.STARTED;
		for (CibResource primitive : action.resource().primitives()) {
			if ((action.promotion() ? layout.promotedOn(primitive) : layout.nodes(primitive)).isEmpty()
					&& status.nodes.stream().anyMatch(node -> dependencies.of(primitive, node, role).isEmpty())) {
				return true;
			}
		}
		return false;
	}

	Dependencies.Found of(CibResource resource, Role role) {
		Dependencies.Found found = new Dependencies.Found();
		ActionOrder.Action action = new ActionOrder.Action(resource, role == Role.PROMOTED);
		if (!stuck.containsKey(action) || !isDue(action)) {
			return found;
		}
		Set<CibResource> members = new LinkedHashSet<>();
		Set<String> constraints = new LinkedHashSet<>();
		for (Ordering order : stuck.get(action)) {
			members.add(order.first());
			members.add(order.then());
			constraints.add(order.constraint().id());
		}
		String first = members.iterator().next().id();
		found.add(Blocker.of(BlockKind.ORDER_LOOP, first, "")
				.with(constraints.iterator().next(), WordList.some(members, MOST_NAMED)
				+ (members.size() == 1 ? " waits for itself (" : " wait for each other (")
				+ WordList.some(constraints, MOST_NAMED) + ")"));
		if (members.stream().anyMatch(member -> member.top() == resource.top())) {
			return found;
		}
		Dependencies.Found behind = new Dependencies.Found();
		behind.add(found, resource + " comes after " + first);
		return behind;
	}
}

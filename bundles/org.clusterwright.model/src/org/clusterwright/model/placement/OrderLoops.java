package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.clusterwright.model.constraints.ActionOrder;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.ResourceGraph;

/**
 * The starts and promotions that a transition never gets to, because they are in a loop of orders or come after one.
 * In crm_simulate 2.1.5 and 3.0.2, an order of any kind holds as soon as both of its actions are due, even with
 * require-all=false. What is only colocated with such a resource does start.
 */
public final class OrderLoops {
	private OrderLoops() {
	}

	/** @param isDue whether the transition is to start or promote a resource, or anything in it */
	public static Map<ActionOrder.Action, List<Ordering>> stuck(ResourceGraph graph,
			Predicate<ActionOrder.Action> isDue) {
		List<Ordering> followed = new ArrayList<>();
		for (Ordering order : graph.orderings()) {
			if (isFollowed(order) && isDue.test(action(order.first(), order.firstAction()))
					&& isDue.test(action(order.then(), order.thenAction()))) {
				followed.add(order);
			}
		}
		return new ActionOrder(graph, followed).stuck();
	}

	/** A quick test that takes each group and clone as a whole. If it is false, nothing is ever stuck. */
	public static boolean arePossible(ResourceGraph graph) {
		Precedence precedence = new Precedence();
		for (Ordering order : graph.orderings()) {
			if (ActionOrder.isUp(order.firstAction())) {
				precedence.add(order.first().top(), order.then().top());
			} else if (order.isSymmetrical()) {
				precedence.add(order.then().top(), order.first().top());
			}
		}
		return precedence.sorted().isEmpty();
	}

	/** Pacemaker drops the order of a group before its own member. See also {@link Lapse#INSIDE_CLONE}. */
	private static boolean isFollowed(Ordering order) {
		return order.then().parent().orElse(null) != order.first() && !isInsideClone(order.first())
				&& !isInsideClone(order.then());
	}

	private static boolean isInsideClone(CibResource resource) {
		return resource.top().isClone() && !resource.isClone();
	}

	private static ActionOrder.Action action(CibResource resource, String name) {
		return new ActionOrder.Action(resource, name.equals("promote") || name.equals("demote"));
	}
}

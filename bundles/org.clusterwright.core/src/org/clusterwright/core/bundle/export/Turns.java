package org.clusterwright.core.bundle.export;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.document.SiteStep.Order;

/**
 * Divides a list of steps into turns. In a turn, one node takes as many steps as their order allows. A turn begins only
 * after the one before it has ended, so it needs to know nothing else about the other nodes.
 */
final class Turns {
	/**
	 * @param steps      indexes into the list
	 * @param isOverlaid whether the next turn has to begin while this one's last step runs
	 */
	record Turn(String node, List<Integer> steps, boolean isOverlaid) {
	}

	private final List<SiteStep> steps;
	private final List<String> nodes;
	/** For each step, the nodes that have yet to take it. */
	private final List<Set<String>> waiting = new ArrayList<>();
	private final List<Set<String>> begun = new ArrayList<>();
	private int firstOpen;

	private Turns(List<SiteStep> steps, List<String> nodes) {
		this.steps = steps;
		this.nodes = nodes;
		for (SiteStep step : steps) {
			waiting.add(new HashSet<>(step.kind() == Kind.KEEP ? List.of() : step.nodes()));
			begun.add(new HashSet<>());
		}
	}

	/** The first of the nodes begins. Steps of the kind {@link Kind#KEEP} are in no turn. */
	static List<Turn> of(List<SiteStep> steps, List<String> nodes) {
		Turns plan = new Turns(steps, nodes);
		List<Turn> turns = new ArrayList<>();
		String node = nodes.getFirst();
		turns.add(plan.turnOf(node));
		while (plan.firstOpen < steps.size()) {
			node = plan.after(node);
			turns.add(plan.turnOf(node));
		}
		return turns;
	}

	private Turn turnOf(String node) {
		List<Integer> taken = new ArrayList<>();
		boolean isAhead = false;
		boolean isOverlaid = false;
		for (int i = firstOpen; i < steps.size() && !isOverlaid; i++) {
			SiteStep step = steps.get(i);
			Set<String> others = waiting.get(i);
			if (others.contains(node)) {
				if (isAhead && step.order() != Order.LOCAL && step.order() != Order.AHEAD) {
					break;
				}
				boolean isNew = begun.get(i).add(node);
				if (isNew) {
					taken.add(i);
				}
				// Such a step may still fail after the next turn has begun, so its node needs one more turn.
				isOverlaid = isNew && step.order() == Order.TOGETHER && !begun.get(i).containsAll(step.nodes());
				if (!isOverlaid) {
					others.removeIf(other -> other.equals(node) || step.order() == Order.ONCE);
				}
			} else if (!others.isEmpty() && !step.commands().containsKey(node) && step.order() != Order.AHEAD) {
				break;
			}
			isAhead |= !others.isEmpty();
		}
		while (firstOpen < steps.size() && waiting.get(firstOpen).isEmpty()) {
			firstOpen++;
		}
		return new Turn(node, taken, isOverlaid);
	}

	private String after(String node) {
		int at = nodes.indexOf(node);
		Set<String> due = new HashSet<>(waiting.get(firstOpen));
		if (!begun.get(firstOpen).containsAll(due)) {
			due.removeAll(begun.get(firstOpen));
		}
		for (int i = 1; i <= nodes.size(); i++) {
			String other = nodes.get((at + i) % nodes.size());
			if (due.contains(other)) {
				return other;
			}
		}
		throw new IllegalStateException("no node can take the step " + steps.get(firstOpen).title());
	}
}

package org.clusterwright.model.placement;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;

/**
 * A colocation during one run of the scheduler.
 *
 * @param attribute the node attribute that must be equal; empty if it is the node itself
 * @param influence whether the dependent may move a primary that is running
 */
record Tie(Item dependent, Role dependentRole, Item primary, Role primaryRole, int score, String attribute,
		boolean influence) {
	/** By priority, then bundles, promotable clones, clones, groups and primitives, then by ID. */
	private static final Comparator<Item> ORDER = Comparator.<Item>comparingInt(item -> -item.priority)
			.thenComparingInt(Tie::rank).thenComparing(item -> item.resource.id());

	/** One that Pacemaker adds by itself. */
	static Tie of(Item dependent, Item primary, int score, boolean influence) {
		return new Tie(dependent, Role.STARTED, primary, Role.STARTED, score, "", influence);
	}

	void register() {
		leads(dependent);
		follows(primary);
	}

	/** Makes an item follow the primary, as the dependent does. */
	void leads(Item item) {
		insert(item.leaders, Tie::primary);
	}

	/** Makes the dependent follow an item, as it follows the primary. */
	void follows(Item item) {
		insert(item.followers, Tie::dependent);
	}

	boolean isMandatory() {
		return score == Scores.INFINITY;
	}

	boolean influences(Item item) {
		return influence || item.previousLocation() == Item.NOWHERE;
	}

	/** How much of the other side's preferences counts, from -1 to 1. */
	float share() {
		return score / (float) Scores.INFINITY;
	}

	private void insert(List<Tie> ties, Function<Tie, Item> other) {
		int at = ties.size();
		while (at > 0 && ORDER.compare(other.apply(this), other.apply(ties.get(at - 1))) <= 0) {
			at--;
		}
		ties.add(at, this);
	}

	private static int rank(Item item) {
		if (item.resource.isBundle()) {
			return -1;
		}
		if (item.resource.isClone()) {
			return item.traits.promotable() ? 0 : 1;
		}
		return item.resource.isGroup() ? 2 : 3;
	}
}

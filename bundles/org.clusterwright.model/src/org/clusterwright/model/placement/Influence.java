package org.clusterwright.model.placement;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.model.constraints.Scores;

/** Adds the preferences of colocated resources, and of those colocated with them, to a resource's node scores. */
final class Influence {
	enum Mode {
		/** The dependents count in full. */
		PLAIN,
		/** They may lower a score, but never rule a node out. */
		GENTLE,
		/** The primaries count instead. */
		UPSTREAM
	}

	/** Marks a node that a dependent cannot use; it ends with the lowest positive score. */
	private static final int LAST_RESORT = -100 * Scores.INFINITY;
	/** Many resources that all avoid each other have exponentially many paths between them. */
	private static final int MOST_VISITS = 4_096;

	private final Nodes nodes;
	private final Mode mode;
	private int visits;

	private Influence(Nodes nodes, Mode mode) {
		this.nodes = nodes;
		this.mode = mode;
	}

	/** Returns the new scores. {@code optional} leaves out a resource that would rule out every node. */
	static int[] add(Nodes nodes, int[] scores, Item other, Tie tie, Mode mode, boolean optional) {
		return new Influence(nodes, mode).add(scores, other, tie, tie.share(), optional);
	}

	/** A resource's own scores with those of everything that it follows. */
	static int[] upstream(Nodes nodes, Item item) {
		return new Influence(nodes, Mode.UPSTREAM).add(null, item, null, 1, false);
	}

	private int[] add(int[] scores, Item item, Tie tie, float share, boolean optional) {
		boolean group = item.resource.isGroup();
		if (item.merging || group && item.children.isEmpty() || ++visits > MOST_VISITS) {
			return scores;
		}
		item.merging = true;
		int[] sum;
		if (group) {
			sum = add(scores, scores == null ? item.children.getLast() : item.children.getFirst(), tie, share,
					optional);
		} else {
			sum = scores == null ? item.scores.clone() : sum(scores, item, tie, share);
		}
		boolean usable = sum != null && nodes.isAnyUsable(sum);
		if (usable && !(group && nodes.seesThroughGroups())) {
			sum = addNeighbors(sum, item, nodes.seesThroughGroups() ? share : Math.signum(share));
		}
		item.merging = false;
		if (sum == null || !usable && optional) {
			return scores;
		}
		for (int node = 0; node < sum.length; node++) {
			sum[node] = sum[node] == LAST_RESORT ? 1 : sum[node];
		}
		return sum;
	}

	private int[] addNeighbors(int[] scores, Item item, float factor) {
		boolean upstream = mode == Mode.UPSTREAM;
		List<Tie> ties = upstream ? item.leaders : followers(item);
		int[] sum = scores;
		for (Tie tie : ties) {
			if (upstream || tie.influences(tie.primary())) {
				sum = add(sum, upstream ? tie.primary() : tie.dependent(), tie, factor * tie.share(), true);
			}
		}
		return sum;
	}

	/** A group hands its followers to its last member only when it is placed. */
	private List<Tie> followers(Item item) {
		if (nodes.seesThroughGroups() && item.parent != null && item.parent.resource.isGroup()
				&& item == item.parent.children.getLast()) {
			return Stream.concat(item.followers.stream(), item.parent.followers.stream()).toList();
		}
		return (item.resource.isGroup() ? item.children.getLast() : item).followers;
	}

	private int[] sum(int[] scores, Item other, Tie tie, float share) {
		int[] sum = scores.clone();
		for (int node = 0; node < sum.length; node++) {
			int theirs = sum[node] == Item.ABSENT || sum[node] == LAST_RESORT ? 0 : best(other, node, tie.attribute());
			if (theirs == 0 || share < 0 && theirs < 0 && !makesRoom(tie, theirs)) {
				continue;
			}
			float exact = share * theirs;
			int part = (int) (exact < 0 ? exact - 0.5 : exact + 0.5);
			int total = Scores.add(part == 0 ? (int) Math.signum(share) : part, sum[node]);
			if (mode == Mode.GENTLE && total < 0 && sum[node] >= 0) {
				total = sum[node] > 0 ? LAST_RESORT : 0;
			}
			sum[node] = total;
		}
		return sum;
	}

	/** Pacemaker 3 moves a primary off the only node that a dependent which avoids it may use. */
	private boolean makesRoom(Tie tie, int theirs) {
		return nodes.isThree() && tie.primary().traits.stickiness() < -theirs && tie.influences(tie.primary())
				&& IntStream.of(tie.dependent().scores).filter(score -> score >= 0).count() == 1;
	}

	private int best(Item item, int like, String attribute) {
		int best = -Scores.INFINITY;
		int last = attribute.isEmpty() ? like : nodes.count - 1;
		for (int node = attribute.isEmpty() ? like : 0; node <= last; node++) {
			if (nodes.isAvailable(node) && nodes.areAlike(like, node, attribute)) {
				best = Math.max(best, item.scores[node]);
			}
		}
		return best;
	}
}

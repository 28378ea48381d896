package org.clusterwright.model.placement;

import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.clusterwright.model.placement.Influence.Mode;

/** Spreads the instances of one clone over the nodes. Those that can stay where they are go first. */
final class Instances {
	private final Nodes nodes;
	private final Assignment assignment;
	private final Item clone;
	private final int[] counts;
	private final int perNode;
	/** Before Pacemaker 3, preferences for other resources only matter if some node goes without an instance. */
	private boolean choosy;

	Instances(Nodes nodes, Assignment assignment, Item clone) {
		this.nodes = nodes;
		this.assignment = assignment;
		this.clone = clone;
		counts = new int[nodes.count];
		int ofClone = Traits.flag(clone.resource, "globally-unique", false)
				? Traits.count(clone.resource, "clone-node-max", 1) : 1;
		perNode = clone.replicas == null ? ofClone : clone.replicas.perHost();
	}

	void place() {
		Promotion promotion = new Promotion(nodes, clone);
		if (clone.traits.promotable()) {
			promotion.addScores();
		}
		List.copyOf(clone.leaders).forEach(tie -> assignment.place(tie.primary(), Item.NOWHERE));
		for (Tie tie : clone.followers) {
			if (tie.influences(clone)) {
				clone.scores = Influence.add(nodes, clone.scores, tie.dependent(), tie, Mode.GENTLE, true);
			}
		}
		spread();
		if (clone.traits.promotable()) {
			promotion.chooseRoles();
		}
	}

	/** Also for the containers of a bundle. */
	void spread() {
		if (clone.resource.isBundle() || isOrderRelevant()) {
			clone.children.sort(order(nodes, clone));
		}
		int available = (int) IntStream.range(0, nodes.count)
				.filter(node -> nodes.isAvailable(node) && clone.scores[node] != Item.ABSENT).count();
		choosy = nodes.isThree() || clone.children.size() < available;
		int even = Math.max(1, clone.children.size() / Math.max(1, available));
		for (Item instance : clone.children) {
			int previous = instance.previousLocation();
			if (previous != Item.NOWHERE && counts[previous] < even
					&& (nodes.isAvailable(previous) || !instance.primitives.getFirst().managed)) {
				place(instance, previous);
			}
		}
		clone.children.stream().filter(instance -> !instance.placed).forEach(instance -> place(instance, Item.NOWHERE));
	}

	/** With an instance for every node and no roles, they are interchangeable, and sorting them is slow. */
	private boolean isOrderRelevant() {
		return clone.traits.promotable() || clone.children.size() != nodes.count || perNode > 1
				|| clone.followers.stream().anyMatch(tie -> tie.score() < 0);
	}

	/** Which instance chooses first, and which of two equally good ones is promoted. */
	static Comparator<Item> order(Nodes nodes, Item clone) {
		Map<Item, Integer> pulls = new IdentityHashMap<>();
		return Comparator.<Item, Boolean>comparing(instance -> instance.previousLocation() != Item.NOWHERE
				&& home(instance) == Item.NOWHERE).thenComparingInt(instance -> -instance.priority)
				.thenComparing(instance -> home(instance) == Item.NOWHERE).thenComparing((one, other) -> {
					if (home(one) == Item.NOWHERE) {
						return 0;
					}
					return Comparator.<Item, Boolean>comparing(instance -> !nodes.isAvailable(home(instance)))
							.thenComparingInt(instance -> -pulls.computeIfAbsent(instance,
									_ -> pull(nodes, clone, instance)))
							.thenComparingInt(instance -> instance.number).compare(one, other);
				});
	}

	/** Where an instance ran, if it still may. */
	private static int home(Item instance) {
		int previous = instance.previousLocation();
		return previous == Item.NOWHERE || instance.scores[previous] < 0 ? Item.NOWHERE : previous;
	}

	/** How much the colocated resources like the node of an instance. */
	private static int pull(Nodes nodes, Item clone, Item instance) {
		int[] scores = new int[nodes.count];
		Arrays.fill(scores, Item.ABSENT);
		scores[home(instance)] = 0;
		for (Tie tie : clone.leaders) {
			scores = Influence.add(nodes, scores, tie.primary(), tie, Mode.PLAIN, false);
		}
		for (Tie tie : clone.followers) {
			if (tie.influences(instance)) {
				scores = Influence.add(nodes, scores, tie.dependent(), tie, Mode.GENTLE, false);
			}
		}
		return scores[home(instance)];
	}

	/** With a node given, the instance is placed there or not yet. */
	private void place(Item instance, int only) {
		clone.leaders.stream().filter(tie -> choosy || tie.score() < 0 || tie.isMandatory())
				.forEach(tie -> tie.leads(instance));
		clone.followers.stream().filter(tie -> tie.influences(instance) && (choosy || tie.score() < 0))
				.forEach(tie -> tie.follows(instance));
		if (only != Item.NOWHERE && instance.scores[only] < 0) {
			return;
		}
		for (int node = 0; node < nodes.count; node++) {
			if (!nodes.isUsable(clone.scores, node) || counts[node] >= perNode) {
				instance.ban(node);
			}
		}
		List<int[]> before = instance.primitives.stream().map(primitive -> primitive.scores.clone()).toList();
		assignment.place(instance, only);
		int chosen = instance.location();
		if (chosen != Item.NOWHERE && only != Item.NOWHERE && chosen != only) {
			assignment.release(instance);
			IntStream.range(0, before.size()).forEach(i -> instance.primitives.get(i).scores = before.get(i));
		} else if (chosen != Item.NOWHERE) {
			counts[chosen]++;
		}
	}
}

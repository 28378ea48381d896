package org.clusterwright.model.placement;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.placement.Influence.Mode;

/** Chooses the instances of a promotable clone that are promoted. */
record Promotion(Nodes nodes, Item promotable) {
	/** An instance prefers the nodes on which it could be promoted. */
	void addScores() {
		boolean[] taken = new boolean[nodes.count];
		promotable.children.stream().mapToInt(Item::previousLocation).filter(node -> node != Item.NOWHERE)
				.forEach(node -> taken[node] = true);
		int[] scores = IntStream.range(0, nodes.count).map(this::score).toArray();
		for (Item instance : promotable.children) {
			int previous = instance.previousLocation();
			for (int node = 0; node < nodes.count; node++) {
				if (nodes.isUsable(instance.scores, node) && scores[node] > 0
						&& (previous == node || previous == Item.NOWHERE || !taken[node])) {
					instance.add(node, scores[node]);
					instance.priority = Math.max(instance.priority, scores[node]);
				}
			}
		}
	}

	void chooseRoles() {
		List<Item> running = promotable.children.stream().filter(instance -> instance.location() != Item.NOWHERE)
				.toList();
		running.forEach(this::claim);
		running.stream().filter(instance -> instance.priority >= 0)
				.forEach(instance -> promotable.add(instance.location(), instance.priority));
		// Its own scores must not come back to it through the resources that it is tied to.
		promotable.merging = true;
		addColocations();
		Map<Item, Integer> ranks = new IdentityHashMap<>();
		running.forEach(instance -> ranks.put(instance,
				instance.priority < 0 ? instance.priority : promotable.scores[instance.location()]));
		Comparator<Item> best = Comparator.<Item>comparingInt(instance -> -ranks.get(instance))
				.thenComparing(instance -> !instance.primitives.getFirst().wasPromoted)
				.thenComparing(instance -> instance.previousLocation() == Item.NOWHERE)
				.thenComparing(Instances.order(nodes, promotable));
		int left = Traits.count(promotable.resource, "promoted-max", 1);
		int perNode = Traits.count(promotable.resource, "promoted-node-max", 1);
		int[] counts = new int[nodes.count];
		List<Item> ranked = running.stream().sorted(best).toList();
		promotable.merging = false;
		// A colocation with the clone goes through its instances in this order.
		promotable.children.removeAll(ranked);
		promotable.children.addAll(0, ranked);
		for (Item instance : ranked) {
			Item first = instance.primitives.getFirst();
			boolean promoted = !first.managed ? first.wasPromoted : ranks.get(instance) >= 0 && left > 0
					&& counts[instance.location()] < perNode
					&& instance.primitives.stream().allMatch(primitive -> primitive.node != Item.NOWHERE);
			instance.setRole(promoted ? Role.PROMOTED : Role.UNPROMOTED);
			left -= promoted ? 1 : 0;
			counts[instance.location()] += promoted ? 1 : 0;
		}
	}

	private void claim(Item instance) {
		int node = instance.location();
		int own = instance.primitives.getFirst().traits.neverPromoted() ? -Scores.INFINITY : score(node);
		instance.priority = Scores.add(own, promotable.promotionBonus[node]);
		instance.leaders.forEach(tie -> new Following(nodes).apply(instance, tie.primary(), tie));
	}

	private void addColocations() {
		for (Tie tie : promotable.leaders) {
			if (tie.dependentRole() == Role.PROMOTED && !nodes.isThree()) {
				promotable.scores = Influence.add(nodes, promotable.scores, tie.primary(), tie, Mode.PLAIN,
						!tie.isMandatory());
			}
		}
		for (Tie tie : promotable.followers) {
			if (tie.primaryRole() == Role.PROMOTED && tie.influences(promotable)) {
				promotable.scores = Influence.add(nodes, promotable.scores, tie.dependent(), tie, Mode.GENTLE, true);
			}
		}
	}

	/** The agent sets it at run time. Some keep it in the CIB; a node without one is then their last choice. */
	int score(int node) {
		return stored(node).orElseGet(() -> IntStream.range(0, nodes.count).anyMatch(n -> stored(n).isPresent()) ? 1
				: Scheduler.PROMOTION_SCORE);
	}

	private OptionalInt stored(int node) {
		return promotable.resource.primitives().stream()
				.map(primitive -> nodes.attribute(node, "master-" + primitive.id()))
				.filter(value -> value != null).mapToInt(Scores::parse).reduce(Scores::add);
	}
}

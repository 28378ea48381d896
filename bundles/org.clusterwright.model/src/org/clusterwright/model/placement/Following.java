package org.clusterwright.model.placement;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;

/** What a colocation does to its dependent primitive once the primary has been placed. */
record Following(Nodes nodes) {
	/** Changes the primitive's node scores or, if it has been placed already, its claim to be promoted. */
	void apply(Item dependent, Item primary, Tie tie) {
		if (!primary.placed) {
			return;
		}
		if (primary.resource.isClone()) {
			followClone(dependent, primary, tie);
		} else if (primary.resource.isBundle()) {
			followBundle(dependent, primary, tie);
		} else if (primary.resource.isGroup()) {
			if (!primary.children.isEmpty()) {
				apply(dependent, tie.isMandatory() ? primary.children.getLast() : primary.children.getFirst(), tie);
			}
		} else if (dependent.placed) {
			rank(dependent, primary, tie);
		} else if (concerns(tie, tie.dependentRole(), dependent) && concerns(tie, tie.primaryRole(), primary)) {
			score(dependent, primary.node, tie);
		}
	}

	/** Whether a role in a colocation lets it act on where an item runs. */
	static boolean concerns(Tie tie, Role role, Item item) {
		// In Pacemaker 2.1.5, a bundle's container does not have the role of what runs in it.
		return role == Role.STARTED || tie.score() > 0 == (role == item.role && item.top().replicas == null);
	}

	private void score(Item dependent, int at, Tie tie) {
		if (at == Item.NOWHERE && tie.score() < 0) {
			return;
		}
		int[] scores = dependent.scores.clone();
		for (int node = 0; node < scores.length; node++) {
			boolean together = at != Item.NOWHERE && nodes.areAlike(node, at, tie.attribute());
			if (scores[node] != Item.ABSENT && (at == Item.NOWHERE || together != tie.isMandatory())) {
				scores[node] = Scores.add(scores[node], together ? tie.score() : -tie.score());
			}
		}
		if (Math.abs(tie.score()) == Scores.INFINITY || nodes.isAnyUsable(scores)) {
			dependent.scores = scores;
		}
	}

	private void rank(Item dependent, Item primary, Tie tie) {
		if (tie.dependentRole() == Role.STARTED || primary.node == Item.NOWHERE || dependent.node == Item.NOWHERE) {
			return;
		}
		if (!nodes.areAlike(dependent.node, primary.node, tie.attribute())) {
			if (tie.isMandatory() && tie.dependentRole() == Role.PROMOTED) {
				dependent.priority = -Scores.INFINITY;
			}
		} else if (tie.primaryRole() == Role.STARTED || tie.primaryRole() == primary.role) {
			dependent.priority = Scores.add(dependent.priority,
					tie.dependentRole() == Role.UNPROMOTED ? -tie.score() : tie.score());
		}
	}

	private void followClone(Item dependent, Item clone, Tie tie) {
		if (clone.traits.promotable() && tie.primaryRole() != Role.STARTED) {
			List<Item> inRole = clone.children.stream()
					.filter(instance -> instance.location() != Item.NOWHERE && instance.role == tie.primaryRole())
					.toList();
			if (!dependent.placed) {
				followRole(dependent, inRole, tie);
				return;
			}
			if (tie.dependentRole() == Role.PROMOTED) {
				boolean together = inRole.stream().anyMatch(instance -> instance.location() == dependent.node);
				dependent.priority = Scores.add(dependent.priority,
						together ? tie.score() : tie.isMandatory() ? -Scores.INFINITY : 0);
				return;
			}
		}
		if (tie.dependent().resource.hasInstances() && tie.dependent().traits.interleaved()) {
			partner(dependent, clone).ifPresentOrElse(partner -> apply(dependent, partner, tie),
					() -> confine(dependent, List.of(), tie.isMandatory()));
		} else if (tie.isMandatory()) {
			confine(dependent, clone.children, true);
		} else {
			clone.children.forEach(instance -> apply(dependent, instance, tie));
		}
	}

	private void followBundle(Item dependent, Item bundle, Tie tie) {
		if (tie.dependent().resource.hasInstances()) {
			partner(dependent, bundle).ifPresentOrElse(partner -> apply(dependent, partner, tie),
					() -> confine(dependent, List.of(), tie.isMandatory()));
		} else if (tie.isMandatory()) {
			confine(dependent, bundle.children.stream()
					.filter(container -> tie.primaryRole() != Role.PROMOTED || container.role == Role.PROMOTED)
					.toList(), true);
		} else {
			bundle.children.forEach(container -> apply(dependent, container, tie));
		}
	}

	private void followRole(Item dependent, List<Item> instances, Tie tie) {
		if (!tie.isMandatory()) {
			instances.forEach(instance -> IntStream.range(0, nodes.count)
					.filter(node -> dependent.scores[node] != Item.ABSENT)
					.filter(node -> nodes.areAlike(node, instance.location(), tie.attribute()))
					.forEach(node -> dependent.add(node, tie.score())));
		} else if (tie.dependentRole() != Role.PROMOTED || tie.primaryRole() != Role.PROMOTED) {
			confine(dependent, instances, true);
			instances.stream().filter(instance -> dependent.scores[instance.location()] != Item.ABSENT).forEach(
					instance -> dependent.add(instance.location(), instance.primitives.getFirst().scoreOfNode));
		}
	}

	private void confine(Item dependent, List<Item> instances, boolean mandatory) {
		boolean[] allowed = new boolean[nodes.count];
		instances.stream().mapToInt(Item::location).filter(node -> node != Item.NOWHERE)
				.forEach(node -> allowed[node] = true);
		IntStream.range(0, nodes.count).filter(node -> mandatory && !allowed[node]).forEach(dependent::ban);
	}

	/** The instance on the dependent's node, or else on the best node that it could take. */
	private Optional<Item> partner(Item dependent, Item clone) {
		return clone.children.stream().filter(instance -> instance.location() != Item.NOWHERE)
				.filter(instance -> dependent.node == Item.NOWHERE
						? dependent.scores[instance.location()] != Item.ABSENT
						: instance.location() == dependent.node)
				.min((one, other) -> nodes.compare(dependent.scores, one.location(), other.location(), Item.NOWHERE));
	}
}

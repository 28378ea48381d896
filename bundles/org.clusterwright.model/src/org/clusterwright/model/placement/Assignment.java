package org.clusterwright.model.placement;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.placement.Influence.Mode;

/** Chooses a node for each resource in turn. A resource is placed after those that it is colocated with. */
final class Assignment {
	private final Nodes nodes;
	private final Following following;
	private final boolean countsCapacity;
	private List<Item> connections = List.of();

	Assignment(Nodes nodes, boolean countsCapacity) {
		this.nodes = nodes;
		this.countsCapacity = countsCapacity;
		following = new Following(nodes);
	}

	void placeAll(List<Item> tops) {
		List<Item> sorted = countsCapacity ? new Capacity(nodes).sorted(tops) : tops;
		// The connections decide which remote nodes the others can use.
		connections = sorted.stream().filter(top -> top.remoteNode != Item.NOWHERE).toList();
		connections.forEach(connection -> place(connection, Item.NOWHERE));
		sorted.forEach(top -> place(top, Item.NOWHERE));
	}

	Optional<Item> connectionTo(int node) {
		return connections.stream().filter(connection -> connection.remoteNode == node).findFirst();
	}

	/** {@code preferred} wins among equally good nodes. */
	void place(Item item, int preferred) {
		if (item.resource.isPrimitive() && item.parent != null && !item.parent.placing) {
			place(item.parent, preferred);
		}
		// Colocations can form a loop.
		if (item.placed || item.placing) {
			return;
		}
		item.placing = true;
		if (item.resource.isClone()) {
			new Instances(nodes, this, item).place();
		} else if (item.resource.isBundle()) {
			new Instances(nodes, this, item).spread();
			item.replicas.placeRest(this);
		} else if (item.resource.isPrimitive()) {
			placePrimitive(item, preferred);
		} else if (!item.children.isEmpty()) {
			placeGroup(item, preferred);
		}
		item.placing = false;
		item.placed = true;
	}

	/** Takes back the placement of a clone's instance. */
	void release(Item item) {
		item.children.forEach(this::release);
		if (item.node != Item.NOWHERE) {
			nodes.book(item, item.node, -1);
		}
		item.node = Item.NOWHERE;
		item.placed = false;
	}

	/** The first member follows what the group follows, and the last leads what it leads. */
	private void placeGroup(Item group, int preferred) {
		group.leaders.forEach(tie -> tie.leads(group.children.getFirst()));
		group.followers.forEach(tie -> tie.follows(group.children.getLast()));
		group.leaders.clear();
		group.followers.clear();
		group.children.forEach(member -> place(member, preferred));
	}

	private void weigh(Item primitive, Predicate<Tie> which) {
		for (Tie tie : List.copyOf(primitive.leaders)) {
			if (!which.test(tie)) {
				continue;
			}
			boolean optional = tie.dependentRole() == Role.PROMOTED
					|| tie.score() < 0 && tie.score() > -Scores.INFINITY;
			int[] before = primitive.scores.clone();
			place(tie.primary(), Item.NOWHERE);
			following.apply(primitive, tie.primary(), tie);
			if (optional && !nodes.isAnyUsable(primitive.scores)) {
				primitive.scores = before;
			}
		}
		for (Tie tie : primitive.followers) {
			if (which.test(tie) && tie.influences(tie.primary())) {
				primitive.scores = Influence.add(nodes, primitive.scores, tie.dependent(), tie, Mode.PLAIN, true);
			}
		}
	}

	private void placePrimitive(Item primitive, int preferred) {
		// Since 2.1.6, pcmk__primitive_assign() applies the mandatory colocations first.
		Predicate<Tie> first = tie -> !nodes.seesThroughGroups() || Math.abs(tie.score()) == Scores.INFINITY;
		weigh(primitive, first);
		weigh(primitive, first.negate());
		for (int node = 0; primitive.disabled && node < nodes.count; node++) {
			primitive.ban(node);
		}
		if (primitive.managed) {
			primitive.node = choose(primitive, preferred);
		} else if (primitive.previous != Item.NOWHERE && nodes.isOnline(primitive.previous)) {
			primitive.node = primitive.previous;
		}
		if (primitive.node != Item.NOWHERE) {
			primitive.scoreOfNode = primitive.scores[primitive.node];
			nodes.book(primitive, primitive.node, 1);
		}
		if (primitive.remoteNode != Item.NOWHERE) {
			nodes.setOnline(primitive.remoteNode, primitive.node != Item.NOWHERE);
		}
	}

	private int choose(Item primitive, int preferred) {
		int emptiest = countsCapacity ? new Capacity(nodes).banFullNodes(primitive) : Item.NOWHERE;
		int[] scores = primitive.scores;
		int best = Item.NOWHERE;
		for (int node = 0; node < nodes.count; node++) {
			if (nodes.isUsable(scores, node)
					&& (best == Item.NOWHERE || nodes.compare(scores, node, best, primitive.previous) < 0)) {
				best = node;
			}
		}
		int wanted = preferred == Item.NOWHERE ? emptiest : preferred;
		if (best == Item.NOWHERE || isAsGood(scores, wanted, best)) {
			return best == Item.NOWHERE ? best : wanted;
		}
		// With a score of 0 it moves to even out the number of resources.
		return scores[best] > 0 && isAsGood(scores, primitive.previous, best) ? primitive.previous : best;
	}

	private boolean isAsGood(int[] scores, int node, int best) {
		return node != Item.NOWHERE && nodes.isUsable(scores, node) && scores[node] == scores[best];
	}
}

package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;

/** A resource, or one instance of a cloned resource, during one run of the scheduler. Nodes are indexes. */
final class Item {
	/** As a node. */
	static final int NOWHERE = -1;
	/** As a score: no constraint has admitted the node to a cluster that is not symmetric. */
	static final int ABSENT = Integer.MIN_VALUE;

	final CibResource resource;
	final Traits traits;
	/** Null at the top. */
	final Item parent;
	final List<Item> children = new ArrayList<>();
	final List<Item> primitives = new ArrayList<>();
	/** The colocations in which it is the dependent. */
	final List<Tie> leaders = new ArrayList<>();
	/** Those in which it is the primary. */
	final List<Tie> followers = new ArrayList<>();
	int[] scores;
	/** The location scores of a clone's promoted role. */
	int[] promotionBonus;
	/** For a bundle, whose children are its containers. */
	Replicas replicas;
	/** For a connection, the node that it leads to. */
	int remoteNode = NOWHERE;
	int number;
	int priority;
	boolean managed;
	boolean disabled;
	int previous = NOWHERE;
	boolean wasPromoted;
	int node = NOWHERE;
	int scoreOfNode;
	/** Started until a promotable clone has chosen the roles of its instances. */
	Role role = Role.STARTED;
	boolean placed;
	boolean placing;
	boolean merging;

	Item(CibResource resource, Traits traits, Item parent, int nodes, boolean symmetric) {
		this.resource = resource;
		this.traits = traits;
		this.parent = parent;
		priority = traits.priority();
		scores = new int[nodes];
		if (!symmetric) {
			Arrays.fill(scores, ABSENT);
		}
		for (Item owner = this; owner != null && resource.isPrimitive(); owner = owner.parent) {
			owner.primitives.add(this);
		}
	}

	Item top() {
		return parent == null ? this : parent.top();
	}

	/** The node of the first primitive that has one. */
	int location() {
		for (Item primitive : primitives) {
			if (primitive.node != NOWHERE) {
				return primitive.node;
			}
		}
		return NOWHERE;
	}

	int previousLocation() {
		for (Item primitive : primitives) {
			if (primitive.previous != NOWHERE) {
				return primitive.previous;
			}
		}
		return NOWHERE;
	}

	/** Also admits the node. */
	void add(int at, int score) {
		scores[at] = scores[at] == ABSENT ? score : Scores.add(scores[at], score);
	}

	/** Also for everything inside it. */
	void ban(int at) {
		if (scores[at] != ABSENT) {
			scores[at] = -Scores.INFINITY;
		}
		children.forEach(child -> child.ban(at));
	}

	void setRole(Role next) {
		role = next;
		children.forEach(child -> child.setRole(next));
	}
}

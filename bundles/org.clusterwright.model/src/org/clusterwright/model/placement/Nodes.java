package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Scores;

/** The nodes during one run of the scheduler: which can take resources, and what they have been given so far. */
final class Nodes {
	final int count;
	private final Scheduler scheduler;
	private final Situation situation;
	private final boolean[] online;
	private final boolean[] available;
	private final boolean managesAll;
	private final int[] load;
	private final List<Map<String, Long>> free = new ArrayList<>();

	/** {@code managesAll} ignores maintenance. */
	Nodes(Scheduler scheduler, Situation situation, Layout before, boolean managesAll) {
		this.managesAll = managesAll;
		this.scheduler = scheduler;
		this.situation = situation;
		count = scheduler.allNodes().size();
		online = new boolean[count];
		available = new boolean[count];
		load = new int[count];
		for (int node = 0; node < count; node++) {
			setOnline(node, (isRemote(node) ? before.running().keySet() : situation.online()).contains(name(node)));
			free.add(new HashMap<>(scheduler.capacity(node)));
		}
	}

	void setOnline(int node, boolean up) {
		online[node] = up;
		available[node] = up && !has(node, "standby") && (managesAll || !has(node, "maintenance"));
	}

	/** Whether it is anything but a cluster node. */
	boolean isRemote(int node) {
		return node >= scheduler.nodes().size();
	}

	String name(int node) {
		return scheduler.allNodes().get(node);
	}

	/** Null if the node does not have it. */
	String attribute(int node, String name) {
		Map<String, String> kept = situation.attributes().get(name);
		return kept != null && kept.containsKey(name(node)) ? kept.get(name(node)) : scheduler.attribute(node, name);
	}

	/** The same for a rule. Unless the situation says otherwise, DRBD's copies are up to date. */
	String askedAttribute(int node, String name) {
		String value = attribute(node, name);
		return value == null && scheduler.isDrbdScore(name) ? String.valueOf(Scheduler.PROMOTION_SCORE) : value;
	}

	boolean seesThroughGroups() {
		return scheduler.seesThroughGroups;
	}

	boolean isThree() {
		return scheduler.isThree;
	}

	boolean has(int node, String flag) {
		String value = attribute(node, flag);
		return value != null && CibResource.isTrue(value);
	}

	/** Whether two nodes count as the same place for a colocation. */
	boolean areAlike(int one, int other, String attribute) {
		if (one == other || attribute.isEmpty()) {
			return one == other;
		}
		String value = attribute(one, attribute);
		return value == null ? attribute(other, attribute) == null
				: value.equalsIgnoreCase(attribute(other, attribute));
	}

	boolean isOnline(int node) {
		return online[node];
	}

	boolean isAvailable(int node) {
		return available[node];
	}

	boolean isUsable(int[] scores, int node) {
		return available[node] && scores[node] >= 0;
	}

	boolean isAnyUsable(int[] scores) {
		for (int node = 0; node < count; node++) {
			if (isUsable(scores, node)) {
				return true;
			}
		}
		return false;
	}

	/** Negative if the first node is better: by score, free capacity, fewest resources, {@code current}, name. */
	int compare(int[] scores, int one, int other, int current) {
		int order = Integer.compare(available[other] ? scores[other] : -Scores.INFINITY,
				available[one] ? scores[one] : -Scores.INFINITY);
		if (order == 0 && !scheduler.strategy().equals("minimal")) {
			order = scheduler.strategy().equals("balanced") ? compareCapacity(one, other) : 0;
			order = order != 0 ? order : Integer.compare(load[one], load[other]);
			order = order != 0 ? order : Boolean.compare(other == current, one == current);
		}
		return order != 0 ? order : name(one).compareTo(name(other));
	}

	/** Negative if the first node has more left of most kinds of capacity. */
	int compareCapacity(int one, int other) {
		Set<String> kinds = new HashSet<>(free.get(one).keySet());
		kinds.addAll(free.get(other).keySet());
		return kinds.stream().mapToInt(kind -> Long.signum(left(other, kind) - left(one, kind))).sum();
	}

	boolean fits(int node, Map<String, Long> needed) {
		return needed.entrySet().stream().allMatch(need -> need.getValue() <= left(node, need.getKey()));
	}

	/** Gives a primitive to a node, or with a {@code sign} of -1 takes it back. */
	void book(Item primitive, int node, int sign) {
		load[node] += sign;
		primitive.traits.utilization().forEach((kind, amount) -> free.get(node)
				.computeIfPresent(kind, (_, left) -> left - sign * amount));
	}

	private long left(int node, String kind) {
		return free.get(node).getOrDefault(kind, 0L);
	}
}

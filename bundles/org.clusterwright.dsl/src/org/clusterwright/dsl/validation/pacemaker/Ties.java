package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;

/**
 * Which resources run on the same node, directly or by way of others. Two resources that each follow a clone are not
 * tied to each other, because they can follow different instances.
 */
final class Ties {
	/** A resource outside all others, or only its promoted instances. */
	record Unit(CibResource top, boolean promoted) {
		static Unit of(CibResource resource, boolean promoted) {
			return new Unit(resource.top(), promoted && Instances.haveRoles(resource));
		}

		boolean isOnOneNode() {
			return promoted ? !Instances.severalArePromoted(top) : !Instances.areSeveral(top);
		}
	}

	private final Map<Unit, Unit> leaders = new HashMap<>();
	/** From the leader of what runs on one node to the leaders of the clones that it is tied to. */
	private final Map<Unit, Set<Unit>> clones = new HashMap<>();
	private final Map<Unit, Set<Purpose>> purposes = new HashMap<>();
	private final Map<Unit, Set<Purpose>> followers = new HashMap<>();

	/** Counts the colocations with at least this score. */
	Ties(ResourceGraph graph, int leastScore) {
		List<List<Unit>> pairs = graph.colocations().stream().filter(colocation -> colocation.score() >= leastScore)
				.map(colocation -> List.of(dependent(colocation), primary(colocation))).toList();
		for (List<Unit> pair : pairs) {
			if (pair.getFirst().isOnOneNode() == pair.getLast().isOnOneNode()) {
				join(leader(pair.getFirst()), leader(pair.getLast()));
			}
		}
		for (List<Unit> pair : pairs) {
			attach(pair.getFirst(), pair.getLast());
			attach(pair.getLast(), pair.getFirst());
		}
		for (CibResource top : graph.tops()) {
			Stream.of(Unit.of(top, false), Unit.of(top, true)).forEach(unit -> purposes
					.computeIfAbsent(leader(unit), _ -> new HashSet<>()).addAll(Purpose.in(top)));
		}
		clones.forEach((single, all) -> all.forEach(clone -> followers
				.computeIfAbsent(clone, _ -> new HashSet<>()).addAll(purposes.get(single))));
	}

	/** A role on the wrong side has a problem of its own, so it is read as it was meant. */
	static Unit dependent(Colocation colocation) {
		return Unit.of(colocation.dependent(), colocation.dependentRole() == Role.PROMOTED
				|| colocation.primaryRole() == Role.PROMOTED && !Instances.haveRoles(colocation.primary()));
	}

	static Unit primary(Colocation colocation) {
		return Unit.of(colocation.primary(), colocation.primaryRole() == Role.PROMOTED
				|| colocation.dependentRole() == Role.PROMOTED && !Instances.haveRoles(colocation.dependent()));
	}

	/** Whether a resource, or at least its promoted instance, stays where the unit is. */
	boolean keeps(CibResource resource, Unit with) {
		return Stream.of(false, true).anyMatch(promoted -> together(Unit.of(resource, promoted), with)
				|| !with.promoted() && together(Unit.of(resource, promoted), Unit.of(with.top(), true)));
	}

	boolean together(Unit one, Unit other) {
		return leader(one).equals(leader(other)) || clonesWith(one).contains(leader(other))
				|| clonesWith(other).contains(leader(one));
	}

	/** What the unit and everything that is tied to it do. */
	Set<Purpose> around(Unit unit) {
		Set<Purpose> all = new HashSet<>(purposes.get(leader(unit)));
		all.addAll(followers.getOrDefault(leader(unit), Set.of()));
		clonesWith(unit).forEach(clone -> all.addAll(purposes.get(clone)));
		return all;
	}

	/** The same unit for all that are tied to each other. */
	Unit leader(Unit unit) {
		Unit leader = unit;
		while (leaders.containsKey(leader)) {
			leader = leaders.get(leader);
		}
		// Shortens the way for the next time.
		for (Unit step = unit; !step.equals(leader);) {
			step = leaders.put(step, leader);
		}
		return leader;
	}

	private Set<Unit> clonesWith(Unit unit) {
		return clones.getOrDefault(leader(unit), Set.of());
	}

	private void join(Unit one, Unit other) {
		if (!one.equals(other)) {
			leaders.put(one, other);
		}
	}

	private void attach(Unit single, Unit clone) {
		if (single.isOnOneNode() && !clone.isOnOneNode()) {
			clones.computeIfAbsent(leader(single), _ -> new HashSet<>()).add(leader(clone));
		}
	}
}

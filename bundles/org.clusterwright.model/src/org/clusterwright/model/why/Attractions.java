package org.clusterwright.model.why;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;

/** Why a resource is on one node, although another is open to it. */
record Attractions(CibStatus status, Obstacles obstacles) {
	/** @param isOnlyOne whether the question is about no other node than "there" */
	List<Blocker> of(CibResource resource, Role role, String here, String there, boolean isOnlyOne) {
		List<Blocker> found = new ArrayList<>();
		String name = status.called.apply(here);
		CibResource top = resource.top();
		top.primitives().forEach(primitive -> addLocations(primitive, role, here, there, found));
		for (Colocation tie : status.graph.colocations()) {
			if (tie.dependent().top() == top && tie.score() != 0 && tie.dependentRole() == role
					&& status.isOn(tie.primary(), tie.score() > 0 ? here : there, tie.primaryRole())
					&& !status.isOn(tie.primary(), tie.score() > 0 ? there : here, tie.primaryRole())) {
				found.add(preference(top, (tie.score() > 0 ? "prefers to be with " : "avoids ") + tie.primary(),
						tie.score(), tie.constraint().id()));
			} else if (tie.primary().top() == top && tie.isMandatory() && tie.primaryRole() == role
					&& status.isOn(tie.dependent(), here, tie.dependentRole())) {
				// What follows it also pulls it.
				found.addAll(tie.dependent().primitives().stream()
						.flatMap(follower -> obstacles.toRun(follower, there).stream()).toList());
				addLocations(tie.dependent(), tie.dependentRole(), here, there, found);
			}
		}
		int lead = obstacles.promotionScore(top, here).orElse(0) - obstacles.promotionScore(top, there).orElse(0);
		if (role == Role.PROMOTED && lead > 0) {
			found.add(preference(top, "is rated higher on " + name, lead, "its agent's promotion score"));
		}
		int stickiness = top.primitives().stream().mapToInt(part -> status.scheduler.traits(part).stickiness())
				.reduce(0, Scores::add);
		if (stickiness > 0) {
			found.add(new Blocker(BlockKind.STICKINESS, top.id(), name, "", Obstacles.text(stickiness), "",
					isOnlyOne ? status.called.apply(there) : ""));
		}
		return found;
	}

	private void addLocations(CibResource resource, Role role, String here, String there, List<Blocker> found) {
		List<LocationScores.Entry> own = obstacles.locations.of(resource, here, role == Role.PROMOTED);
		List<LocationScores.Entry> other = obstacles.locations.of(resource, there, role == Role.PROMOTED);
		if (LocationScores.sum(own) <= LocationScores.sum(other)) {
			return;
		}
		String name = status.called.apply(here);
		own.stream().filter(entry -> entry.score() > 0 && !other.contains(entry)).forEach(entry -> found.add(
				CibOwnership.ofConstraint(entry.id()) == ValueOwner.OPERATOR
						? Blocker.of(BlockKind.MOVED, entry.location().resource().id(), name).with(entry.id(), "")
						: preference(entry.location().resource(), "prefers " + name, entry.score(), entry.id())));
		other.stream().filter(entry -> entry.score() < 0 && !own.contains(entry)).forEach(entry -> found.add(preference(
				entry.location().resource(), "avoids " + status.called.apply(there), entry.score(), entry.id())));
	}

	private static Blocker preference(CibResource resource, String what, int score, String source) {
		return Blocker.of(BlockKind.PREFERENCE, resource.id(), "").with(source,
				what + " by " + Obstacles.text(Math.abs(score)) + " (" + source + ")");
	}
}

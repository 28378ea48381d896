package org.clusterwright.apply.plan;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.model.constraints.Scores;

/** Whether loading a CIB may move what runs, for a plan that has no cluster to simulate it on. In doubt it may. */
final class MoveEstimate {
	private static final String META = "meta_attributes";
	private static final String BAN = "-INFINITY";

	private final Map<String, CibElement> old;
	private final CibElement next;
	private final Map<String, CibElement> wanted;
	private final List<String> joining;

	/** @param joining Pacemaker's names of the new nodes */
	MoveEstimate(CibElement before, CibElement after, List<String> joining) {
		old = before.configuration().byId();
		next = after.configuration();
		wanted = next.byId();
		this.joining = joining;
	}

	boolean mayMove(List<CibDifference> differences) {
		List<CibDifference> placing = differences.stream()
				.filter(d -> d.owner().startsWith("rsc_") || d.after().startsWith("members")).toList();
		return !placing.isEmpty() && !(placing.stream().allMatch(this::placesOnlyWhatIsNew) && !unfences()
				&& services().filter(resource -> old.containsKey(resource.id())).allMatch(this::stays));
	}

	private boolean placesOnlyWhatIsNew(CibDifference difference) {
		CibElement owner = wanted.get(difference.owner().replaceFirst("^\\S+ ", ""));
		if (owner == null || old.containsKey(owner.id())) {
			return false;
		}
		return switch (owner.tag()) {
			case "rsc_location" -> isNew(owner.get("rsc"))
					|| joining.contains(owner.get("node")) && owner.get("score").equals(BAN);
			case "rsc_order" -> isNew(owner.get("then"));
			case "rsc_colocation" -> isNew(owner.get("rsc")) && isNew(owner.get("with-rsc"));
			default -> owner.isResource() && isNew(owner.id());
		};
	}

	/** A new group or clone around a resource that runs is not new. */
	private boolean isNew(String id) {
		return wanted.containsKey(id) && !old.containsKey(id)
				&& wanted.get(id).all("primitive").noneMatch(member -> old.containsKey(member.id()));
	}

	/** When such a device changes, Pacemaker restarts the resources on every node. */
	private boolean unfences() {
		return next.all("nvpair").anyMatch(pair -> pair.get("value").equals("unfencing"));
	}

	private Stream<CibElement> services() {
		return next.section("resources").children().stream().filter(r -> r.isResource() && !r.isFenceDevice());
	}

	/** Pacemaker spreads resources that have no reason to stay over all nodes, new ones included. */
	private boolean stays(CibElement resource) {
		boolean avoidsNewNodes = joining.stream().allMatch(node -> locations(resource)
				.anyMatch(location -> location.get("node").equals(node) && location.get("score").equals(BAN)));
		if (resource.tag().matches("clone|master")) {
			return avoidsNewNodes || isOn(resource, "interleave") && !isOn(resource, "promotable");
		}
		return isSticky(resource) || prefersOneNode(resource)
				|| avoidsNewNodes && services().allMatch(other -> old.containsKey(other.id()));
	}

	private static boolean isOn(CibElement resource, String name) {
		return resource.pair(META, name).filter(pair -> CibElement.isTrue(pair.get("value"))).isPresent();
	}

	private boolean isSticky(CibElement resource) {
		return Stream.concat(Stream.of(resource), next.children("rsc_defaults"))
				.flatMap(holder -> holder.pair(META, "resource-stickiness").stream()).findFirst()
				.filter(pair -> isPositive(pair.get("value"))).isPresent();
	}

	private boolean prefersOneNode(CibElement resource) {
		List<String> scores = locations(resource).map(location -> location.get("score"))
				.filter(MoveEstimate::isPositive).toList();
		return !scores.isEmpty() && scores.stream().allMatch(score -> Collections.frequency(scores, score) == 1);
	}

	private static boolean isPositive(String score) {
		return Scores.parse(score) > 0;
	}

	private Stream<CibElement> locations(CibElement resource) {
		return next.all("rsc_location")
				.filter(location -> location.get("rsc").equals(resource.id()) && location.get("role").isEmpty());
	}
}

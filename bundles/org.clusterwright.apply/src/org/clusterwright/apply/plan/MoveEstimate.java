package org.clusterwright.apply.plan;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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

	/**
	 * Whether each resource has a reason to stay where it is.
	 *
	 * @param isSameLoad whether no resource starts or stops, so that each node keeps its share
	 */
	boolean allStay(boolean isSameLoad) {
		boolean weighsUtilization = next.children("crm_config")
				.flatMap(section -> section.pair("cluster_property_set", "placement-strategy").stream())
				.anyMatch(pair -> !pair.get("value").equals("default"));
		return !weighsUtilization
				&& services().filter(resource -> old.containsKey(resource.id()))
						.allMatch(resource -> stays(resource, isSameLoad));
	}

	boolean placesOnlyWhatIsNew(CibElement constraint) {
		if (old.containsKey(constraint.id())) {
			return false;
		}
		return switch (constraint.tag()) {
			case "rsc_location" -> isNew(constraint.get("rsc"))
					|| joining.contains(constraint.get("node")) && constraint.get("score").equals(BAN);
			case "rsc_order" -> isNew(constraint.get("then"));
			case "rsc_colocation" -> isNew(constraint.get("rsc")) && isNew(constraint.get("with-rsc"));
			default -> false;
		};
	}

	/** A new group or clone around a resource that runs is not new. */
	private boolean isNew(String id) {
		return wanted.containsKey(id) && !old.containsKey(id)
				&& wanted.get(id).all("primitive").noneMatch(member -> old.containsKey(member.id()));
	}

	/** When such a device changes, Pacemaker restarts the resources on every node. */
	boolean unfences() {
		return next.all("nvpair").anyMatch(pair -> pair.get("value").equals("unfencing"));
	}

	private Stream<CibElement> services() {
		return next.section("resources").children().stream().filter(r -> r.isResource() && !r.isFenceDevice());
	}

	/** Pacemaker spreads resources that have no reason to stay over all nodes, new ones included. */
	private boolean stays(CibElement resource, boolean isSameLoad) {
		boolean avoidsNewNodes = joining.stream().allMatch(node -> locations(resource)
				.anyMatch(location -> location.get("node").equals(node) && location.get("score").equals(BAN)));
		if (resource.tag().matches("clone|master")) {
			return avoidsNewNodes || isOn(resource, "interleave") && !isOn(resource, "promotable");
		}
		return isSticky(resource) || prefersOneNode(resource) || avoidsNewNodes && isSameLoad;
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

package org.clusterwright.apply.cib;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.constraints.Scores;

/** Changes to a whole CIB. Each returns a new one. */
public final class CibEdits {
	private static final String BAN_PREFIX = "apply-ban-";
	private static final Pattern OWN_ATTRIBUTE = Pattern
			.compile("#.*|(fail-count|last-failure)-.*|shutdown|terminate|standby|maintenance|probe_complete");

	private CibEdits() {
	}

	/** Whether apply adds the element with this ID itself, for the time of a change. */
	public static boolean isTemporary(String id) {
		return id.startsWith(BAN_PREFIX) || id.endsWith(CibMerge.STOP_SUFFIX);
	}

	public static CibElement withConfiguration(CibElement cib, CibElement configuration) {
		CibElement changed = cib.withoutChildren();
		changed.add(configuration);
		changed.add(cib.section("status").copy());
		return changed;
	}

	/** The resources that the design lacks. Fence devices need no order, and must work until the last stop. */
	public static List<CibElement> removedResources(CibElement cib, CibElement design) {
		Map<String, CibElement> kept = design.configuration().byId();
		return cib.configuration().section("resources").all().stream()
				.filter(r -> r.tag().matches("primitive|bundle") && !r.isFenceDevice() && !isKept(r, kept.get(r.id())))
				.toList();
	}

	/** A resource that gets another agent, or enters or leaves a clone, is another resource under the same name. */
	private static boolean isKept(CibElement resource, CibElement wanted) {
		return wanted != null && wanted.tag().equals(resource.tag())
				&& Stream.of("class", "provider", "type").allMatch(a -> wanted.get(a).equals(resource.get(a)))
				&& isCloned(wanted) == isCloned(resource);
	}

	private static boolean isCloned(CibElement resource) {
		return resource.topResource().tag().matches("clone|master");
	}

	/** Deleted resources would stop in no order, so they are stopped while their constraints still exist. */
	public static CibElement stopRemoved(CibElement cib, CibElement design) {
		return withStopped(cib, removedResources(cib, design).stream().map(CibElement::id).toList());
	}

	/** Whether {@link #withStopped} holds the resource. */
	public static boolean isStoppedByApply(CibElement resource) {
		return resource.pair("meta_attributes", "target-role").filter(role -> isTemporary(role.id())).isPresent();
	}

	/** Undoes {@link #withStopped}. */
	public static CibElement withoutStops(CibElement cib) {
		CibElement changed = cib.copy();
		changed.configuration().all("nvpair").filter(pair -> pair.id().endsWith(CibMerge.STOP_SUFFIX))
				.forEach(pair -> pair.parent().remove());
		return changed;
	}

	/** Stops resources until any design is loaded. One that an operator has stopped stays so afterward. */
	public static CibElement withStopped(CibElement cib, List<String> ids) {
		CibElement changed = cib.copy();
		for (CibElement resource : changed.configuration().all().stream()
				.filter(element -> element.isResource() && ids.contains(element.id())).toList()) {
			Optional<CibElement> role = resource.pair("meta_attributes", "target-role");
			if (role.filter(pair -> pair.get("value").equalsIgnoreCase("Stopped")).isEmpty()) {
				role.ifPresent(CibElement::remove);
				String id = resource.id() + CibMerge.STOP_SUFFIX;
				resource.add(new CibElement("meta_attributes").set("id", id + "-set").set("score", "INFINITY"))
						.add(new CibElement("nvpair").set("id", id).set("name", "target-role").set("value", "Stopped"));
			}
		}
		return changed;
	}

	/** The design's CIB with only what needs no storage: the properties, fencing and the lock manager. */
	public static CibElement foundation(CibElement design, Set<String> kept) {
		CibElement changed = design.copy();
		CibElement configuration = changed.configuration();
		Stream.concat(configuration.section("resources").all("primitive"), Stream.of("resources", "constraints")
				.flatMap(tag -> configuration.section(tag).children().stream())).distinct()
				.filter(element -> !kept.contains(element.id())).toList().forEach(CibElement::remove);
		configuration.children().stream().filter(s -> s.tag().matches("tags|acls")).forEach(CibElement::remove);
		return changed;
	}

	/** Adds the resources and constraints of another CIB that it lacks. */
	public static CibElement withResourcesOf(CibElement cib, CibElement other) {
		CibElement changed = cib.copy();
		Set<String> known = cib.configuration().byId().keySet();
		for (String tag : List.of("resources", "constraints")) {
			other.configuration().section(tag).children().stream().filter(element -> !known.contains(element.id()))
					.forEach(element -> changed.configuration().section(tag).add(element.copy()));
		}
		return changed;
	}

	/** An operator's ban does not count, because it may be cleared at any time. */
	public static boolean isBanned(CibElement cib, String resource, String uname) {
		return cib.configuration().section("constraints").children("rsc_location").anyMatch(location -> location
				.get("rsc").equals(resource) && location.get("node").equals(uname) && location.get("role").isEmpty()
				&& Scores.parse(location.get("score")) == -Scores.INFINITY
				&& CibOwnership.ofConstraint(location.id()) == ValueOwner.DESIGN);
	}

	public static CibElement withBan(CibElement cib, String resource, String uname) {
		CibElement changed = cib.copy();
		if (!isBanned(cib, resource, uname)) {
			changed.configuration().section("constraints").add(new CibElement("rsc_location")
					.set("id", BAN_PREFIX + resource + "-on-" + uname).set("rsc", resource).set("node", uname)
					.set("score", "-INFINITY"));
		}
		return changed;
	}

	/** Until any design is loaded. */
	public static CibElement withPromotionOnlyOn(CibElement cib, String clone, String role, String uname) {
		CibElement changed = cib.copy();
		String id = BAN_PREFIX + clone + "-elsewhere";
		Optional.ofNullable(changed.configuration().byId().get(id)).ifPresent(CibElement::remove);
		changed.configuration().section("constraints")
				.add(new CibElement("rsc_location").set("id", id).set("rsc", clone))
				.add(new CibElement("rule").set("id", id + "-rule").set("role", role).set("score", "-INFINITY"))
				.add(new CibElement("expression").set("id", id + "-expr").set("attribute", "#uname")
						.set("operation", "ne").set("value", uname));
		return changed;
	}

	public static CibElement withStandby(CibElement cib, String uname, boolean isOn) {
		CibElement changed = cib.copy();
		changed.configuration().section("nodes").children("node").filter(node -> node.get("uname").equals(uname))
				.forEach(node -> setFlag(node, "instance_attributes", "standby", isOn));
		return changed;
	}

	/** As the CIB will be once a node is back and its DRBD copies are current. */
	public static CibElement withNodeInSync(CibElement cib, String uname) {
		CibElement changed = cib.copy();
		changed.configuration().all("rsc_location").filter(CibEdits::isDrbdsBan).forEach(CibElement::remove);
		addAgentsAttributes(changed, uname);
		return changed;
	}

	/**
	 * Agents set promotion scores and the results of pings when they start on a node. The simulator runs no agent, so
	 * a node that comes back gets those of its peers. Unlike the other edits, this changes its argument.
	 */
	public static void addAgentsAttributes(CibElement input, String uname) {
		List<CibElement> pairs = input.section("status").all("transient_attributes").flatMap(set -> set.all("nvpair"))
				.filter(pair -> !OWN_ATTRIBUTE.matcher(pair.get("name")).matches()).toList();
		transientAttributes(input, uname).ifPresent(own -> pairs.stream()
				.filter(pair -> own.pair("instance_attributes", pair.get("name")).isEmpty())
				.forEach(pair -> own.setPair("instance_attributes", pair.get("name"), pair.get("value"))));
	}

	/** They are added if the node has a status without any. */
	static Optional<CibElement> transientAttributes(CibElement cib, String uname) {
		return cib.section("status").children("node_state").filter(node -> node.get("uname").equals(uname))
				.findFirst().map(node -> node.section("transient_attributes").set("id", node.id()));
	}

	/** The highest score of each name, among the nodes that have these names. */
	public static Map<String, String> promotionScores(CibElement cib, Predicate<String> unames) {
		return cib.section("status").children("node_state").filter(node -> unames.test(node.get("uname")))
				.flatMap(node -> node.all("nvpair")).filter(CibEdits::isPositivePromotionScore)
				.collect(Collectors.toMap(pair -> pair.get("name"), pair -> pair.get("value"),
						BinaryOperator.maxBy(Comparator.comparingInt(Integer::parseInt))));
	}

	private static boolean isPositivePromotionScore(CibElement pair) {
		return pair.get("name").startsWith("master-") && pair.get("value").matches("[1-9]\\d{0,8}");
	}

	public static CibElement withPromotionScores(CibElement cib, String uname, Map<String, String> scores) {
		CibElement changed = cib.copy();
		transientAttributes(changed, uname).ifPresent(own -> {
			own.all("nvpair").filter(CibEdits::isPositivePromotionScore).toList().forEach(CibElement::remove);
			scores.forEach((name, score) -> own.setPair("instance_attributes", name, score));
		});
		return changed;
	}

	/** DRBD's fence handler sets one while a peer's data is outdated. */
	public static boolean isDrbdsBan(CibElement constraint) {
		return CibOwnership.ofConstraint(constraint.id()) == ValueOwner.CLUSTER;
	}

	public static CibElement withProperty(CibElement cib, String name, boolean isOn) {
		CibElement changed = cib.copy();
		setFlag(changed.configuration().section("crm_config"), "cluster_property_set", name, isOn);
		return changed;
	}

	private static void setFlag(CibElement owner, String setTag, String name, boolean isOn) {
		if (isOn) {
			owner.setPair(setTag, name, "true");
		} else {
			owner.pair(setTag, name).ifPresent(CibElement::remove);
		}
	}

	public static CibElement withoutNode(CibElement cib, String uname) {
		CibElement changed = cib.copy();
		changed.all().stream().filter(e -> e.tag().matches("node|node_state") && e.get("uname").equals(uname))
				.forEach(CibElement::remove);
		return changed;
	}

	public static CibElement without(CibElement cib, Collection<Hold> holds) {
		CibElement changed = cib.copy();
		Map<String, CibElement> ids = changed.configuration().byId();
		holds.stream().filter(hold -> hold.kind() != Hold.Kind.UNMONITORED).map(hold -> ids.get(hold.id()))
				.filter(Objects::nonNull).forEach(CibElement::remove);
		return changed;
	}
}

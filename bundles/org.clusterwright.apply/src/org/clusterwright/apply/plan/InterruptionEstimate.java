package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;

/**
 * What loading a CIB interrupts, for a plan that has no cluster to simulate it on. It names what is certain to stop or
 * restart. Any difference that is neither among those nor of a kind that is known to be harmless may restart services.
 */
final class InterruptionEstimate {
	/** They say how long the cluster waits, how much it does at once, or what it does after a failure. */
	private static final Set<String> HARMLESS_PROPERTIES = Set.of("batch-limit", "cluster-delay",
			"cluster-recheck-interval", "concurrent-fencing", "dc-deadtime", "election-timeout", "fence-reaction",
			"migration-limit", "pe-error-series-max", "pe-input-series-max", "pe-warn-series-max",
			"priority-fencing-delay", "shutdown-escalation", "stonith-action", "stonith-max-attempts",
			"stonith-timeout");

	private final CibElement before;
	private final CibElement after;
	private final Map<String, CibElement> old;
	private final Map<String, CibElement> wanted;
	private final UnaryOperator<String> serviceName;
	private final MoveEstimate moves;
	private final Set<CibElement> stopped = new LinkedHashSet<>();
	private final Set<CibElement> restarted = new LinkedHashSet<>();
	/** The primitives that get fewer instances, and those that are no longer disabled. */
	private final Set<CibElement> reduced = new LinkedHashSet<>();
	private final Set<CibElement> enabled = new LinkedHashSet<>();

	/**
	 * @param joining     Pacemaker's names of the new nodes
	 * @param serviceName gives the service of a resource at the top of the CIB
	 */
	InterruptionEstimate(CibElement before, CibElement after, List<String> joining, UnaryOperator<String> serviceName) {
		this.before = before.configuration();
		this.after = after.configuration();
		this.serviceName = serviceName;
		old = this.before.byId();
		wanted = this.after.byId();
		moves = new MoveEstimate(before, after, joining);
		ResourceSettings was = new ResourceSettings(before);
		ResourceSettings will = new ResourceSettings(after);
		for (CibElement primitive : this.before.all("primitive").toList()) {
			CibElement next = wanted.get(primitive.id());
			if (next == null || !next.tag().equals("primitive")
					|| will.isDisabled(next) && !was.isDisabled(primitive)) {
				stopped.add(primitive);
				continue;
			}
			if (!was.agent(primitive).equals(will.agent(next))
					|| !was.parameters(primitive).equals(will.parameters(next))) {
				restarted.add(primitive);
			}
			if (will.instances(next) < was.instances(primitive)) {
				reduced.add(primitive);
			}
			if (was.isDisabled(primitive) && !will.isDisabled(next)) {
				enabled.add(primitive);
			}
		}
	}

	/** The primitives that are removed or disabled, as they were. Fence devices are left out. */
	List<CibElement> stopped() {
		return stopped.stream().filter(primitive -> !primitive.isFenceDevice()).toList();
	}

	/** The primitives that stop or restart, and all that are ordered after them. Fence devices are left out. */
	List<CibElement> interrupted() {
		Set<CibElement> found = new LinkedHashSet<>(stopped);
		found.addAll(restarted);
		found.addAll(reduced);
		List<CibElement> queue = new ArrayList<>(found);
		List<CibElement> orders = before.all("rsc_order")
				.filter(order -> !order.get("kind").matches("Optional|Serialize") && !order.get("score").equals("0"))
				.toList();
		for (int i = 0; i < queue.size(); i++) {
			followers(queue.get(i), orders).stream().filter(found::add).forEach(queue::add);
		}
		return before.all("primitive").filter(found::contains).filter(one -> !one.isFenceDevice()).toList();
	}

	private List<CibElement> followers(CibElement primitive, List<CibElement> orders) {
		List<CibElement> followers = new ArrayList<>();
		if (primitive.parent().tag().equals("group")) {
			followers.addAll(primitive.parent().children("primitive").dropWhile(one -> one != primitive).toList());
		}
		for (CibElement order : orders) {
			List<String> sequence = references(order);
			for (int i = 0; i < sequence.size(); i++) {
				if (primitives(sequence.get(i)).contains(primitive)) {
					sequence.subList(i + 1, sequence.size()).forEach(id -> followers.addAll(primitives(id)));
				}
			}
		}
		return followers;
	}

	/** The IDs that a constraint names; those of an order come first to last. */
	private static List<String> references(CibElement constraint) {
		return Stream.concat(Stream.of("first", "then", "rsc", "with-rsc").map(constraint::get),
				constraint.all("resource_ref").map(CibElement::id)).filter(id -> !id.isEmpty()).toList();
	}

	/** What a resource, a template or a tag stands for in the earlier CIB. */
	private List<CibElement> primitives(String id) {
		CibElement element = old.get(id);
		if (element == null) {
			return List.of();
		}
		return switch (element.tag()) {
			case "template" -> before.all("primitive").filter(one -> one.get("template").equals(id)).toList();
			case "tag" -> element.children("obj_ref").map(member -> old.get(member.id()))
					.filter(member -> member != null && !member.tag().equals("tag"))
					.flatMap(member -> primitives(member.id()).stream()).toList();
			default -> element.all("primitive").toList();
		};
	}

	/** Whether more may stop, restart or move than {@link #interrupted} names. */
	boolean mayInterruptMore(List<CibDifference> differences) {
		if (differences.isEmpty()) {
			return false;
		}
		if (!differences.stream().allMatch(this::isAccountedFor)) {
			return true;
		}
		List<CibElement> added = after.all("primitive").filter(one -> !old.containsKey(one.id())).toList();
		boolean isSameLoad = added.isEmpty() && stopped.isEmpty() && reduced.isEmpty() && enabled.isEmpty();
		boolean placesAnew = !isSameLoad
				|| differences.stream().anyMatch(difference -> difference.owner().matches("(node|rsc_\\w+) .*"));
		boolean changesFencing = Stream.of(added, stopped, restarted).flatMap(Collection::stream)
				.anyMatch(CibElement::isFenceDevice) || differences.stream()
						.anyMatch(difference -> difference.owner().startsWith("node "));
		return changesFencing && moves.unfences() || placesAnew && !moves.allStay(isSameLoad)
				|| affectsOtherServices();
	}

	/** A resource that starts or stops may draw away or drive out those that it is tied to. */
	private boolean affectsOtherServices() {
		List<CibElement> interrupted = interrupted();
		List<String> named = interrupted.stream().map(this::service).toList();
		for (CibElement constraint : before.section("constraints").children()) {
			List<CibElement> tied = references(constraint).stream().flatMap(id -> primitives(id).stream()).toList();
			List<String> others = tied.stream().map(this::service).filter(name -> !named.contains(name)).toList();
			if (constraint.tag().equals("rsc_colocation") && !others.isEmpty()
					&& !Collections.disjoint(tied, interrupted) && !(stopped.isEmpty() && reduced.isEmpty())) {
				return true;
			}
			if (!Collections.disjoint(tied, enabled) && !enabled.containsAll(tied)) {
				return true;
			}
		}
		// A group runs where all of its enabled members can.
		return enabled.stream().anyMatch(one -> !enabled.containsAll(one.topResource().all("primitive").toList()));
	}

	private String service(CibElement primitive) {
		return serviceName.apply(primitive.topResource().id());
	}

	private boolean isAccountedFor(CibDifference difference) {
		List<CibElement> sides = Stream.of(old.get(difference.id()), wanted.get(difference.id()))
				.filter(Objects::nonNull).toList();
		if (difference.isOfMembers() && sides.size() == 2) {
			return members(sides.getFirst()).stream().filter(wanted::containsKey).toList()
					.equals(members(sides.getLast())) && sides.getFirst().isResource();
		}
		return !sides.isEmpty() && sides.stream().allMatch(this::isAccountedFor);
	}

	private static List<String> members(CibElement resource) {
		return resource.children().stream().filter(CibElement::isResource).map(CibElement::id).toList();
	}

	private boolean isAccountedFor(CibElement element) {
		CibElement top = element;
		while (!top.parent().parent().tag().equals("configuration") && top.parent().parent().parent() != null) {
			top = top.parent();
		}
		boolean isOnOneSide = old.containsKey(top.id()) != wanted.containsKey(top.id());
		return switch (top.parent().tag()) {
			case "alerts", "fencing-topology" -> true;
			case "crm_config" -> HARMLESS_PROPERTIES.contains(element.get("name"));
			case "op_defaults" -> element.get("name").equals("timeout");
			case "nodes" -> isOnOneSide && wanted.containsKey(top.id()) || isGone(top);
			case "tags" -> isOnOneSide;
			case "constraints" -> moves.placesOnlyWhatIsNew(top) || placesOnlyWhatIsGone(top);
			case "resources" -> isOnOneSide ? top.all("primitive").noneMatch(this::isOnBothSides)
					: isAccountedForInResource(element);
			default -> false;
		};
	}

	/** An earlier step has emptied the node and taken it out. */
	private boolean isGone(CibElement node) {
		return after.section("nodes").children("node").noneMatch(one -> one.get("uname").equals(node.get("uname")));
	}

	private boolean isOnBothSides(CibElement element) {
		return old.containsKey(element.id()) && wanted.containsKey(element.id());
	}

	/** What is tied to a removed resource is judged with the stop of that resource. */
	private boolean placesOnlyWhatIsGone(CibElement constraint) {
		List<String> named = references(constraint);
		return !wanted.containsKey(constraint.id()) && !named.isEmpty()
				&& (constraint.all("resource_ref").findAny().isEmpty()
						? named.stream().anyMatch(id -> !wanted.containsKey(id))
						: named.stream().noneMatch(wanted::containsKey));
	}

	private boolean isAccountedForInResource(CibElement element) {
		CibElement holder = element;
		CibElement part = element;
		while (!holder.isResource() && !holder.tag().equals("template")) {
			part = holder;
			holder = holder.parent();
		}
		if (!isOnBothSides(holder)) {
			// A removed member is named. A new one changes the members of its group, which is judged by itself.
			return true;
		}
		if (holder == element) {
			return withoutAgent(old.get(holder.id())).equals(withoutAgent(wanted.get(holder.id())));
		}
		return switch (part.tag()) {
			case "instance_attributes" -> !holder.tag().equals("bundle");
			case "operations" -> element.tag().equals("op") || isOfMonitor(element);
			case "meta_attributes" -> isAccountedForInMeta(holder, element);
			default -> false;
		};
	}

	private static Map<String, String> withoutAgent(CibElement resource) {
		Map<String, String> attributes = new TreeMap<>(resource.attributes());
		attributes.keySet().removeAll(Set.of("description", "class", "provider", "type"));
		attributes.put("", resource.tag());
		return attributes;
	}

	/** The parameters of a start are among those that a resource is restarted for. */
	private static boolean isOfMonitor(CibElement element) {
		return element.tag().equals("op") ? element.get("name").equals("monitor")
				: element.parent() != null && isOfMonitor(element.parent());
	}

	private boolean isAccountedForInMeta(CibElement holder, CibElement pair) {
		List<CibElement> primitives = primitives(holder.id());
		return switch (pair.get("name")) {
			case "description" -> true;
			case "target-role" -> pair.get("value").matches("(?i)Started|Stopped")
					&& pair.parent().children("rule").findAny().isEmpty();
			case "clone-max" -> reduced.containsAll(primitives);
			default -> false;
		};
	}
}

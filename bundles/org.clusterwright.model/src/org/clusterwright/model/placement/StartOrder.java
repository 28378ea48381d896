package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.Role;

/** What mandatory orders make of the chosen nodes: a resource cannot start without another, or restarts with it. */
final class StartOrder {
	/** Any one of {@code firsts} will do. */
	private record Need(List<Item> firsts, boolean promoted, Item then, boolean toPromote, boolean symmetrical,
			boolean anyInstance) {
	}

	final Map<String, CibResource> restarted = new HashMap<>();
	final Map<String, CibResource> waiting = new HashMap<>();
	private final List<Need> needs = new ArrayList<>();
	private final List<Tie> ties;
	private boolean changed;

	StartOrder(List<Ordering> orderings, List<Tie> ties, Function<CibResource, Item> items) {
		this.ties = ties;
		Map<Object, Need> alternatives = new LinkedHashMap<>();
		for (Ordering order : orderings) {
			Item first = items.apply(order.first());
			Item then = items.apply(order.then());
			if (order.mandatory() && isUp(order.firstAction()) && isUp(order.thenAction()) && first != null
					&& then != null && first != then) {
				Object key = order.oneOfSeveral() ? List.of(order.constraint(), then) : new Object();
				alternatives.computeIfAbsent(key, _ -> new Need(new ArrayList<>(),
						order.firstAction().equals("promote"), then, order.thenAction().equals("promote"),
						order.isSymmetrical(),
						!order.constraint().value("require-all").map(CibResource::isTrue).orElse(true)))
						.firsts().add(first);
			}
		}
		needs.addAll(alternatives.values());
	}

	/** An order that Pacemaker adds by itself. */
	void add(Item first, Item then) {
		needs.add(new Need(List.of(first), false, then, false, true, false));
	}

	void apply(List<Item> roots) {
		roots.stream().filter(root -> root.resource.isGroup()).forEach(this::stopWithUnmanaged);
		do {
			changed = false;
			needs.forEach(this::stopIfUnmet);
			roots.stream().filter(root -> root.remoteNode != Item.NOWHERE && root.node == Item.NOWHERE)
					.forEach(connection -> roots.stream().flatMap(root -> root.primitives.stream())
							.filter(primitive -> primitive.node == connection.remoteNode)
							.forEach(primitive -> stop(primitive, false, connection)));
			ties.stream().filter(Tie::isMandatory).forEach(this::stopWithPrimary);
		} while (changed);
		do {
			changed = false;
			needs.stream().filter(need -> need.symmetrical() && !need.toPromote() && need.firsts().size() == 1
					&& !need.then().top().resource.hasInstances()).forEach(this::restartWithFirst);
		} while (changed);
	}

	/** A group does not recover while a member that the cluster may not stop is on a lost node. */
	private void stopWithUnmanaged(Item group) {
		group.children.stream().filter(member -> !member.managed && member.node != member.previous).findFirst()
				.ifPresent(member -> stop(group, false, member));
	}

	private static boolean isUp(String action) {
		return action.equals("start") || action.equals("promote");
	}

	private static List<Item> instances(Item item) {
		return item.resource.hasInstances() ? item.children : List.of(item);
	}

	private void stopIfUnmet(Need need) {
		for (Item instance : instances(need.then())) {
			if (instance.location() == Item.NOWHERE
					|| need.firsts().stream().anyMatch(first -> isReady(first, need, instance))) {
				continue;
			}
			Item head = instance.primitives.getFirst();
			boolean stays = head.node == head.previous && (!need.toPromote() || head.wasPromoted);
			if (need.symmetrical() || !stays) {
				stop(instance, need.toPromote(), need.firsts().getFirst());
			}
		}
	}

	private boolean isReady(Item first, Need need, Item then) {
		// With clone-min, Pacemaker counts the instances on all nodes instead of pairing them.
		int least = first.resource.isClone()
				? Traits.count(first.resource, "clone-min", need.anyInstance() ? 1 : 0) : 0;
		boolean local = least == 0 && first.resource.hasInstances() && need.then().resource.hasInstances()
				&& need.then().traits.interleaved();
		long ready = instances(first).stream().filter(instance -> !local || instance.location() == then.location())
				.filter(instance -> instance.primitives.stream().allMatch(primitive -> primitive.node != Item.NOWHERE
						&& (!need.promoted() || !first.traits.promotable() || primitive.role == Role.PROMOTED)))
				.count();
		return ready >= Math.max(1, least);
	}

	/** A primary that has a node but cannot start there keeps its dependents from starting. */
	private void stopWithPrimary(Tie tie) {
		boolean promoted = tie.primaryRole() == Role.PROMOTED;
		if (promoted && !tie.primary().traits.promotable()) {
			return;
		}
		if (tie.primary().top() == tie.dependent().top() || tie.primary().primitives.stream()
				.anyMatch(primary -> primary.node != Item.NOWHERE && (!promoted || primary.role == Role.PROMOTED))) {
			return;
		}
		for (Item instance : instances(tie.dependent())) {
			if (instance.location() == Item.NOWHERE) {
				instance.primitives.forEach(primitive -> waiting.putIfAbsent(primitive.resource.id(),
						tie.primary().resource));
			} else if ((instance.location() != instance.previousLocation() || tie.dependentRole() == Role.PROMOTED
					&& !instance.primitives.getFirst().wasPromoted) && tie.primary().primitives.stream()
					.anyMatch(primary -> waiting.containsKey(primary.resource.id()))) {
				stop(instance, tie.dependentRole() == Role.PROMOTED, tie.primary());
			}
		}
	}

	private void stop(Item item, boolean demoteOnly, Item lacking) {
		withLaterMembers(item).filter(primitive -> primitive.managed && primitive.node != Item.NOWHERE
				&& (!demoteOnly || primitive.role == Role.PROMOTED)).forEach(primitive -> {
					primitive.role = Role.UNPROMOTED;
					primitive.node = demoteOnly ? primitive.node : Item.NOWHERE;
					waiting.put(primitive.resource.id(), lacking.resource);
					changed = true;
				});
	}

	private void restartWithFirst(Need need) {
		Item first = need.firsts().getFirst();
		int at = need.then().location();
		List<Item> active = first.primitives.stream().filter(primitive -> primitive.node != Item.NOWHERE
				&& (!need.promoted() || primitive.role == Role.PROMOTED)).toList();
		// Of a clone, only the instance on the same node counts, unless the order is about a promotion elsewhere.
		boolean local = first.resource.hasInstances()
				&& (!need.promoted() || active.stream().anyMatch(primitive -> primitive.node == at));
		boolean starts = active.stream().filter(primitive -> !local || primitive.node == at)
				.anyMatch(primitive -> primitive.node != primitive.previous || need.promoted() && !primitive.wasPromoted
						|| restarted.containsKey(primitive.resource.id()));
		withLaterMembers(need.then()).filter(primitive -> starts && primitive.managed && primitive.node != Item.NOWHERE)
				.forEach(primitive -> changed |= restarted.putIfAbsent(primitive.resource.id(),
						first.resource) == null);
	}

	private static Stream<Item> withLaterMembers(Item item) {
		return item.parent != null && item.parent.resource.isGroup()
				? item.parent.children.stream().dropWhile(member -> member != item) : item.primitives.stream();
	}
}

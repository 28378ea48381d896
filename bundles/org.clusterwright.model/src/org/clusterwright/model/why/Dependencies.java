package org.clusterwright.model.why;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Traits;

/** Follows groups, colocations and orders from a resource to all that keeps it off a node. */
final class Dependencies {
	/** A longer chain of constraints is not followed. */
	private static final int DEEPEST = 200;

	private record Question(CibResource resource, String node, Role role) {
	}

	/** Each cause with the shortest way to it. */
	record Found(Map<Blocker, List<String>> ways) {
		Found() {
			this(new LinkedHashMap<>());
		}

		void add(Blocker cause) {
			ways.put(cause, List.of());
		}

		void add(Found other, String... links) {
			other.ways.forEach((cause, way) -> ways.merge(cause, Stream.concat(Stream.of(links), way.stream()).toList(),
					(old, next) -> next.size() < old.size() ? next : old));
		}

		boolean isEmpty() {
			return ways.isEmpty();
		}
	}

	private final CibStatus status;
	private final Obstacles obstacles;
	private final Rivals rivals;
	private final Map<CibResource, List<Colocation>> colocations;
	private final Map<CibResource, List<Ordering>> orderings;
	private final Map<Question, Found> answers = new HashMap<>();
	private int depth;

	Dependencies(CibStatus status, Obstacles obstacles, Layout layout) {
		this.status = status;
		this.obstacles = obstacles;
		rivals = new Rivals(status, layout);
		colocations = status.graph.colocations().stream().filter(tie -> Math.abs(tie.score()) == Scores.INFINITY
				&& tie.primary() != tie.dependent()).collect(Collectors.groupingBy(Colocation::dependent));
		orderings = status.graph.orderings().stream().filter(order -> order.mandatory()
				&& order.firstAction().matches("start|promote")).collect(Collectors.groupingBy(Ordering::then));
	}

	/** Fence devices, connections and the machines of guest nodes run only on cluster nodes. */
	List<String> candidates(CibResource resource) {
		return resource.all().anyMatch(part -> part.isFenceDevice() || part.meta("remote-node").isPresent()
				|| status.graph.implied().node(part.id()).isPresent()) ? status.scheduler.nodes() : status.nodes;
	}

	/** For all of a resource. */
	Found of(CibResource resource, String node, Role role) {
		Found found = new Found();
		List<CibResource> parts = resource.primitives();
		if (parts.isEmpty()) {
			addContainer(resource, node, found);
			return found;
		}
		parts.forEach(part -> found.add(own(part, node, Role.STARTED)));
		resource.parent().filter(group -> group.isGroup()
				&& (Traits.flag(group, "ordered", true) || Traits.flag(group, "collocated", true)))
				.ifPresent(group -> group.children().stream().takeWhile(member -> member != resource)
						.forEach(member -> found.add(own(member, node, Role.STARTED),
								resource + " comes after " + member + " in " + group)));
		if (role == Role.PROMOTED && status.isPromotable(resource)) {
			resource.top().primitives().forEach(part -> found.add(own(part, node, Role.STARTED)));
			parts.forEach(part -> found.add(own(part, node, Role.PROMOTED)));
		}
		return found;
	}

	private Found own(CibResource primitive, String node, Role role) {
		Found found = new Found();
		// In a loop of constraints, the question gets what is known so far.
		Found known = depth > DEEPEST ? found : answers.putIfAbsent(new Question(primitive, node, role), found);
		if (known != null) {
			return new Found(new LinkedHashMap<>(known.ways()));
		}
		List<Blocker> freezes = obstacles.freezes(primitive, node);
		if (!freezes.isEmpty() && status.isOn(primitive, node, role)) {
			return found;
		}
		depth++;
		freezes.forEach(found::add);
		if (role == Role.PROMOTED) {
			obstacles.toPromote(primitive, node).forEach(found::add);
		} else {
			obstacles.toRun(primitive, node).forEach(found::add);
			rivals.capacity(primitive, node).forEach(found::add);
			addHosts(primitive, node, found);
		}
		rivals.limit(primitive, node, role).filter(_ -> rivals.nodes(primitive.top(), role).isEmpty())
				.ifPresent(found::add);
		for (CibResource outer : CibStatus.lineage(primitive)) {
			colocations.getOrDefault(outer, List.of()).stream()
					.filter(tie -> role == (status.isPromotable(outer) ? tie.dependentRole() : Role.STARTED))
					.forEach(tie -> addColocation(tie, node, found));
			addOrders(outer, node, role, found);
		}
		depth--;
		return found;
	}

	private void addHosts(CibResource primitive, String node, Found found) {
		status.graph.implied().node(node).ifPresent(remote -> found.add(somewhere(remote.connection(), Role.STARTED, 1),
				node + " needs its connection"));
		status.graph.implied().node(primitive.id()).flatMap(RemoteNode::container)
				.or(() -> primitive.meta("container").flatMap(status.graph::resource)).ifPresent(container -> found
						.add(somewhere(container, Role.STARTED, 1), primitive + " is inside " + container));
		if (primitive.top().isBundle() && primitive.top().children().contains(primitive)) {
			addContainer(primitive.top(), node, found);
		} else if (status.containers(primitive.top()).contains(primitive)
				&& status.graph.implied().bundle(primitive.top()).perHost() == 1) {
			status.containers(primitive.top()).stream()
					.filter(other -> other != primitive && rivals.nodes(other, Role.STARTED).contains(node))
					.forEach(_ -> found.add(Blocker.of(BlockKind.LIMIT, primitive.top().id(), "")
							.with("replicas-per-host", "replicas-per-host=1")));
		}
	}

	/** Any one will do. */
	private void addContainer(CibResource bundle, String node, Found found) {
		status.containers(bundle).stream().map(container -> own(container, node, Role.STARTED))
				.min(Comparator.comparingInt(one -> one.ways().size())).ifPresent(found::add);
	}

	private void addColocation(Colocation tie, String node, Found found) {
		Role role = status.isPromotable(tie.primary()) ? tie.primaryRole() : Role.STARTED;
		String primary = (role == Role.STARTED ? "" : "the " + role.name().toLowerCase(Locale.ROOT) + " ")
				+ tie.primary();
		String attribute = tie.constraint().value("node-attribute").orElse("#uname");
		List<String> near = status.nodes.stream().filter(other -> status.scheduler.attribute(other, attribute)
				.equals(status.scheduler.attribute(node, attribute))).toList();
		List<String> hosts = rivals.nodes(tie.primary(), role).stream()
				.filter(host -> of(tie.primary(), host, role).isEmpty()).toList();
		String id = tie.constraint().id();
		Blocker cause = Blocker.of(tie.score() < 0 ? BlockKind.APART : BlockKind.TOGETHER, tie.dependent().id(), "")
				.with(id, primary + ", which is on " + rivals.named(hosts) + " (" + id + ")");
		if (tie.score() < 0) {
			if (!Collections.disjoint(hosts, near)) {
				found.add(cause);
			}
		} else if (near.stream().noneMatch(other -> of(tie.primary(), other, role).isEmpty())) {
			near.forEach(other -> found.add(of(tie.primary(), other, role),
					tie.dependent() + " must be with " + primary));
		} else if (!hosts.isEmpty() && Collections.disjoint(hosts, near) && (!tie.primary().top().isClone()
				|| role == Role.UNPROMOTED || rivals.limit(tie.primary(), node, role).isPresent())) {
			found.add(cause);
		}
	}

	private void addOrders(CibResource then, String node, Role role, Found found) {
		List<Ordering> orders = orderings.getOrDefault(then, List.of()).stream()
				.filter(order -> order.thenAction().equals(role == Role.PROMOTED ? "promote" : "start")
						&& (order.isSymmetrical() || !status.isOn(then, node, role))).toList();
		Set<ConfigElement> met = orders.stream().filter(order -> order.oneOfSeveral() && first(order, node).isEmpty())
				.map(Ordering::constraint).collect(Collectors.toSet());
		orders.stream().filter(order -> !met.contains(order.constraint())).forEach(order -> found.add(
				first(order, node), then + " waits for " + (order.firstAction().equals("promote")
						? "the promotion of " : "") + order.first()));
	}

	private Found first(Ordering order, String node) {
		Role role = order.firstAction().equals("promote") ? Role.PROMOTED : Role.STARTED;
		int least = Traits.count(order.first(), "clone-min",
				CibResource.isTrue(order.constraint().value("require-all").orElse("true")) ? 0 : 1);
		boolean isLocal = least == 0 && order.first().hasInstances() && order.then().hasInstances()
				&& status.scheduler.traits(order.then()).interleaved();
		return isLocal ? of(order.first(), node, role) : somewhere(order.first(), role, Math.max(1, least));
	}

	/** Empty if enough nodes are open to it. */
	private Found somewhere(CibResource resource, Role role, int least) {
		List<Found> each = candidates(resource).stream().map(node -> of(resource, node, role)).toList();
		Found found = new Found();
		if (each.stream().filter(Found::isEmpty).count() < least) {
			each.forEach(found::add);
		}
		return found;
	}
}

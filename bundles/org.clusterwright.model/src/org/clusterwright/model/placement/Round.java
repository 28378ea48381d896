package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ActionOrder;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;

/** One run of the scheduler: sets up the resources with their scores and colocations, and reads off the result. */
final class Round {
	/** Bounds the work for an absurd clone-max. */
	private static final int MOST_INSTANCES = 256;

	private final Scheduler scheduler;
	private final ResourceGraph graph;
	private final Situation situation;
	private final Layout before;
	private final boolean managesAll;
	private final Nodes nodes;
	private final List<Item> tops = new ArrayList<>();
	/** The tops, and the addresses and connections of bundles. */
	private final List<Item> roots = new ArrayList<>();
	private final List<Tie> ties = new ArrayList<>();
	private final Map<CibResource, Item> items = new IdentityHashMap<>();
	/** With resource-discovery=exclusive, a resource runs only on the nodes that such constraints name. */
	private final Map<Item, BitSet> exclusive = new IdentityHashMap<>();

	Round(Scheduler scheduler, Situation situation, Layout before, boolean managesAll) {
		this.scheduler = scheduler;
		this.situation = situation;
		this.before = before;
		this.managesAll = managesAll;
		graph = scheduler.graph();
		nodes = new Nodes(scheduler, situation, before, managesAll);
		scheduler.tops().forEach(top -> tops.add(item(top, null, Item.NOWHERE)));
		// Even a symmetric cluster does not admit a bundle's nodes, so they do not count when instances are spread.
		graph.implied().nodes().stream().filter(RemoteNode::isOfBundle)
				.forEach(remote -> tops.forEach(top -> top.scores[scheduler.index(remote.name())] = Item.ABSENT));
		graph.locations().forEach(this::locate);
		IntStream.range(0, nodes.count).forEach(this::weighHealth);
		limitRemoteNodes();
		exclusive.forEach((item, named) -> IntStream.range(0, nodes.count).filter(node -> !named.get(node))
				.forEach(item::ban));
		situation.bans().forEach((id, banned) -> graph.resource(id).map(this::item).ifPresent(item -> banned.stream()
				.mapToInt(scheduler::index).filter(node -> node != Item.NOWHERE).forEach(item::ban)));
	}

	/** Whether the location constraints let a resource run on a node. */
	boolean allows(CibResource resource, int node) {
		Item item = item(resource);
		return item != null && item.primitives.stream().allMatch(primitive -> primitive.scores[node] >= 0);
	}

	/** Whether the run has left the promotion of a bundle to the next transition. */
	boolean defersPromotion() {
		return tops.stream().anyMatch(top -> top.replicas != null && top.replicas.defersPromotion());
	}

	Layout run() {
		graph.colocations().forEach(this::colocate);
		roots.forEach(this::hold);
		List<Tie> blocking = ties.stream()
				.filter(tie -> !scheduler.has(Lapse.WITH_BLOCKED_GROUP) || !tie.primary().top().resource.isGroup())
				.toList();
		StartOrder order = new StartOrder(graph.orderings(), blocking, this::constrained);
		roots.stream().flatMap(root -> root.primitives.stream()).forEach(item -> contain(item, order));
		new Assignment(nodes, !scheduler.strategy().equals("default")).placeAll(tops);
		order.apply(roots);
		if (scheduler.mayHaveOrderLoop) {
			stopLoops(order);
		}
		Map<String, List<String>> running = new LinkedHashMap<>();
		Map<String, List<String>> promoted = new HashMap<>();
		for (Item root : roots) {
			List<Item> primitives = new ArrayList<>(root.primitives);
			if (root.replicas != null) {
				root.replicas.inner().forEach(primitives::add);
			}
			primitives.removeIf(primitive -> primitive.node == Item.NOWHERE);
			primitives.sort(Comparator.comparingInt(primitive -> primitive.node));
			for (Item primitive : primitives) {
				String id = primitive.resource.id();
				running.computeIfAbsent(id, _ -> new ArrayList<>(1)).add(nodes.name(primitive.node));
				if (primitive.role == Role.PROMOTED && primitive.top().replicas == null) {
					promoted.computeIfAbsent(id, _ -> new ArrayList<>(1)).add(nodes.name(primitive.node));
				}
			}
		}
		return new Layout(running, promoted, order.restarted, order.waiting);
	}

	private void stopLoops(StartOrder order) {
		Map<ActionOrder.Action, List<Ordering>> stuck = OrderLoops.stuck(graph, action -> item(action.resource())
				.primitives.stream().anyMatch(primitive -> isDue(primitive, action.promotion())));
		for (Item root : roots) {
			for (Item primitive : root.primitives) {
				CibResource resource = root.resource.top().isBundle() ? root.resource.top() : primitive.resource;
				for (boolean promotion : List.of(false, true)) {
					List<Ordering> loop = stuck.get(new ActionOrder.Action(resource, promotion));
					if (loop != null && isDue(primitive, promotion)) {
						primitive.role = Role.UNPROMOTED;
						primitive.node = promotion ? primitive.node : Item.NOWHERE;
						order.waiting.put(primitive.resource.id(), loop.stream()
								.filter(own -> own.then().top() == resource.top()).findFirst()
								.orElse(loop.getFirst()).first());
					}
				}
			}
		}
	}

	private static boolean isDue(Item primitive, boolean promotion) {
		return primitive.node != Item.NOWHERE && (promotion ? primitive.role == Role.PROMOTED && !primitive.wasPromoted
				: primitive.node != primitive.previous);
	}

	/** Connections, fence devices and guest nodes run on cluster nodes. A bundle's nodes are for its primitive. */
	private void limitRemoteNodes() {
		List<Item> local = new ArrayList<>();
		for (RemoteNode remote : graph.implied().nodes()) {
			Item connection = item(remote.connection());
			int node = scheduler.index(remote.name());
			connection.remoteNode = node;
			local.add(connection);
			if (remote.container().isPresent() && !situation.online().containsAll(before.nodes(remote.connection()))) {
				nodes.setOnline(node, false);
			}
			if (remote.isOfBundle()) {
				roots.forEach(root -> root.ban(node));
			} else {
				remote.container().map(this::item).ifPresent(local::add);
			}
		}
		for (int i = scheduler.nodes().size(); i < nodes.count; i++) {
			int node = i;
			local.forEach(item -> item.ban(node));
			roots.stream().flatMap(root -> root.primitives.stream()).filter(item -> item.resource.isFenceDevice())
					.forEach(item -> item.ban(node));
		}
	}

	/** A connection, or a resource with the meta attribute container, starts with its container and after it. */
	private void contain(Item item, StartOrder order) {
		Optional<CibResource> container = graph.implied().node(item.resource.id()).flatMap(RemoteNode::container)
				.or(() -> item.resource.meta("container").flatMap(graph::resource));
		if (container.isEmpty()) {
			return;
		}
		Optional<RemoteNode> inside = graph.implied().nodes().stream().filter(remote -> item.remoteNode == Item.NOWHERE
				&& (remote.container().equals(container) || remote.connection() == container.get())).findFirst();
		if (inside.isPresent()) {
			IntStream.range(0, nodes.count).filter(node -> !nodes.name(node).equals(inside.get().name()))
					.forEach(item::ban);
			return;
		}
		order.add(item(container.get()), item);
		if (!item.resource.top().isBundle()) {
			Tie.of(item, item(container.get()), Scores.INFINITY, true).register();
		}
	}

	/** Null if Pacemaker does not find the resource that a constraint names. */
	private Item constrained(CibResource resource) {
		boolean hidden = scheduler.has(Lapse.INSIDE_CLONE) && resource.top().isClone() && !resource.isClone()
				&& (before.running().isEmpty() || Traits.flag(resource.top(), "globally-unique", false));
		return hidden ? null : item(resource);
	}

	/** What is written inside a clone or a bundle stands for the whole. */
	private Item item(CibResource resource) {
		return items.get(resource.top().isClone() || !items.containsKey(resource) ? resource.top() : resource);
	}

	/** {@code home} is the node on which the instance of a clone ran. */
	private Item item(CibResource resource, Item parent, int home) {
		Item item = new Item(resource, scheduler.traits(resource), parent, nodes.count, scheduler.isSymmetric()
				|| graph.implied().node(resource.id()).flatMap(RemoteNode::container).isPresent());
		items.put(resource, item);
		if (parent == null) {
			roots.add(item);
		}
		if (resource.isClone()) {
			addInstances(item);
		} else if (resource.isBundle()) {
			item.promotionBonus = new int[nodes.count];
			graph.implied().bundle(resource).replicas()
					.forEach(replica -> item.children.add(item(replica.container(), item, home)));
			item.replicas = new Replicas(scheduler, nodes, item, before, part -> item(part, null, home));
		} else if (resource.isPrimitive()) {
			List<String> ran = before.nodes(resource);
			if (!resource.top().isClone()) {
				item.previous = ran.isEmpty() ? Item.NOWHERE : scheduler.index(ran.getFirst());
			} else if (home != Item.NOWHERE && ran.contains(nodes.name(home))) {
				item.previous = home;
				item.wasPromoted = before.promotedOn(resource).contains(nodes.name(home));
			}
			item.disabled = scheduler.stopsAll()
					|| item.traits.stopped() && !situation.enabled().contains(resource.top().id());
			item.managed = managesAll || item.traits.managed()
					&& (item.previous == Item.NOWHERE || !nodes.has(item.previous, "maintenance"));
		} else {
			resource.children().forEach(member -> item.children.add(item(member, item, home)));
		}
		return item;
	}

	/** Pacemaker numbers the running instances in the order of their nodes. */
	private void addInstances(Item clone) {
		clone.promotionBonus = new int[nodes.count];
		List<CibResource> primitives = clone.resource.primitives();
		int count = Math.min(Traits.count(clone.resource, "clone-max", nodes.count), MOST_INSTANCES);
		for (int number = 0; number < count && !primitives.isEmpty(); number++) {
			List<String> ran = before.nodes(primitives.getFirst());
			clone.children.add(item(clone.resource.children().getFirst(), clone,
					number < ran.size() ? scheduler.index(ran.get(number)) : Item.NOWHERE));
			clone.children.getLast().number = number;
		}
	}

	private void locate(Location location) {
		if (constrained(location.resource()) == null) {
			return;
		}
		location.node().map(scheduler::index).filter(node -> node != Item.NOWHERE)
				.ifPresent(node -> locate(location, location.role(), node, scheduler.score(location)));
		for (ConfigElement written : location.node().isPresent() ? List.<ConfigElement>of() : location.rules()) {
			ConfigElement rule = graph.referred(written);
			Optional<Guess> guess = scheduler.guess(rule);
			for (int i = 0; i < nodes.count; i++) {
				int node = i;
				Optional<Boolean> guessed = guess.map(known -> known.nodes().contains(nodes.name(node)));
				if (Rules.holds(graph, rule, location.resource(), name -> nodes.askedAttribute(node, name),
						part -> guessed.filter(_ -> guess.get().expressions().contains(part))
								.or(() -> scheduler.assumed(part)))) {
					String score = rule.value("score").or(() -> rule.value("score-attribute")
							.map(name -> nodes.askedAttribute(node, name)))
							.orElse(guessed.map(high -> high ? "INFINITY" : "0").orElse("-INFINITY"));
					locate(location, Role.of(rule.value("role").orElse("")), node, Scores.parse(score));
				}
			}
		}
	}

	private void locate(Location location, Role role, int node, int score) {
		Item item = item(location.resource());
		if (location.constraint().value("resource-discovery").filter("exclusive"::equals).isPresent()) {
			exclusive.computeIfAbsent(item, _ -> new BitSet()).set(node);
		}
		locate(item, role, node, score);
	}

	/** Only the first member of a group gets its score; the others follow that member. */
	private void locate(Item item, Role role, int node, int score) {
		if (role == Role.PROMOTED) {
			if (item.promotionBonus != null) {
				item.promotionBonus[node] = Scores.add(item.promotionBonus[node], score);
			}
			return;
		}
		item.add(node, score);
		if (item.replicas != null) {
			item.replicas.addresses().forEach(address -> address.add(node, score));
		}
		for (Item child : item.children) {
			locate(child, role, node, item.resource.hasInstances() || child == item.children.getFirst() ? score : 0);
		}
	}

	private void weighHealth(int node) {
		int health = scheduler.health(node);
		for (Item top : health == 0 ? List.<Item>of() : tops) {
			if (health > 0 || !Traits.flag(top.resource, "allow-unhealthy-nodes", false)) {
				locate(top, Role.STARTED, node, health);
			}
		}
	}

	private void colocate(Colocation colocation) {
		Item dependent = constrained(colocation.dependent());
		Item primary = constrained(colocation.primary());
		if (dependent != null && primary != null && dependent != primary && colocation.score() != 0) {
			ConfigElement constraint = colocation.constraint();
			ties.add(new Tie(dependent, colocation.dependentRole(), primary, colocation.primaryRole(),
					colocation.score(), constraint.value("node-attribute").orElse(""),
					constraint.value("influence").map(CibResource::isTrue).orElse(dependent.traits.critical())));
			ties.getLast().register();
		}
	}

	/** Adds stickiness, and ties each member of a group to the one before it. */
	private void hold(Item item) {
		if (item.previous != Item.NOWHERE && item.scores[item.previous] != Item.ABSENT) {
			item.add(item.previous, item.managed ? Math.max(0, item.traits.stickiness()) : Scores.INFINITY);
		}
		item.children.forEach(this::hold);
		for (int i = 1; item.resource.isGroup() && i < item.children.size(); i++) {
			Item member = item.children.get(i);
			if (Traits.flag(item.resource, "collocated", true)) {
				Tie.of(member, item.children.get(i - 1), Scores.INFINITY, member.traits.critical()).register();
			}
		}
	}
}

package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.Effective;

/** Places the resources of a CIB on its nodes. For one thread. */
public final class Scheduler {
	/** The promotion score that every instance is assumed to have: what DRBD's agent gives an up-to-date copy. */
	public static final int PROMOTION_SCORE = 10_000;
	private static final int MOST_TRANSITIONS = 8;

	final boolean seesThroughGroups;
	/** Whether it schedules as Pacemaker 3.0.0 does. */
	final boolean isThree;
	final boolean mayHaveOrderLoop;
	private final ClusterVersions versions;
	private final ResourceGraph graph;
	private final Optional<Guess> guess;
	private final Set<Lapse> lapses;
	private final List<String> nodes = new ArrayList<>();
	private final Map<String, Integer> indexes = new HashMap<>();
	private final List<Map<String, String>> attributes = new ArrayList<>();
	private final List<Map<String, Long>> capacities = new ArrayList<>();
	private final Map<CibResource, Traits> traits = new IdentityHashMap<>();
	private final Map<Location, Integer> scores = new IdentityHashMap<>();
	private final List<CibResource> tops;
	private final List<String> members;
	private final String strategy;
	private final boolean symmetric;
	private final boolean stopsAll;

	/** As Pacemaker 2.1.5. */
	public Scheduler(ResourceGraph graph) {
		this(graph, new ClusterVersions("2.1.5", "3.1"));
	}

	public Scheduler(ResourceGraph graph, ClusterVersions versions) {
		this(graph, versions, Optional.empty(), Set.of());
	}

	private Scheduler(ResourceGraph graph, ClusterVersions versions, Optional<Guess> guess, Set<Lapse> lapses) {
		this.versions = versions;
		seesThroughGroups = seesThroughGroups(versions);
		isThree = !versions.pacemakerIsBefore("3");
		this.graph = graph;
		mayHaveOrderLoop = OrderLoops.arePossible(graph);
		this.guess = guess;
		this.lapses = lapses;
		List<ConfigElement> listed = graph.cib().section("nodes");
		listed.stream().filter(node -> node.value("type").filter("remote"::equals).isEmpty()
				&& node.value("uname").flatMap(graph.implied()::node).isEmpty())
				.forEach(node -> addNode(node, "cluster"));
		members = List.copyOf(nodes);
		graph.implied().nodes().forEach(remote -> addNode(listed.stream()
				.filter(node -> node.value("uname").orElse("").equals(remote.name())).findFirst()
				.orElseGet(() -> new ConfigElement("node", remote.connection().element().origin())
						.set("id", remote.name()).set("uname", remote.name())),
				remote.container().isPresent() ? "container" : "remote"));
		graph.resources().forEach(resource -> traits.put(resource, Traits.of(graph, resource)));
		graph.locations().forEach(location -> scores.put(location, location.score()));
		tops = Stream.concat(graph.tops().stream(),
				graph.implied().primitives().stream().filter(implied -> implied.parent().isEmpty()))
				.sorted(Comparator.comparingInt(top -> -traits(top).priority())).toList();
		strategy = property("placement-strategy").orElse("default").toLowerCase(Locale.ROOT);
		symmetric = property("symmetric-cluster").map(CibResource::isTrue).orElse(true);
		stopsAll = property("stop-all-resources").filter(CibResource::isTrue).isPresent();
	}

	/** One that leaves out the constraints that this version of Pacemaker does not follow. */
	public static Scheduler withLapsesOf(ResourceGraph graph, ClusterVersions versions) {
		return new Scheduler(graph, versions, Optional.empty(), seesThroughGroups(versions) ? Set.of(Lapse.INSIDE_CLONE)
				: Set.of(Lapse.INSIDE_CLONE, Lapse.WITH_BLOCKED_GROUP));
	}

	/** Whether a group's followers count for what the group follows: pcmk__with_group_colocations(), since 2.1.6. */
	public static boolean seesThroughGroups(ClusterVersions versions) {
		return !versions.pacemakerIsBefore("2.1.6");
	}

	/** The same CIB, with one rule decided by a guess. */
	public Scheduler guessing(Guess other) {
		boolean ofLocation = graph.locations().stream().flatMap(location -> location.rules().stream())
				.anyMatch(rule -> graph.referred(rule) == other.rule());
		return new Scheduler(ofLocation ? graph : graph.assuming(other.rule()), versions, Optional.of(other),
				lapses);
	}

	/** The same CIB, where Pacemaker does not follow one kind of constraint. */
	public Scheduler with(Lapse lapse) {
		return new Scheduler(graph, versions, guess, Set.of(lapse));
	}

	boolean has(Lapse lapse) {
		return lapses.contains(lapse);
	}

	public ResourceGraph graph() {
		return graph;
	}

	/** The cluster nodes, in the order of the CIB. */
	public List<String> nodes() {
		return members;
	}

	/** The cluster nodes, and then the remote nodes, the guest nodes and those of bundles. */
	public List<String> allNodes() {
		return nodes;
	}

	/** Where everything runs after a first start, before anything was taken out of the cluster's management. */
	public Layout first(Situation situation) {
		return run(situation, Layout.EMPTY, true);
	}

	/**
	 * Where everything runs once the transitions after a first start have ended. There are several layouts if they do
	 * not end. Call it on a scheduler from {@link #withLapsesOf} to get what one version of Pacemaker does.
	 */
	public List<Layout> atRest(Situation situation) {
		List<Layout> layouts = new ArrayList<>(List.of(first(situation)));
		while (layouts.size() < MOST_TRANSITIONS) {
			Layout next = run(situation, layouts.getLast(), true);
			for (int i = 0; i < layouts.size(); i++) {
				Layout earlier = layouts.get(i);
				if (earlier.running().equals(next.running()) && earlier.promoted().equals(next.promoted())) {
					return layouts.subList(i, layouts.size());
				}
			}
			layouts.add(next);
		}
		return layouts;
	}

	/** Where everything runs after one transition. The nodes that are not online have been fenced. */
	public Layout next(Layout before, Situation situation) {
		boolean fences = property("stonith-enabled").map(CibResource::isTrue).orElse(true);
		return run(situation, fences ? before : withoutLostNodes(before, situation), false);
	}

	private Layout run(Situation situation, Layout before, boolean managesAll) {
		Round round = new Round(this, situation, before, managesAll);
		Layout started = round.run();
		return round.defersPromotion() ? new Round(this, situation, started, managesAll).run() : started;
	}

	/** Without fencing, Pacemaker does not read what ran on a lost node, or behind its connections. */
	private Layout withoutLostNodes(Layout before, Situation situation) {
		Set<String> lost = new HashSet<>(members);
		lost.removeAll(situation.online());
		graph.implied().nodes().stream().filter(remote -> lost.containsAll(before.nodes(remote.connection())))
				.forEach(remote -> lost.add(remote.name()));
		Map<String, List<String>> running = new HashMap<>(before.running());
		running.replaceAll((_, ran) -> ran.stream().filter(node -> !lost.contains(node)).toList());
		running.values().removeIf(List::isEmpty);
		return new Layout(running, before.promoted(), Map.of(), Map.of());
	}

	/** Tells whether the location constraints let a resource run on a node. */
	public BiPredicate<CibResource, String> admission(Situation situation) {
		Round round = new Round(this, situation, Layout.EMPTY, true);
		return (resource, node) -> index(node) != Item.NOWHERE && round.allows(resource, index(node));
	}

	public boolean isManaged(CibResource resource) {
		return resource.primitives().stream().allMatch(primitive -> traits(primitive).managed());
	}

	/** Whether its target-role, or stop-all-resources, keeps a primitive from running. */
	public boolean isDisabled(CibResource primitive) {
		return stopsAll || traits(primitive).stopped();
	}

	/** An attribute that the CIB sets for a node, or that Pacemaker defines. */
	public Optional<String> attribute(String node, String name) {
		return Optional.ofNullable(indexes.get(node)).map(index -> attribute(index, name));
	}

	String attribute(int node, String name) {
		return attributes.get(node).get(name);
	}

	/** The result of an expression that asks whether an instance has a promotion score, as each is assumed to. */
	public Optional<Boolean> assumed(ConfigElement expression) {
		return expression.value("attribute").filter(name -> name.startsWith("master-"))
				.flatMap(name -> graph.resource(name.substring("master-".length()))).filter(CibResource::isPromotable)
				.flatMap(_ -> expression.value("operation")).filter(operation -> operation.endsWith("defined"))
				.map("defined"::equals);
	}

	/** Whether a node attribute is the promotion score of a DRBD resource. */
	public boolean isDrbdScore(String attribute) {
		return attribute.startsWith("master-") && graph.resource(attribute.substring("master-".length()))
				.filter(scored -> scored.agent().equals("ocf:linbit:drbd")).isPresent();
	}

	/** What node-health-strategy makes of the health attributes that the CIB keeps for a node. */
	public int health(int node) {
		String plan = property("node-health-strategy").orElse("none");
		if (plan.equals("none")) {
			return 0;
		}
		int base = plan.equals("progressive") ? Scores.parse(property("node-health-base").orElse("")) : 0;
		return attributes.get(node).entrySet().stream().filter(pair -> pair.getKey().startsWith("#health"))
				.map(pair -> pair.getValue().toLowerCase(Locale.ROOT)).map(value -> switch (plan + " " + value) {
					case "migrate-on-red red", "only-green red", "only-green yellow" -> "-INFINITY";
					case "progressive red", "custom red" -> property("node-health-red").orElse("-INFINITY");
					default -> property("node-health-" + value).filter(_ -> plan.matches("progressive|custom"))
							.orElse(value);
				}).mapToInt(Scores::parse).reduce(base, Scores::add);
	}

	public int index(String node) {
		return indexes.getOrDefault(node, Item.NOWHERE);
	}

	public Map<String, Long> capacity(int node) {
		return capacities.get(node);
	}

	public Traits traits(CibResource resource) {
		return traits.computeIfAbsent(resource, _ -> Traits.of(graph, resource));
	}

	int score(Location location) {
		return scores.get(location);
	}

	Optional<Guess> guess(ConfigElement rule) {
		return guess.filter(known -> known.rule() == rule);
	}

	/** By priority, and then in the order of the CIB. */
	List<CibResource> tops() {
		return tops;
	}

	public String strategy() {
		return strategy;
	}

	public boolean isSymmetric() {
		return symmetric;
	}

	public boolean stopsAll() {
		return stopsAll;
	}

	private Optional<String> property(String name) {
		return graph.property(name).map(Effective::value);
	}

	private void addNode(ConfigElement node, String kind) {
		String name = node.value("uname").orElse("");
		if (indexes.putIfAbsent(name, nodes.size()) != null) {
			return;
		}
		nodes.add(name);
		Map<String, String> own = new HashMap<>(Map.of("#uname", name, "#id", node.id(), "#kind", kind));
		graph.values(node, "instance_attributes").forEach((key, value) -> own.putIfAbsent(key, value.value()));
		property("cluster-name").ifPresent(cluster -> own.put("#cluster-name", cluster));
		Optional.ofNullable(own.getOrDefault("site-name", own.get("#cluster-name")))
				.ifPresent(site -> own.put("#site-name", site));
		graph.cib().root().value("dc-uuid")
				.filter(dc -> graph.cib().section("nodes").stream().anyMatch(listed -> listed.id().equals(dc)))
				.ifPresent(dc -> own.put("#is_dc", String.valueOf(dc.equals(node.id()))));
		attributes.add(own);
		capacities.add(Traits.amounts(graph.values(node, "utilization")));
	}
}

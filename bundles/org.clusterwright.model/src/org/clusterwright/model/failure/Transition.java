package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterwright.model.constraints.Bundle;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.failure.Fate.Kind;
import org.clusterwright.model.failure.Workloads.Load;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Situation;

/** What Pacemaker's scheduler makes of one failure, in each partition that acts. */
final class Transition {
	private final EffectiveCluster cluster;
	private final Schedule schedule;
	private final Workloads workloads;
	private final Membership membership;
	private final Layout before;
	private final Map<List<EffectiveNode>, Layout> layouts = new IdentityHashMap<>();
	private final Set<Doubt> doubts = new LinkedHashSet<>();

	/**
	 * @param cold whether nothing ran before
	 * @param fails whether a service would fail on a node, so that Pacemaker ends up avoiding that node
	 */
	Transition(EffectiveCluster cluster, Workloads workloads, Membership membership, Mirrors mirrors, boolean cold,
			BiPredicate<Load, EffectiveNode> fails) {
		this.cluster = cluster;
		this.workloads = workloads;
		this.membership = membership;
		schedule = workloads.schedule().orElseThrow();
		before = cold ? Layout.EMPTY : schedule.before;
		Map<String, Map<String, String>> attributes = schedule.monitors.values(membership.rack());
		attributes.putAll(mirrors.promotionScores(schedule.graph));
		for (List<EffectiveNode> partition : membership.acting()) {
			boolean same = !cold && partition.size() == cluster.nodes().size() && membership.lostRemotes().isEmpty()
					&& attributes.equals(schedule.usual.attributes()) && workloads.all().stream()
							.noneMatch(load -> workloads.home(load).filter(n -> fails.test(load, n)).isPresent());
			layouts.put(partition, same ? before : run(new Situation(Schedule.unames(partition), attributes,
					bans(partition, fails), cold ? Set.of() : schedule.usual.enabled())));
		}
		for (CibResource address : CloudAddresses.of(cluster).unannounced()) {
			if (layouts.values().stream().anyMatch(after -> !before.nodes(address).containsAll(after.nodes(address)))) {
				doubts.add(new Doubt("the address " + address.parameter("ip").orElseThrow(),
						address.element().origin().element(), "which moves without anything telling the cloud"));
			}
		}
		if (membership.lostAt().isPresent() || cold) {
			doubts.addAll(schedule.open().unsupported());
		}
	}

	List<Doubt> doubts() {
		return List.copyOf(doubts);
	}

	/** Whether the scheduler had anything to decide. */
	boolean hasRun() {
		return layouts.values().stream().anyMatch(layout -> layout != before);
	}

	boolean hasRun(List<EffectiveNode> partition) {
		return layouts.getOrDefault(partition, before) != before;
	}

	/** Where a partition runs a service in the end; absent if anything of it that ran before does not. */
	Optional<EffectiveNode> target(Load load, List<EffectiveNode> partition) {
		Layout layout = layouts.get(partition);
		return stopped(load, layout).isPresent() ? Optional.empty() : workloads.nodeIn(layout, load);
	}

	/** Whether a part of a service moves to another node, which restarts at least that part. */
	boolean moves(Load load, List<EffectiveNode> partition) {
		Layout layout = layouts.get(partition);
		for (CibResource primitive : layout == before ? List.<CibResource>of() : load.primitives()) {
			if (!primitive.top().isClone() && !layout.nodes(primitive).equals(before.nodes(primitive))) {
				return true;
			}
		}
		return false;
	}

	/** Why a service restarts although it stays on its node, as a clause. */
	Optional<String> restart(Load load, List<EffectiveNode> partition) {
		Layout layout = layouts.get(partition);
		return layout.restarted().isEmpty() ? Optional.empty()
				: load.primitives().stream().flatMap(primitive -> layout.restartedBy(primitive).stream())
						.filter(first -> !isPartOf(load, first)).findFirst().map(this::dependsOn);
	}

	/** Why a service has no node, as a clause, if another resource is the cause. */
	Optional<String> lack(Load load, List<EffectiveNode> partition) {
		Layout layout = layouts.get(partition);
		Optional<EffectiveNode> rest = workloads.nodeIn(layout, load);
		if (rest.isPresent()) {
			return stopped(load, layout).map(part -> part.id() + " cannot run, and only the rest of it is on "
					+ rest.get().name().value());
		}
		return load.primitives().stream().flatMap(primitive -> layout.waitsFor(primitive).stream())
				.filter(other -> !isPartOf(load, other)).findFirst().map(this::dependsOn)
				.or(() -> partner(load, colocation -> colocation.score() == -Scores.INFINITY
						&& colocation.primary().primitives().stream().anyMatch(p -> !layout.nodes(p).isEmpty()),
						other -> "it may not run with " + other));
	}

	/** Why a service leaves a node that works, as a clause. */
	String motive(Load load, List<EffectiveNode> partition) {
		Layout layout = layouts.get(partition);
		Function<Boolean, Optional<String>> moved = together -> partner(load, colocation -> colocation
				.score() > 0 == together && colocation.primary().primitives().stream()
						.anyMatch(primitive -> !layout.agrees(before, primitive)),
				other -> (together ? "it follows " : "it avoids ") + other);
		return moved.apply(true).or(() -> moved.apply(false)).orElse("Pacemaker rebalances the remaining nodes");
	}

	/** The clones and bundles that stop on a node that works, start on a new one, or have no instance left. */
	List<Fate> clones(long at) {
		List<Fate> fates = new ArrayList<>();
		if (layouts.size() != 1 || !hasRun() || before == Layout.EMPTY) {
			return fates;
		}
		List<EffectiveNode> partition = layouts.keySet().iterator().next();
		Layout layout = layouts.get(partition);
		for (CibResource clone : membership.unclean(partition.getFirst()).isEmpty() ? workloads.otherClones()
				: List.<CibResource>of()) {
			CibResource last = clone.isClone() ? clone.primitives().getLast()
					: schedule.graph.implied().bundle(clone).replicas().stream().map(Bundle.Replica::container)
							.findFirst().orElse(clone);
			List<EffectiveNode> ran = schedule.instances(before, clone);
			List<EffectiveNode> runs = schedule.instances(layout, clone);
			List<EffectiveNode> added = runs.stream()
					.filter(node -> Collections.frequency(runs, node) > Collections.frequency(ran, node)).toList();
			List<EffectiveNode> left = ran.stream().filter(n -> partition.contains(n) && !runs.contains(n)).toList();
			Optional<EffectiveNode> from = ran.stream().filter(node -> !runs.contains(node)).findFirst();
			if (!added.isEmpty()) {
				fates.add(new Fate(ConfiguredLoads.standIn(cluster, clone), Kind.MOVED, from, added.subList(0, 1), at,
						""));
			} else if (!left.isEmpty() || runs.isEmpty() && !ran.isEmpty() && Schedule.isConfigured(clone)) {
				String why = layout.waitsFor(last).map(this::dependsOn).orElse(left.isEmpty()
						? "no other node may run it" : "it may no longer run on " + Phrases.nodes(left));
				fates.add(new Fate(ConfiguredLoads.standIn(cluster, clone), Kind.DOWN, from, List.of(), at, why));
			}
		}
		return fates;
	}

	/** Why the guest node that a service ran on restarts, as a clause. */
	Optional<String> reboot(EffectiveNode node, List<EffectiveNode> partition) {
		Layout layout = layouts.get(partition);
		return schedule.container(node).filter(container -> layout.restartedBy(container).isPresent()
				|| !layout.agrees(before, container) && (!survives(node, partition)
						|| container.meta("allow-migrate").filter(CibResource::isTrue).isEmpty()))
				.map(container -> node.name().value() + " stops with " + container.id());
	}

	/** Whether a remote node runs on without the cluster nodes that are outside a partition. */
	boolean survives(EffectiveNode remote, List<EffectiveNode> partition) {
		return !membership.lostRemotes().contains(remote) && schedule.container(remote).stream()
				.flatMap(container -> schedule.nodes(before.nodes(container)).stream())
				.allMatch(host -> Schedule.isRemote(host) ? !membership.lostRemotes().contains(host)
						: partition.contains(host));
	}

	/** All primitives, with those that Pacemaker adds for bundles and guest nodes. */
	List<PlacedResource> resources() {
		return Stream.concat(schedule.graph.resources().stream(), schedule.graph.implied().primitives().stream())
				.filter(CibResource::isPrimitive)
				.map(primitive -> new PlacedResource(primitive.id(), schedule.nodes(before.nodes(primitive)),
						inTheEnd(primitive, layout -> layout.nodes(primitive)),
						schedule.nodes(before.promotedOn(primitive)),
						inTheEnd(primitive, layout -> layout.promotedOn(primitive))))
				.toList();
	}

	/** A partition that cannot fence, or that freezes without quorum, keeps what it has. */
	private List<EffectiveNode> inTheEnd(CibResource primitive, Function<Layout, List<String>> where) {
		List<EffectiveNode> nodes = new ArrayList<>();
		for (List<EffectiveNode> partition : membership.partitions()) {
			Layout layout = layouts.get(partition);
			if (layout == null ? cluster.failover().noQuorum() == Failover.NoQuorum.FREEZE
					|| schedule.isUnmanaged(primitive) : !membership.unclean(partition.getFirst()).isEmpty()) {
				layout = before;
			}
			for (EffectiveNode node : schedule.nodes(layout == null ? List.of() : where.apply(layout))) {
				if (Schedule.isRemote(node) ? layout != before || survives(node, partition)
						: partition.contains(node)) {
					nodes.add(node);
				}
			}
		}
		return List.copyOf(nodes);
	}

	private Layout run(Situation situation) {
		List<Situation> elections = schedule.open().elections(situation, before == Layout.EMPTY);
		List<Schedule.Result> results = (elections.isEmpty() ? List.of(situation) : elections).stream()
				.map(each -> before == Layout.EMPTY ? schedule.start(each) : schedule.next(each)).toList();
		results.stream().flatMap(result -> result.doubts().stream()).distinct().forEach(doubts::add);
		if (!elections.isEmpty()) {
			doubts.addAll(schedule.open().afterElection(results.stream().map(Schedule.Result::layout).toList()));
		}
		return results.getFirst().layout();
	}

	private Map<String, Set<String>> bans(List<EffectiveNode> partition, BiPredicate<Load, EffectiveNode> fails) {
		Map<String, Set<String>> bans = new HashMap<>();
		for (Load load : workloads.all()) {
			for (EffectiveNode node : partition) {
				if (fails.test(load, node)) {
					load.primitives().stream().map(CibResource::top).distinct().filter(top -> !top.isClone()).forEach(
							top -> bans.computeIfAbsent(top.id(), _ -> new HashSet<>()).add(node.uname().value()));
				}
			}
		}
		schedule.lostRemotes(membership.rack())
				.forEach(remote -> bans.put(remote.name().value(), Schedule.unames(partition)));
		return bans;
	}

	private Optional<CibResource> stopped(Load load, Layout layout) {
		for (CibResource primitive : load.primitives()) {
			if (layout.nodes(primitive).isEmpty() && !before.nodes(primitive).isEmpty()) {
				return Optional.of(primitive);
			}
		}
		return Optional.empty();
	}

	private Optional<String> partner(Load load, Predicate<Colocation> which,
			Function<String, String> clause) {
		return schedule.graph.colocations().stream()
				.filter(c -> isPartOf(load, c.dependent()) && !isPartOf(load, c.primary())).filter(which).findFirst()
				.map(colocation -> clause.apply(schedule.name(colocation.primary())));
	}

	private static boolean isPartOf(Load load, CibResource resource) {
		return load.primitives().stream().anyMatch(primitive -> primitive.top() == resource.top());
	}

	private String dependsOn(CibResource other) {
		return "it depends on " + schedule.name(other);
	}
}

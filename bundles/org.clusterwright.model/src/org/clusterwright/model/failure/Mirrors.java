package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.failure.Step.Topic;

/** All DRBD resources through a failure. Resources that fare alike share a line of the timeline. */
final class Mirrors {
	private final EffectiveCluster cluster;
	private final Membership membership;
	private final Workloads workloads;
	private final Timeline timeline;
	private final List<Mirror> all;

	Mirrors(EffectiveCluster cluster, List<ReplicatedResource> resources, Membership membership, Workloads workloads, Timeline timeline) {
		this.cluster = cluster;
		this.membership = membership;
		this.workloads = workloads;
		this.timeline = timeline;
		all = resources.stream().filter(r -> !r.hosts().isEmpty()).map(r -> new Mirror(cluster, r, membership, workloads.primaries(r))).toList();
	}

	List<Mirror> of(Workloads.Load load) {
		return load.replicas().isEmpty() ? List.of()
				: all.stream().filter(m -> load.replicas().stream().anyMatch(r -> r == m.resource)).toList();
	}

	/** For each resource, who replicates with whom. */
	List<List<List<EffectiveNode>>> sides() {
		return all.stream().map(Mirror::sides).toList();
	}

	/** The promotion scores that are not the usual ones, by attribute and node, as drbd_update_master_score sets them. */
	Map<String, Map<String, String>> promotionScores(ResourceGraph graph) {
		Map<String, Map<String, String>> scores = new HashMap<>();
		for (Mirror mirror : membership.rack().disks().failed().isEmpty() ? List.<Mirror>of() : all) {
			if (cluster.nodes().stream().noneMatch(mirror::isDetached)) {
				continue;
			}
			graph.resources().stream().filter(agent -> agent.parameter("drbd_resource")
					.filter(mirror.resource.name().value()::equals).isPresent()).forEach(agent -> {
						String[] steps = agent.parameter("adjust_master_score").map(String::strip)
								.filter(own -> own.matches("[0-9]+( +[0-9]+){3}")).orElse("0 10 1000 10000").split(" +");
						scores.put("master-" + agent.id(), cluster.nodes().stream().collect(Collectors.toMap(
								node -> node.uname().value(), node -> steps[mirror.isDetached(node) ? 1 : 3], (a, b) -> a)));
					});
		}
		return scores;
	}

	/** Before the cluster reacts. */
	void begin() {
		tell(Mirror::diskTrouble, (mirror, text) -> timeline.weaken(0, Topic.STORAGE, text, mirror.resource.design()));
		tell(m -> m.isWhole() || m.sides().isEmpty() ? List.of() : List.of(m.sides().size() > 1 ? "the replication link is dead" : "a peer is silent"),
				(mirror, text) -> timeline.weaken(0, Topic.STORAGE, text + (mirror.freezes() ? "; writes wait for the fence-peer handler" : ""), mirror.resource.design()));
	}

	/** The fence-peer handlers act where only the replication link has failed; the cluster has seen to every other loss. */
	void fencePeers() {
		List<Mirror> split = all.stream().filter(m -> m.hasFencing() && m.writers().stream().anyMatch(s -> !m.estranged(s).isEmpty())).toList();
		if (split.isEmpty()) {
			return;
		}
		Mirror first = split.stream().min(Comparator.comparingLong(m -> m.detection().millis())).orElseThrow();
		long at = Math.max(first.detection().millis(), membership.now());
		if (!split.stream().allMatch(Mirror::hasOwnHandler)) {
			timeline.unknown("DRBD has a custom fence-peer handler; it is assumed to act like " + cluster.replication().fencePeer() + ".");
		}
		String prefix = "DRBD " + names(split) + ": the peer is lost; the fence-peer handler ";
		if (cluster.failover().fencesForDrbd()) {
			timeline.add(at, Topic.STORAGE, prefix + "on each Primary fences it", first.resource.design(), first.detection());
			Map<List<EffectiveNode>, List<EffectiveNode>> victims = new LinkedHashMap<>();
			split.forEach(m -> m.writers().forEach(side -> victims.merge(side, m.estranged(side), (a, b) -> Stream.concat(a.stream(), b.stream()).distinct().toList())));
			membership.fence(victims, at, false);
		} else {
			timeline.add(at, Topic.STORAGE, prefix + "keeps it from being promoted", first.resource.design(), first.detection());
			List<Mirror> racing = split.stream().filter(m -> m.writers().size() > 1 && m.freezes()).toList();
			if (racing.stream().flatMap(m -> m.writers().stream()).flatMap(List::stream).distinct().count() > 2) {
				timeline.unknown("Each pair of DRBD primaries has a race of its own. Only the first is shown; every"
						+ " other pair can lose a node too.");
			}
			racing.stream().findFirst().ifPresent(m -> demote(m, racing, at));
		}
	}

	/** Of two Primaries, the one whose handler comes second stays frozen. What runs there cannot be stopped, and a failed stop is answered by fencing. */
	private void demote(Mirror mirror, List<Mirror> racing, long at) {
		RaceWinners winners = RaceWinners.of(cluster.replication());
		Optional<EffectiveNode> chosen = winners.certainWinner(mirror.resource);
		int first = chosen.filter(mirror.writers().get(1)::contains).isPresent() ? 1 : 0;
		List<EffectiveNode> winner = mirror.writers().get(first);
		List<EffectiveNode> loser = mirror.writers().get(1 - first);
		Stream<Span> services = loser.stream().flatMap(n -> workloads.on(n).stream())
				.map(cluster.failover()::stopTimeout);
		// A clustered group is active on the loser even if no service runs there.
		Stream<Span> groups = cluster.volumes().groups().stream().filter(group -> group.clustered().value())
				.filter(group -> group.physicalVolumes().stream().anyMatch(EffectivePhysicalVolume::isOnDrbd))
				.map(group -> cluster.failover().volumeGroupStopTimeout());
		Span stop = Stream.concat(services, groups).max(Comparator.comparingLong(Span::millis)).orElse(Span.NONE);
		timeline.add(at, Topic.STORAGE, chosen.isPresent()
				? "Both are Primary; " + Phrases.nodes(winner) + " wins, because the other node's handler waits"
				: "Both are Primary and the faster handler wins; from here on, " + Phrases.nodes(winner)
						+ " is assumed to win", mirror.resource.design());
		if (winners.undecided().stream().anyMatch(group -> group.contains(mirror.resource))) {
			timeline.add(at, Topic.STORAGE, "Each resource has a race of its own; if each node loses one, both are"
					+ " fenced (see race-winner)", mirror.resource.design());
		}
		boolean isIdle = stop == Span.NONE && cluster.volumes().all().stream().noneMatch(v -> v.gfs2().isPresent());
		// DRBD 9 demotes a frozen device that nothing has open. For 8.4, only a demotion before the freeze is known.
		if (isIdle && chosen.isPresent()
				&& racing.stream().allMatch(m -> winners.certainWinner(m.resource).equals(chosen))) {
			timeline.add(at, Topic.STORAGE, "Nothing runs on " + Phrases.nodes(loser) + ", so it is demoted",
					mirror.resource.design());
			if (!cluster.replication().dialect().hasMesh()) {
				timeline.add(at, Topic.STORAGE, "If its I/O freezes first, DRBD 8.4 may fail to demote it, and it is"
						+ " fenced instead", mirror.resource.design());
			}
			racing.forEach(m -> m.demote(loser));
			return;
		}
		timeline.add(at + stop.millis(), Topic.SERVICES, Phrases.nodes(loser) + " cannot be demoted with its I/O frozen", mirror.resource.design(), stop);
		if (cluster.failover().fences()) {
			membership.fence(Map.of(winner, loser), at + stop.millis(), chosen.isEmpty());
		}
	}

	List<Replica> end(List<Fate> fates) {
		Map<Mirror, Replica.State> states = new LinkedHashMap<>();
		List<Mirror> twice = fates.stream().filter(f -> f.kind() == Fate.Kind.TWICE)
				.flatMap(f -> workloads.all().stream().filter(l -> f.service() == l.service()))
				.flatMap(l -> of(l).stream()).toList();
		all.forEach(m -> states.put(m, m.state(twice.contains(m))));
		tell(m -> switch (states.get(m)) {
			case CONNECTED, OFFLINE -> List.of();
			case DEGRADED -> m.isWhole() ? List.of() : List.of("writes resume without the lost peer");
			case FROZEN -> List.of("I/O stays frozen");
			case SPLIT_BRAIN -> List.of("both sides write, and the copies diverge (split brain)");
			case LOST -> List.of("no copy is left");
		}, (mirror, text) -> {
			boolean silent = membership.now() == 0 && !mirror.isWhole();
			timeline.add(silent ? mirror.detection().millis() : membership.now(), Topic.STORAGE, text, mirror.resource.design(), silent ? mirror.detection() : Span.NONE);
		});
		return all.stream().map(m -> new Replica(m.resource, states.get(m))).toList();
	}

	private void tell(Function<Mirror, List<String>> news, BiConsumer<Mirror, String> teller) {
		Map<String, List<Mirror>> alike = new LinkedHashMap<>();
		all.forEach(m -> news.apply(m).forEach(text -> alike.computeIfAbsent(text, t -> new ArrayList<>()).add(m)));
		alike.forEach((text, mirrors) -> teller.accept(mirrors.getFirst(), "DRBD " + names(mirrors) + ": " + text));
	}

	private static String names(List<Mirror> mirrors) {
		return Phrases.listed(mirrors.stream().map(m -> m.resource.name().value()));
	}
}

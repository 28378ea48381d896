package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.clusterwright.model.design.Nic;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.effective.Votes;
import org.clusterwright.model.failure.Step.Topic;

/** Tells what a failure does to the hardware before any software reacts, and which safety nets are gone afterwards. */
final class Damage {
	private final EffectiveCluster cluster;
	private final Wiring wiring;
	private final Rack healthy;
	private final Timeline timeline;

	Damage(EffectiveCluster cluster, Rack healthy, Timeline timeline) {
		this.cluster = cluster;
		this.wiring = Wiring.of(cluster);
		this.healthy = healthy;
		this.timeline = timeline;
	}

	/** Whether {@link #atOnce} can find something that makes the outcome unknown. */
	static boolean mayDoubt(EffectiveCluster cluster, Rack rack) {
		Wiring wiring = Wiring.of(cluster);
		return wiring.switches().stream().anyMatch(s -> !rack.isUp(s) && Hazards.bootTime(s).isPresent())
				|| wiring.rings().stream().anyMatch(ring -> Hazards.isSlow(cluster, ring));
	}

	void atOnce(Rack rack) {
		rack.failed().forEach(p -> timeline.add(0, Topic.HARDWARE, Phrases.capital(p.failure()), p.design()));
		tell(n -> !rack.isPowered(n) && !rack.has(Part.Kind.POWER, n.design()), nodes -> timeline.add(0, Topic.HARDWARE,
				Phrases.nodes(nodes) + Phrases.verb(nodes, "loses", "lose") + " power", nodes.getFirst().design()));
		tell(n -> rack.isPowered(n) && rack.disks().isSystemLost(n), nodes -> timeline.add(0, Topic.STORAGE,
				Phrases.nodes(nodes) + Phrases.verb(nodes, "has", "have") + " no system disk; this counts as a hang, though the cluster may notice only later", nodes.getFirst().design()));
		tell(n -> rack.isRunning(n) && !wiring.feeds(n).stream().allMatch(rack::feeds), nodes -> timeline.weaken(0, Topic.HARDWARE,
				Phrases.nodes(nodes) + Phrases.verb(nodes, "loses", "lose") + " one power supply", nodes.getFirst().design()));
		for (EffectiveNode node : cluster.nodes()) {
			rack.disks().degraded(node).stream().filter(d -> rack.isRunning(node))
					.forEach(d -> timeline.weaken(0, Topic.STORAGE, "RAID " + d + " of " + node.name().value() + " runs degraded", node.design()));
		}
		cluster.iscsi().all().forEach(target -> paths(rack, target));
		Map<String, List<EffectiveBond>> standby = new LinkedHashMap<>();
		cluster.networks().all().forEach(n -> links(rack, n, standby));
		standby.forEach((nodes, bonds) -> timeline.weaken(0, Topic.NETWORK, Phrases.listed(bonds.stream().map(b -> b.name().value())) + " of " + nodes
				+ Phrases.verb(bonds.stream().distinct().toList(), "loses", "lose") + " a standby link", bonds.getFirst().block()));
		wiring.switches().stream().filter(s -> !rack.isUp(s)).forEach(s -> Hazards.earlyBonds(cluster, s).forEach(bond -> timeline.unknown("When " + s.getName() + " comes back, "
				+ bond.name().value() + " returns to it while it is still booting (updelay is shorter than boot-time), and may lose its network.")));
	}

	private void paths(Rack rack, EffectiveTarget target) {
		Predicate<EffectiveNode> hit = n -> rack.isPowered(n) && !rack.has(Part.Kind.NODE, n.design()) && rack.paths(n, target) < healthy.paths(n, target);
		Span pause = new Span(target.pathSeconds() * 1000, "the ping of " + target.name() + " twice, and multipath's 5 s", Optional.of(target.design()));
		tell(hit.and(n -> rack.paths(n, target) > 0), nodes -> timeline.weaken(pause.millis(), Topic.STORAGE, Phrases.nodes(nodes)
				+ Phrases.verb(nodes, "goes", "go") + " on without a path to " + target.name() + ", after a pause in I/O", target.design(), pause));
		tell(hit.and(n -> rack.paths(n, target) == 0), nodes -> timeline.weaken(0, Topic.STORAGE, Phrases.nodes(nodes) + Phrases.verb(nodes, "has", "have")
				+ " no path to " + target.name() + ": I/O waits, and fails after up to " + target.outageSeconds() + " s", target.design()));
	}

	/** Adds the bonds that only lose a standby link to {@code standby}, by the names of their nodes. */
	private void links(Rack rack, EffectiveNetwork network, Map<String, List<EffectiveBond>> standby) {
		String name = network.name().value();
		tell(n -> rack.isRunning(n) && healthy.isAttached(n, network) && !rack.isAttached(n, network), nodes -> timeline.weaken(0, Topic.NETWORK,
				Phrases.nodes(nodes) + Phrases.verb(nodes, "has", "have") + " no link to " + name + otherRing(rack, nodes, network), network.design()));
		wiring.bond(network).ifPresent(bond -> {
			Predicate<EffectiveNode> hit = n -> rack.isRunning(n) && rack.isAttached(n, network) && !wiring.links(n, network).stream().allMatch(rack::hasCarrier);
			Predicate<EffectiveNode> moves = n -> !rack.activeLinks(n, network).containsAll(healthy.activeLinks(n, network));
			Span monitor = new Span(wiring.bondFailover(network).orElse(0), "link monitor of " + bond.name().value(), Optional.of(bond.block()));
			tell(hit.and(moves), nodes -> timeline.weaken(monitor.millis(), Topic.NETWORK, bond.name().value() + " of " + Phrases.nodes(nodes) + " switches to "
					+ Phrases.listed(nodes.stream().flatMap(n -> rack.activeLinks(n, network).stream()).map(Nic::getName)), bond.block(), monitor));
			tell(hit.and(moves.negate()), nodes -> standby.computeIfAbsent(Phrases.nodes(nodes), k -> new ArrayList<>()).add(bond));
			if (Hazards.isSlow(cluster, network) && cluster.nodes().stream().anyMatch(hit.and(moves))) {
				timeline.unknown(bond.name().value() + " takes longer to fail over than the token timeout, so a node may be fenced in the meantime.");
			}
		});
	}

	private String otherRing(Rack rack, List<EffectiveNode> nodes, EffectiveNetwork network) {
		return wiring.rings().stream().filter(r -> r != network && wiring.rings().contains(network) && nodes.stream().allMatch(n -> rack.isAttached(n, r))).findFirst()
				.map(r -> "; corosync continues over the " + r.title()).orElse("");
	}

	/** Returns the members that can no longer be fenced. */
	List<EffectiveNode> afterwards(Rack rack, List<List<EffectiveNode>> partitions) {
		Map<String, List<EffectiveNode>> lost = new LinkedHashMap<>();
		List<EffectiveNode> unfenceable = new ArrayList<>();
		for (List<EffectiveNode> partition : partitions) {
			for (EffectiveNode node : partition.size() > 1 ? partition : List.<EffectiveNode>of()) {
				List<EffectiveNode> others = partition.stream().filter(n -> n != node).toList();
				List<EffectiveFenceMethod> methods = Attempt.methods(cluster, node);
				List<EffectiveFenceMethod> broken = methods.stream().filter(m -> !Attempt.works(cluster, rack, others, m)).toList();
				List<EffectiveFenceMethod> newly = broken.stream().filter(m -> Attempt.works(cluster, healthy, others, m)).toList();
				if (!newly.isEmpty() && broken.size() == methods.size()) {
					unfenceable.add(node);
				} else {
					newly.forEach(m -> lost.computeIfAbsent(m.name().value(), k -> new ArrayList<>()).add(node));
				}
			}
		}
		lost.forEach((method, nodes) -> timeline.weaken(0, Topic.FENCING, Phrases.nodes(nodes) + " can no longer be fenced by " + method, nodes.getFirst().design()));
		tell(unfenceable::contains, nodes -> timeline.weaken(0, Topic.FENCING, Phrases.nodes(nodes) + " can no longer be fenced at all", nodes.getFirst().design()));
		Votes.of(cluster).device().ifPresent(device -> tell(n -> rack.isRunning(n) && !rack.reachesQuorumDevice(n),
				nodes -> timeline.weaken(0, Topic.QUORUM, Phrases.nodes(nodes) + Phrases.verb(nodes, "loses", "lose") + " the quorum device", device.design())));
		return unfenceable;
	}

	private void tell(Predicate<EffectiveNode> which, Consumer<List<EffectiveNode>> teller) {
		Optional.of(cluster.nodes().stream().filter(which).toList()).filter(nodes -> !nodes.isEmpty()).ifPresent(teller);
	}
}

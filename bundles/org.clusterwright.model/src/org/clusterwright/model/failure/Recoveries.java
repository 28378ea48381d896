package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;

/**
 * Remembers how bad each state of the cluster is for the services. Most pairs of failures end in a state that an
 * earlier pair has, and working through all services again is the slowest step.
 */
final class Recoveries {
	private static final int REMEMBERED = 8_192;

	/** As many fates as a verdict needs: one of each kind, and all that run twice. Their times mean nothing. */
	record Digest(List<Fate> fates, boolean doubted) {
	}

	/** Everything but the time that {@link Recovery} reads. Groups of nodes are sets of their indexes. */
	private record State(BitSet flags, List<BitSet> groups, List<Part> disks, boolean lost,
			List<EffectiveNode> remotes) {
	}

	private final EffectiveCluster cluster;
	private final Map<EffectiveNode, Integer> indexes = new IdentityHashMap<>();
	private final LinkedHashMap<State, Digest> known = new LinkedHashMap<>();

	Recoveries(EffectiveCluster cluster) {
		this.cluster = cluster;
		cluster.nodes().forEach(node -> indexes.put(node, indexes.size()));
	}

	Digest digest(Membership membership, Mirrors mirrors, Workloads workloads) {
		Digest digest = known.computeIfAbsent(state(membership, mirrors), _ -> {
			Recovery.Result result = new Recovery(cluster, membership, mirrors, workloads).afterFailure();
			Set<Fate.Kind> seen = EnumSet.noneOf(Fate.Kind.class);
			return new Digest(result.fates().stream().filter(f -> seen.add(f.kind()) || f.kind() == Fate.Kind.TWICE)
					.toList(), result.transition().filter(transition -> !transition.doubts().isEmpty()).isPresent());
		});
		if (known.size() > REMEMBERED) {
			known.pollFirstEntry();
		}
		return digest;
	}

	private State state(Membership membership, Mirrors mirrors) {
		Rack rack = membership.rack();
		List<EffectiveNetwork> networks = cluster.networks().all();
		BitSet flags = new BitSet();
		int next = 0;
		for (EffectiveNode node : cluster.nodes()) {
			flags.set(next++, rack.isRunning(node));
			flags.set(next++, membership.isWrittenOff(node));
			for (EffectiveNetwork network : networks) {
				flags.set(next++, rack.isRunning(node) && rack.isAttached(node, network));
			}
		}
		for (EffectiveTarget target : cluster.iscsi().all()) {
			for (EffectiveNode node : cluster.nodes()) {
				flags.set(next++, rack.paths(node, target) == 0);
			}
		}
		for (EffectiveNode remote : membership.lostRemotes()) {
			flags.set(next++, membership.isWrittenOff(remote));
		}
		List<BitSet> groups = new ArrayList<>();
		add(membership.partitions(), groups);
		add(membership.acting(), groups);
		mirrors.sides().forEach(sides -> add(sides, groups));
		return new State(flags, groups, rack.disks().failed(), membership.lostAt().isPresent(),
				membership.lostRemotes());
	}

	/** An empty set ends each list. */
	private void add(List<List<EffectiveNode>> lists, List<BitSet> groups) {
		for (List<EffectiveNode> nodes : lists) {
			groups.add(new BitSet());
			nodes.forEach(node -> groups.getLast().set(indexes.get(node)));
		}
		groups.add(new BitSet());
	}
}

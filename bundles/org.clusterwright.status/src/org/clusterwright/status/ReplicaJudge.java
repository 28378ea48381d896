package org.clusterwright.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.PlannedCluster.Replica;
import org.clusterwright.status.ReplicaState.Peer;

/** Judges DRBD from both ends: what one node says of itself can be true and still hide the trouble. */
final class ReplicaJudge {
	private static final List<String> WAITING = List.of("WFConnection", "Connecting", "WFReportParams", "Unconnected", "Timeout", "NetworkFailure", "BrokenPipe");
	private static final String STAND_ALONE = "StandAlone";

	private final ClusterStatus status;
	private final Judgements found;

	ReplicaJudge(ClusterStatus status, Judgements found) {
		this.status = status;
		this.found = found;
	}

	void judge() {
		for (NodeState node : status.nodes()) {
			boolean planned = status.design().replicas().stream().anyMatch(r -> r.nodes().contains(node.name()));
			if (planned && !status.isPractice() && node.facts().knows(Probe.KERNEL) && node.facts().knows(Probe.DRBD) && node.facts().replicas().isEmpty() && status.health(node) == ClusterStatus.Health.MEMBER && node.answers()) {
				found.add(Concern.DRBD_DOWN, Thing.NODE, node.name(), Optional.of(node.name()));
			}
		}
		status.design().replicas().forEach(this::judge);
	}

	/** What a node says of a resource. In /proc/drbd each volume stands alone, so the worst one counts. */
	static Optional<ReplicaState> state(NodeState node, Replica replica) {
		return node.facts().replicas().stream().filter(r -> isOf(r, replica)).max(ReplicaState.BY_TROUBLE);
	}

	static boolean isOf(ReplicaState state, Replica replica) {
		return state.resource().map(replica.name()::equals)
				.orElseGet(() -> state.minor().isPresent() && replica.minors().contains(state.minor().getAsLong()));
	}

	private void judge(Replica replica) {
		Map<String, ReplicaState> ends = new LinkedHashMap<>();
		for (String name : replica.nodes()) {
			NodeState node = status.node(name).filter(NodeState::answers).orElse(null);
			if (node == null || node.facts().replicas().isEmpty()) {
				continue;
			}
			Optional<ReplicaState> state = state(node, replica).filter(s -> !s.peers().isEmpty() || !s.disk().equals("Unconfigured"));
			state.ifPresentOrElse(s -> ends.put(name, s), () -> add(Concern.REPLICA_MISSING, replica, name));
		}
		ends.forEach((node, state) -> {
			if (!state.quorate()) {
				add(Concern.DRBD_NO_QUORUM, replica, node);
			} else if (state.blocked()) {
				add(Concern.BLOCKED, replica, node);
			}
			if (List.of("Diskless", "Failed", "Detaching").contains(state.disk()) && !state.client()) {
				add(Concern.DISK_LOST, replica, node);
			} else if (state.disk().equals("Outdated") || isOutdatedByPeer(replica, node, ends)) {
				add(Concern.OUTDATED, replica, node);
			}
		});
		connection(replica, ends);
	}

	/** A node that is cut off cannot be told that it is outdated, and goes on calling itself UpToDate. */
	private boolean isOutdatedByPeer(Replica replica, String node, Map<String, ReplicaState> ends) {
		return ends.entrySet().stream().anyMatch(end -> end.getValue().peers().stream()
				.anyMatch(peer -> peer.disk().equals("Outdated") && name(status, replica, end.getKey(), peer).equals(node)));
	}

	/** The design's name for a node's peer. DRBD 8 has only one, and no name for it. */
	static String name(ClusterStatus status, Replica replica, String node, Peer peer) {
		List<String> others = replica.nodes().stream().filter(n -> !n.equals(node)).toList();
		return others.size() == 1 ? others.getFirst() : status.design().called(peer.name().orElse("its peer"));
	}

	private void add(Concern concern, Replica replica, String node, String... words) {
		List<String> all = new ArrayList<>(List.of(words));
		all.addAll(List.of("replica", replica.name()));
		found.add(concern, Thing.REPLICA, replica.name(), Optional.of(node), all.toArray(String[]::new));
	}

	private void everywhere(Concern concern, Replica replica, List<String> nodes) {
		found.add(concern, Thing.REPLICA, replica.name(), Optional.empty(), "replica", replica.name(), "nodes", Judgements.listed(nodes));
	}

	private void connection(Replica replica, Map<String, ReplicaState> ends) {
		List<String> alone = ends.entrySet().stream().filter(e -> has(e.getValue(), List.of(STAND_ALONE))).map(Map.Entry::getKey).toList();
		List<String> waiting = ends.entrySet().stream().filter(e -> has(e.getValue(), WAITING)).map(Map.Entry::getKey).toList();
		List<String> replicating = waiting.stream().filter(node -> isReplicating(ends.get(node))).toList();
		boolean empty = !ends.isEmpty() && ends.values().stream().allMatch(e -> e.disk().equals("Inconsistent"));
		if (!alone.isEmpty() && empty) {
			everywhere(Concern.NOT_CONNECTED, replica, alone);
		} else if (alone.size() > 1) {
			everywhere(Concern.SPLIT_BRAIN, replica, alone);
		} else if (alone.size() == 1) {
			add(Concern.STANDALONE, replica, alone.get(0));
		} else if (!replicating.isEmpty() && waiting.stream()
				.noneMatch(node -> !replicating.contains(node) && ends.get(node).role().equals("Primary"))) {
			everywhere(Concern.FEWER_COPIES, replica, replicating);
		} else if (waiting.size() > 1) {
			everywhere(Concern.NO_CONNECTION, replica, waiting);
		} else if (waiting.size() == 1) {
			add(Concern.ALONE, replica, waiting.get(0));
		} else if (empty && ends.values().stream().noneMatch(e -> e.peers().stream().anyMatch(p -> p.isSyncing() || p.disk().equals("UpToDate")))) {
			everywhere(Concern.NO_DATA, replica, List.copyOf(ends.keySet()));
		}
		// Both ends know of a synchronisation; one of them tells it.
		ends.entrySet().stream().filter(e -> e.getValue().peers().stream().anyMatch(Peer::isSyncing)).findFirst().ifPresent(e -> {
			Peer peer = e.getValue().peers().stream().filter(Peer::isSyncing).findFirst().orElseThrow();
			String source = peer.connection().endsWith("Source") || e.getValue().disk().equals("UpToDate") ? e.getKey() : replica.nodes().stream().filter(n -> !n.equals(e.getKey())).findFirst().orElse(e.getKey());
			add(Concern.SYNCING, replica, source, "done", done(peer) + (peer.left().isEmpty() ? "" : ", " + peer.left() + " left"));
		});
	}

	/** As people read it: 21.9 %. */
	static String done(Peer peer) {
		return peer.done().isPresent() ? String.format(Locale.ROOT, "%.1f %%", peer.done().getAsDouble()) : "just started";
	}

	/** A diskless tiebreaker is no second copy. */
	private static boolean isReplicating(ReplicaState state) {
		return state.disk().equals("UpToDate") && state.peers().stream()
				.anyMatch(peer -> peer.disk().equals("UpToDate") && !WAITING.contains(peer.connection()));
	}

	private static boolean has(ReplicaState state, List<String> connections) {
		return state.peers().stream().anyMatch(p -> connections.contains(p.connection()));
	}
}

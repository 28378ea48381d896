package org.clusterwright.status;

import java.util.List;
import java.util.Map;
import org.clusterwright.status.PlannedCluster.Replica;
import org.clusterwright.status.ReplicaState.Peer;
import org.clusterwright.status.readers.DrbdState;

/**
 * Decides whether DRBD would still have the data after a node's death. It goes by what a Primary knows: a Secondary
 * that is cut off calls itself UpToDate, however much it has missed.
 */
final class FailoverReplication {
	private static final String CURRENT = "UpToDate";

	private final ClusterStatus status;
	private final FailoverReasons reasons;

	FailoverReplication(ClusterStatus status, FailoverReasons reasons) {
		this.status = status;
		this.reasons = reasons;
	}

	void judge() {
		List<Replica> planned = status.design().replicas();
		planned.forEach(this::judge);
		// An imported design may have DRBD only in its CIB.
		status.nodes().stream().filter(NodeState::answers).flatMap(node -> node.facts().replicas().stream())
				.filter(state -> planned.stream().noneMatch(replica -> ReplicaJudge.isOf(state, replica)))
				.map(this::unplanned).distinct().forEach(this::judge);
	}

	private Replica unplanned(ReplicaState state) {
		return new Replica(state.resource().orElse("drbd" + state.minor().orElse(0)),
				state.minor().stream().boxed().toList(), status.nodes().stream().map(NodeState::name).toList(), "off",
				List.of());
	}

	private void judge(Replica replica) {
		// In /proc/drbd each volume stands alone, and all of them are needed.
		List<Map.Entry<String, ReplicaState>> ends = status.nodes().stream().filter(NodeState::answers)
				.flatMap(node -> node.facts().replicas().stream().filter(state -> ReplicaJudge.isOf(state, replica))
						.map(state -> Map.entry(node.name(), state)))
				.toList();
		if (ends.isEmpty() && status.isPractice()) {
			reasons.note("DRBD is not checked: a practice cluster only simulates it.");
		} else if (status.nodes().stream().allMatch(node -> node.facts().replicas().isEmpty())
				|| mayHidePrimary(replica, ends)) {
			reasons.always(FailoverObstacle.DRBD_UNKNOWN, "replica", replica.name());
		}
		ends.stream().filter(end -> end.getValue().role().equals("Primary")).forEach(end -> {
			copies(replica, end.getKey(), end.getValue());
			quorum(replica, end.getKey(), end.getValue());
		});
	}

	/** Only Secondaries have told of it, and a member that should have it has not. */
	private boolean mayHidePrimary(Replica replica, List<Map.Entry<String, ReplicaState>> ends) {
		return !ends.isEmpty() && ends.stream().allMatch(end -> end.getValue().role().equals("Secondary"))
				&& replica.nodes().stream().filter(status.sight()::containsKey)
						.anyMatch(node -> ends.stream().noneMatch(end -> end.getKey().equals(node)));
	}

	private void copies(Replica replica, String primary, ReplicaState state) {
		List<Peer> current = state.peers().stream().filter(peer -> DrbdState.isCurrent(peer.connection(), peer.disk()))
				.toList();
		if (current.isEmpty()) {
			List<String> peers = state.peers().stream()
					.map(peer -> ReplicaJudge.name(status, replica, primary, peer) + " is " + word(peer)).toList();
			add(replica, primary, peers.isEmpty() ? "it has no peer" : FailoverReasons.some(peers), state);
		} else if (current.size() == 1 && !state.disk().equals(CURRENT)) {
			add(replica, ReplicaJudge.name(status, replica, primary, current.getFirst()),
					primary + " is " + state.disk(), state);
		}
	}

	private static String word(Peer peer) {
		return peer.isSyncing() ? "still resyncing" : peer.disk().equals("DUnknown") ? "not connected" : peer.disk();
	}

	private void add(Replica replica, String dead, String why, ReplicaState state) {
		boolean syncing = state.peers().stream().anyMatch(Peer::isSyncing);
		reasons.ifDead(dead, FailoverObstacle.NO_CURRENT_COPY, "replica", replica.name(), "state", why, "advice",
				syncing ? "Wait for the resync." : "Repair the replication link or the disk, and wait for the resync.");
	}

	/** DRBD leaves outdated and diskless nodes out of its count, and a design may ask for another number. */
	private void quorum(Replica replica, String primary, ReplicaState state) {
		int all = replica.nodes().size();
		List<Peer> connected = state.peers().stream().filter(peer -> !peer.role().equals("Unknown")).toList();
		int needed = replica.quorum().matches("[0-9]{1,2}") ? Integer.parseInt(replica.quorum())
				: replica.quorum().equals("all") ? all : all / 2 + 1;
		if (replica.quorum().equals("off") || connected.size() >= needed) {
			return;
		}
		boolean isPlain = state.peers().stream().allMatch(peer -> List.of(CURRENT, "DUnknown").contains(peer.disk()));
		FailoverObstacle obstacle = isPlain ? FailoverObstacle.DRBD_QUORUM_AT_RISK
				: FailoverObstacle.DRBD_QUORUM_UNKNOWN;
		String[] words = {"replica", replica.name(), "left", String.valueOf(connected.size()), "all",
				String.valueOf(all)};
		reasons.ifDead(primary, obstacle, words);
		connected.forEach(peer -> reasons.ifDead(ReplicaJudge.name(status, replica, primary, peer), obstacle, words));
	}
}

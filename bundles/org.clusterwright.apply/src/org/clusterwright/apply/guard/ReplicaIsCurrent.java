package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.core.readers.Replica;

/** The copy of a database that is about to take over is not stale. The old primary would take its data. */
public record ReplicaIsCurrent(String id, String uname) implements Precondition {
	/** One for each copy that takes over between two states. */
	public static List<ReplicaIsCurrent> between(ClusterMonitor before, ClusterMonitor after) {
		return Replica.ids(before.report()).stream()
				.flatMap(id -> Replica.successors(id, before.report(), after.report()).stream()
						.map(uname -> new ReplicaIsCurrent(id, uname))).toList();
	}

	@Override
	public RefusalCode code() {
		return RefusalCode.STALE_COPY;
	}

	@Override
	public String text() {
		return "the replica of " + id + " on " + uname + " is not stale";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		if (state.quorateMonitor().isEmpty()) {
			return Optional.of(NodesAreOnline.NO_ANSWER);
		}
		return Optional.of(state.replica(id, uname)).filter(Replica::isStale)
				.map(replica -> "Pacemaker would promote " + id + " on " + uname + " and lose writes, because "
						+ replica.reason() + ". Repair that replica, or put its node in standby first.");
	}

	@Override
	public List<String> doubts(ClusterState state) {
		return state.quorateMonitor().flatMap(monitor -> state.replica(id, uname).doubt(id, uname)).stream().toList();
	}
}

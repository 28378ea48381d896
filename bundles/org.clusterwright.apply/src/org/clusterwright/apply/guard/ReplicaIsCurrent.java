package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.status.readers.DatabaseReplica;

/**
 * The copy of a database that is about to take over is not stale. The old primary would take its data.
 *
 * @param mayBeUnchecked whether a copy of which we cannot tell passes with a warning
 */
public record ReplicaIsCurrent(String id, String uname, boolean mayBeUnchecked) implements Precondition {
	/** A sentence after a blank, for a copy that we cannot check. */
	public static final String CHECK_YOURSELF = " If you have checked it yourself, use "
			+ AdvisedOption.SKIP.with(Skip.REPLICAS.word()) + ".";

	/** One for each copy that takes over between two states. */
	public static List<ReplicaIsCurrent> between(ClusterMonitor before, ClusterMonitor after, boolean mayBeUnchecked) {
		return DatabaseReplica.ids(before.report()).stream()
				.flatMap(id -> DatabaseReplica.successors(id, before.report(), after.report()).stream()
						.map(uname -> new ReplicaIsCurrent(id, uname, mayBeUnchecked))).toList();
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
		DatabaseReplica replica = state.replica(id, uname);
		if (replica.isStale()) {
			return Optional.of("Pacemaker would promote " + id + " on " + uname + " and lose writes, because "
					+ replica.reason() + ". Repair that replica, or put its node in standby first.");
		}
		return unchecked(state);
	}
	/** Why it must not be promoted, although it is not known to be stale. Needs a node with quorum. */
	public Optional<String> unchecked(ClusterState state) {
		DatabaseReplica replica = state.replica(id, uname);
		if (replica.state() != DatabaseReplica.State.NOT_CHECKED || mayBeUnchecked || state.skips(Skip.REPLICAS)) {
			return Optional.empty();
		}
		return Optional.of("Pacemaker would promote " + id + " on " + uname + ", which loses writes unless that "
				+ "replica is current. That cannot be checked, because " + replica.reason() + "." + CHECK_YOURSELF);
	}

	@Override
	public List<String> doubts(ClusterState state) {
		return state.quorateMonitor().flatMap(_ -> state.replica(id, uname).doubt(id, uname)).stream().toList();
	}
}

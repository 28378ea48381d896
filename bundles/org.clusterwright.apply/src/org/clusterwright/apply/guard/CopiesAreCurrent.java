package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.status.readers.DatabaseReplica;

/** Every DRBD copy and every database replica is known to be current. For work that nobody is forced to do. */
public record CopiesAreCurrent(Draft draft) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.STALE_COPY;
	}

	@Override
	public String text() {
		return "all copies of the data are current";
	}

	/** A former primary needs a while to follow its successor. */
	@Override
	public int looks() {
		return 30;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		if (state.quorateMonitor().isEmpty()) {
			return Optional.of(NodesAreOnline.NO_ANSWER + NodesAreOnline.SEE_STATUS);
		}
		List<String> faults = new DrbdCopies(draft, state).faults();
		if (!faults.isEmpty()) {
			return Optional.of(String.join(" ", faults) + NodesAreOnline.SEE_STATUS);
		}
		ClusterMonitor monitor = state.quorateMonitor().get();
		for (String id : DatabaseReplica.ids(monitor.report())) {
			for (String uname : monitor.running().getOrDefault(id, List.of())) {
				DatabaseReplica replica = state.replica(id, uname);
				if (replica.isStale() || replica.state() == DatabaseReplica.State.NOT_CHECKED
						&& !state.skips(Skip.REPLICAS)) {
					return Optional.of("The replica of " + id + " on " + uname + " is not known to be current: "
							+ replica.reason() + "."
							+ (replica.isStale() ? NodesAreOnline.SEE_STATUS : ReplicaIsCurrent.CHECK_YOURSELF));
				}
			}
		}
		return Optional.empty();
	}
}

package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;

/**
 * Each database on a node has current replicas elsewhere, which have every write that the node has confirmed. A replica
 * that is current now is not enough for that: an asynchronous primary confirms a write before it sends it.
 */
public record ReplicasOutliveCrash(String uname) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.STALE_COPY;
	}

	@Override
	public String text() {
		return "the database replicas are current, and " + uname + " is no asynchronous primary";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		if (state.quorateMonitor().isEmpty()) {
			return Optional.of(NodesAreOnline.NO_ANSWER);
		}
		ClusterMonitor monitor = state.quorateMonitor().get();
		return DatabaseReplica.ids(monitor.report()).stream().filter(monitor.activeOn(List.of(uname))::contains)
				.flatMap(id -> fault(state, monitor, id).stream()).findFirst();
	}

	private Optional<String> fault(ClusterState state, ClusterMonitor monitor, String id) {
		List<String> others = monitor.running().getOrDefault(id, List.of()).stream()
				.filter(other -> !other.equals(uname)).toList();
		if (others.isEmpty()) {
			return Optional.of(uname + " has the only running copy of " + id + ". Start a replica first.");
		}
		for (String other : others) {
			DatabaseReplica replica = state.replica(id, other);
			if (replica.state() != DatabaseReplica.State.CURRENT) {
				return Optional.of("The replica of " + id + " on " + other + " is not known to be current: "
						+ replica.reason() + ". Repair it, or check it yourself and follow the test plan by hand.");
			}
		}
		if (!monitor.promoted(id).contains(uname) || isSynchronous(monitor.report(), id, others)) {
			return Optional.empty();
		}
		return Optional.of(uname + " is the primary of " + id + ", which is not known to replicate synchronously, so a "
				+ "crash could lose confirmed writes. Move the primary to another node first.");
	}

	/** Galera certifies a write on all members. The agent pgsql promotes the standby that it has marked as SYNC. */
	private static boolean isSynchronous(CrmMon report, String id, List<String> others) {
		return report.instances().stream().anyMatch(one -> one.id().equals(id) && one.agent().endsWith(":galera"))
				|| others.stream().map(other -> report.node(other).map(CrmMon.Node::attributes).orElse(Map.of()))
						.anyMatch(attributes -> "STREAMING|SYNC".equals(attributes.get(id + "-data-status")));
	}
}

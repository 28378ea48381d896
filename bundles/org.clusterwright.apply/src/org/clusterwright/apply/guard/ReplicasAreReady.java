package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.command;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;

/** The promotable resources on a node that is back have caught up. */
public record ReplicasAreReady(String uname) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.NOT_IN_SYNC;
	}

	@Override
	public String text() {
		return "the replicas on " + uname + " have caught up";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		if (state.quorateMonitor().isEmpty()) {
			return Optional.of(NodesAreOnline.NO_ANSWER);
		}
		ClusterMonitor monitor = state.quorateMonitor().get();
		for (CrmMon.FailCount count : monitor.report().failCounts()) {
			String id = count.resource();
			if (count.node().equals(uname) && count.isAtThreshold() && !monitor.promoted(id).isEmpty()) {
				return Optional.of(id + " has failed on " + uname + ", so it has no replica there. To find out why, "
						+ "see " + command("logs", "--events") + ". Remove the cause, and use " + operate("cleanup", id)
						+ ".");
			}
		}
		return Optional.empty();
	}
	@Override
	public Optional<String> awaited(ClusterState state) {
		for (String id : replicas(state).toList()) {
			DatabaseReplica replica = state.replica(id, uname);
			if (replica.isStale()) {
				return Optional.of("The replica of " + id + " on " + uname + " is stale: " + replica.reason() + ".");
			}
		}
		ClusterMonitor monitor = state.quorateMonitor().orElseThrow();
		CibElement cib = state.cib().orElseThrow();
		// DRBD is asked itself.
		Set<String> drbd = DrbdCopies.agents(cib).keySet();
		for (String id : monitor.activeOn(List.of(uname))) {
			if (!drbd.contains(id) && lags(id, monitor, cib)) {
				return Optional.of("The replica of " + id + " on " + uname + " cannot be promoted yet.");
			}
		}
		return Optional.empty();
	}
	@Override
	public List<String> doubts(ClusterState state) {
		return replicas(state).flatMap(id -> state.replica(id, uname).doubt(id, uname).stream()).toList();
	}

	private Stream<String> replicas(ClusterState state) {
		ClusterMonitor monitor = state.quorateMonitor().orElseThrow();
		return DatabaseReplica.ids(monitor.report()).stream().filter(monitor.activeOn(List.of(uname))::contains);
	}

	/** Of several replicas, an agent may give only one a score. Some agents give none, not even to the primary. */
	private boolean lags(String id, ClusterMonitor monitor, CibElement cib) {
		List<String> primaries = monitor.promoted(id);
		List<String> scored = monitor.running().getOrDefault(id, List.of()).stream()
				.filter(node -> hasScore(id, node, cib)).toList();
		return !primaries.contains(uname) && !scored.isEmpty() && primaries.containsAll(scored);
	}

	private static boolean hasScore(String id, String node, CibElement cib) {
		return Stream.concat(cib.all("node_state"), cib.all("node")).filter(owner -> owner.get("uname").equals(node))
				.flatMap(owner -> owner.all("nvpair"))
				.filter(pair -> CrmMon.withoutNumber(pair.get("name")).equals("master-" + id)).findFirst()
				.filter(pair -> !pair.get("value").startsWith("-")).isPresent();
	}
}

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
		return state.quorateMonitor().map(monitor -> monitor.report().failCounts().stream()
				.filter(count -> count.node().equals(uname) && count.isAtThreshold()).map(CrmMon.FailCount::resource)
				.filter(id -> !monitor.promoted(id).isEmpty()).findFirst()
				.map(id -> id + " has failed on " + uname + ", so it has no replica there. "
						+ "To find out why, see " + command("logs", "--events")
						+ ". Remove the cause, and use " + operate("cleanup", id) + "."))
						.orElse(Optional.of(NodesAreOnline.NO_ANSWER));
	}

	@Override
	public Optional<String> awaited(ClusterState state) {
		ClusterMonitor monitor = state.quorateMonitor().orElseThrow();
		CibElement cib = state.cib().orElseThrow();
		// DRBD is asked itself.
		Set<String> drbd = DrbdCopies.agents(cib).keySet();
		return replicas(state).filter(id -> state.replica(id, uname).isStale()).findFirst()
				.map(id -> "The replica of " + id + " on " + uname + " is stale: "
						+ state.replica(id, uname).reason() + ".")
				.or(() -> monitor.activeOn(List.of(uname)).stream()
						.filter(id -> !drbd.contains(id) && lags(id, monitor, cib))
						.findFirst().map(id -> "The replica of " + id + " on " + uname + " cannot be promoted yet."));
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

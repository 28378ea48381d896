package org.clusterwright.status;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;

/** The copies of the databases that replicate by themselves, as their nodes have answered. */
record DatabaseReplicas(ClusterStatus status, CrmMon report) {
	private DatabaseReplica of(String id, String uname) {
		return DatabaseReplica.of(report, id, uname, status.nodes().stream().filter(NodeState::answers)
				.flatMap(node -> node.facts().failover().replicas.stream()).collect(Collectors.joining("\n")));
	}

	/** Why a resource's copy is stale, by the cluster's names of the nodes that could run it. */
	Map<String, String> stale(MonitorReport.Resource resource) {
		Map<String, String> stale = new LinkedHashMap<>();
		for (String id : DatabaseReplica.ids(report).stream().filter(resource.members::containsKey).toList()) {
			for (CrmMon.Node node : report.nodes()) {
				Optional.of(of(id, node.name())).filter(copy -> copy.isStale() && node.isOnline()
						&& !node.isInStandby())
						.ifPresent(copy -> stale.put(node.name(), copy.reason()));
			}
		}
		return stale;
	}

	/** Judges the copies that would be promoted if a node died. */
	void judgeTakeover(String dead, SimulatedDeath death, FailoverReasons reasons) {
		for (String id : DatabaseReplica.ids(death.before().source())) {
			for (String uname : DatabaseReplica.successors(id, death.before().source(), death.after().source())) {
				DatabaseReplica copy = of(id, uname);
				String node = status.design().called(uname);
				copy.doubt(id, node).ifPresent(reasons::note);
				if (copy.isStale()) {
					reasons.ifDead(dead, FailoverObstacle.STALE_PROMOTED, "node", node, "resource",
							report.instances().stream().filter(one -> one.id().equals(id)).map(CrmMon.Instance::top)
									.findFirst().orElse(id));
				}
			}
		}
	}

	static String lockAdvice(MonitorReport.Resource resource, CrmMon report, String uname) {
		return resource.members.keySet().stream().map(id -> DatabaseReplica.lockAdvice(report, id, uname)).distinct()
				.collect(Collectors.joining());
	}
}

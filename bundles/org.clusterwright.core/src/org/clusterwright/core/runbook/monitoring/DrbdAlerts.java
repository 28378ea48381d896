package org.clusterwright.core.runbook.monitoring;

import static org.clusterwright.core.runbook.monitoring.Quoting.anyOf;
import static org.clusterwright.core.runbook.monitoring.Quoting.string;
import static org.clusterwright.core.runbook.monitoring.Quoting.template;
import static org.clusterwright.core.runbook.monitoring.Series.count;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.pacemaker.LostRedundancy;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** The alerts about the copies of replicated data. */
record DrbdAlerts(EffectiveCluster cluster, HealthyState healthy, Series series, Coverage out) {
	static final String AGENT = "ocf:linbit:drbd";
	/** The last number of the agent's adjust_master_score, unless that is set. */
	private static final String BEST_SCORE = "10000";
	private static final int MINUTES = 5;

	void add() {
		Map<String, CibResource> primitives = new HashMap<>();
		CibTree.graph(cluster).resources().stream().filter(resource -> resource.agent().equals(AGENT))
				.forEach(resource -> primitives.putIfAbsent(resource.parameter("drbd_resource").orElse(""), resource));
		List<ReplicatedResource> resources = cluster.replication().resources().stream()
				.filter(resource -> !resource.volumes().isEmpty()).toList();
		boolean hasMetrics = cluster.replication().dialect() == DrbdDialect.V9;
		if (hasMetrics && !resources.isEmpty()) {
			new NodeAlerts(cluster, series, out).collector("drbd",
					names(resources.stream().flatMap(resource -> resource.hosts().stream())));
		}
		for (ReplicatedResource resource : resources) {
			CibResource primitive = primitives.remove(resource.name().value());
			if (primitive != null && !healthy.shouldRun(primitive)) {
				continue;
			} else if (hasMetrics) {
				byMetrics(resource);
			} else {
				byScore(resource.name().value(), primitive, names(resource.hosts().stream()));
			}
		}
		// The design starts these, but does not describe them.
		primitives.entrySet().stream().sorted(Map.Entry.comparingByKey())
				.filter(entry -> healthy.shouldRun(entry.getValue()))
				.forEach(entry -> byScore(entry.getKey(), entry.getValue(), healthy.nodes(entry.getValue())));
	}

	private static List<String> names(Stream<ReplicaHost> hosts) {
		return hosts.map(host -> host.node().uname().value()).distinct().toList();
	}

	private void byMetrics(ReplicatedResource resource) {
		String name = resource.name().value();
		String matcher = "resource=" + string(name);
		copies(name, "count by (instance) (" + series.of("ha_cluster_drbd_resources", matcher,
				"disk_state=\"uptodate\"") + ") >= " + resource.volumes().size(),
				names(resource.hosts().stream().filter(host -> !host.isDiskless())));
		// Both sides of a split brain call their own disk up to date.
		out.warning("ClusterDrbdDisconnected", MINUTES, "count by (instance) (" + series.of(
				"ha_cluster_drbd_connections", matcher, "peer_disk_state!~\"uptodate|diskless\"") + ") unless on () "
				+ series.of(Series.STANDBY, "node=~" + anyOf(names(resource.hosts().stream()))),
				Map.of("resource", name), template(name) + " on {{ $labels.instance }} has a peer that is disconnected"
				+ " or out of date", LostRedundancy.COPY);
		if (cluster.replication().hasQuorum(resource)) {
			out.critical("ClusterDrbdQuorumLost", 1, "min by (instance) (" + series.of("ha_cluster_drbd_quorum",
					matcher) + ") == 0", Map.of("resource", name),
					template(name) + " has no DRBD quorum on {{ $labels.instance }}", Headings.FROZEN);
		}
	}

	/**
	 * The exporter runs "drbdsetup status --json", which DRBD 8.4 lacks. But the resource agent gives its best
	 * promotion score only to an up-to-date disk that is primary or knows the state of its peer's.
	 */
	private void byScore(String name, CibResource primitive, List<String> nodes) {
		if (primitive == null || !primitive.isPromotable() || nodes.isEmpty()) {
			out.gaps().add("The copies of " + name + " are not watched: the exporter cannot read DRBD 8.4, and "
					+ "Pacemaker does not promote this resource on known nodes.");
			return;
		}
		String best = primitive.parameter("adjust_master_score").map(scores -> scores.strip().split("\\s+"))
				.filter(scores -> scores.length == 4).map(scores -> scores[3]).orElse(BEST_SCORE);
		copies(name, "count by (node) (" + series.trusted(series.of("ha_cluster_pacemaker_node_attributes",
				"name=" + string("master-" + primitive.id()), "value=" + string(best))) + " and on (node) "
				+ series.of(Series.ONLINE) + " == 1)", nodes);
	}

	private void copies(String name, String upToDate, List<String> nodes) {
		out.warning("ClusterDrbdCopyMissing", MINUTES, series.whileKnown(count(upToDate) + " < " + nodes.size() + " - "
				+ series.inStandby(nodes)), Map.of("resource", name),
				template(name) + " has {{ $value }} of " + nodes.size() + " copies that are known to be up to date",
				LostRedundancy.COPY);
	}
}

package org.clusterwright.core.runbook.monitoring;

import static org.clusterwright.core.runbook.monitoring.Quoting.anyOf;
import static org.clusterwright.core.runbook.monitoring.Quoting.string;
import static org.clusterwright.core.runbook.monitoring.Quoting.template;

import java.util.List;
import java.util.Map;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.pacemaker.LostRedundancy;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.text.WordList;

/** The alerts about the exporters, the nodes, corosync and fencing. */
record NodeAlerts(EffectiveCluster cluster, Series series, Coverage out) {
	/** Planned work takes a node out for a while. After this many minutes it is probably forgotten. */
	static final int PLANNED_MINUTES = 30;
	/** The exporter finds no device at all in SBD's configuration if one has another character in its path. */
	private static final String READABLE_DEVICE = "[\\w/-]+";

	void add() {
		exporters();
		nodes();
		quorum();
		links();
		fencing();
	}

	private List<String> names() {
		return cluster.nodes().stream().map(node -> node.uname().value()).toList();
	}

	private void exporters() {
		out.critical("ClusterStateUnknown", 1, "absent(" + series.of(Series.REPORTING) + ")", Map.of(),
				"No node reports the state of Pacemaker. The cluster may be down", LostRedundancy.NO_DATA);
		for (String node : names()) {
			out.warning("ClusterExporterDown", 2, "absent(" + series.of("up", "instance=" + string(node)) + " == 1)"
					+ " unless on () " + series.of(Series.STANDBY, "node=" + string(node)), Map.of("node", node),
					"Prometheus gets no data from " + template(node), LostRedundancy.NO_DATA);
		}
		collector("pacemaker", names());
		collector("corosync", names());
	}

	/** A collector whose programs were missing when the exporter started reports nothing, not even a failure. */
	void collector(String name, List<String> nodes) {
		out.warning("ClusterCollectorFailing", 2, series.of("up", "instance=~" + anyOf(nodes)) + " == 1 unless on "
				+ "(instance) " + series.collected(name) + " unless on (instance) " + series.of(Series.STANDBY),
				Map.of("collector", name), "The exporter on {{ $labels.instance }} gets nothing from " + name,
				LostRedundancy.NO_DATA);
	}

	private void nodes() {
		for (String node : names()) {
			String matcher = "node=" + string(node);
			// corosync has already waited, and a fenced node can be back within a minute.
			out.critical("ClusterNodeDown", 0, series.whileKnown("absent(" + series.of(Series.ONLINE, matcher)
					+ " == 1)") + " unless on () " + series.of(Series.STANDBY, matcher), Map.of("node", node),
					template(node) + " is not online in the cluster", Headings.SILENT);
		}
		out.critical("ClusterNodeUnclean", 2, inState("unclean"), Map.of(),
				"{{ $labels.node }} is lost and has not been fenced, so nothing fails over", Headings.FENCING);
		for (String state : List.of("standby", "maintenance")) {
			out.warning(state.equals("standby") ? "ClusterNodeInStandby" : "ClusterNodeInMaintenance", PLANNED_MINUTES,
					inState(state), Map.of(), "{{ $labels.node }} is still in " + state, LostRedundancy.SWITCHED_OFF);
		}
		out.warning("ClusterNodeNotInDesign", PLANNED_MINUTES, "count by (node) (" + series.trusted(series.of(
				Series.NODES, "type=\"member\"", "node!~" + anyOf(names()))) + ")", Map.of(),
				"{{ $labels.node }} is in the cluster, but not among the " + names().size() + " of these rules",
				LostRedundancy.NO_DATA);
	}

	private String inState(String status) {
		return "max by (node) (" + series.trusted(series.of(Series.NODES, "status=" + string(status)) + " == 1") + ")";
	}

	private void quorum() {
		out.critical("ClusterQuorumLost", 1, "max(" + series.of(Series.QUORATE) + ") == 0", Map.of(),
				"No node has quorum", LostRedundancy.withoutQuorum(cluster));
		if (LostRedundancy.hasQuorumDevice(cluster)) {
			out.warning("ClusterQuorumDeviceLost", 2, series.of(Series.QUORATE) + " >= 0 unless on (instance) "
					+ series.of("ha_cluster_corosync_member_votes", "node_id=\"0\"") + " > 0", Map.of(),
					"{{ $labels.instance }} gets no vote from the quorum device", LostRedundancy.QUORUM_DEVICE);
		}
	}

	/** With one link, losing it is losing the node. */
	private void links() {
		int links = LostRedundancy.links(cluster);
		if (links < 2) {
			return;
		}
		String rings = series.of("ha_cluster_corosync_rings");
		out.warning("ClusterLinkDown", 1, "sum by (instance) (" + rings + ") < " + links, Map.of(),
				"{{ $labels.instance }} has {{ $value }} of " + links + " corosync links", LostRedundancy.LINK);
		out.warning("ClusterLinksUnknown", 2, series.collected("corosync") + " unless on (instance) " + rings
				+ " and on () count_over_time(" + rings + "[7d])", Map.of(),
				"The exporter on {{ $labels.instance }} does not report its links", LostRedundancy.NO_DATA);
		out.gaps().add("The " + links + " corosync links are not watched until the nodes have the script from "
				+ "--link-script: the exporter cannot read the links of corosync 3.");
	}

	private void fencing() {
		if (CibTree.graph(cluster).property("stonith-enabled").map(on -> CibResource.isTrue(on.value())).orElse(true)) {
			out.critical("ClusterFencingDisabled", 2, "min(" + series.trusted(series.of(
					"ha_cluster_pacemaker_stonith_enabled")) + ") == 0", Map.of(), "Fencing is turned off",
					LostRedundancy.SWITCHED_OFF);
		}
		List<String> devices = Sbd.devices(cluster);
		List<String> unreadable = devices.stream().filter(device -> !device.matches(READABLE_DEVICE)).toList();
		if (!unreadable.isEmpty()) {
			out.gaps().add("SBD's disks are not watched: the exporter cannot read the path of "
					+ WordList.of(unreadable) + ". Use paths of letters, digits, '_' and '-'.");
		} else if (!devices.isEmpty()) {
			collector("sbd", names());
			String healthy = "count by (instance) (" + series.of("ha_cluster_sbd_devices", "status=\"healthy\"") + ")";
			out.warning("ClusterSbdDiskLost", 2, "(" + healthy + " or 0 * max by (instance) (" + series.collected("sbd")
					+ ")) < " + devices.size(), Map.of(),
					"{{ $labels.instance }} can read {{ $value }} of " + devices.size() + " SBD disks",
					LostRedundancy.SBD);
		}
		if (Sbd.isUsed(cluster)) {
			out.gaps().add("SBD's daemon and watchdog are not watched: the exporter does not report them.");
		}
	}
}

package org.clusterwright.apply.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.status.readers.CrmMon;

/**
 * Checks marks against facts. A mark says that work was begun, and outlives a power cut or a repair by hand. One that
 * the running cluster refutes is not seen by any planner, and the next run removes it.
 */
public final class StaleMarks {
	public static final String NEW = "new";
	public static final String STANDBY = "standby";
	public static final String OUT = "out";
	public static final String MAINTENANCE = "maintenance";
	public static final String STOPPED = "stopped";
	public static final String HELD = "held";

	private StaleMarks() {
	}

	static List<SurveyedNode> setAside(List<SurveyedNode> nodes) {
		Optional<ClusterMonitor> monitor = new ClusterState(nodes, Map.of()).speaker().flatMap(SurveyedNode::monitor)
				.filter(seen -> seen.hasQuorum() || !seen.activeOn(seen.online()).isEmpty());
		return monitor.map(seen -> nodes.stream().map(node -> node.withStaleMarks(node.lines("marks").stream()
				.filter(mark -> isRefuted(mark, node, seen.report())).toList())).toList()).orElse(nodes);
	}

	private static boolean isRefuted(String mark, SurveyedNode node, CrmMon report) {
		List<String> working = report.nodes().stream()
				.filter(one -> one.isOnline() && !one.isInStandby() && !one.isLeaving() && !one.isRemote())
				.map(CrmMon.Node::id).toList();
		return switch (mark) {
			// A person has finished the build or the replacement by hand.
			case NEW -> isRefuted(OUT, node, report) && node.monitor().filter(ClusterMonitor::hasQuorum).isPresent()
					&& !node.runsSampleCluster()
					&& node.cib().ifKnown().filter(cib -> !cib.services().isEmpty()).isPresent();
			case STOPPED -> !report.stopsAllResources() && !working.isEmpty();
			case HELD -> !report.stopsAllResources();
			case MAINTENANCE -> !report.isInMaintenance();
			case OUT -> node.quorum("Node ID").filter(working::contains).isPresent();
			// After other work it stays until the node's copies have been waited for, which does no harm.
			case STANDBY -> node.hasMark(STOPPED) && isRefuted(OUT, node, report);
			default -> false;
		};
	}
}

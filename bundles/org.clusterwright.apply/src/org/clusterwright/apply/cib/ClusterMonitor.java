package org.clusterwright.apply.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.clusterwright.core.readers.CrmMon;

/**
 * A summary of what crm_mon says.
 *
 * @param online   the names of the nodes that have joined
 * @param troubled nodes that are unclean, or still joining or leaving
 * @param running  for each primitive that is active, its nodes
 * @param failures the failed actions, in sentences, by what tells each from earlier ones
 */
public record ClusterMonitor(boolean hasQuorum, List<String> online, List<String> troubled,
		Map<String, List<String>> running, Map<String, String> failures, CrmMon report) {

	public static final String COMMAND = CrmMon.COMMAND;

	public static Optional<ClusterMonitor> parse(String xml) {
		return CrmMon.read(xml).map(ClusterMonitor::of);
	}

	public static ClusterMonitor of(CrmMon report) {
		Map<String, List<String>> running = new TreeMap<>();
		report.instances().stream().filter(r -> r.isActive() && !r.isFailed() && !r.nodes().isEmpty())
				.forEach(r -> running.computeIfAbsent(r.id(), id -> new ArrayList<>()).addAll(r.nodes()));
		Map<String, String> failures = new LinkedHashMap<>();
		report.failures().forEach(f -> failures.put(f.key(),
				f.task() + " of " + f.resource() + " failed on " + f.node() + ": " + f.reason()));
		return new ClusterMonitor(report.hasQuorum(), report.onlineNodes(), report.nodes().stream()
				.filter(n -> n.isUnclean() || n.isJoining() || n.isLeaving()).map(CrmMon.Node::name).toList(),
				running, failures, report);
	}

	/** The primitives that run, without those of a promotable clone that is promoted nowhere. */
	public Set<String> inService() {
		return report.resources().stream()
				.filter(top -> !top.isPromotable() || top.instances().stream()
						.anyMatch(instance -> instance.isPromoted() || instance.targetRole()
						.matches("(?i)unpromoted|slave")))
				.flatMap(top -> top.instances().stream())
				.filter(instance -> instance.isActive() && (!instance.isFailed() || instance.isFailureIgnored()))
				.map(CrmMon.Instance::id).collect(Collectors.toCollection(TreeSet::new));
	}
}

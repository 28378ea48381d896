package org.clusterwright.apply.cib;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.InService;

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
				.forEach(r -> running.computeIfAbsent(r.id(), _ -> new ArrayList<>()).addAll(r.nodes()));
		Map<String, String> failures = new LinkedHashMap<>();
		report.failures().forEach(f -> failures.put(f.key(),
				f.task() + " of " + f.resource() + " failed on " + f.node() + ": " + f.reason()));
		return new ClusterMonitor(report.hasQuorum(), report.onlineNodes(), report.nodes().stream()
				.filter(n -> n.isUnclean() || n.isJoining() || n.isLeaving()).map(CrmMon.Node::name).toList(),
				running, failures, report);
	}

	public Set<String> inService() {
		return InService.primitives(report);
	}

	/** See {@link InService#lost}. */
	public Map<String, String> lostBy(ClusterMonitor later) {
		return InService.lost(report.resources(), later.report.resources(), Set.of());
	}

	/** The members on which a primitive is promoted. */
	public List<String> promoted(String id) {
		return report.instances().stream().filter(one -> one.id().equals(id) && one.isPromoted())
				.flatMap(one -> one.nodes().stream()).filter(online::contains).toList();
	}

	/** The primitives that are active on any of these nodes, but for fence devices. */
	public List<String> activeOn(Collection<String> unames) {
		return report.instances().stream()
				.filter(one -> !one.isFenceDevice() && !Collections.disjoint(one.nodes(), unames))
				.map(CrmMon.Instance::id).distinct().toList();
	}
}

package org.clusterwright.core.status;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.core.readers.CrmMon.FailCount;
import org.clusterwright.core.readers.CrmMon.Instance;

/**
 * A resource that Pacemaker should run and does not, or may not run on some node because it failed there too often.
 *
 * @param fence   it is a fence device: without it nodes cannot be fenced, and nobody sees a difference until one must be
 * @param running it runs somewhere
 * @param blocked nodes in the cluster where its fail count forbids it, by the cluster's names
 * @param why     it failed last, as Pacemaker says; empty where it did not fail
 */
public record ResourceTrouble(String name, boolean fence, boolean running, List<String> blocked, String why) {
	public ResourceTrouble {
		blocked = List.copyOf(blocked);
	}

	static List<ResourceTrouble> of(CrmMon report) {
		if (report.stopsAllResources()) {
			return List.of();
		}
		List<String> online = report.onlineNodes();
		Map<String, List<String>> blocked = report.failCounts().stream()
				.filter(count -> online.contains(count.node()))
				.filter(count -> count.isAtThreshold() || count.count() >= CrmMon.INFINITY)
				.collect(Collectors.groupingBy(FailCount::resource,
						Collectors.mapping(FailCount::node, Collectors.toList())));
		Map<String, String> failures = new HashMap<>();
		report.failures().forEach(failure -> failures.put(failure.resource(), failure.reason()));
		// The failure that bars it from a node matters more than one that it has recovered from.
		report.failures().stream()
				.filter(failure -> blocked.getOrDefault(failure.resource(), List.of()).contains(failure.node()))
				.forEach(failure -> failures.put(failure.resource(), failure.reason()));
		Map<String, ResourceTrouble> found = new LinkedHashMap<>();
		for (Instance instance : report.instances()) {
			// A failure that bars a resource outlasts maintenance mode.
			if ((instance.isManaged() && !report.isInMaintenance() || blocked.containsKey(instance.id())) && !instance.isDisabled() && !instance.isOrphaned()) {
				String id = instance.id();
				boolean running = instance.isActive() || found.containsKey(id) && found.get(id).running;
				found.put(id, new ResourceTrouble(id, instance.isFenceDevice(), running,
						blocked.getOrDefault(id, List.of()).stream().distinct().toList(), failures.getOrDefault(id, "")));
			}
		}
		return found.values().stream().filter(t -> !t.blocked.isEmpty() || !t.running && !t.waitsForPeer(report)).toList();
	}

	/** A node's fence device is usually banned from that node, so it is rightly stopped while the node is the only one left. */
	private boolean waitsForPeer(CrmMon report) {
		List<String> online = report.onlineNodes();
		return fence && why.isEmpty() && online.size() == 1
				&& report.bans().stream().anyMatch(ban -> ban.resource().equals(name) && online.contains(ban.node()));
	}
}

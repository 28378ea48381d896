package org.clusterwright.status.readiness;

import java.time.Instant;
import java.util.Map;

/** @param nodes the answers by the design's names; none before the first check has ended */
public record ClusterReadiness(Instant time, Map<String, NodeReadiness> nodes) {
	public static final ClusterReadiness NONE = new ClusterReadiness(Instant.EPOCH, Map.of());

	public NodeReadiness on(String node) {
		return nodes.getOrDefault(node, NodeReadiness.notChecked("not asked yet"));
	}
}

package org.clusterwright.status;

import java.util.List;

import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.fencing.StonithDevice;

/** The fence devices of nodes that are down. A BMC loses its power with its node, so the two are one incident. */
record LostNodeDevices(ClusterStatus status) {
	/** Whether the node is down, and each way to fence it needs its BMC or a device that has failed. */
	boolean areOutOfReach(String node) {
		List<List<StonithDevice>> ways = ways(node);
		return !ways.isEmpty()
				&& ways.stream().allMatch(way -> way.stream().anyMatch(device -> isBmc(device) || hasFailed(device)));
	}

	/** The topics of the nodes whose loss a failure of this resource belongs to. */
	List<String> topics(String resource) {
		return status.nodes().stream().map(NodeState::name).flatMap(node -> ways(node).stream().flatMap(List::stream)
				.filter(device -> device.id().equals(resource) && !device.isDisabled())
				.map(device -> (isBmc(device) ? "node" : Concern.FENCING_STUCK.id()) + " " + node)).toList();
	}

	private List<List<StonithDevice>> ways(String node) {
		return status.node(node).filter(state -> status.health(state) == ClusterStatus.Health.DOWN)
				.flatMap(_ -> FenceSetup.of(status))
				.map(setup -> setup.cib().fencing().configured(status.uname(node))).orElse(List.of());
	}

	private static boolean isBmc(StonithDevice device) {
		return AgentNeeds.fencesThrough(device.agent(), "bmc");
	}

	private boolean hasFailed(StonithDevice device) {
		return status.monitor().stream().flatMap(monitor -> monitor.failCounts().stream())
				.anyMatch(count -> count.resource().equals(device.id()));
	}
}

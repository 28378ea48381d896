package org.clusterwright.status;

import java.util.List;

import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.status.PlannedCluster.Network;

/** A bond or NIC of a node that has no link. */
record LostLink(ClusterStatus status, String node, String device) {
	/**
	 * Whether the node has services that clients would reach again on another one. That is not assumed for a link of
	 * replication or corosync's first one: the other copies may be stale, or the node is about to be fenced.
	 */
	boolean callsForStandby() {
		List<Network> cut = status.design().node(node).stream().flatMap(planned -> planned.networks().stream())
				.filter(network -> network.devices().contains(device)).toList();
		for (Network network : cut) {
			if (network.roles().contains(NetworkRole.REPLICATION) || network.roles().contains(NetworkRole.CLUSTER)) {
				return false;
			}
		}
		boolean hasServices = status.services().stream()
				.anyMatch(service -> service.planned().isPresent() && service.nodes().equals(List.of(node)));
		return !cut.isEmpty() && hasServices && status.nodes().stream().anyMatch(this::couldTakeOver);
	}

	private boolean couldTakeOver(NodeState other) {
		return !other.name().equals(node) && other.answers() && status.health(other) == ClusterStatus.Health.MEMBER
				&& StatusTable.holds(status, other).isEmpty() && other.facts().carriers().getOrDefault(device, false);
	}
}

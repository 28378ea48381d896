package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.apply.state.NodeDrbd;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;

/** Whether the DRBD resources that Pacemaker runs are in sync, and agree with their files. */
record DrbdHealth(StorageSite site) {

	/** Those that are up on any node. One that is stopped everywhere has nothing to keep in sync. */
	List<ReplicatedResource> running() {
		return site.runbook().replicated().stream().filter(resource -> site.managed().hasDrbd(resource.name().value())
				&& DrbdLayer.nodes(resource).stream().anyMatch(n -> site.on(n).drbd().isUp(resource.name().value())))
				.toList();
	}

	boolean hasStandAlone() {
		return running().stream().anyMatch(resource -> DrbdLayer.nodes(resource).stream()
				.anyMatch(node -> site.on(node).drbd().isStandAlone(resource.name().value())));
	}

	/** A sentence for each resource that is not in sync. */
	List<String> faults() {
		List<String> faults = new ArrayList<>();
		// DrbdMoveCheck judges the others, whose new copy cannot be in sync yet.
		for (ReplicatedResource resource : running().stream().filter(other -> !site.isMoving(other)).toList()) {
			String name = resource.name().value();
			List<String> states = new ArrayList<>();
			for (ReplicaHost host : resource.hosts()) {
				NodeDrbd drbd = site.on(host.node()).drbd();
				String state = !drbd.isUp(name) ? "down" : drbd.isStandAlone(name) ? "StandAlone"
						: drbd.fault(name).orElse("");
				if (!state.isEmpty()) {
					states.add(state + " on " + StorageSite.name(host.node()));
				}
			}
			if (!states.isEmpty()) {
				faults.add("The DRBD resource " + name + " is " + String.join(" and ", states) + ".");
			}
		}
		return faults;
	}

	/** A sentence for each resource and node where the kernel has other settings than the files. */
	List<String> differences() {
		List<String> differences = new ArrayList<>();
		for (ReplicatedResource resource : site.runbook().replicated()) {
			String name = resource.name().value();
			for (EffectiveNode node : DrbdLayer.nodes(resource)) {
				NodeDrbd drbd = site.on(node).drbd();
				if (drbd.isUp(name) && !drbd.adjustments(name).isEmpty()) {
					differences.add("On " + StorageSite.name(node) + ", the DRBD resource " + name + " runs with other "
							+ "settings than its files have (" + String.join(", ", drbd.adjustments(name)) + ").");
				}
			}
		}
		return differences;
	}
}

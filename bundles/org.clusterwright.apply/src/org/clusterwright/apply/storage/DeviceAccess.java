package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.drbd.DrbdUpSteps;
import org.clusterwright.formats.lvm.SoleUse;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;

/** The commands with which a node gets a device for itself, and gives it back. Callers may add their own. */
record DeviceAccess(List<String> take, List<String> giveBack) {

	/**
	 * Refuses the plan if that node cannot have it.
	 *
	 * @param isLate whether Pacemaker has promoted the device's DRBD resource on that node by then
	 * @param work   such as "A file system can only be added on"
	 * @param gain   what a service gets by it
	 */
	static DeviceAccess of(StorageSite site, String device, EffectiveNode node, boolean isLate, String work,
			String gain) {
		EffectiveCluster cluster = site.cluster();
		DeviceAccess access = new DeviceAccess(new ArrayList<>(), new ArrayList<>());
		Optional<ReplicatedResource> replica = cluster.replication().at(device).filter(_ -> !isLate);
		if (replica.isPresent()) {
			String name = replica.get().name().value();
			if (site.managed().hasDrbd(name) && !site.on(node).drbd().isPrimary(name)) {
				site.refuse(work + " the DRBD resource " + name + " while it is primary on " + StorageSite.name(node)
						+ ". Move it there, and plan again.");
			} else if (!site.managed().hasDrbd(name) && !DrbdUpSteps.leavesPrimary(cluster, replica.get())) {
				access.take.add("drbdadm primary " + quote(name));
				access.giveBack.addAll(List.of("udevadm settle || true", "drbdadm secondary " + quote(name)));
			}
		}
		Optional<EffectiveVolumeGroup> group = cluster.volumes().at(device).flatMap(cluster.volumes()::groupOf)
				.filter(found -> !found.local() && !site.managed().hasGroup(found.name().value()));
		if (group.isPresent()) {
			access.take.addAll(new SoleUse(cluster, group.get()).take());
			access.giveBack.addAll(new SoleUse(cluster, group.get()).giveBack());
			if (group.get().nodes().getFirst() != node && !group.get().clustered().value()) {
				site.refuse("The new group " + group.get().name().value() + " belongs to "
						+ StorageSite.name(group.get().nodes().getFirst()) + " at first. Move the service that gets "
						+ gain + " there, and plan again.");
			}
		}
		return access;
	}
}

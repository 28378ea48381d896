package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.PlannedDisk;
import org.eclipse.emf.ecore.EObject;

/**
 * The size that a design gives a partition or a logical volume.
 *
 * @param key   identifies it among designs
 * @param name  what a user calls it
 * @param owner its disk or volume group
 */
public record DesignedSize(String key, String name, long bytes, EObject element, EObject owner) {
	public static List<DesignedSize> all(EffectiveCluster cluster) {
		List<DesignedSize> sizes = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			cluster.partitions().of(node).partitioned().filter(PlannedDisk::isPlanned).forEach(disk -> {
				String name = disk.name();
				disk.partitions().forEach(partition -> sizes.add(new DesignedSize(
						node.name().value() + " " + disk.name() + " " + partition.number(),
						disk.partitions().size() == 1 ? name : "partition " + partition.number() + " of " + name,
						partition.sectors() * disk.sectorSize().value(), partition.design(), disk.design())));
			});
		}
		cluster.volumes().groups().forEach(group -> group.volumes().forEach(volume -> GroupGrowth
				.bytes(cluster, group, volume).ifPresent(bytes -> sizes.add(new DesignedSize(GroupGrowth.path(volume),
						GroupGrowth.path(volume), bytes, volume.design(), group.design())))));
		return sizes;
	}

	/** Such as "20 GiB". */
	public String text() {
		return ShellLines.size(bytes);
	}
}

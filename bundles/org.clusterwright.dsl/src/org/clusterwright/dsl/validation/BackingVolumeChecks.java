package org.clusterwright.dsl.validation;

import java.util.List;

import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Size;
import org.eclipse.xtext.validation.Check;

/**
 * blkid looks for DRBD at the end of a device before it looks for LVM at the start, and udev activates a group only
 * on what blkid calls a physical volume. So a volume with DRBD's metadata must end before its physical volume does.
 */
public class BackingVolumeChecks extends DslChecks {
	private static final long METADATA_BLOCK = 4096;

	@Check
	public void metadataDoesNotHideTheGroup(VolumeGroup design) {
		EffectiveCluster cluster = effective(design);
		// EL6, which has no such step, activates its groups without udev.
		if (!design.isLocal() || !cluster.stack().storageTools().backingStep()) {
			return;
		}
		cluster.volumes().of(design).filter(group -> !group.volumes().isEmpty())
				.ifPresent(group -> check(cluster, group));
	}

	private void check(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		List<EffectiveNode> nodes = group.nodes().stream()
				.filter(node -> mayBeLast(group).stream().anyMatch(volume -> hasMetadata(cluster, volume, node)))
				.toList();
		for (EffectivePhysicalVolume volume : group.physicalVolumes()) {
			String device = volume.device().value();
			if (nodes.stream().flatMap(node -> cluster.partitions().of(node).device(device).stream())
					.flatMap(found -> found.bytes().stream())
					.anyMatch(bytes -> mayBeUsedToItsEnd(cluster, group, bytes.value()))) {
				report(Code.DRBD_HIDES_GROUP, group.design(), Literals.NAMED__NAME, group.name().value(), device,
						Size.ofBytes(group.extentSize().value().bytes() / 2));
			}
		}
	}

	/** Among several physical volumes, LVM chooses. */
	private static List<EffectiveVolume> mayBeLast(EffectiveVolumeGroup group) {
		return group.physicalVolumes().size() > 1 ? group.volumes() : List.of(group.volumes().getLast());
	}

	private static boolean hasMetadata(EffectiveCluster cluster, EffectiveVolume volume, EffectiveNode node) {
		return cluster.volumes().replicaOn(volume).stream().flatMap(resource -> resource.volumes().stream())
				.flatMap(replica -> replica.on(node).stream())
				.anyMatch(copy -> !copy.host().isDiskless() && copy.metaDevice().isEmpty());
	}

	private static boolean mayBeUsedToItsEnd(EffectiveCluster cluster, EffectiveVolumeGroup group, long deviceBytes) {
		long room = deviceBytes - firstExtent(group);
		long tail = Math.floorMod(room, Math.max(1, group.extentSize().value().bytes()));
		long used = GroupSpace.of(cluster, group).map(space -> space.bytes() - space.free()).orElseGet(
				() -> group.volumes().stream().mapToLong(volume -> volume.size().value().bytes().orElse(0)).sum());
		return tail < METADATA_BLOCK && (group.volumes().getLast().takesRest() || used >= room - tail);
	}

	/** pvcreate puts it at 1 MiB, rounded up to the alignment. */
	private static long firstExtent(EffectiveVolumeGroup group) {
		long alignment = Settings.parsed(group.design(), "data-alignment", Size::parse)
				.map(size -> size.value().bytes()).filter(bytes -> bytes > 0).orElse(Size.MIB);
		return Math.ceilDiv(Size.MIB, alignment) * alignment;
	}
}

package org.clusterwright.dsl.validation;

import java.util.List;

import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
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
		cluster.volumes().of(design).filter(group -> isFull(cluster, group)).ifPresent(group -> group.nodes().stream()
				.filter(node -> mayBeLast(group).stream().anyMatch(volume -> hasMetadata(cluster, volume, node)))
				.flatMap(node -> group.physicalVolumes().stream().filter(volume -> cluster.partitions().of(node)
						.device(volume.device().value()).flatMap(BlockDevice::bytes)
						.filter(bytes -> afterLastExtent(group, bytes.value()) < METADATA_BLOCK).isPresent()))
				.findFirst().ifPresent(volume -> report(Code.DRBD_HIDES_GROUP, design, Literals.NAMED__NAME,
						design.getName(), volume.device().value())));
	}

	private static boolean isFull(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		return !group.volumes().isEmpty() && (group.volumes().getLast().takesRest()
				|| GroupSpace.of(cluster, group).filter(space -> space.free() == 0).isPresent());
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

	/** pvcreate puts the first extent at 1 MiB, rounded up to the alignment. */
	private static long afterLastExtent(EffectiveVolumeGroup group, long deviceBytes) {
		long alignment = Settings.parsed(group.design(), "data-alignment", Size::parse)
				.map(size -> size.value().bytes()).filter(bytes -> bytes > 0).orElse(Size.MIB);
		long start = Math.ceilDiv(Size.MIB, alignment) * alignment;
		return Math.floorMod(deviceBytes - start, Math.max(1, group.extentSize().value().bytes()));
	}
}

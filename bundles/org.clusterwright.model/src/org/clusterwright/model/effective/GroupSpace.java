package org.clusterwright.model.effective;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.VolumeGroup;

/**
 * How a volume group is given out, as far as the sizes of its devices are known: lvcreate(8) takes shares of the group's extents, or of those that are left, volume
 * by volume in their order. Sizes are in bytes, of whole extents.
 */
public final class GroupSpace {
	/** pvcreate(8) begins the first extent behind the first MiB of a device. */
	private static final long BEFORE_EXTENTS = 1L << 20;

	private final long extent;
	private final long extents;
	private final Map<LogicalVolume, Long> volumes = new HashMap<>();
	private long free;
	private boolean enough = true;

	private GroupSpace(long extent, long extents, VolumeGroup group) {
		this.extent = extent;
		this.extents = extents;
		this.free = extents;
		Statements.all(group, LogicalVolume.class).forEach(v -> take(v, wanted(v)));
	}

	/** Absent where the size of a device is not known, or where there is none. */
	public static Optional<GroupSpace> of(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		return of(group.design(), group.physicalVolumes().stream().map(v -> bytes(cluster, v)).toList());
	}

	private static Optional<GroupSpace> of(VolumeGroup group, List<Optional<Long>> devices) {
		if (devices.isEmpty() || devices.stream().anyMatch(Optional::isEmpty)) {
			return Optional.empty();
		}
		long extent = Math.max(1, Volumes.extentSize(group).value().bytes());
		return Optional.of(new GroupSpace(extent, devices.stream().mapToLong(b -> Math.max(0, b.get() - BEFORE_EXTENTS) / extent).sum(), group));
	}

	/** The volumes of a node's local groups, by path. DRBD needs them before {@link Volumes} exists, which in turn needs DRBD. */
	static Map<String, BlockDevice> localVolumes(EffectiveCluster cluster, EffectiveNode node) {
		Map<String, BlockDevice> devices = new HashMap<>();
		for (VolumeGroup group : Statements.all(cluster.design(), VolumeGroup.class).stream().filter(VolumeGroup::isLocal).toList()) {
			Optional<GroupSpace> space = of(group, group.getPhysicalVolumes().stream()
					.map(p -> Optional.ofNullable(p.getDevice()).flatMap(cluster.partitions().of(node)::device).flatMap(BlockDevice::bytes).map(Effective::value)).toList());
			for (LogicalVolume volume : Statements.all(group, LogicalVolume.class)) {
				Effective<VolumeSize> size = Volumes.size(volume);
				Optional<Long> bytes = space.map(s -> s.bytes(volume)).or(() -> size.value().bytes().stream().boxed().findFirst()).filter(b -> b > 0);
				String path = "/dev/" + group.getName() + "/" + volume.getName();
				devices.put(path, new BlockDevice(path, bytes.map(b -> Effective.derived(b, volume, "the volume's size", size.origin())), volume, Optional.empty()));
			}
		}
		return devices;
	}

	/** The size of a physical volume's device, where it is known. */
	public static Optional<Long> bytes(EffectiveCluster cluster, EffectivePhysicalVolume volume) {
		return volume.resource().isPresent() ? cluster.replication().resource(volume.resource().get()).flatMap(r -> r.volume().usableBytes())
				: cluster.partitions().common().device(volume.device().value()).flatMap(BlockDevice::bytes).map(Effective::value);
	}

	private long wanted(LogicalVolume volume) {
		VolumeSize size = Volumes.size(volume).value();
		Amount amount = volume.getAmount();
		if (size.bytes().isPresent()) {
			return Math.ceilDiv(size.bytes().getAsLong(), extent);
		}
		long whole = size.percentOfGroup() > 0 ? extents : free;
		int percent = size.percentOfGroup() > 0 ? size.percentOfGroup()
				: amount instanceof PercentAmount p && p.getBase() != PercentBase.GROUP && p.getPercent() != null ? p.getPercent().value() : 100;
		return whole / 100 * percent + whole % 100 * percent / 100;
	}

	private void take(LogicalVolume volume, long wanted) {
		volumes.put(volume, wanted * extent);
		enough &= wanted > 0 && wanted <= free;
		free = Math.max(0, free - wanted);
	}

	public long bytes() {
		return extents * extent;
	}

	/** Whether there is room for each volume. */
	public boolean isEnough() {
		return enough;
	}

	/** What no volume takes. */
	public long free() {
		return free * extent;
	}

	/** What a volume of the group gets. */
	public long bytes(LogicalVolume volume) {
		return volumes.getOrDefault(volume, 0L);
	}
}

package org.clusterwright.model.effective;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.VolumeGroup;

/**
 * What the installer of the operating system makes on a node: the partitions that it boots from, swaps on and mounts, and the arrays and volume groups that
 * such file systems are on. No step may make or clear any of it.
 */
public final class InstalledSystem {
	private final List<PlannedDisk> disks;
	private final List<PlannedArray> arrays;
	private final Set<String> devices = new HashSet<>();
	private final Set<VolumeGroup> groups = new HashSet<>();
	private final boolean rootKnown;
	private boolean rootHidden;

	InstalledSystem(List<PlannedDisk> disks, List<PlannedArray> arrays, List<VolumeGroup> all) {
		this.disks = disks;
		this.arrays = arrays;
		List<VolumeGroup> local = all.stream().filter(VolumeGroup::isLocal).toList();
		partitions().filter(InstalledSystem::isDirect).forEach(p -> devices.add(p.device()));
		local.stream().filter(InstalledSystem::hasRoot).forEach(this::add);
		arrays.stream().filter(a -> a.design().isSwap() || a.design().getMountPoint() != null).forEach(a -> devices.add(a.device()));
		rootKnown = !groups.isEmpty() || arrays.stream().anyMatch(a -> "/".equals(a.design().getMountPoint()))
				|| partitions().anyMatch(p -> "/".equals(p.design().getMountPoint()));
		if (!rootKnown) {
			hiddenRoot(local);
		}
		arrays.stream().filter(a -> devices.contains(a.device()) || a.disk().partitions().stream().anyMatch(this::isOn) || a.members().stream().anyMatch(m -> devices.contains(m.value())))
				.forEach(a -> {
					devices.add(a.device());
					a.members().forEach(m -> devices.add(m.value()));
				});
		partitions().filter(p -> p.kind() == PartitionKind.EXTENDED && partitions().anyMatch(l -> l.kind() == PartitionKind.LOGICAL && isOn(l) && p.overlaps(l)))
				.toList().forEach(p -> devices.add(p.device()));
	}

	/** Whether the installer makes the partition. */
	public boolean isOn(PlannedPartition partition) {
		return devices.contains(partition.device());
	}

	/** Whether the installer makes the array. */
	public boolean isOn(PlannedArray array) {
		return devices.contains(array.device());
	}

	/** Whether the installer makes the volume group. */
	public boolean isOn(VolumeGroup group) {
		return groups.contains(group);
	}

	/** Whether the design says which partition or volume is {@code /}, or has something that it may well be in: LVM or an array on the disk that the node boots from. */
	public boolean hasRoot() {
		return rootKnown || rootHidden;
	}

	/**
	 * Whether the design says what the system is on, all of it: it has a partition or volume {@code /}, and no partition of LVM whose group it does not know. Otherwise
	 * there may be volume groups that the design does not describe.
	 */
	public boolean isDescribed(Set<String> physicalVolumes) {
		return rootKnown && partitions().noneMatch(p -> p.typeCode().value().equals("8e") && !physicalVolumes.contains(p.device()));
	}

	private Stream<PlannedPartition> partitions() {
		return Stream.concat(disks.stream(), arrays.stream().map(PlannedArray::disk)).flatMap(d -> d.partitions().stream());
	}

	static boolean isDirect(PlannedPartition p) {
		return p.design().isBoot() || p.design().isSwap() || p.design().getMountPoint() != null;
	}

	private static boolean hasRoot(VolumeGroup group) {
		return Statements.all(group, LogicalVolume.class).stream().anyMatch(v -> "/".equals(v.getMountPoint()));
	}

	private void add(VolumeGroup group) {
		groups.add(group);
		group.getPhysicalVolumes().stream().map(PhysicalVolume::getDevice).filter(d -> d != null).forEach(d -> devices.add(Partitions.devicePath(d)));
	}

	/** With no {@code /} described, it is in what LVM has on a disk that the node boots from: the installer's default. */
	private void hiddenRoot(List<VolumeGroup> local) {
		List<PlannedPartition> boot = disks.stream().filter(d -> d.partitions().stream().anyMatch(p -> p.design().isBoot() || "/boot".equals(p.design().getMountPoint())))
				.flatMap(d -> d.partitions().stream()).toList();
		Set<String> candidates = new HashSet<>();
		boot.stream().filter(p -> p.typeCode().value().equals("8e")).forEach(p -> candidates.add(p.device()));
		rootHidden = !candidates.isEmpty() || arrays.stream().filter(a -> a.disk().partitions().isEmpty())
				.anyMatch(a -> a.members().stream().anyMatch(m -> boot.stream().anyMatch(p -> p.device().equals(m.value()) && !p.design().isBoot())));
		devices.addAll(candidates);
		local.stream().filter(g -> g.getPhysicalVolumes().stream().anyMatch(p -> p.getDevice() != null && candidates.contains(Partitions.devicePath(p.getDevice())))).forEach(this::add);
	}
}

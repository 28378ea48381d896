package org.clusterwright.core.edits;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.core.facts.DiskBarLayout;
import org.clusterwright.core.facts.SizeTexts;
import org.clusterwright.core.facts.StorageFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/**
 * Where a new volume or guest disk can get its space, by the words that the user chooses from.
 *
 * @param newDisk the size of the disk that each node gets, if that is chosen; by default just what is asked for
 */
record FreeSpace(EffectiveCluster cluster, Optional<Size> newDisk) {
	static final String NEW_DISK = "A new disk in each node";
	private static final String SHRINK = "Shrink ";

	/** Adds the storage to the design, and returns its top: a logical volume or a DRBD resource. */
	interface Source {
		Named add(String name, Size size);
	}

	/** A logical volume in each suitable group that has room. */
	Map<String, Source> inGroups(Predicate<EffectiveVolumeGroup> suits) {
		Map<String, Source> sources = new LinkedHashMap<>();
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			long free = GroupSpace.of(cluster, group).map(GroupSpace::free).orElse(0L);
			if (free >= Size.GIB && suits.test(group)) {
				sources.put("Volume group " + group.name().value() + " (" + SizeTexts.of(free) + " free)",
						(name, size) -> inGroup(group, free, name, size));
			}
		}
		return sources;
	}

	/** A logical volume in each suitable group whose last volume takes the rest, at the cost of that one. */
	Map<String, Source> inFullGroups(Predicate<EffectiveVolumeGroup> suits) {
		Map<String, Source> sources = new LinkedHashMap<>();
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			Optional<GroupSpace> full = GroupSpace.of(cluster, group).filter(GroupSpace::isEnough);
			if (full.isPresent() && !group.volumes().isEmpty() && suits.test(group)
					&& group.volumes().getLast().design().getAmount() instanceof RestAmount) {
				LogicalVolume last = group.volumes().getLast().design();
				long bytes = full.get().bytes(last);
				sources.put(SHRINK + "volume " + last.getName() + " of " + group.name().value() + " ("
						+ SizeTexts.of(bytes) + ")", (name, size) -> takeFrom(last, bytes, name,
								size.roundedUpTo(group.extentSize().value().bytes())));
			}
		}
		return sources;
	}

	private LogicalVolume takeFrom(LogicalVolume giving, long bytes, String name, Size size) {
		if (size.bytes() >= bytes) {
			throw new RefusedEdit("Volume " + giving.getName() + " has only " + SizeTexts.of(bytes)
					+ ". Enter a smaller size, or take the space from elsewhere.");
		}
		LogicalVolume volume = DesignFactory.eINSTANCE.createLogicalVolume();
		volume.setName(NextFree.unused(cluster.design(), Literals.LOGICAL_VOLUME, name));
		volume.setAmount(StorageEdits.amount(size));
		// The rest stays the rest, and so stays last: a real disk is seldom exactly as large as its label says.
		List<Statement> all = ((Block) giving.eContainer()).getStatements();
		all.add(all.indexOf(giving), volume);
		return volume;
	}

	/** A new DRBD resource. Free space is first, and whatever shrinks other storage is last. */
	Map<String, Source> replicated() {
		Map<String, Source> backing = new LinkedHashMap<>();
		inGroups(group -> group.local() && !cluster.volumes().isInstalled(group)).forEach((place, volume) -> backing
				.put(place, (name, size) -> onVolume((LogicalVolume) volume.add(name, size), name)));
		List<Disk> disks = Statements.all(cluster.design(), Disk.class).stream().filter(this::isPartitionedAlike)
				.toList();
		disks.stream().filter(this::hasRoom).forEach(disk -> backing.put("Free space on " + disk.getName(), on(disk)));
		backing.put(NEW_DISK + " (" + StorageEdits.addDataDisk(EcoreUtil.copy(cluster.design())).getName() + ")",
				this::onNewDisk);
		disks.forEach(disk -> StorageEdits.giving(disk)
				.ifPresent(giving -> backing.put(SHRINK + ElementNames.of(giving), on(disk))));
		Map<String, Source> sources = new LinkedHashMap<>();
		backing.forEach((place, source) -> sources.put(place + ", with DRBD", source));
		return sources;
	}

	/** Whether a place takes neither new hardware nor space from other storage. */
	static boolean isFree(String place) {
		return !place.startsWith(NEW_DISK) && !place.startsWith(SHRINK);
	}

	static <T> T chosen(Map<String, T> sources, String place) {
		return Optional.ofNullable(sources.get(place))
				.orElseThrow(() -> new RefusedEdit("The design's storage has changed. Try again."));
	}

	private Named onNewDisk(String name, Size size) {
		Disk disk = StorageEdits.addDataDisk(cluster.design());
		disk.setSize(newDisk.orElse(size));
		Partition partition = disk.getSize().bytes() == size.bytes() ? StorageEdits.addPartition(disk)
				: StorageEdits.addPartition(disk, size);
		return DrbdEdits.addResource(cluster.design(), DrbdEdits.device(partition), name);
	}

	private Source on(Disk disk) {
		return (name, size) -> DrbdEdits.addResource(cluster.design(),
				DrbdEdits.device(StorageEdits.addPartition(disk, size)), name);
	}

	private DrbdResource onVolume(LogicalVolume volume, String name) {
		return DrbdEdits.addResource(cluster.design(), ((Named) volume.eContainer()).getName() + "/" + volume.getName(),
				name);
	}

	private LogicalVolume inGroup(EffectiveVolumeGroup group, long free, String name, Size size) {
		if (size.bytes() > free) {
			throw new RefusedEdit(group.name().value() + " has only " + SizeTexts.of(free) + " free.");
		}
		String unused = NextFree.unused(cluster.design(), Literals.LOGICAL_VOLUME, name);
		LogicalVolume volume = VolumeEdits.addVolume(cluster.design(), Optional.of(group.design()));
		volume.setName(unused);
		volume.setAmount(StorageEdits.amount(size.roundedUpTo(group.extentSize().value().bytes())));
		return volume;
	}

	/** A disk without partitions may be used as a whole, and a node's own partitions would lack the new one. */
	private boolean isPartitionedAlike(Disk disk) {
		return Statements.first(disk, Partition.class).isPresent()
				&& StorageFacts.planned(cluster, disk).filter(planned -> !planned.shared().value()).isPresent()
				&& EcoreUtil2.getAllContentsOfType(cluster.design(), Disk.class).stream()
				.noneMatch(other -> other != disk
						&& Objects.equals(other.getName(), disk.getName())
						&& Statements.first(other, Partition.class).isPresent());
	}

	private boolean hasRoom(Disk disk) {
		PlannedDisk planned = StorageFacts.planned(cluster, disk).orElseThrow();
		return StorageEdits.giving(disk).isEmpty() && planned.sectors().isPresent()
				&& DiskBarLayout.of(planned, 1, 1).parts().stream().anyMatch(
						part -> part.partition().isEmpty() && part.sectors() * planned.sectorSize()
						.value() >= Size.GIB);
	}
}

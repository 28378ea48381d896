package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

import org.clusterwright.core.editing.facts.DiskBarLayout;
import org.clusterwright.core.editing.facts.SizeTexts;
import org.clusterwright.core.editing.facts.StorageFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Where new storage can get its space, by the words that the user chooses from. */
final class FreeSpace {
	static final String NEW_DISK = "A new disk in each node";
	static final String UNUSED = "The unused ";
	private static final String SHRINK = "Shrink ";
	private static final List<String> FIRST_DISKS = List.of("sda", "vda", "xvda", "hda", "nvme0n1");
	static final String WITH_DRBD = ", with DRBD";

	/** Adds the storage to the design, and returns its top: a logical volume or a DRBD resource. */
	interface Source {
		/** @param size empty for all that is free there */
		Named add(String name, Optional<Size> size);
	}

	/** Adds a partition or a logical volume that every node has for itself, and returns its device. */
	interface Backing {
		String add(String name, Optional<Size> size);
	}

	private final EffectiveCluster cluster;
	private final Optional<Size> newDisk;
	private final Optional<EObject> row;
	private final Set<String> inRow = new LinkedHashSet<>();

	/**
	 * @param newDisk the size of the disk that each node gets, if that is chosen; by default just what is asked for
	 * @param row     what the user has selected
	 */
	FreeSpace(EffectiveCluster cluster, Optional<Size> newDisk, Optional<EObject> row) {
		this.cluster = cluster;
		this.newDisk = newDisk;
		this.row = row;
	}

	/** Returns the title of a place, and remembers it if the user has selected its storage, or a part of that. */
	String place(String title, EObject storage) {
		if (row.filter(one -> EcoreUtil.isAncestor(storage, one)).isPresent()) {
			inRow.add(title);
		}
		return title;
	}

	/** Puts free space first, and what takes hardware or other storage last. The selected storage leads. */
	<T> SequencedMap<String, T> sorted(Map<String, T> places) {
		List<String> titles = new ArrayList<>(places.keySet());
		titles.sort(Comparator.<String, Boolean>comparing(title -> !isFree(title))
				.thenComparing(title -> !isFree(title) || !inRow.contains(title.replace(WITH_DRBD, ""))));
		SequencedMap<String, T> sorted = new LinkedHashMap<>();
		titles.forEach(title -> sorted.put(title, places.get(title)));
		return sorted;
	}

	/** A logical volume in each suitable group that has room. */
	Map<String, Source> inGroups(Predicate<EffectiveVolumeGroup> suits) {
		Map<String, Source> sources = new LinkedHashMap<>();
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			long free = GroupSpace.of(cluster, group).map(GroupSpace::free).orElse(0L);
			if (free >= Size.GIB && suits.test(group)) {
				String title = "Volume group " + group.name().value() + " (" + SizeTexts.of(free) + " free)";
				sources.put(place(title, group.design()), (name, size) -> inGroup(group, free, name, size));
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
								needed(size).roundedUpTo(group.extentSize().value().bytes())));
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

	private static Size needed(Optional<Size> size) {
		return size.orElseThrow(() -> new RefusedEdit("Size: Enter a value."));
	}

	/** A new DRBD resource. Free space is first, and whatever shrinks other storage is last. */
	Map<String, Source> replicated() {
		Map<String, Source> sources = new LinkedHashMap<>();
		backings().forEach((place, backing) -> sources.put(place + WITH_DRBD,
				(name, size) -> DrbdEdits.addResource(cluster.design(), backing.add(name, size), name)));
		return sources;
	}

	/** What a new DRBD resource can lie on. */
	Map<String, Backing> backings() {
		Map<String, Backing> backings = new LinkedHashMap<>();
		inGroups(group -> group.local() && !cluster.volumes().isInstalled(group)).forEach((place, volume) -> backings
				.put(place, (name, size) -> device((LogicalVolume) volume.add(name, size))));
		backings.putAll(partitions());
		return backings;
	}

	/** A new partition. An unused one may hold data that the design does not know, so it must be selected. */
	Map<String, Backing> partitions() {
		Map<String, Backing> backings = new LinkedHashMap<>();
		row.filter(unusedPartitions()::contains).ifPresent(partition -> backings.put(unused(partition),
				(_, _) -> DrbdEdits.device((Partition) partition)));
		List<Disk> disks = Statements.all(cluster.design(), Disk.class).stream().filter(this::isPartitionedAlike)
				.toList();
		for (Disk disk : disks) {
			long free = freeOn(disk);
			// What rounding has left over is not meant to be used, unless the user has pointed at it.
			boolean isLeftOver = disk.getSize() != null && free < disk.getSize().bytes() / 100
					&& !row.equals(Optional.of(disk));
			if (free >= Size.GIB && !isLeftOver) {
				String title = "Free space on " + disk.getName() + " (" + SizeTexts.of(free) + ")";
				backings.put(place(title, disk), on(disk));
			}
		}
		backings.put(NEW_DISK + " (" + StorageEdits.addDataDisk(EcoreUtil.copy(cluster.design())).getName() + ")",
				this::onNewDisk);
		disks.forEach(disk -> StorageEdits.giving(disk).ifPresent(giving -> backings.put(
				SHRINK + ElementNames.of(giving), (name, size) -> on(disk).add(name, Optional.of(needed(size))))));
		return backings;
	}

	/** The partitions that all nodes have, and that the design gives no purpose. */
	List<Partition> unusedPartitions() {
		List<String> devices = new NextFree(cluster.design()).partitions();
		StorageGraph graph = StorageGraph.of(cluster);
		return Statements.all(cluster.design(), Disk.class).stream().filter(this::isPartitionedAlike)
				.flatMap(disk -> Statements.all(disk, Partition.class).stream())
				.filter(one -> !graph.isUsed(one) && devices.contains(DrbdEdits.device(one))).toList();
	}

	/** The title of storage that is taken as it is. */
	String unused(EObject storage) {
		return place(UNUSED + ElementNames.of(storage), storage);
	}

	/** Whether a place takes neither new hardware nor space from other storage. */
	static boolean isFree(String place) {
		return !place.startsWith(NEW_DISK) && !place.startsWith(SHRINK);
	}

	static <T> T chosen(Map<String, T> sources, String place) {
		return Optional.ofNullable(sources.get(place))
				.orElseThrow(() -> new RefusedEdit("The design's storage has changed. Try again."));
	}

	private String onNewDisk(String name, Optional<Size> size) {
		Disk disk = StorageEdits.addDataDisk(cluster.design());
		disk.setSize(newDisk.orElseGet(() -> needed(size)));
		return on(disk).add(name, size.filter(part -> part.bytes() != disk.getSize().bytes()));
	}

	private static Backing on(Disk disk) {
		return (_, size) -> {
			Partition made = size.isEmpty() ? StorageEdits.addPartition(disk)
					: StorageEdits.addPartition(disk, size.get());
			return DrbdEdits.device(made.getKind() == PartitionKind.EXTENDED ? StorageEdits.addPartition(disk) : made);
		};
	}

	private static String device(LogicalVolume volume) {
		return ((Named) volume.eContainer()).getName() + "/" + volume.getName();
	}

	private LogicalVolume inGroup(EffectiveVolumeGroup group, long free, String name, Optional<Size> size) {
		if (size.filter(wanted -> wanted.bytes() > free).isPresent()) {
			throw new RefusedEdit(group.name().value() + " has only " + SizeTexts.of(free) + " free.");
		}
		String unused = NextFree.unused(cluster.design(), Literals.LOGICAL_VOLUME, name);
		LogicalVolume volume = VolumeEdits.addVolume(cluster.design(), Optional.of(group.design()));
		volume.setName(unused);
		size.ifPresent(wanted -> volume
				.setAmount(StorageEdits.amount(wanted.roundedUpTo(group.extentSize().value().bytes()))));
		return volume;
	}

	/** A disk without partitions may be used as a whole, and a node's own partitions would lack the new one. */
	private boolean isPartitionedAlike(Disk disk) {
		return (Statements.first(disk, Partition.class).isPresent() || isBlank(disk))
				&& StorageFacts.planned(cluster, disk).filter(planned -> !planned.shared().value()).isPresent()
				&& EcoreUtil2.getAllContentsOfType(cluster.design(), Disk.class).stream()
				.noneMatch(other -> other != disk
						&& Objects.equals(other.getName(), disk.getName())
						&& Statements.first(other, Partition.class).isPresent());
	}

	/** The machine's first disk may be the system's, whose partitions the design does not list. */
	private boolean isBlank(Disk disk) {
		return DrbdEdits.isBlank(disk) && (row.equals(Optional.of(disk)) || !FIRST_DISKS.contains(disk.getName()));
	}

	/** The largest gap on a disk, in bytes. */
	private long freeOn(Disk disk) {
		PlannedDisk planned = StorageFacts.planned(cluster, disk).orElseThrow();
		if (StorageEdits.giving(disk).isPresent() || planned.sectors().isEmpty()) {
			return 0;
		}
		return DiskBarLayout.of(planned, 1, 1).parts().stream().filter(part -> part.partition().isEmpty())
				.mapToLong(part -> part.sectors() * planned.sectorSize().value()).max().orElse(0);
	}
}

package org.clusterwright.apply.storage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.state.NodeStorage.Disk;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.text.WordList;

/** Finds a disk of the design on a node by the partitioning step's rules, so that a plan refuses what it would. */
record DiskSearch(StorageSite site, EffectiveNode node, PlannedDisk planned) {
	/** Partition tables are reported in sectors of this size on every disk. */
	static final long SECTOR = 512;

	private StorageLayout layout() {
		return site.cluster().partitions().of(node);
	}

	/** Absent after a refusal or a note. */
	Optional<Disk> find() {
		Optional<StableName> name = layout().stableName(planned);
		if (name.isEmpty()) {
			return byPath();
		}
		String subject = "the disk for " + name.get().name().value() + " on " + StorageSite.name(node);
		List<Disk> named = site.on(node).disks().stream().filter(disk -> carries(disk, name.get())).toList();
		List<Disk> found = !named.isEmpty() ? named
				: site.on(node).disks().stream().filter(disk -> objection(disk).isEmpty()).toList();
		List<String> unread = site.on(node).disks().stream().filter(disk -> disk.table().equals(NodeStorage.UNKNOWN))
				.map(Disk::path).toList();
		if (named.isEmpty() && !unread.isEmpty()) {
			site.refuse(WordList.of(unread) + " cannot be read, and may be " + subject
					+ ". If it is not, name the disk "
					+ "in the node's bundle: sh steps/" + Procedure.partition(planned.name()) + " DISK");
		} else if (found.isEmpty()) {
			site.refuse("No disk can be " + subject + site.on(node).disks().stream()
					.map(disk -> disk.path() + " " + objection(disk).orElseThrow())
					.collect(Collectors.joining("; ", ": ", ". Add a blank disk, or correct the design.")));
		} else if (found.size() > 1) {
			site.refuse("Several disks could be " + subject + ": "
					+ found.stream().map(Disk::path).collect(Collectors.joining(", "))
					+ (named.isEmpty() ? ". Choose one by running this in the node's bundle: sh steps/"
							+ Procedure.partition(planned.name()) + " DISK" : ". Remove the wrong one."));
		}
		return found.stream().findFirst().filter(_ -> found.size() == 1);
	}

	private Optional<Disk> byPath() {
		Optional<Disk> disk = site.on(node).disk(planned.device()).map(this::grown);
		boolean mayCome = planned.isMultipath() || site.cluster().iscsi().of(planned).isPresent();
		if (disk.isEmpty() && !mayCome && !site.isCreated(node, planned.device())) {
			site.refuse(StorageSite.name(node) + " has no disk " + planned.device()
					+ ". Add it, or correct the design.");
		} else if (disk.isEmpty() && mayCome) {
			site.note("Not checked: whether " + planned.device() + " on " + StorageSite.name(node)
					+ " is blank. It does not exist yet; its step checks it before it writes.");
		}
		return disk;
	}

	/** As it will be once the node has read its new size. */
	private Disk grown(Disk disk) {
		return !site.grows(node, planned.device()) ? disk
				: new Disk(disk.path(), site.bytes(node, planned.device()).orElseThrow(), disk.sectorSize(), disk.use(),
						disk.content(), disk.table(), disk.identifier(), disk.entries());
	}

	static boolean carries(Disk disk, StableName name) {
		return name.identifier().map(id -> id.value().equals(disk.identifier())).orElseGet(() -> disk.entries()
				.values().stream().anyMatch(entry -> entry.name().matches(name.name().value() + "-[0-9]+")));
	}

	/** Why a disk without the stable name cannot be the planned one. */
	private Optional<String> objection(Disk disk) {
		boolean hasRoot = planned.partitions().stream().anyMatch(p -> "/".equals(p.design().getMountPoint()));
		if (disk.use().equals("root") && planned.partitions().stream().noneMatch(layout().system()::isOn)) {
			return Optional.of("holds the operating system");
		}
		if (hasRoot && !disk.use().equals("root")) {
			return Optional.of("does not hold the root file system");
		}
		if (layout().disks().stream().flatMap(d -> layout().stableName(d).stream()).anyMatch(n -> carries(disk, n))) {
			return Optional.of("is another disk of the design");
		}
		return unfit(disk).or(() -> planned.partitions().stream()
				.filter(p -> disk.entries().containsKey(p.number()) && !isAsPlanned(disk, p)).findFirst()
				.map(p -> "is not blank: its partition " + p.number() + " is not as designed"));
	}

	/** Why partitions cannot be created or grown on a disk. */
	Optional<String> unfit(Disk disk) {
		long sectorSize = planned.sectorSize().value();
		long sectors = planned.sectors().orElseThrow().value();
		if (disk.sectorSize() != sectorSize) {
			return Optional.of("has sectors of " + disk.sectorSize() + " bytes instead of " + sectorSize);
		}
		if (disk.bytes() / sectorSize < sectors || disk.bytes() / sectorSize > sectors + planned.spareSectors()) {
			return Optional.of("has " + disk.bytes() / sectorSize + " sectors (" + ShellLines.size(disk.bytes())
					+ "), but the design says " + sectors + " (" + ShellLines.size(sectors * sectorSize) + ")");
		}
		if (!disk.content().equals(NodeStorage.NONE)) {
			return Optional.of("is not blank (" + disk.content() + ")");
		}
		if (!disk.table().matches(NodeStorage.NONE + (planned.isGpt() ? "|gpt" : "|dos"))) {
			return Optional.of("is not blank: it has a partition table of the type " + disk.table());
		}
		if (disk.use().equals("held") && disk.entries().isEmpty()) {
			return Optional.of("is in use");
		}
		return disk.entries().keySet().stream()
				.filter(number -> planned.partitions().stream().noneMatch(p -> p.number() == number)).findFirst()
				.map(number -> "is not blank: its partition " + number + " is not in the design")
				.or(() -> planned.partitions().stream().filter(p -> layout().system().isOn(p) && !isAsPlanned(disk, p))
						.findFirst().map(p -> "lacks the operating system's partition " + p.number() + " as designed"));
	}

	boolean isTooSmall(Disk disk) {
		return disk.bytes() / planned.sectorSize().value() < planned.sectors().orElseThrow().value();
	}

	private boolean isAsPlanned(Disk disk, PlannedPartition partition) {
		NodeStorage.Entry entry = disk.entries().get(partition.number());
		return entry != null && entry.start() * SECTOR == start(partition)
				&& entry.sectors() * SECTOR == bytes(partition);
	}

	/** In bytes from the start of the disk. */
	long start(PlannedPartition partition) {
		return partition.start().orElseThrow().value() * planned.sectorSize().value();
	}

	long bytes(PlannedPartition partition) {
		return partition.sectors() * planned.sectorSize().value();
	}
}

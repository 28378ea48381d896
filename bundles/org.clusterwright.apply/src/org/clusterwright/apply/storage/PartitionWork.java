package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.state.NodeStorage.Disk;
import org.clusterwright.apply.state.NodeStorage.Entry;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.storage.BlankSpace.Target;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.StorageLayout;

/** Compares one disk of one node with the design: which partitions are missing, and which have to grow. */
final class PartitionWork {
	/** The kernel cannot read a whole table again while a partition is in use, so partx tells it of the one. */
	private static final String SFDISK = "sfdisk --quiet --no-reread --no-tell-kernel";

	private final StorageSite site;
	private final EffectiveNode node;
	private final PlannedDisk planned;
	private final StorageLayout layout;
	private final DiskSearch search;
	private final Optional<String> found;
	private final List<PlannedPartition> growing = new ArrayList<>();
	private final List<PlannedPartition> named = new ArrayList<>();
	private final List<Target> scripted = new ArrayList<>();

	PartitionWork(StorageSite site, EffectiveNode node, PlannedDisk planned) {
		this.site = site;
		this.node = node;
		this.planned = planned;
		this.layout = site.cluster().partitions().of(node);
		this.search = new DiskSearch(site, node, planned);
		List<PlannedPartition> ours = planned.partitions().stream().filter(p -> !layout.system().isOn(p)).toList();
		Optional<Disk> disk = search.find();
		found = layout.stableName(planned).isEmpty() ? Optional.empty()
				: disk.map(one -> site.on(node).link(one).orElse(one.path()));
		ours.forEach(partition -> disk.filter(d -> d.entries().containsKey(partition.number()))
				.ifPresentOrElse(d -> compare(d, partition), () -> create(disk, partition)));
		if (needsScript() || !growing.isEmpty()) {
			disk.flatMap(search::unfit).ifPresent(reason -> site.refuse(disk.get().path() + " on "
					+ StorageSite.name(node) + " " + reason + ", so its partitions cannot be changed."
					+ (search.isTooSmall(disk.get()) ? " If it has been enlarged, have the kernel look at it "
							+ "again; for a SCSI disk: echo 1 > /sys/block/NAME/device/rescan" : "")));
		}
	}

	private void create(Optional<Disk> disk, PlannedPartition partition) {
		Target target = new Target(node, partition.device());
		scripted.add(target);
		if (disk.isPresent() && site.keepsData()) {
			site.changes().refuseAsLost(StorageSite.name(node) + " has no " + partition.device());
		} else if (disk.isPresent()) {
			site.blank().addPartition(target, disk.get(), layout.stableName(planned).isEmpty(), search.start(partition),
					search.bytes(partition));
		} else if (site.isCreated(node, planned.device())) {
			site.blank().addDevice(node, partition.device(), List.of(planned.device()));
		}
		site.create(node, partition.device());
	}

	private void compare(Disk disk, PlannedPartition partition) {
		Entry entry = disk.entries().get(partition.number());
		long bytes = entry.sectors() * DiskSearch.SECTOR;
		String subject = "Partition " + partition.number() + " of " + disk.path() + " on " + StorageSite.name(node);
		site.identify(node, partition.device(),
				disk.path() + (disk.path().matches(".*[0-9]") ? "p" : "") + partition.number());
		if (entry.start() * DiskSearch.SECTOR != search.start(partition)) {
			site.refuse(subject + " begins at sector " + entry.start() * DiskSearch.SECTOR / disk.sectorSize()
					+ ", but in the design at " + partition.start().orElseThrow().value() + ". Partitions are never "
					+ "moved, because their data would stay behind. Only one with free space after it can grow.");
		} else if (bytes > search.bytes(partition)) {
			site.refuse(subject + " has " + entry.sectors() * DiskSearch.SECTOR / disk.sectorSize() + " sectors, but "
					+ "in the design only " + partition.sectors() + ". Storage is never shrunk, because that cuts off "
					+ "the data at its end.");
		} else if (!hasName(disk, partition) || site.on(node).device(partition.device()).isEmpty()) {
			// The step names the partition, and has the kernel read the table.
			scripted.add(new Target(node, partition.device()));
			if (bytes < search.bytes(partition)) {
				site.refuse(subject + " cannot grow while " + partition.device() + " does not lead to it. Apply the "
						+ "design with the old size first.");
			}
		} else {
			named.add(partition);
			if (bytes < search.bytes(partition) || partition.kind() != PartitionKind.EXTENDED
					&& site.bytes(node, partition.device()).orElseThrow() < search.bytes(partition)) {
				growing.add(partition);
				site.grow(node, partition.device(), search.bytes(partition));
			}
		}
	}

	private boolean hasName(Disk disk, PlannedPartition partition) {
		Optional<StableName> name = layout.stableName(planned);
		return name.isEmpty() || (planned.isGpt()
				? disk.entries().get(partition.number()).name().equals(name.get().partitionName(partition.number()))
				: DiskSearch.carries(disk, name.get()));
	}

	EffectiveNode node() {
		return node;
	}

	PlannedDisk planned() {
		return planned;
	}

	boolean needsScript() {
		return !scripted.isEmpty();
	}

	/**
	 * Nobody is asked when the script runs, so it gets the disk that the plan has seen, and picks no other. A disk
	 * without a link may get another name at a reboot; the script refuses one that is not as planned.
	 */
	String call(String script) {
		return found.map(path -> site.call(script, path)).orElseGet(() -> site.call(script));
	}

	/** The partitions that the step's script creates or names. */
	List<Target> scripted() {
		return scripted;
	}

	List<PlannedPartition> growing() {
		return growing;
	}

	/** On a disk that has been enlarged, the backup of the GPT is in the way until it has moved to the new end. */
	List<String> makeRoom() {
		return !planned.isGpt() || named.isEmpty() ? List.of()
				: List.of(findDisk(), SFDISK + " --relocate gpt-bak-std \"$disk\"");
	}

	/** The kernel's name for the disk may differ from that at the time of planning. */
	private String findDisk() {
		return "disk=" + (layout.stableName(planned).isEmpty() ? quote(planned.device())
				: "$(lsblk -ndpo PKNAME " + quote(named.getFirst().device()) + ")");
	}

	/** @param writes whether this node writes the table, which on a shared disk only one does */
	List<String> grow(boolean writes) {
		if (growing.isEmpty()) {
			return List.of();
		}
		List<String> commands = new ArrayList<>();
		for (ReplicatedResource resource : site.cluster().replication().resources()) {
			if (growing.stream().anyMatch(partition -> DrbdGrowth.isBelow(resource, node, partition.device()))) {
				commands.addAll(DrbdGrowth.guard(site, resource));
			}
		}
		commands.addAll(writes && planned.isGpt() ? makeRoom() : List.of(findDisk()));
		for (PlannedPartition partition : growing) {
			commands.add(writes
					? "echo " + partition.start().orElseThrow().value() + "," + partition.sectors() + " | " + SFDISK
							+ " --wipe never --wipe-partitions never -N " + partition.number() + " \"$disk\""
					: "blockdev --flushbufs \"$disk\"");
			commands.add(planned.isMultipath()
					? "kpartx -u" + (planned.infix().isEmpty() ? "" : " -p " + planned.infix()) + " \"$disk\""
					: "partx --update --nr " + partition.number() + " \"$disk\"");
			commands.add("udevadm settle || true");
			if (partition.kind() != PartitionKind.EXTENDED) {
				commands.add(ShellLines.require("[ \"$(blockdev --getsize64 " + quote(partition.device()) + ")\" = "
						+ search.bytes(partition) + " ]", "the kernel has another size for " + partition.device()));
			}
		}
		return commands;
	}
}

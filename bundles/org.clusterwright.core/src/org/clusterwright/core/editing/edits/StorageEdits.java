package org.clusterwright.core.editing.edits;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.facts.DiskBarLayout;
import org.clusterwright.core.editing.facts.SizeTexts;
import org.clusterwright.core.editing.facts.StorageFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.UsesByValue;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** New disks, partitions and arrays, and disks that one node has differently. */
public final class StorageEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	private static final int MOST_PRIMARIES = 4;
	private static final long MSDOS_SECTORS = 1L << 32;
	private static final Pattern LETTERED_DISK = Pattern.compile("(sd|hd|vd|xvd|(?:mapper/)?mpath)([a-z]+)");
	private static final Pattern NVME_DISK = Pattern.compile("nvme([0-9]{1,6})n[0-9]+");

	private StorageEdits() {
	}

	/** Adds a disk that all nodes have, of a size to be corrected. It follows the design's last disk; an earlier name is likely the system disk's. */
	public static Disk addDisk(Cluster cluster, Optional<EObject> beside) {
		List<Disk> others = Statements.all(cluster, Disk.class);
		Set<String> taken = NextFree.names(cluster, Literals.DISK);
		String last = others.stream().map(Disk::getName).filter(name -> nextDisk(name).isPresent()).reduce((a, b) -> b).orElse("");
		String first = nextDisk(last).orElse(others.isEmpty() ? "sda" : "sdb");
		Disk disk = MAKE.createDisk();
		disk.setName(Stream.iterate(first, name -> nextDisk(name).orElseThrow()).filter(name -> !taken.contains(name)).findFirst().orElseThrow());
		disk.setSize(Size.parse("500GB"));
		List<Disk> labeled = others.stream().filter(d -> d.getLabel() != null || Statements.first(d, Partition.class).isPresent()).toList();
		if (labeled.isEmpty() || labeled.stream().anyMatch(d -> "gpt".equals(d.getLabel()))) {
			disk.setLabel("gpt");
		}
		new NextFree(cluster).stableName().ifPresent(name -> Parameters.set(disk, StableName.KEY, name));
		return Insertions.put(cluster, beside, disk);
	}

	/** Adds a disk for new data: not sda, and none that an imported design uses without listing it. */
	public static Disk addDataDisk(Cluster cluster) {
		Disk disk = addDisk(cluster, Optional.empty());
		while (disk.getName().equals("sda") || !UsesByValue.of(disk).isEmpty() || !UsesByValue.replicating(disk).isEmpty()
				|| EcoreUtil2.getAllContentsOfType(disk.eContainer(), PhysicalVolume.class).stream()
						.anyMatch(one -> DeviceReferences.bare(one.getDevice()).startsWith(disk.getName()))) {
			disk.setName(nextDisk(disk.getName()).orElseThrow());
		}
		return disk;
	}

	/** sdc after sdb, nvme2n1 after nvme1n1; empty if the name is not of a series. */
	private static Optional<String> nextDisk(String name) {
		Matcher lettered = LETTERED_DISK.matcher(name);
		Matcher nvme = NVME_DISK.matcher(name);
		if (lettered.matches()) {
			return Optional.of(lettered.group(1) + nextLetters(lettered.group(2)));
		}
		return nvme.matches() ? Optional.of("nvme" + (Integer.parseInt(nvme.group(1)) + 1) + "n1") : Optional.empty();
	}

	/** As the kernel counts: aa follows z. */
	private static String nextLetters(String letters) {
		if (letters.isEmpty()) {
			return "a";
		}
		String head = letters.substring(0, letters.length() - 1);
		char last = letters.charAt(head.length());
		return last == 'z' ? nextLetters(head) + 'a' : head + (char) (last + 1);
	}

	/** Adds a software RAID array of the partitions that nothing uses yet, mirrored. */
	public static RaidArray addArray(Cluster cluster, Optional<EObject> beside) {
		List<String> members = new NextFree(cluster).partitions();
		if (members.size() < 2) {
			throw new RefusedEdit("An array needs two unused partitions. Add them to the disks first.");
		}
		RaidArray array = MAKE.createRaidArray();
		Set<String> taken = NextFree.names(cluster, Literals.RAID_ARRAY);
		array.setName(Stream.iterate(0, i -> i + 1).map(i -> "md" + i).filter(n -> !taken.contains(n)).findFirst().orElseThrow());
		array.setLevel("1");
		members.subList(0, 2).stream().map(m -> m.replaceFirst("^/dev/", "")).forEach(array.getMembers()::add);
		return Insertions.put(cluster, beside, array);
	}

	/** Writes a node's own block of a disk, a copy of the cluster's, to be changed then. */
	public static Disk own(Node node, String name) {
		Cluster cluster = (Cluster) node.eContainer();
		Disk common = Statements.all(cluster, Disk.class).stream().filter(d -> name.equals(d.getName())).findFirst()
				.orElseThrow(() -> new RefusedEdit("Disk '" + name + "' no longer exists."));
		if (Statements.all(node, Disk.class).stream().anyMatch(d -> name.equals(d.getName()))) {
			throw new RefusedEdit(node.getName() + " already has its own disk " + name + ".");
		}
		return Insertions.put(node, EcoreUtil.copy(common));
	}

	/** Adds a partition in the largest free part of a disk, a logical one where the disk has an extended partition. It gets the last number, so that no other changes its own. */
	public static Partition addPartition(Block disk) {
		inherited(disk).forEach(p -> disk.getStatements().add(EcoreUtil.copy(p)));
		List<Partition> there = Statements.all(disk, Partition.class);
		if (disk instanceof Disk d && there.isEmpty() && label(d) == null && isTooLargeForMsdos(d)) {
			d.setLabel("gpt");
		}
		boolean gpt = disk instanceof Disk d ? "gpt".equals(label(d)) : Settings.text(disk, "label").filter(l -> l.value().equals("gpt")).isPresent();
		boolean extended = there.stream().anyMatch(p -> p.getKind() == PartitionKind.EXTENDED);
		Partition made = MAKE.createPartition();
		made.setAmount(MAKE.createRestAmount());
		Set<Long> numbers = there.stream().map(Partition::getNumber).collect(Collectors.toSet());
		long from = extended && !gpt ? MOST_PRIMARIES + 1L : 1;
		made.setNumber(Stream.iterate(from, n -> n + 1).filter(n -> !numbers.contains(n)).findFirst().orElseThrow());
		if (!gpt) {
			if (!extended && made.getNumber() > MOST_PRIMARIES) {
				throw new RefusedEdit("An msdos table allows at most four primary partitions. Make one of them extended, or switch to gpt.");
			}
			made.setKind(extended ? PartitionKind.LOGICAL : made.getNumber() == MOST_PRIMARIES ? PartitionKind.EXTENDED : PartitionKind.PRIMARY);
		}
		place(disk, made, extended && !gpt);
		return Insertions.put(disk, made);
	}

	/** Adds a partition of a size. If another takes the rest of the disk, that one gives up as much at its end. */
	public static Partition addPartition(Block disk, Size size) {
		inherited(disk).forEach(p -> disk.getStatements().add(EcoreUtil.copy(p)));
		Optional<Partition> giving = giving(disk);
		giving.ifPresent(partition -> shrink(partition, size));
		Partition made = addPartition(disk);
		if (made.getKind() == PartitionKind.EXTENDED) {
			made = addPartition(disk);
		}
		// The rest stays the rest, since a real disk is seldom exactly as large as its label says.
		if (giving.isEmpty()) {
			bytes(made).filter(free -> free < size.bytes()).ifPresent(free -> {
				throw new RefusedEdit(((Named) disk).getName() + " has only " + SizeTexts.of(free) + " free.");
			});
			made.setAmount(amount(size));
		}
		return made;
	}

	/** The partition that takes the rest of a disk, and so has to make room for another. */
	public static Optional<Partition> giving(Block disk) {
		return taker(disk, true).or(() -> taker(disk, false));
	}

	private static void shrink(Partition partition, Size by) {
		long bytes = bytes(partition).orElseThrow(() -> new RefusedEdit("Enter the size of the disk first."));
		// Alignment and a logical partition's table each take up to a MiB.
		long left = (bytes - by.bytes()) / Size.MIB - 2;
		if (left <= 0) {
			throw new RefusedEdit("Partition " + partition.getNumber() + " has only " + SizeTexts.of(bytes) + ".");
		}
		partition.setAmount(amount(Size.parse(left + "MiB")));
	}

	private static Optional<Long> bytes(Partition partition) {
		EffectiveCluster cluster = Stacks.effective((Cluster) EcoreUtil.getRootContainer(partition));
		return StorageFacts.planned(cluster, partition.eContainer()).flatMap(disk -> StorageFacts
				.partition(cluster, partition).filter(PlannedPartition::isPlaced)
				.map(placed -> placed.sectors() * disk.sectorSize().value()));
	}

	public static SizeAmount amount(Size size) {
		SizeAmount amount = MAKE.createSizeAmount();
		amount.setSize(size);
		return amount;
	}

	private static boolean isTooLargeForMsdos(Disk disk) {
		return StorageFacts.planned(Stacks.effective((Cluster) EcoreUtil.getRootContainer(disk)), disk).flatMap(PlannedDisk::sectors).filter(s -> s.value() > MSDOS_SECTORS).isPresent();
	}

	/** The partitions that a node's own disk has from the cluster's as long as it has none itself. */
	private static List<Partition> inherited(Block disk) {
		return disk instanceof Disk own && own.eContainer() instanceof Node node && node.eContainer() instanceof Cluster cluster && Statements.first(own, Partition.class).isEmpty()
				? Statements.all(cluster, Disk.class).stream().filter(d -> d.getName() != null && d.getName().equals(own.getName())).limit(1)
						.flatMap(d -> Statements.all(d, Partition.class).stream()).toList()
				: List.of();
	}

	/** Behind all others where there is room, else where there is most, which has to be said. */
	private static void place(Block disk, Partition made, boolean logical) {
		String name = ((org.clusterwright.model.design.Named) disk).getName();
		Optional<PlannedDisk> planned = StorageFacts.planned(Stacks.effective((Cluster) EcoreUtil.getRootContainer(disk)), disk).filter(d -> d.sectors().isPresent());
		List<DiskBarLayout.Part> free = planned.stream().flatMap(d -> DiskBarLayout.of(d, 1, 1).parts().stream()).filter(p -> p.partition().isEmpty() && p.logical() == logical).toList();
		if (planned.isPresent() && free.isEmpty() || planned.isEmpty() && taker(disk, logical).isPresent()) {
			throw new RefusedEdit(taker(disk, logical).map(p -> "Partition " + p.getNumber() + " takes the rest of " + name + ". Give it a fixed size first to make room for another.")
					.orElse(name + " is full. Shrink a partition first to make room for another."));
		}
		planned.ifPresent(d -> {
			long mib = Size.MIB / d.sectorSize().value();
			long end = d.partitions().stream().filter(p -> p.isPlaced() && p.kind() == PartitionKind.LOGICAL == logical).mapToLong(p -> p.end().get().value()).max().orElse(-1);
			if (free.stream().noneMatch(p -> p.firstSector() > end)) {
				DiskBarLayout.Part most = free.stream().max(Comparator.comparingLong(DiskBarLayout.Part::sectors)).orElseThrow();
				made.setStart(Math.ceilDiv(most.firstSector() + (logical ? mib : 0), mib) * mib);
			}
		});
	}

	private static Optional<Partition> taker(Block disk, boolean logical) {
		return Statements.all(disk, Partition.class).stream().filter(p -> p.getAmount() instanceof RestAmount && p.getKind() != PartitionKind.EXTENDED && PartitionNumbers.isLogical(p) == logical)
				.findFirst();
	}

	private static String label(Disk disk) {
		if (disk.getLabel() == null && disk.eContainer() instanceof Node node && node.eContainer() instanceof Cluster cluster) {
			return Statements.all(cluster, Disk.class).stream().filter(d -> d.getName() != null && d.getName().equals(disk.getName())).findFirst().map(Disk::getLabel).orElse(null);
		}
		return disk.getLabel();
	}
}

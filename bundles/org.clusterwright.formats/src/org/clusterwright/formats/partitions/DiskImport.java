package org.clusterwright.formats.partitions;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.StorageListing;
import org.clusterwright.formats.imports.TableLine;
import org.clusterwright.formats.partitions.NodeDevices.Found;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.common.util.ECollections;

/** Adds the nodes' disks to a draft, with partitions that come out to the sector. */
record DiskImport(DesignDraft draft) {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	private static final String EXACT = "import the output of parted DISK unit s print";

	void read(List<FoundFile> files) {
		NodeDevices<FoundDisk> disks = new NodeDevices<>();
		files.forEach(file -> TableReader.read(file.text()).stream().map(disk -> behindPath(file, disk)).forEach(disk -> disks.add(disk.name, file, disk, FoundDisk::better)));
		if (StorageListing.tooMany(disks.all().stream().mapToLong(f -> f.device().parts.size()).sum(), "partitions", draft)) {
			return;
		}
		Set<List<String>> multipath = disks.all().stream().map(Found::device).filter(d -> d.name.startsWith("mapper/")).map(FoundDisk::shape).collect(Collectors.toSet());
		disks.place(draft, FoundDisk::shape, (owner, found) -> {
			FoundDisk disk = found.device();
			if (disk.parts.isEmpty()) {
				note(found, disk.line, ImportNote.Kind.LEFT_OUT, "this listing does not show the exact partitions of " + disk.name + "; " + EXACT);
			} else if (disk.name.startsWith("sd") && multipath.contains(disk.shape())) {
				note(found, disk.line, ImportNote.Kind.LEFT_OUT, disk.name + " is one path to a multipath disk");
			} else {
				add(owner, found);
				caveats(found, owner == draft.design() && disks.nodes() < Statements.all(owner, Node.class).size());
			}
		});
	}

	/** A sosreport lists the table of a multipath disk under each of its paths. */
	private FoundDisk behindPath(FoundFile file, FoundDisk disk) {
		String map = draft.multipathDisks(file).get(disk.name);
		if (map == null) {
			return disk;
		}
		disk.facts().forEach(fact -> draft.leaveAlone(file, fact.offset(), disk.name + " is one path to " + map));
		return disk.named(map);
	}

	private void caveats(Found<FoundDisk> found, boolean assumed) {
		FoundDisk disk = found.device();
		disk.unread.forEach(line -> note(found, line, ImportNote.Kind.LEFT_OUT, "this partition could not be read"));
		if (disk.parts.values().stream().anyMatch(p -> p.start().isEmpty())) {
			note(found, disk.line, ImportNote.Kind.MISSING, "cylinders do not tell where the partitions of " + disk.name + " start, so only their sizes are exact; " + EXACT);
		}
		if (assumed || disk.parts.values().stream().anyMatch(p -> p.start().isEmpty())) {
			ImportGuess.DISKS.addTo(draft.design());
		}
		if (assumed) {
			note(found, disk.line, ImportNote.Kind.MISSING, "the design assumes that " + disk.name + " is the same on every node; import the other nodes to check");
		}
	}

	private void add(Block owner, Found<FoundDisk> found) {
		Disk disk = disk(found.device());
		Statements.all(owner, RaidArray.class).stream().filter(a -> a.getName().equals(disk.getName())).findFirst().ifPresentOrElse(array -> {
			array.getStatements().addAll(List.copyOf(disk.getStatements()));
			Optional.ofNullable(disk.getLabel()).ifPresent(label -> Parameters.set(array, "label", label));
			Optional.ofNullable(disk.getSectors()).ifPresent(sectors -> Parameters.set(array, FoundArray.SECTORS, sectors.toString()));
		}, () -> Insertions.put(owner, disk));
	}

	/** The disk is planned in a design of its own, which keeps trying out cheap. */
	private static Disk disk(FoundDisk found) {
		Cluster scratch = MAKE.createCluster();
		Disk disk = Insertions.put(scratch, MAKE.createDisk());
		disk.setName(found.name);
		disk.setLabel(found.gpt ? "gpt" : null);
		if (found.sectors > 0) {
			disk.setSectors(found.sectors);
			disk.setSectorSize(found.sectorSize);
		}
		if (!found.stableName.isEmpty()) {
			Parameters.set(disk, StableName.KEY, found.stableName);
			if (!found.identifier.isEmpty()
					&& !found.identifier.equals(StableName.derivedIdentifier(found.stableName))) {
				Parameters.set(disk, "id", "0x" + found.identifier);
			}
		}
		long sectorSize = found.sectors > 0 && found.sectorSize == 4096 ? 4096 : 512;
		Map<FoundDisk.Part, PartitionFit> fits = new LinkedHashMap<>();
		for (FoundDisk.Part part : found.parts.values()) {
			PartitionFit fit = new PartitionFit(Insertions.put(disk, partition(part, found.gpt)), () -> Stacks.effective(scratch).partitions().common().disks().get(0));
			part.start().ifPresent(fit::start);
			fit.length(part.sectors(), sectorSize);
			if (fit.partition().getAmount() instanceof PercentAmount) {
				fits.put(part, fit);
			}
		}
		// A written start limits the share of the partitions before it.
		fits.forEach((part, fit) -> fit.keep(part.sectors(), sectorSize));
		return disk;
	}

	private static Partition partition(FoundDisk.Part part, boolean gpt) {
		Partition partition = MAKE.createPartition();
		partition.setNumber(part.number());
		if (!gpt) {
			partition.setKind(part.number() > 4 ? PartitionKind.LOGICAL : part.isExtended() ? PartitionKind.EXTENDED : PartitionKind.PRIMARY);
		}
		partition.setLabel(part.label().isEmpty() ? null : ShellWords.comment(part.label()));
		partition.setTypeCode(part.type().orElse(null));
		partition.setBoot(part.boot());
		partition.setSwap(part.type().equals(Optional.of("82")));
		partition.setMountPoint(part.use().startsWith("/") ? part.use() : null);
		return partition;
	}

	/** Types follow from what partitions are used for, which is known only when arrays and volume groups are. */
	void removeDerivedTypes() {
		Map<Partition, String> written = new HashMap<>();
		planned().filter(p -> p.design().getTypeCode() != null).forEach(p -> written.put(p.design(), p.design().getTypeCode()));
		written.keySet().forEach(p -> p.setTypeCode(null));
		planned().filter(p -> !p.typeCode().value().equals(written.get(p.design()))).toList().forEach(p -> p.design().setTypeCode(written.get(p.design())));
	}

	/** Generated files have the links to partitions with stable names; a design names the disk and the number. */
	void usePlainNames() {
		List<StorageLayout> layouts = draft.effective().nodes().stream()
				.map(draft.effective().partitions()::of).toList();
		UnaryOperator<String> plain = device -> {
			List<String> paths = layouts.stream().map(l -> l.plainPath(device)).distinct().toList();
			return paths.size() == 1 && !paths.getFirst().equals(Partitions.devicePath(device))
					? paths.getFirst().substring("/dev/".length()) : device;
		};
		draft.design().eAllContents().forEachRemaining(element -> {
			switch (element) {
				case DrbdResource r when r.getDisk() != null -> r.setDisk(plain.apply(r.getDisk()));
				case DrbdVolume v when v.getDisk() != null -> v.setDisk(plain.apply(v.getDisk()));
				case DrbdPeer p when p.getDisk() != null -> p.setDisk(plain.apply(p.getDisk()));
				case PhysicalVolume v when v.getDevice() != null && v.getDevice().startsWith("/") ->
					v.setDevice(Partitions.devicePath(plain.apply(v.getDevice())));
				case RaidArray a -> ECollections.setEList(a.getMembers(), a.getMembers().stream().map(plain).toList());
				default -> {
					// names no partition
				}
			}
		});
	}

	private Stream<PlannedPartition> planned() {
		return StorageListing.layouts(draft.effective()).flatMap(StorageLayout::partitioned).flatMap(d -> d.partitions().stream());
	}

	private void note(Found<FoundDisk> found, TableLine line, ImportNote.Kind kind, String text) {
		draft.note(found.file(), line.offset(), line.length(), kind, text);
	}
}

package org.clusterwright.model.edit;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.SectorAmount;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.edit.PlacedValue.State;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.values.Size;

/** Where partitions begin and how large partitions and volumes are, where that depends on the others of their disk or group. */
final class DerivedSizes {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	/** First sector and length. */
	private record Place(long start, long sectors) {
	}

	static final List<PlacedKind<?, ?>> KINDS = List.of(new PlacedKind<>(DerivedSizes::partitions, DerivedSizes::write, true), new PlacedKind<>(DerivedSizes::volumes, DerivedSizes::write, true));

	private DerivedSizes() {
	}

	private static Stream<PlacedValue<Partition, Place>> partitions(EffectiveCluster cluster) {
		return disks(cluster).flatMap(d -> {
			Map<Object, Object> follows = follows(d);
			return placed(d).map(p -> new PlacedValue<>(p.design(), new Place(p.start().get().value(), p.sectors()),
					State.of(p.design().getStart() != null && isSaid(p.design().getAmount()), !d.problems().isEmpty()), follows));
		});
	}

	/** A share of what is free is as large as before where it begins as before, unless something behind it changed. */
	private static void write(Partition partition, Place place, Place instead) {
		if (place.start() != instead.start()) {
			partition.setStart(place.start());
		} else {
			SectorAmount amount = MAKE.createSectorAmount();
			amount.setSectors(place.sectors());
			partition.setAmount(amount);
		}
	}

	static Stream<PlannedDisk> disks(EffectiveCluster cluster) {
		return cluster.partitions().layouts().flatMap(StorageLayout::partitioned);
	}

	/** Those that are written at the disk itself, not the ones that a node's own disk has from the cluster's. */
	static Stream<PlannedPartition> placed(PlannedDisk disk) {
		return disk.partitions().stream().filter(p -> p.isPlaced() && p.sectors() > 0 && p.design().eContainer() == disk.design());
	}

	/** The size of the disk, and what is written of its partitions; whoever changes their order means their order on the disk. */
	private static Map<Object, Object> follows(PlannedDisk disk) {
		Map<Object, Object> follows = new HashMap<>();
		follows.put(disk.design(), disk.sectors().map(Effective::value) + " " + disk.sectorSize().value() + " " + disk.label().value());
		follows.put(Map.entry(disk.design(), "order"), disk.partitions().stream().map(PlannedPartition::design).toList());
		disk.partitions().forEach(p -> follows.put(p.design(), said(p.design().getAmount()) + " " + p.design().getStart() + " " + p.design().getAlignment() + " " + p.kind()));
		return follows;
	}

	private static Stream<PlacedValue<LogicalVolume, Size>> volumes(EffectiveCluster cluster) {
		List<String> devices = cluster.volumes().groups().stream().flatMap(g -> g.physicalVolumes().stream()).map(p -> p.device().value()).toList();
		return cluster.volumes().groups().stream().flatMap(g -> GroupSpace.of(cluster, g).stream().flatMap(s -> {
			Map<Object, Object> follows = follows(cluster, g);
			boolean broken = !s.isEnough() || g.physicalVolumes().stream().anyMatch(p -> Collections.frequency(devices, p.device().value()) > 1);
			return g.volumes().stream().map(v -> new PlacedValue<>(v.design(), Size.ofBytes(s.bytes(v.design())), State.of(isSaid(v.design().getAmount()), broken), follows));
		}));
	}

	private static Map<Object, Object> follows(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		Map<Object, Object> follows = new HashMap<>();
		follows.put(group.design(), group.extentSize().value().bytes());
		group.physicalVolumes().forEach(p -> follows.put(p.design(), GroupSpace.bytes(cluster, p)));
		// An edit that says "rest" anew means the rest as it is afterward.
		group.volumes().forEach(v -> follows.put(v.design(),
				v.design().getAmount() instanceof RestAmount rest ? rest : said(v.design().getAmount())));
		return follows;
	}

	/** Whether a new volume takes from the one that has the rest of their group. Its old size would no longer fit. */
	static boolean makesRoom(PlacedValue<?, ?> before, PlacedValue<?, ?> now) {
		return now.element() instanceof LogicalVolume volume && volume.getAmount() instanceof RestAmount
				&& now.value() instanceof Size size && size.bytes() < ((Size) before.value()).bytes()
				&& now.follows().keySet().stream()
						.anyMatch(other -> other instanceof LogicalVolume && !before.follows().containsKey(other));
	}

	/** Whether an amount is the same wherever it is taken from. */
	private static boolean isSaid(Amount amount) {
		return amount instanceof SizeAmount || amount instanceof SectorAmount;
	}

	private static String said(Amount amount) {
		return switch (amount) {
			case SizeAmount a -> a.getSize() == null ? "" : a.getSize().bytes() + " bytes";
			case SectorAmount a -> a.getSectors() + " sectors";
			case PercentAmount a -> a.getPercent() + " of " + a.getBase();
			case null, default -> "rest";
		};
	}

	private static void write(LogicalVolume volume, Size size, Size instead) {
		SizeAmount amount = MAKE.createSizeAmount();
		amount.setSize(size);
		volume.setAmount(amount);
	}
}

package org.clusterwright.formats.partitions;

import java.util.List;
import java.util.function.Supplier;
import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.SectorAmount;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.values.Percent;
import org.clusterwright.model.values.Size;

/** Writes a partition's place in the plainest words that give exactly its sectors. {@code plan} plans the disk as it is at that moment. */
record PartitionFit(Partition partition, Supplier<PlannedDisk> plan) {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	private static final List<Size> ALIGNMENTS = List.of(Size.ofBytes(64 * Size.KIB), Size.ofBytes(Size.MIB));

	void start(long sector) {
		for (Size alignment : ALIGNMENTS) {
			if (startsAt(sector)) {
				return;
			}
			partition.setAlignment(alignment);
		}
		if (!startsAt(sector)) {
			partition.setAlignment(null);
			partition.setStart(sector);
		}
	}

	/** Tries the rest of the disk, and half of it unless the size is round. */
	void length(long sectors, long sectorSize) {
		partition.setAmount(MAKE.createRestAmount());
		if (planned().sectors() != sectors && sectors * sectorSize % Size.MIB != 0) {
			PercentAmount half = MAKE.createPercentAmount();
			half.setPercent(Percent.parse("50%"));
			half.setBase(PercentBase.REST);
			partition.setAmount(half);
		}
		keep(sectors, sectorSize);
	}

	/** Writes a fixed size unless the partition has that length already. */
	void keep(long sectors, long sectorSize) {
		if (planned().sectors() != sectors) {
			partition.setAmount(fixed(sectors, sectorSize));
		}
	}

	static Amount fixed(long sectors, long sectorSize) {
		if (sectors * sectorSize % Size.MIB == 0) {
			SizeAmount size = MAKE.createSizeAmount();
			size.setSize(Size.ofBytes(sectors * sectorSize));
			return size;
		}
		SectorAmount count = MAKE.createSectorAmount();
		count.setSectors(sectors);
		return count;
	}

	private boolean startsAt(long sector) {
		return planned().start().filter(s -> s.value() == sector).isPresent();
	}

	private PlannedPartition planned() {
		return plan.get().partitions().stream().filter(p -> p.design() == partition).findFirst().orElseThrow();
	}
}

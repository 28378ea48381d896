package org.clusterwright.core.editing.edits;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.core.editing.facts.StorageFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Keeps the sizes of partitions when their order on the disk changes, since half of the rest is less the later it comes. */
final class PartitionSizes {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private final Block disk;
	private final Map<Partition, Long> before;

	PartitionSizes(Block disk) {
		this.disk = disk;
		this.before = bytes();
	}

	private Map<Partition, Long> bytes() {
		Map<Partition, Long> bytes = new IdentityHashMap<>();
		StorageFacts.planned(Stacks.effective((Cluster) EcoreUtil.getRootContainer(disk)), disk).filter(PlannedDisk::isPlanned)
				.ifPresent(d -> d.partitions().stream().filter(p -> p.kind() != PartitionKind.EXTENDED).forEach(p -> bytes.put(p.design(), bytes(d, p))));
		return bytes;
	}

	private static long bytes(PlannedDisk disk, PlannedPartition partition) {
		return partition.sectors() * disk.sectorSize().value();
	}

	/** Gives shares that would be others now the sizes that they were; who is last takes the rest where one did before. */
	void settle() {
		Map<Partition, Long> now = bytes();
		// Starts are aligned, so that a little is lost or won on the way.
		if (before.entrySet().stream().allMatch(b -> Math.abs(now.getOrDefault(b.getKey(), 0L) - b.getValue()) <= 2 * Size.MIB)) {
			return;
		}
		for (boolean logical : new boolean[] { false, true }) {
			List<Partition> area = Statements.all(disk, Partition.class).stream().filter(p -> before.containsKey(p) && PartitionNumbers.isLogical(p) == logical).toList();
			boolean full = area.stream().anyMatch(p -> p.getAmount() instanceof RestAmount);
			area.stream().filter(p -> p.getAmount() instanceof RestAmount || p.getAmount() instanceof PercentAmount)
					.forEach(p -> p.setAmount(full && p == area.getLast() ? MAKE.createRestAmount() : size(before.get(p) / Size.MIB * Size.MIB)));
		}
		if (!before.isEmpty() && bytes().isEmpty()) {
			throw new RefusedEdit(Statements.all(disk, Partition.class).stream().filter(p -> p.getStart() != null).findFirst()
					.map(p -> "Partition " + p.getNumber() + " has a fixed start at sector " + p.getStart() + ". Clear its first sector before moving it.")
					.orElse("The partitions do not fit in this order."));
		}
	}

	private static Amount size(long bytes) {
		SizeAmount amount = MAKE.createSizeAmount();
		amount.setSize(Size.ofBytes(bytes));
		return amount;
	}
}

package org.clusterwright.core.editing.edits;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/**
 * The numbers of logical partitions, which the kernel counts from 5 in their order: when one goes or moves the others get new numbers, and whatever names them by
 * device follows.
 */
final class PartitionNumbers {
	private static final int FIRST_LOGICAL = 5;

	private final Block disk;
	private final Map<Partition, Long> before = new IdentityHashMap<>();

	private PartitionNumbers(Block disk) {
		this.disk = disk;
		logical(disk).forEach(p -> before.put(p, p.getNumber()));
	}

	/** The numbers as they are before a change; of no use unless they were in order then. */
	static PartitionNumbers of(EObject element) {
		return element instanceof Partition && element.eContainer() instanceof Block disk ? new PartitionNumbers(disk) : null;
	}

	static boolean isLogical(Partition partition) {
		boolean gpt = partition.eContainer() instanceof Disk disk && "gpt".equals(disk.getLabel());
		return partition.getKind() == PartitionKind.LOGICAL
				|| !gpt && (partition.getKind() == null || partition.getKind() == PartitionKind.UNSET) && partition.getNumber() != null && partition.getNumber() > 4;
	}

	static List<Partition> logical(Block disk) {
		return Statements.all(disk, Partition.class).stream().filter(PartitionNumbers::isLogical).toList();
	}

	/** Numbers the partitions that are there now in their order; returns the devices that have another name then. */
	Map<String, String> settle() {
		List<Long> numbers = before.values().stream().filter(n -> n != null).sorted().toList();
		for (int i = 0; i < numbers.size(); i++) {
			if (numbers.get(i) != FIRST_LOGICAL + i) {
				return Map.of();
			}
		}
		DeviceReferences uses = new DeviceReferences(disk);
		Map<String, String> renamed = new LinkedHashMap<>();
		long next = FIRST_LOGICAL;
		for (Partition partition : logical(disk)) {
			Long old = before.get(partition);
			if (old != null && old != next) {
				renamed.put(uses.device(old), uses.device(next));
				partition.setNumber(next);
			}
			next++;
		}
		if (!renamed.isEmpty()) {
			uses.rename(renamed);
		}
		return renamed;
	}
}

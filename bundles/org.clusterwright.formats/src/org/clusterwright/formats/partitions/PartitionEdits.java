package org.clusterwright.formats.partitions;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.TracedText;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StorageLayout;

/** Edits of a partition's first and last sector, and of its type, in a partitioning step. Other edits are led back by the trace. */
record PartitionEdits(TracedText content, StorageLayout layout) {
	private static final Pattern RANGE = Pattern.compile("\\s*((?:want|system|make) [0-9]+(?: \\S+){0,2}) ([0-9]{1,15}) ([0-9]{1,15})\\s*");
	private static final Pattern TYPE = Pattern.compile("(?:mark [0-9]{1,3} (lvm|raid)|type_of [0-9]{1,3} ([0-9a-f]{1,2}))\\s*");

	List<DesignChange> ways(NativeDiff difference) {
		Optional<DesignChange> way = switch (difference) {
			case NativeDiff.Changed c -> range(c).or(() -> type(c.after()));
			case NativeDiff.Added a -> type(a.after());
			case NativeDiff.Removed r -> Optional.of(r.before()).filter(line -> TYPE.matcher(line.source()).matches()).flatMap(this::partition)
					.filter(p -> p.typeCode().isSet()).map(p -> change(p, "remove its type", () -> p.design().setTypeCode(null)));
		};
		return way.stream().toList();
	}

	private Optional<DesignChange> range(NativeDiff.Changed line) {
		Matcher was = RANGE.matcher(line.before().source());
		Matcher is = RANGE.matcher(line.after().source());
		if (!was.matches() || !is.matches() || !was.group(1).equals(is.group(1))) {
			return Optional.empty();
		}
		long start = Long.parseLong(is.group(2));
		long end = Long.parseLong(is.group(3));
		return partition(line.after()).filter(p -> start <= end).map(p -> change(p, "sectors " + start + " to " + end, () -> move(p, start, end)));
	}

	private void move(PlannedPartition planned, long start, long end) {
		Partition partition = planned.design();
		if (start != planned.start().orElseThrow().value()) {
			partition.setStart(start);
		}
		boolean stillFits = partition.getAmount() instanceof RestAmount ? end == planned.end().orElseThrow().value()
				: !(partition.getAmount() instanceof PercentAmount) && end - start + 1 == planned.sectors();
		if (!stillFits) {
			partition.setAmount(PartitionFit.fixed(end - start + 1, disk().orElseThrow().sectorSize().value()));
		}
	}

	private Optional<DesignChange> type(NativeLine line) {
		Matcher type = TYPE.matcher(line.source());
		if (!type.matches()) {
			return Optional.empty();
		}
		String code = type.group(1) == null ? type.group(2) : PartitionType.ofParted(type.group(1)).orElseThrow();
		return partition(line).map(p -> change(p, "type " + code, () -> p.design().setTypeCode(code)));
	}

	/** The partition whose number is the second word of the line. */
	private Optional<PlannedPartition> partition(NativeLine line) {
		return disk().stream().flatMap(d -> d.partitions().stream()).filter(p -> line.key().split(" ")[1].equals(String.valueOf(p.number()))).findFirst();
	}

	private Optional<PlannedDisk> disk() {
		return content.originAt(0).flatMap(origin -> layout.partitioned().filter(d -> d.design() == origin.element()).findFirst());
	}

	private static DesignChange change(PlannedPartition partition, String what, Runnable change) {
		return new DesignChange(Reach.HERE, "partition " + partition.device() + ": " + what, change);
	}
}

package org.clusterwright.model.failure;

import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.HardwareRaid;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.failure.Part.Kind;

/** Which block devices are lost, or have lost their redundancy, once disks have failed. */
final class Disks {
	private final EffectiveCluster cluster;
	private final List<Part> failed;
	private final boolean worstCase;
	private final BiPredicate<EffectiveNode, EffectiveTarget> isUnreached;
	private final Map<EffectiveNode, List<EffectiveTarget>> lostTargets = new IdentityHashMap<>();

	/** In the worst case, the failed drives of a RAID 10, 50 or 60 are in the same set. */
	Disks(EffectiveCluster cluster, Collection<Part> failed, boolean worstCase, BiPredicate<EffectiveNode, EffectiveTarget> isUnreached) {
		this.isUnreached = isUnreached;
		this.cluster = cluster;
		this.failed = failed.stream().filter(p -> p.kind() == Kind.DISK || p.kind() == Kind.RAID_MEMBER).toList();
		this.worstCase = worstCase;
	}

	static Optional<HardwareRaid> raid(PlannedDisk disk) {
		return disk.design() instanceof Block block ? Statements.first(block, HardwareRaid.class) : Optional.empty();
	}

	/** As the design says, else the fewest that the level takes. */
	static long drives(HardwareRaid raid) {
		return raid.getMembers() != null ? raid.getMembers() : switch (level(raid.getLevel())) {
			case "4", "5" -> 3;
			case "6", "10" -> 4;
			case "50" -> 6;
			case "60" -> 8;
			default -> 2;
		};
	}

	List<Part> failed() {
		return failed;
	}

	boolean isAnyHit() {
		return !failed.isEmpty() || !cluster.iscsi().all().isEmpty() && cluster.nodes().stream().anyMatch(this::isHit);
	}

	/** The iSCSI targets to which a node has no path. */
	List<EffectiveTarget> lostTargets(EffectiveNode node) {
		return cluster.iscsi().all().isEmpty() ? List.of() : lostTargets.computeIfAbsent(node,
				_ -> cluster.iscsi().all().stream().filter(target -> !target.portals().isEmpty() && isUnreached.test(node, target)).toList());
	}

	boolean isHit(EffectiveNode node) {
		return !failed.isEmpty() && failed.stream().anyMatch(p -> p.node().orElse(node) == node) || !lostTargets(node).isEmpty();
	}

	/** Whether a node has lost a partition, array or logical volume. What is on DRBD is not lost with one copy. */
	boolean isLost(EffectiveNode node, String path) {
		return isHit(node) && isLost(node, Partitions.devicePath(path), new HashSet<>());
	}

	boolean isSystemLost(EffectiveNode node) {
		if (!isHit(node)) {
			return false;
		}
		StorageLayout layout = cluster.partitions().of(node);
		Stream<String> volumes = cluster.volumes().all().stream().filter(v -> "/".equals(v.design().getMountPoint())).map(v -> v.device().value());
		List<String> roots = Stream.concat(Stream.ofNullable(layout.mounts().get("/")), volumes).toList();
		if (roots.isEmpty()) {
			roots = layout.partitioned().flatMap(d -> d.partitions().stream()).filter(layout.system()::isOn).map(PlannedPartition::device).toList();
			return !roots.isEmpty() && roots.stream().allMatch(r -> isLost(node, r));
		}
		return roots.stream().anyMatch(r -> isLost(node, r));
	}

	/** The RAID volumes and arrays of a node that run without a member. */
	List<String> degraded(EffectiveNode node) {
		if (!isHit(node)) {
			return List.of();
		}
		StorageLayout layout = cluster.partitions().of(node);
		Stream<String> volumes = layout.disks().stream().filter(d -> count(Kind.RAID_MEMBER, node, d) > 0 && !isLost(node, d)).map(PlannedDisk::name);
		Stream<String> arrays = layout.arrays().stream().filter(a -> a.members().stream().anyMatch(m -> isLost(node, m.value())) && !isLost(node, a.device())).map(PlannedArray::name);
		return Stream.concat(volumes, arrays).toList();
	}

	/** {@code above} guards against a design whose devices lie on each other. */
	private boolean isLost(EffectiveNode node, String path, Set<String> above) {
		if (!above.add(path)) {
			return false;
		}
		StorageLayout layout = cluster.partitions().of(node);
		for (PlannedArray array : layout.arrays()) {
			if (path.equals(array.device()) || array.disk().partitions().stream().anyMatch(p -> p.device().equals(path))) {
				long lost = array.members().stream().limit(array.active()).filter(m -> isLost(node, Partitions.devicePath(m.value()), new HashSet<>(above))).count();
				return lost > tolerated(array.level().value(), array.active());
			}
		}
		return layout.diskOf(path).map(d -> isLost(node, d)).orElseGet(() -> cluster.volumes().at(path).flatMap(cluster.volumes()::groupOf).stream()
				.flatMap(g -> g.physicalVolumes().stream()).anyMatch(p -> isLost(node, p.device().value(), above)));
	}

	private boolean isLost(EffectiveNode node, PlannedDisk disk) {
		return count(Kind.DISK, node, disk) > 0 || cluster.iscsi().of(disk).filter(target -> lostTargets(node).stream().anyMatch(lost -> lost == target)).isPresent()
				|| raid(disk).filter(r -> count(Kind.RAID_MEMBER, node, disk) > tolerated(r.getLevel(), drives(r))).isPresent();
	}

	private long count(Kind kind, EffectiveNode node, PlannedDisk disk) {
		return failed.stream().filter(p -> p.kind() == kind && p.design() == disk.design() && p.node().orElse(node) == node).count();
	}

	private long tolerated(String level, long members) {
		return switch (level(level)) {
			case "1", "mirror" -> members - 1;
			case "4", "5" -> 1;
			case "6" -> 2;
			case "10" -> worstCase ? 1 : members / 2;
			case "50" -> worstCase ? 1 : 2;
			case "60" -> worstCase ? 2 : 4;
			default -> 0;
		};
	}

	private static String level(String written) {
		return String.valueOf(written).replaceFirst("^raid", "");
	}
}

package org.clusterwright.model.edit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

import java.util.stream.Collectors;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.ReplicatedResource;
import org.eclipse.emf.ecore.EObject;

/** Everything of a design that stores data and whose size is known, from the partitions up to the volumes. */
final class Spaces {
	/** {@code start} is its first byte on the disk where it follows from others. */
	private record Space(String name, OptionalLong start, long bytes) {
	}

	private final Map<EObject, Space> spaces = new LinkedHashMap<>();

	Spaces(EffectiveCluster cluster) {
		DerivedSizes.disks(cluster).forEach(d -> DerivedSizes.placed(d).filter(p -> p.kind() != PartitionKind.EXTENDED).forEach(p -> spaces.put(p.design(), partition(d, p))));
		cluster.replication().resources().forEach(r -> r.volume().usableBytes().ifPresent(b -> put(r.design(), name(r), b)));
		cluster.volumes().groups().forEach(g -> GroupSpace.of(cluster, g).ifPresent(s -> {
			put(g.design(), name(g), s.bytes());
			g.volumes().forEach(v -> put(v.design(), name(g, v), s.bytes(v.design())));
		}));
	}

	/** The largest of each name, since nodes may have disks of their own. */
	Map<String, Long> bytesByName() {
		return spaces.values().stream().collect(Collectors.toMap(Space::name, Space::bytes, Math::max));
	}

	/** Also of those whose size is unknown. */
	static Set<String> names(EffectiveCluster cluster) {
		Set<String> names = new HashSet<>();
		DerivedSizes.disks(cluster).forEach(d -> d.partitions().forEach(p -> names.add(p.device())));
		cluster.replication().resources().forEach(r -> names.add(name(r)));
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			names.add(name(group));
			group.volumes().forEach(v -> names.add(name(group, v)));
		}
		return names;
	}

	private static String name(ReplicatedResource resource) {
		return "DRBD resource " + resource.name().value();
	}

	private static String name(EffectiveVolumeGroup group) {
		return "volume group " + group.name().value();
	}

	private static String name(EffectiveVolumeGroup group, EffectiveVolume volume) {
		return "volume " + group.name().value() + "/" + volume.name().value();
	}

	private static Space partition(PlannedDisk disk, PlannedPartition partition) {
		long sector = disk.sectorSize().value();
		return new Space(partition.device(), partition.design().getStart() == null ? OptionalLong.of(partition.start().get().value() * sector) : OptionalLong.empty(), partition.sectors() * sector);
	}

	private void put(EObject element, String name, long bytes) {
		spaces.put(element, new Space(name, OptionalLong.empty(), bytes));
	}

	/** What moves or gets smaller from here to {@code now}, except for the sizes that the edit changed itself. */
	List<AffectedSpace> affected(Spaces now, EditedElements edited) {
		List<AffectedSpace> affected = new ArrayList<>();
		now.spaces.forEach((element, after) -> {
			Space before = spaces.getOrDefault(element, after);
			long movedBy = before.start().isPresent() && after.start().isPresent() ? after.start().getAsLong() - before.start().getAsLong() : 0;
			boolean isSmaller = after.bytes() < before.bytes() && !edited.contains(element);
			if (movedBy != 0 || isSmaller) {
				affected.add(new AffectedSpace(after.name(), movedBy, before.bytes(), isSmaller ? after.bytes() : before.bytes()));
			}
		});
		return affected;
	}
}

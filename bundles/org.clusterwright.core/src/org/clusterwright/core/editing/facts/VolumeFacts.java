package org.clusterwright.core.editing.facts;

import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.eclipse.emf.ecore.EObject;

/** What follows for volume groups and volumes, for fields that only show it. */
public final class VolumeFacts {
	private VolumeFacts() {
	}

	public static Optional<EffectiveVolumeGroup> group(EffectiveCluster cluster, EObject design) {
		return design instanceof VolumeGroup g ? cluster.volumes().of(g) : Optional.empty();
	}

	public static Optional<EffectiveVolume> volume(EffectiveCluster cluster, EObject design) {
		return design instanceof LogicalVolume v ? cluster.volumes().of(v) : Optional.empty();
	}

	/** The nodes that reach a group. */
	public static Optional<Effective<String>> nodes(EffectiveCluster cluster, EObject design) {
		return group(cluster, design).map(g -> Effective.derived(g.nodes().stream().map(EffectiveNode::name).map(Effective::value).collect(Collectors.joining(", ")), design,
				"the nodes that replicate the group's DRBD resources"));
	}

	private static Optional<EffectivePhysicalVolume> physical(EffectiveCluster cluster, VolumeGroup owner, PhysicalVolume volume) {
		return group(cluster, owner).flatMap(g -> g.physicalVolumes().stream().filter(p -> p.design() == volume).findFirst());
	}

	/** What a group can hand out, as far as the sizes below it are known. */
	private static Optional<GroupSpace> space(EffectiveCluster cluster, EObject design) {
		return group(cluster, design).flatMap(g -> GroupSpace.of(cluster, g));
	}

	/** The size of a group in words. */
	public static Optional<Effective<String>> groupSize(EffectiveCluster cluster, EObject design) {
		return space(cluster, design).map(s -> Effective.derived("about " + SizeTexts.of(s.bytes()), design, "the usable size of each device minus 1 MiB, in whole extents"));
	}

	/** The size of a row of the tree. */
	public static String size(EffectiveCluster cluster, EObject row) {
		if (row instanceof PhysicalVolume volume && volume.eContainer() instanceof VolumeGroup owner) {
			return physical(cluster, owner, volume).flatMap(p -> GroupSpace.bytes(cluster, p)).map(SizeTexts::of).orElse("");
		}
		if (row instanceof LogicalVolume design) {
			Optional<Long> written = volume(cluster, row).flatMap(v -> v.size().value().bytes().stream().boxed().findFirst());
			return written.or(() -> space(cluster, row.eContainer()).map(s -> s.bytes(design))).map(SizeTexts::of).orElse("");
		}
		return groupSize(cluster, row).map(s -> s.value().replaceFirst("^about ", "")).orElse("");
	}

	/** What is on a volume, where it is mounted, and by whom. */
	public static String use(EffectiveCluster cluster, EObject row) {
		if (row instanceof VolumeGroup) {
			return space(cluster, row).map(s -> s.free() > 0 ? SizeTexts.of(s.free()) + " free" : "fully allocated").orElse("");
		}
		if (row instanceof PhysicalVolume volume && volume.eContainer() instanceof VolumeGroup owner) {
			return physical(cluster, owner, volume).map(p -> "PV on " + p.device().value()).orElse("");
		}
		String own = volume(cluster, row).map(v -> v.fileSystem().map(Effective::value).orElse("") + v.mount().map(m -> " on " + m.point().value()).orElse("")).orElse("").strip();
		return own.isEmpty() ? volume(cluster, row).flatMap(v -> user(cluster, v)).orElse("") : own;
	}

	private static Optional<String> user(EffectiveCluster cluster, EffectiveVolume volume) {
		return cluster.volumes().replicaOn(volume).map(replica -> "DRBD " + replica.name().value())
				.or(() -> cluster.guests().all().stream()
						.filter(guest -> guest.disks().stream().anyMatch(disk -> disk.volume().orElse(null) == volume))
						.map(guest -> "guest " + guest.name().value()).findFirst());
	}
}

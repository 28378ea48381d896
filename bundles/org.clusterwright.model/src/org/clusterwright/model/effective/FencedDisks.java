package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.FenceDevice;

/** The disks of a fence device with reservations that names none. */
final class FencedDisks {
	private FencedDisks() {
	}

	/** An imported design says all that its CIB has. */
	static boolean areDerived(EffectiveCluster cluster) {
		return IscsiTargets.isSupported(cluster.catalog())
				&& Settings.flag(cluster.design(), "cib-defaults").map(Effective::value).orElse(true);
	}

	/** All shared disks but those of SBD, which a fenced node must still be able to write to. */
	static Optional<Effective<String>> of(EffectiveCluster cluster, FenceDevice device) {
		if (!areDerived(cluster) || findsThemItself(cluster, device)) {
			return Optional.empty();
		}
		StorageLayout layout = cluster.partitions().common();
		Set<String> paths = new TreeSet<>();
		layout.disks().stream().filter(disk -> disk.shared().value()).forEach(disk -> paths.add(disk.device()));
		sbdDisks(cluster).forEach(path -> layout.diskOf(path).map(PlannedDisk::device).ifPresent(paths::remove));
		return paths.isEmpty() ? Optional.empty()
				: Optional.of(Effective.derived(String.join(",", paths), device, "the shared disks"));
	}

	/**
	 * fence_scsi looks for shared volume groups. A cluster that runs so keeps its CIB, because another list makes
	 * Pacemaker restart every resource.
	 */
	private static boolean findsThemItself(EffectiveCluster cluster, FenceDevice device) {
		if (AgentNeeds.facts(device.getAgent(), "key").contains("plug") || !cluster.iscsi().all().isEmpty()) {
			return false;
		}
		List<EffectiveVolumeGroup> groups = cluster.volumes().groups().stream().filter(group -> !group.local())
				.toList();
		return !groups.isEmpty() && groups.stream().allMatch(group -> group.clustered().value());
	}

	/** From the statements, since the CIB is still being made. */
	private static Stream<String> sbdDisks(EffectiveCluster cluster) {
		Stream<Block> devices = Statements.all(cluster.design(), FenceDevice.class).stream()
				.filter(device -> AgentNeeds.fencesThrough(String.valueOf(device.getAgent()), "sbd"))
				.map(Block.class::cast);
		return Stream.concat(devices, cluster.daemons().section("sbd").stream())
				.flatMap(block -> Settings.list(block, "devices").stream())
				.flatMap(list -> Stream.of(list.value().split("[,;\\s]+")));
	}
}

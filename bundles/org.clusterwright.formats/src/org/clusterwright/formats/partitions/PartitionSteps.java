package org.clusterwright.formats.partitions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.InstalledSystem;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.effective.StorageTools;

/** The steps that partition disks and make arrays. Once for the cluster where all nodes are alike. */
public final class PartitionSteps implements EditableFormat {

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).changes(new PartitionEdits(file.content(), cluster.partitions().of(node))::ways);
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Partitions partitions = cluster.partitions();
		Optional<EffectiveNode> first = cluster.nodes().stream().findFirst();
		if (cluster.nodes().stream().noneMatch(partitions::isOwn)) {
			return files(cluster.stack().storageTools(), partitions.common(), Optional.empty(), cluster.nodes(), first);
		}
		List<NativeFile> files = new ArrayList<>();
		cluster.nodes().forEach(n -> files.addAll(files(cluster.stack().storageTools(), partitions.of(n), Optional.of(n), List.of(n), first)));
		return files;
	}

	private static List<NativeFile> files(StorageTools tools, StorageLayout layout, Optional<EffectiveNode> node, List<EffectiveNode> nodes, Optional<EffectiveNode> first) {
		List<NativeFile> files = new ArrayList<>();
		InstalledSystem system = layout.system();
		layout.disks().stream().filter(d -> hasWork(d, system)).forEach(d -> files.add(new PartitionStep(tools, d, layout, first).write(Procedure.partition(d.name()), node, nodes)));
		for (PlannedArray array : layout.arrays()) {
			if (!system.isOn(array)) {
				files.add(ArrayStep.write(tools, array, node, nodes));
			}
			files.add(MemberStep.write(array, node, nodes));
			if (hasWork(array.disk(), system)) {
				files.add(new PartitionStep(tools, array.disk(), layout, first).write(Procedure.partitionArray(array.name()), node, nodes));
			}
		}
		return files;
	}

	/** Whether there is a partition that the installer of the system leaves to make. */
	private static boolean hasWork(PlannedDisk disk, InstalledSystem system) {
		return disk.isPlanned() && !disk.partitions().stream().allMatch(system::isOn);
	}

	/** What to type into {@code fdisk -c -u} for the partitions that the installer of the system does not make: an answer for each question. */
	public static Map<PlannedPartition, List<String>> fdiskKeys(PlannedDisk disk, InstalledSystem system) {
		Map<PlannedPartition, List<String>> all = new LinkedHashMap<>();
		boolean[] primary = new boolean[5];
		boolean extended = false;
		for (PlannedPartition p : disk.partitions()) {
			List<String> keys = PartitionTableWords.fdisk(p, primary, extended);
			extended |= p.kind() == PartitionKind.EXTENDED;
			if (!system.isOn(p)) {
				all.put(p, keys);
			}
		}
		return all;
	}

	/** What to type into {@code parted -a none}, in sectors, for the partitions that the installer of the system does not make. */
	public static List<String> partedCommands(PlannedDisk disk, InstalledSystem system) {
		List<PlannedPartition> made = disk.partitions().stream().filter(p -> !system.isOn(p)).toList();
		List<String> commands = new ArrayList<>();
		made.forEach(p -> commands.add("mkpart " + PartitionTableWords.parted(p, disk.isGpt()) + " " + p.start().orElseThrow().value() + " " + p.end().orElseThrow().value()));
		made.forEach(p -> PartitionTableWords.flags(p, disk.isGpt()).forEach(f -> commands.add("set " + p.number() + " " + f.value() + " on")));
		return commands;
	}
}

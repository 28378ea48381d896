package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.text.DataLines;

/** The script that asks a node about the storage that a design names. */
final class StorageProbe {
	private StorageProbe() {
	}

	static String script(EffectiveCluster cluster, EffectiveNode node) {
		Set<String> calls = new LinkedHashSet<>(List.of("managed", "drbd", "in_use"));
		StorageLayout layout = cluster.partitions().of(node);
		layout.partitioned().filter(PlannedDisk::isPlanned).forEach(
				disk -> calls.add(layout.stableName(disk).isPresent() ? "all_disks" : "disk " + quote(disk.device())));
		for (ReplicatedResource resource : cluster.replication().resources()) {
			if (resource.isOn(node)) {
				calls.add("adjustments " + quote(resource.name().value()));
			}
			for (CopyDisk copy : CopyDisk.on(resource, node)) {
				calls.add("metadata " + quote(copy.name()) + " " + quote(copy.disk().metaDevice().orElse(copy.path()))
						+ " " + (copy.isExternal() ? index(copy.disk()) : "internal"));
				if (copy.isExternal()) {
					calls.add("drop_cache " + quote(copy.path()));
				}
			}
		}
		devices(cluster, node).forEach(path -> calls.add("device " + quote(path)));
		calls.addAll(BlankSpace.questions(cluster, node));
		calls.add("expired_marks " + Marks.path(""));
		if (!cluster.volumes().groups().isEmpty()) {
			calls.add("lvm_volumes");
		}
		Mount.all(cluster).forEach(mount -> calls.add("mounted " + quote(mount.point())));
		return "(\n" + NodeStorage.FUNCTIONS + DataLines.text(StorageProbe.class, "probe.sh")
				+ DataLines.text(StorageProbe.class, "zeros.sh")
				+ String.join("\n", calls) + "\necho " + NodeStorage.END + "\n)\n";
	}

	/** Without leading zeros, which the shell takes for octal. */
	private static String index(ReplicaDisk disk) {
		return ("0" + disk.metaIndex().orElse("")).replaceFirst("^0+(?=.)", "");
	}

	/** The block devices that the design puts something on. */
	static Set<String> devices(EffectiveCluster cluster, EffectiveNode node) {
		Set<String> paths = new LinkedHashSet<>();
		StorageLayout layout = cluster.partitions().of(node);
		layout.partitioned().flatMap(disk -> disk.partitions().stream()).filter(p -> !layout.system().isOn(p))
				.forEach(partition -> paths.add(partition.device()));
		layout.arrays().forEach(array -> {
			paths.add(array.device());
			array.members().forEach(member -> paths.add(member.value()));
		});
		cluster.replication().resources().stream().flatMap(resource -> resource.volumes().stream())
				.forEach(volume -> volume.on(node).ifPresent(copy -> {
					paths.add(volume.device().value());
					copy.disk().ifPresent(disk -> paths.add(disk.value()));
					copy.metaDevice().ifPresent(paths::add);
				}));
		cluster.volumes().groups().stream().filter(group -> group.nodes().contains(node)).forEach(group -> {
			group.physicalVolumes().forEach(volume -> paths.add(volume.device().value()));
			group.volumes().forEach(volume -> paths.add(volume.device().value()));
		});
		Mount.all(cluster).forEach(mount -> paths.add(mount.device()));
		paths.removeIf(path -> !path.startsWith("/"));
		return paths;
	}
}

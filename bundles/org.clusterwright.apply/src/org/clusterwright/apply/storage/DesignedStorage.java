package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.StorageLayout;

/**
 * What probe.sh would say on a node that runs an old design, for a change procedure that cannot ask the nodes. Its
 * disks are taken to be those of the new design, because the reader adds or enlarges them first.
 */
public final class DesignedStorage {
	private final EffectiveCluster old;
	private final EffectiveNode node;
	private final StorageLayout layout;
	private final List<String> lines = new ArrayList<>();

	private DesignedStorage(EffectiveCluster old, EffectiveNode node) {
		this.old = old;
		this.node = node;
		this.layout = old.partitions().of(node);
	}

	/** @param wanted the node's disks in the new design */
	public static String answer(RunbookCluster old, String nodeName, StorageLayout wanted) {
		Optional<DesignedStorage> known = old.nodes().stream().filter(node -> node.name().value().equals(nodeName))
				.findFirst().map(node -> new DesignedStorage(old.cluster(), node));
		List<String> lines = new ArrayList<>();
		wanted.partitioned().filter(PlannedDisk::isPlanned).forEach(disk -> lines.addAll(disk(wanted, disk,
				known.map(storage -> storage.layout))));
		known.ifPresent(storage -> lines.addAll(storage.contents(wanted)));
		StorageSite.cibLines(old).forEach(line -> lines.add("cib " + line.strip()));
		lines.add(NodeStorage.END);
		return String.join("\n", lines);
	}

	private static List<String> disk(StorageLayout wanted, PlannedDisk disk, Optional<StorageLayout> old) {
		Optional<PlannedDisk> before = old.stream().flatMap(StorageLayout::partitioned)
				.filter(other -> other.name().equals(disk.name()) && other.isPlanned()).findFirst();
		List<PlannedPartition> partitions = before.map(PlannedDisk::partitions)
				.orElseGet(() -> disk.partitions().stream().filter(wanted.system()::isOn).toList());
		Optional<StableName> name = before.flatMap(other -> old.orElseThrow().stableName(other));
		long sectorSize = disk.sectorSize().value();
		boolean hasRoot = partitions.stream().anyMatch(p -> "/".equals(p.design().getMountPoint()));
		List<String> lines = new ArrayList<>(List.of(words("disk", disk.device(),
				disk.sectors().orElseThrow().value() * sectorSize, before.orElse(disk).sectorSize().value(),
				hasRoot ? "root" : "free", NodeStorage.NONE,
				partitions.isEmpty() ? NodeStorage.NONE : before.orElse(disk).isGpt() ? "gpt" : "dos",
				name.flatMap(StableName::identifier).map(Effective::value).orElse(NodeStorage.NONE))));
		long scale = sectorSize / DiskSearch.SECTOR;
		partitions.forEach(p -> lines.add(words("partition", disk.device(), p.number(),
				p.start().orElseThrow().value() * scale, p.sectors() * scale,
				name.map(stable -> stable.partitionName(p.number())).orElse(""))));
		return lines;
	}

	private List<String> contents(StorageLayout wanted) {
		for (String path : StorageProbe.devices(old, node)) {
			// Nobody but the change has a node look at an iSCSI disk again.
			Optional<Long> wholeDisk = wanted.device(path).filter(_ -> old.iscsi().under(path).isEmpty())
					.filter(device -> device.design() instanceof Disk).flatMap(BlockDevice::bytes)
					.map(Effective::value);
			wholeDisk.or(() -> bytes(path))
					.ifPresent(bytes -> lines.add(words("device", path, kernelPath(path), bytes, content(path))));
		}
		old.replication().resources().stream().filter(resource -> resource.isOn(node)).forEach(this::drbd);
		lines.add("exists -");
		old.volumes().groups().stream().filter(group -> group.nodes().contains(node)).forEach(this::group);
		Mount.all(old).stream().filter(mount -> mount.nodes().contains(node))
				.forEach(mount -> lines.add(words("mounted", 0, kernelPath(mount.device()), mount.point())));
		return lines;
	}

	private String kernelPath(String path) {
		return layout.plainPath(path);
	}

	/** A device of which the design does not know the size still exists. */
	private Optional<Long> bytes(String path) {
		Optional<EffectiveVolume> volume = old.volumes().at(path);
		if (volume.filter(v -> !old.volumes().existsOn(v, node)).isPresent()) {
			return Optional.empty();
		}
		return bytes(old, node, path).or(() -> Optional.of(DiskSearch.SECTOR));
	}

	/** The size that a design gives a device, if it tells. */
	static Optional<Long> bytes(EffectiveCluster design, EffectiveNode node, String path) {
		return design.volumes().at(path).flatMap(volume -> design.volumes().groupOf(volume)
				.flatMap(group -> GroupGrowth.bytes(design, group, volume)))
				.or(() -> design.replication().at(path).flatMap(r -> r.volumeAt(path)).flatMap(v -> v.usableBytes()))
				.or(() -> design.partitions().of(node).device(path).flatMap(BlockDevice::bytes).map(Effective::value));
	}

	private Optional<Long> bytes(EffectiveVolume volume) {
		return old.volumes().groupOf(volume).flatMap(group -> GroupGrowth.bytes(old, group, volume));
	}

	private String content(String path) {
		if (old.replication().resources().stream().anyMatch(resource -> DrbdGrowth.isBelow(resource, node, path))) {
			return NodeStorage.DRBD;
		}
		if (old.volumes().groups().stream().flatMap(group -> group.physicalVolumes().stream())
				.anyMatch(volume -> volume.device().value().equals(path))) {
			return "LVM2_member";
		}
		return old.volumes().at(path).flatMap(EffectiveVolume::fileSystem).map(Effective::value)
				.or(() -> Mount.all(old).stream().filter(m -> m.device().equals(path)).map(Mount::type).findFirst())
				.orElse(NodeStorage.NONE);
	}

	private void drbd(ReplicatedResource resource) {
		String name = resource.name().value();
		lines.add("resource " + name);
		DrbdIdentity.CONNECTION_OPTIONS.keySet().forEach(option -> old.replication().option(resource, "net", option)
				.ifPresent(value -> lines.add(words("connection-option", option, value.value()))));
		for (ReplicaHost host : resource.hosts()) {
			lines.add("host " + host.name().value());
			DrbdIdentity.of(resource, host).forEach((key, value) -> lines.addAll(key.equals("address")
					? List.of("address " + value)
					: List.of("volume " + key.split(" ")[0], key.split(" ")[1] + " " + value)));
		}
		boolean isPrimary = resource.hosts().getFirst().node() == node || old.replication().isDualPrimary(resource);
		lines.add("exists resource name:" + name + " role:" + (isPrimary ? "Primary" : "Secondary"));
		lines.add("exists connection name:" + name + " connection:Connected role:"
				+ (isPrimary ? "Secondary" : "Primary"));
		resource.volumes().stream().filter(volume -> volume.on(node).flatMap(copy -> copy.disk()).isPresent()).forEach(
				volume -> lines.add("exists device name:" + name + " volume:" + volume.number() + " disk:UpToDate"));
	}

	private void group(EffectiveVolumeGroup group) {
		group.physicalVolumes().forEach(volume -> lines.add(words("pv", kernelPath(volume.device().value()),
				GroupSpace.bytes(old, volume).or(() -> bytes(volume.device().value())).orElseThrow(), 0,
				group.name().value())));
		group.volumes().stream().filter(volume -> old.volumes().existsOn(volume, node))
				.forEach(volume -> lines.add(words("lv", group.name().value(), volume.name().value(),
						bytes(volume).orElse(DiskSearch.SECTOR))));
	}

	private static String words(Object... words) {
		return String.join(" ", Stream.of(words).map(String::valueOf).toList());
	}
}

package org.clusterwright.model.edit;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.StorageLayout;
import org.eclipse.emf.ecore.EObject;

/**
 * What lies on what in a design's storage, from mounts and guests down to disks. It is a snapshot: make a new one after
 * an edit.
 */
public final class StorageGraph {
	private static final Pattern DEVICE = Pattern.compile("/dev/[\\w./:+-]++");
	private static final Pattern BY_CONTENT = Pattern.compile("-[UL] |UUID=|LABEL=|/dev/disk/by-");

	private final EffectiveCluster cluster;
	private final List<StorageLayout> layouts;
	private final Map<EObject, Set<EObject>> below = new LinkedHashMap<>();
	private final Set<EObject> used = new HashSet<>();
	private boolean hasUnknownUses;

	private StorageGraph(EffectiveCluster cluster) {
		this.cluster = cluster;
		layouts = cluster.partitions().layouts().toList();
		layouts.stream().flatMap(layout -> layout.arrays().stream())
				.forEach(array -> array.members().forEach(member -> addDevice(array.design(), member.value())));
		for (ReplicatedResource resource : cluster.replication().resources()) {
			resource.volumes().stream().flatMap(volume -> volume.disks().stream())
					.flatMap(copy -> Stream.concat(copy.disk().map(Effective::value).stream(), copy.metaDevice()
					.stream()))
					.distinct().forEach(path -> addDevice(resource.design(), path));
			hasUnknownUses |= !below.containsKey(resource.design());
		}
		cluster.volumes().groups().forEach(
				group -> group.physicalVolumes().forEach(one -> addDevice(group.design(), one.device().value())));
		// Nesting and shared definitions give a resource parameters that are not written at it.
		cluster.withoutStated().services().all().stream().flatMap(service -> service.all().stream()).forEach(
				resource -> cluster.services().definition(resource).parameters()
						.forEach(parameter -> addValue(resource.design(), parameter.key(), parameter.value().value())));
		cluster.design().eAllContents().forEachRemaining(this::addWritten);
	}

	public static StorageGraph of(EffectiveCluster cluster) {
		return cluster.theme(StorageGraph.class, () -> new StorageGraph(cluster));
	}

	private void addWritten(EObject element) {
		switch (element) {
			case GuestDisk disk -> disk.eCrossReferences().forEach(storage -> add(disk, storage));
			case LogicalVolume volume -> add(volume, volume.eContainer());
			case Partition partition -> add(partition, partition.eContainer());
			case Raw raw -> addValue(raw, "", Objects.toString(raw.getText(), ""));
			case TextValue value when owner(value) instanceof DrbdResource -> {
				// Its disks are known, and its own device is no use of it.
			}
			case TextValue value -> addValue(owner(value), value.eContainer() instanceof CibPair pair
					? String.valueOf(pair.getKey()) : "", Objects.toString(value.getText(), ""));
			default -> {
				// It names no storage.
			}
		}
	}

	private static EObject owner(EObject part) {
		return part instanceof Named || part.eContainer() == null ? part : owner(part.eContainer());
	}

	private void addValue(EObject user, String key, String value) {
		if (key.equals("resource")) {
			cluster.replication().resources().stream().filter(one -> one.name().value().equals(value))
					.forEach(one -> add(user, one.design()));
		} else if (List.of("vg-name", "vgname", "volgrpname").contains(key)) {
			cluster.volumes().groups().stream().filter(one -> one.name().value().equals(value))
					.forEach(one -> add(user, one.design()));
		} else {
			DEVICE.matcher(value).results().forEach(path -> addDevice(user, path.group()));
			hasUnknownUses |= !(user instanceof Disk) && !below.containsKey(user)
					&& BY_CONTENT.matcher(value).lookingAt();
		}
	}

	private void addDevice(EObject user, String path) {
		cluster.replication().at(path).ifPresent(resource -> add(user, resource.design()));
		cluster.volumes().at(path).ifPresent(volume -> add(user, volume.design()));
		layouts.forEach(layout -> layout.device(path).ifPresent(device -> add(user, device.design())));
	}

	private void add(EObject user, EObject storage) {
		if (user != storage) {
			below.computeIfAbsent(user, _ -> new LinkedHashSet<>()).add(storage);
			used.add(storage);
		}
	}

	/** What an element lies on directly. */
	public List<EObject> below(EObject element) {
		return List.copyOf(below.getOrDefault(element, Set.of()));
	}

	/** Everything that something else lies on. */
	public Set<EObject> used() {
		return Collections.unmodifiableSet(used);
	}

	/** Whether something lies on it, or the design gives it a purpose of its own. */
	public boolean isUsed(EObject storage) {
		return used.contains(storage) || switch (storage) {
			case Partition one -> one.getMountPoint() != null || one.isSwap() || one.isBoot()
					|| one.getFileSystem() != null || !one.getStatements().isEmpty();
			case RaidArray one -> one.getMountPoint() != null || one.isSwap();
			case LogicalVolume one -> one.getMountPoint() != null || one.getGfs2() != null
					|| "swap".equals(one.getFileSystem());
			default -> false;
		};
	}

	/** Whether a device could be any, because it is named by its label or UUID, or is no disk of the design. */
	public boolean hasUnknownUses() {
		return hasUnknownUses;
	}
}

package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.guard.StorageCondition;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.state.NodeStorage.Disk;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.effective.StorageLayout;

/**
 * Decides whether work that creates storage can destroy data. Space is blank if its node has read only zeros there, or
 * if the plan makes it out of such space. That blkid finds no signature is not enough.
 */
final class BlankSpace {
	/** From the least to the most that could be lost. */
	private enum Content {
		BLANK,
		/** It has a signature, or cannot be looked at yet. */
		UNSEEN,
		/** It has no signature by which a step's script could tell what it holds, and was not seen to be blank. */
		UNRECOGNIZED
	}

	/** A device that work writes to. */
	record Target(String node, String path) {
		Target(EffectiveNode node, String path) {
			this(StorageSite.name(node), path);
		}
	}

	private final StorageSite site;
	/** For a new partition, whether an answer shows its space blank. */
	private final Map<Target, Predicate<NodeStorage>> partitions = new HashMap<>();
	private final Map<Target, List<Target>> sources = new HashMap<>();
	private final Set<Target> written = new HashSet<>();
	private List<JournalEntry.StepRecord> interrupted = List.of();

	BlankSpace(StorageSite site) {
		this.site = site;
	}

	/** Calls of zeros.sh, which come after those of probe.sh. They read no device that has a signature. */
	static List<String> questions(EffectiveCluster cluster, EffectiveNode node) {
		List<String> calls = new ArrayList<>();
		StorageLayout layout = cluster.partitions().of(node);
		for (PlannedDisk disk : layout.partitioned().filter(PlannedDisk::isPlanned).toList()) {
			long size = disk.sectorSize().value();
			long sectors = disk.sectors().orElseThrow().value();
			String where = sectors * size + " " + (sectors + disk.spareSectors()) * size
					+ (layout.stableName(disk).isPresent() ? "" : " " + quote(disk.device()));
			for (PlannedPartition partition : disk.partitions()) {
				if (!layout.system().isOn(partition) && partition.start().isPresent()) {
					calls.add("blank_partition " + quote(partition.device()) + " "
							+ partition.start().get().value() * size + " " + partition.sectors() * size + " " + where);
				}
			}
		}
		List<String> devices = new ArrayList<>();
		layout.arrays().forEach(array -> array.members().forEach(member -> devices.add(member.value())));
		cluster.replication().resources().forEach(
				resource -> disksOf(CopyDisk.on(resource, node)).forEach(disk -> devices.add(disk.path())));
		cluster.volumes().groups().forEach(group -> devices.addAll(physicalVolumes(group)));
		cluster.volumes().all().stream().filter(volume -> volume.fileSystem().isPresent())
				.forEach(volume -> devices.add(volume.device().value()));
		ServiceFileSystem.all(cluster).forEach(fs -> devices.add(fs.device().value()));
		devices.forEach(path -> calls.add("blank_device " + quote(path)));
		return calls;
	}

	static List<String> physicalVolumes(EffectiveVolumeGroup group) {
		return group.physicalVolumes().stream().map(volume -> volume.device().value()).toList();
	}

	/** The backing disks, and those of external metadata. */
	static List<Target> disksOf(List<CopyDisk> copies) {
		return copies.stream().flatMap(copy -> Stream.concat(Stream.of(copy.path()), copy.disk().metaDevice().stream())
				.map(path -> new Target(copy.node(), path))).toList();
	}

	static List<Target> targets(List<EffectiveNode> nodes, Function<EffectiveNode, List<String>> paths) {
		return nodes.stream().flatMap(node -> paths.apply(node).stream().map(path -> new Target(node, path))).toList();
	}

	/** What an interrupted apply has made of blank space is no longer zeros. Its journal entry tells what it saw. */
	void recall(ClusterState state) {
		try {
			List<JournalEntry.StepRecord> steps = state.lastEntry().filter(entry -> !entry.isComplete())
					.map(JournalEntry::steps).orElse(List.of());
			List<String> kinds = List.of(StepKind.STORAGE.id(), StepKind.DRBD_COPIES.id());
			if (steps.stream().anyMatch(step -> step.done() && kinds.contains(step.kind()))) {
				interrupted = steps;
			}
		} catch (Refusal newerJournal) {
			// Whoever plans a change has been told so by then.
		}
	}

	/** @param isByPath whether the design names the disk by its path. Otherwise a reboot may give it another. */
	void addPartition(Target partition, Disk disk, boolean isByPath, long start, long bytes) {
		// A first partition table also overwrites both ends of the disk.
		BiPredicate<NodeStorage, Disk> isBlank = (storage, found) -> storage.readsAsZeros(found.path(), start, bytes)
				&& (!found.table().equals(NodeStorage.NONE) || storage.readsAsZeros(found.path(), 0, found.bytes()));
		boolean wasBlank = isBlank.test(site.named(partition.node()), disk);
		partitions.put(partition, storage -> wasBlank && storage.disks().stream()
				.filter(found -> isByPath ? found.path().equals(disk.path())
						: found.bytes() == disk.bytes() && found.identifier().equals(disk.identifier()))
				.anyMatch(found -> isBlank.test(storage, found)));
	}

	/** For a device that the plan makes out of others on its node. */
	void addDevice(EffectiveNode node, String path, List<String> below) {
		sources.put(new Target(node, path), targets(List.of(node), _ -> below));
	}

	/** The kind of the work that is added next. If its space is blank, that is checked again before it writes. */
	Kind kindOf(String title, List<Target> targets) {
		Set<Target> lowest = new LinkedHashSet<>();
		targets.forEach(target -> addLowest(target, lowest, new HashSet<>()));
		Content most = lowest.stream().map(target -> content(target, site.named(target.node())))
				.max(Comparator.naturalOrder()).orElse(Content.UNRECOGNIZED);
		List<Target> untouched = lowest.stream().filter(target -> !written.contains(target)).toList();
		written.addAll(lowest);
		if (most != Content.BLANK) {
			boolean wasBlank = interrupted.stream().anyMatch(step -> step.title().equals(title)
					&& step.effect().equals(Effect.NONE.id())
					&& targets.stream().allMatch(target -> step.nodes().contains(target.node())));
			return most == Content.UNSEEN && wasBlank ? Kind.CREATE_ON_BLANK : Kind.CREATE;
		}
		untouched.forEach(this::requireStillBlank);
		site.note("New storage counts as blank where its start, its end and samples in between hold only zeros. "
				+ "Not every block was read.");
		return Kind.CREATE_ON_BLANK;
	}

	/** A DRBD device has the data of any of its copies. */
	private void addLowest(Target target, Set<Target> lowest, Set<Target> visited) {
		List<Target> below = site.cluster().replication().at(target.path())
				.map(resource -> CopyDisk.of(resource).stream().map(copy -> new Target(copy.node(), copy.path()))
						.toList())
				.orElse(sources.getOrDefault(target, List.of()));
		if (below.isEmpty()) {
			lowest.add(target);
		} else if (visited.add(target)) {
			below.forEach(source -> addLowest(source, lowest, visited));
		}
	}

	private Content content(Target target, NodeStorage storage) {
		if (partitions.containsKey(target)) {
			return partitions.get(target).test(storage) ? Content.BLANK : Content.UNRECOGNIZED;
		}
		Optional<NodeStorage.Device> device = storage.device(target.path()).filter(NodeStorage.Device::isBlank);
		if (device.isEmpty()) {
			return Content.UNSEEN;
		}
		return storage.readsAsZeros(target.path(), 0, device.get().bytes()) ? Content.BLANK : Content.UNRECOGNIZED;
	}

	private void requireStillBlank(Target target) {
		String space = "space for " + target.path() + " on " + target.node();
		site.changes().requireBeforeWriting(new StorageCondition("the " + space + " still reads as zeros",
				List.of(target.node()), (_, storage) -> content(target, storage) == Content.BLANK ? Optional.empty()
						: Optional.of("The " + space + " is no longer seen to be blank. Plan again.")));
	}
}

package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.storage.BlankSpace.Target;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.text.WordList;

/** Plans partitions and software RAID arrays. */
record DiskLayer(StorageSite site) {
	void plan() {
		partition(layout -> layout.disks().stream(), Procedure::partition);
		if (site.keepsData()) {
			findArrays();
		} else {
			arrays();
		}
		partition(layout -> layout.arrays().stream().map(PlannedArray::disk), Procedure::partitionArray);
	}

	private void partition(Function<StorageLayout, Stream<PlannedDisk>> disks, UnaryOperator<String> stepOfDisk) {
		Map<String, List<PartitionWork>> byStep = new LinkedHashMap<>();
		for (EffectiveNode node : site.cluster().nodes()) {
			disks.apply(site.cluster().partitions().of(node)).forEach(disk -> {
				String step = stepOfDisk.apply(disk.name());
				if (site.runbook().step(node, step).isPresent()) {
					byStep.computeIfAbsent(step, _ -> new ArrayList<>()).add(new PartitionWork(site, node, disk));
				}
			});
		}
		byStep.forEach(this::partition);
	}

	private void partition(String step, List<PartitionWork> all) {
		PlannedDisk disk = all.getFirst().planned();
		String name = site.cluster().partitions().of(all.getFirst().node()).stableName(disk)
				.map(stable -> "the disk for " + stable.name().value()).orElse(disk.device());
		List<String> growing = all.stream().flatMap(work -> work.growing().stream()).map(p -> describe(disk, p))
				.distinct().toList();
		add("Grow " + WordList.of(growing) + " on " + name, Kind.GROW, all, PartitionWork::grow);
		if (site.keepsData()) {
			add("Find the partitions of " + name, Kind.PLAIN, all,
					(work, _) -> work.needsScript() ? List.of(work.call(step)) : List.of());
			return;
		}
		String title = "Partition " + name;
		Kind kind = site.blank().kindOf(title, all.stream().flatMap(work -> work.scripted().stream()).toList());
		add(title, kind, all, (work, writes) -> {
			List<String> commands = new ArrayList<>();
			if (work.needsScript()) {
				commands.addAll(writes && work.growing().isEmpty() ? work.makeRoom() : List.of());
				commands.add(work.call(step));
			}
			return commands;
		});
	}

	private static String describe(PlannedDisk disk, PlannedPartition partition) {
		return "partition " + partition.number() + " to "
				+ ShellLines.size(partition.sectors() * disk.sectorSize().value());
	}

	/** On a shared disk, the first node writes the table, and then the others read it. */
	private void add(String title, Kind kind, List<PartitionWork> all,
			BiFunction<PartitionWork, Boolean, List<String>> commands) {
		PlannedDisk disk = all.getFirst().planned();
		Origin origin = disk.sectors().orElseThrow().origin();
		List<EffectiveNode> nodes = all.stream().map(PartitionWork::node).toList();
		int writers = disk.shared().value() ? 1 : nodes.size();
		site.changes().add(title, kind, origin, nodes.subList(0, writers),
				node -> commands.apply(all.get(nodes.indexOf(node)), true));
		site.changes().add("Read the new partition table of " + disk.device(), Kind.PLAIN, origin,
				nodes.subList(writers, nodes.size()), node -> commands.apply(all.get(nodes.indexOf(node)), false));
	}

	/** A new system may know an array by another name, or not at all. The script then only records it. */
	private void findArrays() {
		for (EffectiveNode node : site.cluster().nodes()) {
			for (PlannedArray array : site.cluster().partitions().of(node).arrays()) {
				String step = Procedure.createArray(array.name());
				if (site.runbook().step(node, step).isEmpty()) {
					continue;
				}
				String device = ShellWords.quote(array.device());
				String members = Scripts.words(array.members().stream().map(Effective::value).toList());
				List<String> commands = new ArrayList<>(ShellLines.onlyIf("! mdadm --detail " + device + " > /dev/null",
						List.of("lsblk -nrpo NAME " + members + " | grep -x '/dev/md[0-9]*' | sort -u "
								+ "| xargs -r mdadm --stop",
								ShellLines.require("mdadm --assemble " + device + " " + members, StorageSite.LOST))));
				commands.addAll(List.of("udevadm settle || true", site.call(step)));
				site.changes().add("Find the RAID array " + array.name() + " on " + StorageSite.name(node), Kind.PLAIN,
						array.level().origin(), List.of(node), _ -> commands);
				if (site.on(node).device(array.device()).isEmpty()) {
					site.create(node, array.device());
				}
			}
		}
	}

	private void arrays() {
		Map<String, List<EffectiveNode>> missing = new LinkedHashMap<>();
		Map<String, List<Target>> devices = new LinkedHashMap<>();
		Map<String, Origin> origins = new LinkedHashMap<>();
		for (EffectiveNode node : site.cluster().nodes()) {
			for (PlannedArray array : site.cluster().partitions().of(node).arrays()) {
				if (site.runbook().step(node, Procedure.createArray(array.name())).isPresent()
						&& isMissing(node, array)) {
					missing.computeIfAbsent(array.name(), _ -> new ArrayList<>()).add(node);
					devices.computeIfAbsent(array.name(), _ -> new ArrayList<>())
							.add(new Target(node, array.device()));
					origins.putIfAbsent(array.name(), array.level().origin());
				}
			}
		}
		missing.forEach((name, nodes) -> {
			String title = "Create the RAID array " + name;
			site.changes().add(title, site.blank().kindOf(title, devices.get(name)), origins.get(name), nodes,
					_ -> List.of(ShellLines.confirmed(Procedure.createArray(name))));
		});
	}

	private boolean isMissing(EffectiveNode node, PlannedArray array) {
		List<String> members = array.members().stream().map(Effective::value).toList();
		if (site.on(node).device(array.device()).filter(device -> device.bytes() > 0).isEmpty()) {
			members.forEach(member -> site.requireBlank(node, member, "", "a member of " + array.name()));
			site.create(node, array.device());
			site.blank().addDevice(node, array.device(), members);
			return true;
		}
		List<String> swapped = members.stream().filter(member -> site.on(node).isDegraded(array.device())
				&& (site.isCreated(node, member)
						|| site.on(node).device(member).filter(NodeStorage.Device::isBlank).isPresent())).toList();
		for (String member : swapped) {
			site.requireBlank(node, member, "", "a member of " + array.name());
			String title = "Add " + member + " to the RAID array " + array.name() + " on " + StorageSite.name(node);
			Kind kind = site.blank().kindOf(title, List.of(new Target(node, member)));
			site.changes().add(title, kind, array.level().origin(), List.of(node),
					_ -> List.of(ShellLines.confirmed(Procedure.addMember(array.name()), member)));
		}
		if (members.stream().filter(member -> !swapped.contains(member))
				.anyMatch(member -> site.grows(node, member) || site.isCreated(node, member))) {
			site.refuse("The members of the RAID array " + array.name() + " on " + StorageSite.name(node)
					+ " would change. Apply does not grow or reshape an array: use mdadm --grow, then plan again.");
		}
		return false;
	}
}

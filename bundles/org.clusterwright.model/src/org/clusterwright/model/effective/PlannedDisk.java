package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Named;

/**
 * A disk, or an array that is used like one, with its partitions in the author's order. {@code sectors} counts sectors of {@code sectorSize}
 * bytes. {@code label} is msdos or gpt. {@code infix} stands between its name and a partition number.
 */
public record PlannedDisk(Named design, String name, String infix, Optional<Effective<Long>> sectors, Effective<Long> sectorSize, Effective<String> label,
		Optional<Effective<String>> id, List<PlannedPartition> partitions, List<PlanProblem> problems) {
	public PlannedDisk {
		partitions = List.copyOf(partitions);
		problems = List.copyOf(problems);
	}

	public String device() {
		return "/dev/" + name;
	}

	/** A partition's path by the disk's name in the design. Its {@code device} differs if it has a stable name. */
	public String plainDevice(PlannedPartition partition) {
		return device() + infix + partition.number();
	}

	public boolean isMultipath() {
		return DeviceNames.mapName(name).isPresent();
	}

	/** Whether all nodes see this very disk, as on a SAN, instead of each having one like it. */
	public Effective<Boolean> shared() {
		boolean system = partitions.stream().anyMatch(InstalledSystem::isDirect);
		boolean isOnTarget = design instanceof Disk disk && disk.getTarget() != null;
		return Settings.flag((Block) design, "shared").orElseGet(() -> (isMultipath() || isOnTarget) && design.eContainer() instanceof Cluster && !system
				? Effective.derived(true, design, isOnTarget ? "all nodes log in to its target" : "a multipath disk is on a SAN")
				: Effective.byDefault(false, design, "each node has its own disks"));
	}

	/** The identifier by which multipathd knows the disk. */
	public Optional<Effective<String>> wwid() {
		return Settings.text((Block) design, "wwid");
	}

	public boolean isGpt() {
		return label.value().equals("gpt");
	}

	/** The last sector that a partition may have: a GPT keeps its backup at the end. */
	public Optional<Long> lastUsable() {
		return sectors.map(s -> isGpt() ? s.value() - 1 - gptSectors(sectorSize.value()) : s.value() - 1);
	}

	public boolean isPlanned() {
		return !partitions.isEmpty() && problems.isEmpty() && partitions.stream().allMatch(PlannedPartition::isPlaced);
	}

	/** Header and 128 entries of 128 bytes: 33 sectors of 512 bytes. */
	static long gptSectors(long sectorSize) {
		return 1 + (16384 + sectorSize - 1) / sectorSize;
	}

	/** How many sectors the real disk may have beyond the planned ones. Disks are a little larger than their label says. */
	public long spareSectors() {
		return design instanceof Disk disk && isNominal(disk).value() ? sectors.map(s -> s.value() / 100).orElse(0L) : 0;
	}

	/** Whether a disk's size is the one on its label. Nobody measures a disk in whole gigabytes. */
	public static Effective<Boolean> isNominal(Disk disk) {
		return Settings.flag(disk, "nominal-size").orElseGet(() -> Effective.derived(disk.getSize() != null && disk.getSize().text().matches("[0-9]+[MGT]i?B"), disk,
				"a size in whole megabytes or more is nominal; sectors and bytes are exact"));
	}
}

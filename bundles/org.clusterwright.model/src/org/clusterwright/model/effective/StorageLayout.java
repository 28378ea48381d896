package org.clusterwright.model.effective;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The disks and arrays that a node has, and the block devices on them by their paths. */
public final class StorageLayout {
	private final List<PlannedDisk> disks;
	private final List<PlannedArray> arrays;
	private final Map<String, BlockDevice> devices;
	private final InstalledSystem system;
	/** By the name of the disk. */
	private final Map<String, StableName> stableNames;

	StorageLayout(List<PlannedDisk> disks, List<PlannedArray> arrays, Map<String, BlockDevice> devices, InstalledSystem system,
			Map<String, StableName> stableNames) {
		this.stableNames = Map.copyOf(stableNames);
		this.disks = List.copyOf(disks);
		this.arrays = List.copyOf(arrays);
		this.devices = new HashMap<>(devices);
		this.system = system;
	}

	/** What of it the installer of the operating system makes. */
	public InstalledSystem system() {
		return system;
	}

	/** In the author's order. */
	public List<PlannedDisk> disks() {
		return disks;
	}

	/** In the author's order. */
	public List<PlannedArray> arrays() {
		return arrays;
	}

	/** Disks, and arrays as something to partition. */
	public Stream<PlannedDisk> partitioned() {
		return Stream.concat(disks.stream(), arrays.stream().map(PlannedArray::disk));
	}

	public Optional<StableName> stableName(PlannedDisk disk) {
		return Optional.ofNullable(stableNames.get(disk.name()));
	}

	/** The path that generated files use for a device as written: {@code sdb1} may have a stable name. */
	public String path(String written) {
		return device(written).map(BlockDevice::path).orElseGet(() -> Partitions.devicePath(written));
	}

	/** The reverse of {@link #path}: how a design refers to a device. */
	public String plainPath(String written) {
		String path = Partitions.devicePath(written);
		return disks.stream()
				.flatMap(d -> d.partitions().stream().filter(p -> p.device().equals(path)).map(d::plainDevice))
				.findFirst().orElse(path);
	}

	/** The device of a path as written, with or without /dev/. */
	public Optional<BlockDevice> device(String written) {
		return Optional.ofNullable(devices.get(Partitions.devicePath(written)));
	}

	/** Whether nothing is said of the disk that the path is on: then the path may well exist. */
	public boolean knowsNothingOf(String written) {
		String path = Partitions.devicePath(written);
		for (var name : stableNames.values()) {
			if (name.covers(path)) {
				return false;
			}
		}
		for (PlannedDisk disk : disks) {
			if (isOn(path, disk)) {
				return false;
			}
		}
		for (PlannedArray array : arrays) {
			if (isOn(path, array.disk())) {
				return false;
			}
		}
		return true;
	}

	private static boolean isOn(String path, PlannedDisk disk) {
		return path.equals(disk.device()) || !disk.partitions().isEmpty() && path.startsWith(disk.device())
				&& path.substring(disk.device().length()).matches("(p|-part)?[0-9]+");
	}

	/** The disk that a device is, or is a partition of. */
	public Optional<PlannedDisk> diskOf(String written) {
		String path = Partitions.devicePath(written);
		return disks.stream().filter(d -> path.equals(d.device()) || path.startsWith(d.device()) && path.substring(d.device().length()).matches(d.infix() + "[0-9]+"))
				.findFirst().or(() -> disks.stream()
						.filter(d -> d.partitions().stream().anyMatch(p -> p.device().equals(path))).findFirst());
	}

	/** The devices of partitions and arrays that the operating system mounts, by their mount points. */
	public Map<String, String> mounts() {
		Map<String, String> mounts = new HashMap<>();
		partitioned().flatMap(d -> d.partitions().stream()).forEach(p -> mounts.putIfAbsent(p.design().getMountPoint(), p.device()));
		arrays.forEach(a -> mounts.putIfAbsent(a.design().getMountPoint(), a.device()));
		mounts.remove(null);
		return mounts;
	}
}

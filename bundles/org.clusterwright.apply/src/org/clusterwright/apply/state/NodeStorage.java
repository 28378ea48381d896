package org.clusterwright.apply.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.formats.TargetChecks;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.WordList;

/** What one node has of disks, volumes and file systems, read from the lines of probe.sh. Sizes are in bytes. */
public final class NodeStorage {
	public static final String SECTION = "storage";
	/** The section that every survey has of a node whose DRBD has external metadata. */
	public static final String BACKING = "drbd-backing";
	/** The shell functions that tell what a disk holds. */
	public static final String FUNCTIONS = TargetChecks.READABLE
			+ DataLines.text(NodeStorage.class, "disk-content.sh");
	/** In place of a value that blkid does not find. */
	public static final String NONE = "-";
	public static final String UNKNOWN = "unknown";
	/** The content of a device with DRBD's internal metadata. */
	public static final String DRBD = "drbd";
	/** The last line of a complete answer. */
	public static final String END = "end";

	/** {@code content} is the type of what blkid finds on it. */
	public record Device(String kernelPath, long bytes, String content) {
		public boolean isBlank() {
			return content.equals(NONE);
		}
	}

	/** An entry of a partition table, in sectors of 512 bytes on every disk. */
	public record Entry(long start, long sectors, String name) {
	}

	/**
	 * @param use   "root" if it holds the root file system, "held" if another device is built on it, or "free"
	 * @param table "gpt", "dos" or {@link #NONE}
	 */
	public record Disk(String path, long bytes, long sectorSize, String use, String content, String table,
			String identifier, Map<Long, Entry> entries) {
	}

	/** {@code bytes} reach to the end of its last extent. {@code group} is empty if it is in none. */
	public record PhysicalVolume(long bytes, String group) {
	}

	private record Mounted(String kernelPath, OptionalLong unused) {
	}

	private final Map<String, Device> devices = new HashMap<>();
	private final Map<String, Disk> disks = new LinkedHashMap<>();
	private final Map<String, String> links = new LinkedHashMap<>();
	private final Map<String, Long> volumes = new HashMap<>();
	private final Map<String, PhysicalVolume> physicalVolumes = new HashMap<>();
	private final Map<String, Mounted> mounts = new HashMap<>();
	private final Set<String> cibLines = new HashSet<>();
	private final List<String> failures = new ArrayList<>();
	private final Set<String> cibDevices = new HashSet<>();
	private final Set<String> mountedDevices = new HashSet<>();
	private final Set<String> degraded = new HashSet<>();
	private final Set<String> ownFiles = new HashSet<>();
	private final Set<String> zeros = new HashSet<>();
	private final List<String> marks;
	private final NodeDrbd drbd = new NodeDrbd();

	public NodeStorage(String answer, List<String> marks) {
		this.marks = new ArrayList<>(marks);
		for (String line : answer.lines().map(String::strip).toList()) {
			try {
				read(line, line.split(" +"));
			} catch (NumberFormatException | IndexOutOfBoundsException e) {
				failures.add("cannot read \"" + line + "\"");
			}
		}
		if (!drbd.finish() || answer.lines().noneMatch(END::equals)) {
			failures.add("the answer is incomplete");
		}
	}

	public static NodeStorage of(SurveyedNode node) {
		Fact<String> answer = node.answer(SECTION);
		NodeStorage storage = new NodeStorage(answer.ifKnown().orElse(""), node.lines("marks"));
		answer.whyUnknown().ifPresent(storage.failures::add);
		return storage;
	}

	/** On a node while apply itself has the device mounted there. */
	public static String mountMark(String device) {
		return "mounted" + device.replace('/', '-');
	}

	private void read(String line, String[] words) {
		switch (words[0]) {
			case "device" -> devices.put(words[1], new Device(words[2], Long.parseLong(words[3]), words[4]));
			case "disk" -> disks.put(words[1], new Disk(words[1], Long.parseLong(words[2]), Long.parseLong(words[3]),
					words[4], words[5], words[6], words[7], new TreeMap<>()));
			case "link" -> links.put(words[1], words[2]);
			case "partition" -> disk(words[1]).ifPresent(disk -> disk.entries().put(Long.valueOf(words[2]),
					new Entry(Long.parseLong(words[3]), Long.parseLong(words[4]), words.length > 5 ? words[5] : "")));
			case "lv" -> volumes.put(words[1] + "/" + words[2], Long.valueOf(words[3]));
			case "pv" -> physicalVolumes.put(words[1], new PhysicalVolume(
					Long.parseLong(words[2]) + Long.parseLong(words[3]), words.length > 4 ? words[4] : ""));
			case "mounted" -> mounts.put(line.split(" ", 4)[3], new Mounted(words[2],
					words[1].equals(UNKNOWN) ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(words[1]))));
			case "own-files" -> ownFiles.add(CibMount.plain(line.split(" ", 2)[1]));
			case "expired" -> marks.remove(words[1]);
			case "zeros" -> zeros.add(line);
			case "degraded" -> degraded.add(words[1]);
			case "cib-device" -> cibDevices.add(words[1]);
			case "in-use" -> mountedDevices.add(words[1]);
			case "cib" -> cibLines.add(line);
			case "failed" -> failures.add(line.substring("failed ".length()) + " has failed");
			default -> drbd.read(words);
		}
	}

	public Optional<Device> device(String path) {
		return Optional.ofNullable(devices.get(path));
	}

	public Optional<Disk> disk(String path) {
		return Optional.ofNullable(disks.get(path));
	}

	/** A name of the disk that outlasts a reboot. */
	public Optional<String> link(Disk disk) {
		return Optional.ofNullable(links.get(disk.path()));
	}

	public Collection<Disk> disks() {
		return disks.values();
	}

	/** The size of GROUP/VOLUME, if LVM sees it on this node. */
	public Optional<Long> volume(String path) {
		return Optional.ofNullable(volumes.get(path));
	}

	public Optional<PhysicalVolume> physicalVolume(String path) {
		return device(path).map(device -> physicalVolumes.get(device.kernelPath()));
	}

	public boolean seesGroup(String name) {
		return physicalVolumes.values().stream().anyMatch(volume -> volume.group().equals(name));
	}

	public boolean isMounted(String point) {
		return mounts.containsKey(point);
	}

	/** Whether a designed mount point holds files while nothing is mounted there. */
	public boolean hasOwnFiles(String point) {
		return ownFiles.contains(CibMount.plain(point));
	}

	/** How much of its device the file system at a mount point does not use. */
	public OptionalLong unused(String point) {
		return isMounted(point) ? mounts.get(point).unused : OptionalLong.empty();
	}

	/** The kernel's path of the device that is mounted at a point. */
	public Optional<String> mountedAt(String point) {
		return Optional.ofNullable(mounts.get(point)).map(Mounted::kernelPath);
	}

	/** Whether the device is mounted anywhere on the node, and not by an apply, which uses designed mount points. */
	public boolean isMountedByAnother(String path) {
		return device(path).map(Device::kernelPath)
				.filter(kernel -> mounts.values().stream().anyMatch(mount -> mount.kernelPath().equals(kernel))
						? !marks.contains(mountMark(path)) : mountedDevices.contains(kernel)).isPresent();
	}

	/** Whether zeros.sh has sampled just this part of a disk or device, and found nothing else. */
	public boolean readsAsZeros(String path, long start, long bytes) {
		return bytes > 0 && zeros.contains("zeros " + path + " " + start + " " + bytes);
	}

	/** Whether a RAID array lacks a member. */
	public boolean isDegraded(String path) {
		return degraded.contains(path);
	}

	/** Whether the node's CIB has the DRBD resource. */
	public boolean managesDrbd(String resource) {
		return cibLines.stream().anyMatch(
				line -> line.contains(" name=\"drbd_resource\"") && line.contains(" value=\"" + resource + "\""));
	}

	/** Whether the CIB names the same kernel device, by whatever path, label or UUID. */
	public boolean isInCib(String path) {
		return device(path).map(Device::kernelPath).filter(cibDevices::contains).isPresent();
	}

	public Set<String> cibLines() {
		return cibLines;
	}

	/** Why the description is incomplete; empty if it is not. */
	public Optional<String> whyUnknown(String node) {
		return failures.isEmpty() ? Optional.empty()
				: Optional.of("The storage of " + node + " is not known: " + WordList.of(failures) + ".");
	}

	public NodeDrbd drbd() {
		return drbd;
	}
}

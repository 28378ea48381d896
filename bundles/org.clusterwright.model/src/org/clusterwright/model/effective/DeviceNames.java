package org.clusterwright.model.effective;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How Linux names disks and their partitions. Devices may be written with or without /dev/. */
public final class DeviceNames {
	private static final String MAPPER = "/dev/mapper/";
	private static final Pattern PARTITION = Pattern
			.compile("(/dev/(?:sd|hd|vd|xvd)[a-z]+)[0-9]+|(/dev/(?:(?:cciss|ida|rd)/c[0-9]+d[0-9]+|md[0-9]+|nvme[0-9]+n[0-9]+|mapper/mpath[a-z0-9]+))p[0-9]+"
					+ "|(/dev/(?:disk|mapper)/.+)-part[0-9]+");

	/** What the distribution's udev rules make kpartx put between a multipath device and a partition number. */
	public enum MapInfix {
		/** mapper/mpathap1 */
		P,
		/** mapper/mpatha1, mapper/san1p1 */
		LIKE_THE_KERNEL,
		/** mapper/mpatha-part1 */
		PART
	}

	private DeviceNames() {
	}

	/**
	 * What comes between a disk and a partition number. The kernel adds a p after a digit (cciss/c0d0p1, nvme0n1p1), and the links in /dev/disk end in -part1.
	 */
	public static String infix(Stack stack, String disk) {
		return switch (mapName(disk).isPresent() ? stack.storageTools().mapInfix() : MapInfix.LIKE_THE_KERNEL) {
			case P -> "p";
			case PART -> "-part";
			case LIKE_THE_KERNEL -> Partitions.devicePath(disk).startsWith("/dev/disk/") ? "-part" : disk.matches(".*[0-9]") ? "p" : "";
		};
	}

	public static String partition(Stack stack, String disk, long number) {
		return disk + infix(stack, disk) + number;
	}

	/** Whether the kernel gives a disk or partition this name by the order in which it finds disks. */
	public static boolean dependsOnOrder(String device) {
		return Partitions.devicePath(device).matches("/dev/((sd|hd|vd|xvd)[a-z]+[0-9]*|nvme[0-9]+n[0-9]+(p[0-9]+)?)");
	}

	/** The device-mapper name of a device in /dev/mapper. */
	public static Optional<String> mapName(String device) {
		return Optional.of(Partitions.devicePath(device)).filter(p -> p.startsWith(MAPPER)).map(p -> p.substring(MAPPER.length()));
	}

	/** The path of the disk that a partition is on, where the name alone tells. */
	public static Optional<String> diskOf(String partition) {
		Matcher name = PARTITION.matcher(Partitions.devicePath(partition));
		if (!name.matches()) {
			return Optional.empty();
		}
		return Optional.of(name.group(name.start(1) >= 0 ? 1 : name.start(2) >= 0 ? 2 : 3));
	}
}

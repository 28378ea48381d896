package org.clusterwright.core.imports.machines;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A whole disk of a machine.
 *
 * @param contents as {@code contents} in machine.sh prints it
 * @param udev its udev properties
 */
record FoundDisk(String name, long bytes, int sector, String contents, Map<String, String> udev) {
	private static final Pattern LINE = Pattern.compile("([\\w!]+) ([1-9][0-9]{0,17}) ([0-9]{3,5}) (\\S+)");

	/** In the order of their names. */
	static List<FoundDisk> read(List<String> disks, List<String> properties) {
		return disks.stream().map(LINE::matcher).filter(Matcher::matches).map(line -> new FoundDisk(
				line.group(1).replace('!', '/'), Long.parseLong(line.group(2)), Integer.parseInt(line.group(3)),
				line.group(4), properties.stream().map(property -> property.split("[ =]", 3))
						.filter(words -> words.length == 3 && words[0].equals(line.group(1)))
						.collect(Collectors.toMap(words -> words[1], words -> words[2], (a, _) -> a))))
				.sorted(Comparator.comparing(FoundDisk::name, MachineNetwork.BY_NAME)).toList();
	}

	boolean isBlank() {
		return contents.equals("blank");
	}

	boolean holdsSystem() {
		return contents.equals("system");
	}

	/** Such as "sdb has a signature (xfs)". */
	String describe() {
		return name + " " + switch (contents) {
			case "blank" -> "is blank";
			case "system" -> "holds the system";
			case "used" -> "has partitions or is in use";
			case "unreadable" -> "could not be read, which takes root or sudo";
			default -> "has a signature" + contents.replaceFirst("^signature:?", "").replaceFirst(".+", " ($0)");
		};
	}

	/** What multipath calls its WWID. Unlike a WWN, it need not be unique: a hypervisor takes any serial number. */
	Optional<String> serial() {
		return Optional.ofNullable(udev.get("ID_SERIAL"));
	}

	Optional<String> wwn() {
		return Optional.ofNullable(udev.get("ID_WWN"));
	}

	/** Its names in /dev/disk/by-id. */
	List<String> links() {
		return Stream.of(udev.getOrDefault("DEVLINKS", "").split(" "))
				.filter(link -> link.startsWith("/dev/disk/by-id/")).sorted().toList();
	}
}

package org.clusterwright.formats.partitions;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The common partition types: a design's code for each, and what a GPT, fdisk and parted call it. */
enum PartitionType {
	LINUX("83", "0fc63daf-8483-4772-8e79-3d69d8477de4", "Linux filesystem", "ext[234]|xfs"),
	SWAP("82", "0657fd6d-a4ab-43c4-84e5-0933c84b4f4f", "Linux swap", "swap"),
	LVM("8e", "e6d6d379-f507-44c2-a23c-238f2a3df928", "Linux LVM", "lvm"),
	RAID("fd", "a19d880f-05fc-4d3b-a006-743f0f84911e", "Linux RAID", "raid"),
	EFI("ef", "c12a7328-f81f-11d2-ba4b-00a0c93ec93b", "EFI System", "esp"),
	BIOS_BOOT("", "21686148-6449-6e6f-744e-656564454649", "BIOS boot", "bios_grub"),
	BASIC_DATA("", "ebd0a0a2-b9e5-4433-87c0-68b6b72699c7", "Microsoft basic", "msftdata");

	private final String code;
	private final String guid;
	private final String fdisk;
	private final Pattern parted;

	PartitionType(String code, String guid, String fdisk, String parted) {
		this.code = code.isEmpty() ? guid : code;
		this.guid = guid;
		this.fdisk = fdisk;
		this.parted = Pattern.compile("\\b(?:" + parted + ")\\b");
	}

	/** The design's spelling of a hexadecimal code or a GUID. */
	static String code(String written) {
		String type = written.toLowerCase(Locale.ROOT).replaceFirst("^0(?=.$)", "");
		return last(t -> t.guid.equals(type)).orElse(type);
	}

	static String guid(String code) {
		return Stream.of(values()).filter(t -> t.code.equals(code)).map(t -> t.guid).findFirst().orElse(code).toUpperCase(Locale.ROOT);
	}

	static Optional<String> ofFdisk(String name) {
		return last(t -> name.startsWith(t.fdisk));
	}

	/** From the file system and flags; a flag wins. */
	static Optional<String> ofParted(String words) {
		return last(t -> t.parted.matcher(words).find());
	}

	private static Optional<String> last(Predicate<PartitionType> test) {
		return List.of(values()).reversed().stream().filter(test).map(t -> t.code).findFirst();
	}
}

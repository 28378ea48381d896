package org.clusterwright.formats.partitions;

import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.StorageLayout;

/**
 * The parts of a partitioning step for a disk with a stable name: they find the disk, whatever the kernel calls it
 * today, and write the names. The search uses partx and blkid, because parted always opens a disk for writing.
 */
final class StableNameScript {
	private static final String FIND = """
			disks() {
				lsblk -dnpro NAME,TYPE | awk '$2 == "disk" && $1 !~ "^/dev/(drbd|nbd|rbd|zd|zram)[0-9]" { print $1 }'
			}
			# If a partition ends with the disk, blkid takes DRBD's metadata in its last 4 KiB for the disk's.
			probe() { # disk, tag
				last=$(entries "$1" END | sort -n | tail -n 1)
				total=$(blockdev --getsize64 "$1" 2>/dev/null || stat -Lc %s "$1")
				if [ $((${last:-0} * 512 + 4096)) -ge "$total" ]; then
					blkid -p -n nodrbd -o value -s "$2" "$1"
				else
					blkid -p -o value -s "$2" "$1"
				fi 2>/dev/null || true
			}
			entries() { # disk, columns
				partx -gr -o "$2" - "$1" 2>/dev/null || true
			}
			carries() { # disk, the stable name of a GPT or the identifier of an msdos table
				[ "$(probe "$1" PTUUID)" = "$2" ] || entries "$1" NAME | grep -Eqx -e "$2-[0-9]+"
			}
			holds_root() {
				lsblk -snpro NAME "$(findmnt -nvo SOURCE /)" 2>/dev/null | grep -Fqx -e "$1"
			}
			# The functions above take a failure for "nothing there". blkid ends with 2 if it finds nothing.
			is_examined() { # disk
				status=0
				blkid -p -n nodrbd "$1" >/dev/null 2>&1 || status=$?
				[ "$status" = 0 ] || [ "$status" = 2 ] || return 1
				[ -z "$(probe "$1" PTTYPE)" ] || partx -gr - "$1" >/dev/null 2>&1 || return 1
				system=$(findmnt -nvo SOURCE /) || return 1
				[ ! -b "$system" ] || lsblk -snpro NAME "$system" >/dev/null || return 1
				lsblk -nro TYPE "$1" >/dev/null && is_readable "$1"
			}
			# Prints why a disk without the names cannot be the planned one, or nothing if it can.
			objection() {
				size=$(blockdev --getss "$1" 2>/dev/null) || { say "cannot be read"; return; }
				bytes=$(blockdev --getsize64 "$1")
				@ROOT@
				[ "$size" = "$sector" ] || { say "has sectors of $size bytes, the plan says $sector"; return; }
				@SIZE_FITS@ || { say "has $((bytes / size)) sectors, the plan says $sectors"; return; }
				is_examined "$1" || { say "cannot be examined, so it may contain data"; return; }
				for other in $other_marks; do
					! carries "$1" "$other" || { say "is another disk of the design ($other)"; return; }
				done
				[ -z "$(probe "$1" TYPE)" ] || { say "contains data ($(probe "$1" TYPE))"; return; }
				case $(probe "$1" PTTYPE) in
				'' | "${label#ms}") ;;
				*) say "has a partition table that is not $label"; return ;;
				esac
				has=$(entries "$1" NR,START,SECTORS | tr ' \\n' ': ')
				for entry in $has; do
					case " $layout " in
					*" $entry "*) ;;
					*) say "has a partition ${entry%%:*} that is not as planned"; return ;;
					esac
				done
				for number in $installed; do
					case " $has" in
					*" $number:"*) ;;
					*) say "lacks partition $number of the operating system"; return ;;
					esac
				done
				# Planned partitions may be in use, but not the disk as a whole.
				case $has:$(lsblk -nro TYPE "$1" | tr '\\n' ' ') in
				*" mpath "* | :disk\\ ?*) say "is in use" ;;
				esac
			}
			refuse() {
				for candidate in $(disks); do
					reason="carries the names"
					carries "$candidate" "$mark" || reason=$(objection "$candidate")
					say "$candidate: ${reason:-fits the plan}"
				done >&2
				lsblk -o NAME,SIZE,TYPE,FSTYPE,PARTLABEL,MOUNTPOINT,SERIAL >&2 || true
				die "$1; nothing was changed. $2"
			}
			search() {
				named=
				for candidate in $(disks); do
					! carries "$candidate" "$mark" || named="$named $candidate"
				done
				case $named in
				' '*' '*) refuse "several disks carry the names of $stable_name:$named" "Remove the wrong one" ;;
				' '*)
					[ " ${disk:-${named# }}" = "$named" ] ||
						refuse "the names of $stable_name are already on$named" "Remove it if $disk replaces it"
					disk=${named# }
					why="it carries the names"
					return 0
					;;
				esac
				why="you named it"
				[ -z "$disk" ] || return 0
				for candidate in $(disks); do
					[ -n "$(objection "$candidate")" ] || disk="$disk $candidate"
				done
				case $disk in
				'') refuse "no disk fits the plan for $stable_name" "Add the disk, or correct the design" ;;
				' '*' '*) refuse "several disks fit the plan for $stable_name:$disk" "Choose one: sh $0 DISK" ;;
				esac
				disk=${disk# }
				why="it is the only one that fits the plan"
			}
			if [ ! -f "$disk" ]; then
				udevadm settle || true
				[ -z "$disk" ] || [ -b "$disk" ] || die "$disk is not a block device; nothing was changed"
				[ -z "$disk" ] || disk=$(readlink -f "$disk")
				search
				say "The disk for $stable_name is $disk: $why."
				lsblk -o NAME,SIZE,TYPE,FSTYPE,PARTLABEL,MOUNTPOINT,SERIAL "$disk" || true
			fi
			case $disk in
			*[0-9]) infix=p ;;
			*) infix= ;;
			esac

			""";
	private static final String GPT = """
			link() {
				say "/dev/disk/by-partlabel/$stable_name-$1"
			}
			name_of() {
				entries "$disk" NR,NAME | sed -n "s/^$1 //p"
			}
			has_name() {
				[ "$(name_of "$1")" = "$stable_name-$1" ]
			}
			old_name() { # a pattern for references to the name that a partition has now
				[ -z "$(name_of "$1")" ] || say "(PARTLABEL=\\"?|by-partlabel/)$(name_of "$1")([^[:alnum:]_-]|\\$)"
			}
			write_names() {
				for number in $unnamed; do
					parted -s "$disk" name "$number" "$stable_name-$number" || true
				done
			}
			""";
	private static final String MSDOS = """
			link() {
				printf '/dev/disk/by-partuuid/%s-%02x\\n' "$mark" "$1"
			}
			has_name() {
				carries "$disk" "$mark"
			}
			old_name() { # a pattern for references to the identifier that the disk has now
				[ -z "$(probe "$disk" PTUUID)" ] || say "$(probe "$disk" PTUUID)-[0-9a-f]{2}([^0-9a-f]|\\$)"
			}
			# The identifier is the four bytes before the table's first entry, the lowest first.
			# parted replaces them when it writes a table without boot code, so this comes after parted.
			write_names() {
				carries "$disk" "$mark" || for bits in 0 8 16 24; do
					printf '%b' "\\\\0$(printf %o $((0x$mark >> bits & 255)))"
				done | dd of="$disk" bs=1 seek=440 conv=notrunc,fsync 2>/dev/null
			}
			""";
	private static final String NAME = """
			linked() {
				for number in $ours; do
					[ "$(readlink -f "$(link "$number")")" = "$disk$infix$number" ] || return 1
				done
			}
			# udev makes the links. It reads the table again after each call of parted, so this comes last.
			finish() {
				for number in $ours; do
					has_name "$number" || die "partition $number of $disk did not get its name"
				done
				[ -b "$disk" ] || return 0
				udevadm settle || true
				known || reread
				known || die "the kernel does not have the new partitions yet. After the reboot, run this step again"
				tries=0
				until linked; do
					tries=$((tries + 1))
					[ "$tries" -le 10 ] ||
						die "$(link "$number") does not lead to $disk$infix$number. Reboot, and run this step again"
					udevadm trigger --action=change --parent-match="/sys/class/block/${disk##*/}" || true
					udevadm settle || true
					sleep 1
				done
				for number in $ours; do
					say "$(link "$number") is $disk$infix$number"
				done
			}
			unnamed=
			for number in $(table | cut -d: -f1); do
				case " $@RENAMED@ " in
				*" $number "*) has_name "$number" || unnamed="$unnamed $number" ;;
				esac
			done
			for number in $unnamed; do
				old=$(old_name "$number")
				if [ -b "$disk" ] && [ -n "$old" ] &&
					grep -Eirs -e "$old" /etc/fstab /etc/crypttab /etc/drbd.d /proc/cmdline; then
					die "the lines above use a name that this step would change; nothing was changed. @KEEP@"
				fi
			done
			if [ -z "$missing$unnamed" ]; then
				say "$disk: all partitions match the plan and have their names; nothing to do"
				finish
				exit 0
			fi

			""";
	/** For a disk that has all of its partitions. */
	static final String ONLY_NAMES = """
			for number in $unnamed; do
				say "Partition $number exists, and becomes $(link "$number"): $(table | grep "^$number:")"
			done
			[ -z "$unnamed" ] || say "Naming the existing partitions changes only the partition table, not their data."
			if [ -z "$missing" ]; then
				confirm "Partitions to name on $disk:$unnamed"
				write_names
				finish
				exit 0
			fi

			""";
	/** partx counts in sectors of 512 bytes on every disk. */
	private static final long PARTX_SECTOR = 512;

	private final PlannedDisk disk;
	private final StorageLayout layout;
	private final StableName name;
	private final Origin fixed;

	StableNameScript(PlannedDisk disk, StorageLayout layout, StableName name, Origin fixed) {
		this.disk = disk;
		this.layout = layout;
		this.name = name;
		this.fixed = fixed;
	}

	List<String> head() {
		return List.of("The kernel's names for disks can change at any boot, so the script looks for the disk itself:",
				"the one that has the partition names, or else the only one that fits the plan.",
				"To choose among several: sh SCRIPT DISK. Existing partitions that match the plan are named.");
	}

	/** Sets {@code disk} and {@code infix}. {@code sizeFits} tests the variables {@code bytes} and {@code size}. */
	void find(TracedWriter out, String sizeFits) {
		out.put(fixed, "stable_name='").put(name.name()).line(fixed, "'");
		name.identifier().ifPresentOrElse(id -> out.put(fixed, "mark='").put(id).line(fixed, "'"),
				() -> out.line(fixed, "mark=$stable_name"));
		variable(out, "other_marks", layout.disks().stream().filter(d -> !d.name().equals(disk.name()))
				.flatMap(d -> layout.stableName(d).stream())
				.map(n -> n.identifier().orElse(n.name()).value()).toList());
		long scale = disk.sectorSize().value() / PARTX_SECTOR;
		variable(out, "layout", disk.partitions().stream()
				.map(p -> p.number() + ":" + p.start().orElseThrow().value() * scale + ":" + p.sectors() * scale)
				.toList());
		variable(out, "installed", numbers(true));
		variable(out, "ours", numbers(false));
		out.put(fixed, FIND.replace("@SIZE_FITS@", sizeFits).replace("@ROOT@", rootTest()));
	}

	private String rootTest() {
		if (disk.partitions().stream().anyMatch(p -> "/".equals(p.design().getMountPoint()))) {
			return "holds_root \"$1\" || { say \"does not hold the root file system\"; return; }";
		}
		return numbers(true).isEmpty() ? "! holds_root \"$1\" || { say \"holds the operating system\"; return; }"
				: "# The root file system may or may not be on this disk.";
	}

	private List<String> numbers(boolean installed) {
		return disk.partitions().stream().filter(p -> layout.system().isOn(p) == installed)
				.map(PlannedPartition::number).map(String::valueOf).toList();
	}

	private void variable(TracedWriter out, String variable, List<String> words) {
		out.line(fixed, words.stream().collect(Collectors.joining(" ", variable + "='", "'")));
	}

	/** Finds the partitions that lack their names, and ends the script if there is nothing to do. */
	void checkNames(TracedWriter out) {
		boolean gpt = disk.isGpt();
		// A new identifier renames the installer's partitions too.
		String renamed = gpt ? "ours" : "ours $installed";
		String advice = gpt ? "Refer to the partition in another way there"
				: "To keep the identifier, give this node's disk in the design: id 0x$(probe \"$disk\" PTUUID)";
		out.put(fixed, (gpt ? GPT : MSDOS) + NAME.replace("@RENAMED@", renamed).replace("@KEEP@", advice));
	}
}

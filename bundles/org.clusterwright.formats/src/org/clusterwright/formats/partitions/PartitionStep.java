package org.clusterwright.formats.partitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.InstalledSystem;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.effective.StorageTools;

/**
 * The script that makes the partitions of a disk which are not there yet. Those that are must be as planned, or it stops before it writes; those of the operating
 * system are the installer's and never made here.
 */
final class PartitionStep {
	private static final String GATE = """
			table() {
				parted -s -m "$disk" unit s print 2>/dev/null | sed -n 's/;$//; /^[0-9][0-9]*:/p'
			}

			# Check that this is the planned disk.
			if [ -b "$disk" ]; then
				bytes=$(blockdev --getsize64 "$disk")
				size=$(blockdev --getss "$disk")
			elif [ -f "$disk" ]; then
				bytes=$(stat -c %s "$disk")
				size=$sector
			else
				die "$disk is not a block device; nothing was changed"
			fi
			[ "$size" = "$sector" ] || die "$disk has sectors of $size bytes, the plan says $sector; nothing was changed"
			@SIZE_FITS@ || die "$disk has $((bytes / size)) sectors, the plan says $sectors; nothing was changed"

			# Existing partitions must match the plan.
			blank=no
			if ! found=$(parted -s -m "$disk" unit s print 2>&1); then
				case $found in
				*"unrecognised disk label"*) blank=yes ;;
				*) die "parted cannot read $disk: $found" ;;
				esac
			fi
			[ "$blank" = yes ] || case $found in
			*":$label:"*) ;;
			*:loop:*) die "$disk has a file system instead of a partition table; nothing was changed" ;;
			*) die "the partition table of $disk is not $label; nothing was changed" ;;
			esac
			missing=
			planned=' '
			want() { # number, first sector, last sector
				planned="$planned$1 "
				line=$(table | grep "^$1:") || {
					missing="$missing $1"
					return 0
				}
				case $line in
				"$1:$2s:$3s:"*) ;;
				*) die "partition $1 exists, but not from sector $2 to $3; nothing was changed: $line" ;;
				esac
			}
			system() { # like want, for a partition created by the installer
				want "$@"
				case "$missing " in
				*" $1 "*) die "partition $1 belongs to the operating system, but is missing. Is $disk the right disk? Nothing was changed" ;;
				esac
			}
			make() {
				case "$missing " in
				*" $1 "*) ;;
				*) return 0 ;;
				esac
				# Its exit status also says whether the kernel could read the new table; what counts is the check at the end.
				shift
				parted -s -a none "$disk" unit s mkpart "$@" || true
			}
			mark() {
				case "$missing " in
				*" $1 "*) parted -s "$disk" set "$1" "$2" on || true ;;
				esac
			}
			type_of() {
				case "$missing " in
				*" $1 "*) @SET_TYPE@ "$disk" "$1" "$2" || true ;;
				esac
			}
			# Whether the kernel has every partition of the plan.
			known() {
				for number in $planned; do
					[ -e "@PARTITION@" ] || return 1
				done
			}
			reread() {
				[ -b "$disk" ] || return 0
				@REREAD@
				udevadm settle || true
				known || say "The kernel still uses the old table: reboot before the next step. If the cluster is running here, stop it first: @STOP_CLUSTER@"
			}
			""";
	private static final String USE = """
			for number in $(table | cut -d: -f1); do
				case $planned in
				*" $number "*) ;;
				*) die "partition $number exists, but is not in the plan; nothing was changed" ;;
				esac
			done
			""";
	private static final String COMPLETE = """
			if [ -z "$missing" ]; then
				say "$disk: all partitions match the plan; nothing to do"
				[ ! -b "$disk" ] || known || reread
				exit 0
			fi

			""";

	private static final String PREPARE = """
			# Nothing may use what is about to be written.
			if [ -b "$disk" ]; then
				for number in $missing; do
					[ ! -e "@PARTITION@" ] || die "the kernel knows a partition $number that is not in the table; reboot first"
				done
				if [ "$blank" = yes ]; then
					[ -z "$(ls "/sys/class/block/@KERNEL_NAME@/holders")" ] || die "$disk is in use; nothing was changed"
					if grep "^$disk " /proc/mounts /proc/swaps; then die "$disk is in use; nothing was changed"; fi
				fi
			fi
			# parted overlooks LVM or DRBD on the whole disk, also behind an empty table.
			if [ -z "$(table)" ]; then
				# blkid ends with 2 if it finds nothing, and with 8 if it finds several signatures.
				what=$(blkid -p -o value -s TYPE "$disk") || [ "$?" = 2 ] ||
					die "blkid does not say that $disk is blank; nothing was changed. See what is on it: wipefs $disk"
				[ -z "$what" ] ||
					die "$disk already contains data ($what); nothing was changed. If you no longer need the data: wipefs --all $disk"
			fi
			[ "$blank" = no ] || [ ! -b "$disk" ] || must_be_blank "$disk"

			[ "$blank" = no ] || say "$disk has no partition table; a new one ($label) will be created."
			confirm "Partitions to create on $disk:$missing"

			[ "$blank" = no ] || parted -s "$disk" mklabel "$label"
			""";
	private static final Pattern IDENTIFIER = Pattern.compile("(?i)0x([0-9a-f]{2})([0-9a-f]{2})([0-9a-f]{2})([0-9a-f]{2})");
	private static final String END = """

			# Verify the result.
			made=$missing
			missing=
			planned=' '
			verify
			[ -z "$missing" ] || die "partitions$missing were not created; the table is: $(table | tr '\\n' ' ')"
			say "$disk: created$made"
			""";

	private final StorageTools tools;
	private final PlannedDisk disk;
	private final InstalledSystem system;
	/** The only node that may write to a shared disk. */
	private final Optional<EffectiveNode> writer;
	private final Origin fixed;
	private final Optional<StableNameScript> names;

	PartitionStep(StorageTools tools, PlannedDisk disk, StorageLayout layout, Optional<EffectiveNode> firstNode) {
		this.tools = tools;
		this.disk = disk;
		this.system = layout.system();
		this.writer = firstNode.filter(n -> disk.shared().value());
		this.fixed = new Origin.Default(disk.design(), "parted(8)");
		this.names = layout.stableName(disk).map(name -> new StableNameScript(disk, layout, name, fixed));
	}

	NativeFile write(String name, Optional<EffectiveNode> node, List<EffectiveNode> nodes) {
		StepScript script = StepScript.forDisk(node, nodes, fixed, head(), "any data in the unpartitioned space on "
				+ (names.isPresent() ? "the disk that it finds" : disk.device()) + ".");
		TracedWriter out = script.out();
		plan(out);
		out.line(fixed, "disk=${1:-" + (names.isPresent() ? "" : ShellWords.quote(disk.device())) + "}");
		out.put(fixed, "sectors=").put(disk.sectors().orElseThrow()).line(fixed, "");
		out.put(fixed, "sector=").put(disk.sectorSize()).line(fixed, "");
		out.put(fixed, "label=").put(disk.label()).line(fixed, "");
		String fits = disk.spareSectors() == 0 ? "[ $((bytes / size)) = \"$sectors\" ]"
				: "[ $((bytes / size >= sectors && bytes / size <= sectors + " + disk.spareSectors() + ")) = 1 ]";
		names.ifPresentOrElse(n -> n.find(out, fits), () -> out.line(fixed, "infix=" + ShellWords.quote(disk.infix())));
		out.put(fixed, forDevice(GATE).replace("@SIZE_FITS@", fits));
		disk.wwid().ifPresent(w -> checkWwid(w, out));
		out.line(fixed, "verify() {");
		for (PlannedPartition p : disk.partitions()) {
			out.put(of(p), (system.isOn(p) ? "\tsystem " : "\twant ") + p.number() + " ").put(p.start().orElseThrow()).put(fixed, " ").put(p.end().orElseThrow())
					.line(fixed, "");
		}
		out.line(fixed, "}");
		out.line(fixed, "verify");
		out.put(fixed, USE);
		names.ifPresentOrElse(n -> n.checkNames(out), () -> out.put(fixed, COMPLETE));
		writer.ifPresent(n -> onlyOn(n, out));
		names.ifPresent(n -> out.put(fixed, StableNameScript.ONLY_NAMES));
		out.put(fixed, forDevice(PREPARE));
		disk.id().filter(i -> !disk.isGpt() && names.isEmpty()).ifPresent(i -> identifier(i, out));
		List<PlannedPartition> ours = disk.partitions().stream().filter(p -> !system.isOn(p)).toList();
		for (PlannedPartition p : ours) {
			out.put(of(p), "make " + p.number() + " " + PartitionTableWords.parted(p, disk.isGpt()) + " ").put(p.start().get()).put(fixed, " ").put(p.end().get()).line(fixed, "");
		}
		for (PlannedPartition p : ours) {
			for (Effective<String> flag : PartitionTableWords.flags(p, disk.isGpt())) {
				out.line(flag.origin(), "mark " + p.number() + " " + flag.value());
			}
			if (!p.typeCode().value().matches("8[23e]|fd|5|f|0[5f]") && !disk.isGpt()) {
				out.line(p.typeCode().origin(), "type_of " + p.number() + " " + p.typeCode().value());
			}
		}
		names.ifPresent(n -> out.line(fixed, "write_names"));
		out.put(fixed, END).line(fixed, names.isPresent() ? "finish" : "reread");
		return script.finish(name);
	}

	/** Devices in subdirectories of /dev have other names in sysfs (cciss!c0d0, dm-3), and udev creates their partitions' paths. */
	private String forDevice(String script) {
		boolean plain = !disk.name().contains("/");
		String reread = (disk.isMultipath() ? "kpartx -a" + (disk.infix().isEmpty() ? "" : " -p " + disk.infix()) : "partprobe") + " \"$disk\" || true";
		return script.replace("@SET_TYPE@", tools.partitionType()).replace("@STOP_CLUSTER@", tools.stopCluster())
				.replace("@PARTITION@", plain ? "/sys/class/block/${disk##*/}$infix$number" : "$disk$infix$number")
				.replace("@KERNEL_NAME@", plain ? "${disk##*/}" : kernelName("disk"))
				.replace("@REREAD@", reread);
	}

	/** A shell expression for the name in sysfs of the device in a variable. */
	static String kernelName(String variable) {
		return "$(readlink -f \"$" + variable + "\" | sed 's|^/dev/||; s|/|!|g')";
	}

	private static void checkWwid(Effective<String> wwid, TracedWriter out) {
		out.line(wwid.origin(), "wwid=" + ShellWords.quote(wwid.value()));
		out.line(wwid.origin(), "[ ! -b \"$disk\" ] || [ \"$(dmsetup info -c --noheadings -o uuid \"${disk##*/}\")\" = \"mpath-$wwid\" ] ||");
		out.line(wwid.origin(), "\tdie \"$disk is not the disk with the WWID $wwid; nothing was changed\"");
	}

	private void onlyOn(EffectiveNode node, TracedWriter out) {
		out.line(node.systemName().origin(), "writer=" + ShellWords.quote(node.systemName().value()));
		out.line(disk.shared().origin(), "[ ! -b \"$disk\" ] || [ \"$(uname -n)\" = \"$writer\" ] || die \"$disk is shared: run this script on $writer first; nothing was changed\"");
	}

	/** Four bytes before the first entry of an msdos table, the lowest first. parted has no word for them and keeps them. */
	private void identifier(Effective<String> id, TracedWriter out) {
		Matcher bytes = IDENTIFIER.matcher(id.value());
		if (bytes.matches()) {
			String octal = IntStream.of(4, 3, 2, 1).mapToObj(g -> String.format(Locale.ROOT, "\\%03o", Integer.parseInt(bytes.group(g), 16))).collect(Collectors.joining());
			out.line(id.origin(), "[ \"$blank\" = no ] || printf '" + octal + "' | dd of=\"$disk\" bs=1 seek=440 conv=notrunc 2>/dev/null");
		}
	}

	private List<String> head() {
		String where = writer.map(n -> "The disk is shared: run this on " + n.name().value() + " first. On the other nodes it only loads the new table.")
				.orElse("Run it on every node that has this disk, before DRBD.");
		List<String> lines = new ArrayList<>(List.of("Creates the partitions of " + disk.device() + " that do not exist yet. " + where,
				"Existing partitions are compared with the plan and never changed. If one differs, nothing is written."));
		if (disk.partitions().stream().anyMatch(system::isOn)) {
			lines.add("The operating system partitions must already have been created by the installer.");
		}
		names.ifPresent(n -> lines.addAll(n.head()));
		lines.add("To try it safely, pass an image file the size of the disk: sh SCRIPT IMAGE");
		return lines;
	}

	private void plan(TracedWriter out) {
		out.line(fixed, "");
		out.line(fixed, "# The plan, in sectors of " + disk.sectorSize().value() + " bytes, and how each position was calculated:");
		for (PlannedPartition p : disk.partitions()) {
			String what = p.design().getLabel() != null ? " " + p.design().getLabel() : "";
			out.line(of(p), ShellWords.comment("#   " + disk.plainDevice(p) + " " + p.kind().getLiteral() + " " + p.start().orElseThrow().value() + " to " + p.end().orElseThrow().value() + ", "
					+ p.sectors() + " sectors" + (system.isOn(p) ? attributes(p, disk.isGpt()) : "") + use(p.design()) + what));
			p.arithmetic().forEach(a -> out.line(of(p), ShellWords.comment("#     " + a)));
		}
		if (!disk.isGpt() && names.isEmpty()) {
			out.line(fixed, "#");
			out.line(fixed, "# To do this manually, run fdisk -c -u " + disk.device() + " and enter:");
			PartitionSteps.fdiskKeys(disk, system).forEach((p, keys) -> out.line(of(p), "#   " + String.join(" ", keys)));
			out.line(fixed, "#   w");
		}
		out.line(fixed, "");
	}

	/** The step does not mark the installer's partitions, so an import can learn their type and boot flag only from the plan. */
	private static String attributes(PlannedPartition p, boolean gpt) {
		String type = p.typeCode().value();
		return (type.matches("8[23]|0?5") ? "" : ", type " + type) + (p.design().isBoot() && !gpt ? ", bootable" : "");
	}

	private static String use(Partition partition) {
		return partition.isSwap() ? ", swap" : partition.getMountPoint() != null ? ", mounted at " + partition.getMountPoint() : "";
	}

	private static Origin of(PlannedPartition p) {
		return PartitionTableWords.number(p);
	}
}

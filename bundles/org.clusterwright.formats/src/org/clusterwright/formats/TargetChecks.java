package org.clusterwright.formats;

import java.util.List;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.StorageLayout;

/** What a step checks before it writes to a device, besides {@code must_be_blank}. */
public final class TargetChecks {
	/** Defines the shell function {@code must_be_unused}. A device may be mounted under any of its names. */
	public static final String UNUSED = """
			must_be_unused() { # device
				real=$(readlink -m "$1")
				[ -z "$(ls "/sys/class/block/$(say "${real#/dev/}" | tr / '!')/holders" 2>/dev/null)" ] ||
					die "$1 is in use; nothing was changed"
				if awk '$1 ~ "^/dev/" { print $1 }' /proc/mounts /proc/swaps |
					xargs -r -n 1 readlink -f | grep -Fqx -e "$real"; then
					die "$1 is in use; nothing was changed"
				fi
			}
			""";
	/** Defines {@code is_readable DEVICE}. Ask it before taking blkid's silence for a blank device. */
	public static final String READABLE = """
			# After a read error, blkid answers as it does for a blank device. It reads near the start and the end.
			is_readable() (
				if [ -f "$1" ]; then length=$(stat -Lc %s "$1"); else length=$(blockdev --getsize64 "$1"); fi &&
					dd if="$1" of=/dev/null bs=1M count=8 &&
					dd if="$1" of=/dev/null bs=1M skip=$((length > 8388608 ? length / 1048576 - 8 : 0))
			) 2>/dev/null
			""";
	private static final String NOT_SYSTEM = """
			must_not_be_on_system_disk() { # device
				system=$(findmnt -nvo SOURCE /) || die "the system's disk is unknown; nothing was changed"
				if ! stack=$(lsblk -snpro NAME "$1" 2>/dev/null) && [ -b "$1" ] ||
					{ ! holders=$(lsblk -snpro NAME "$system" 2>/dev/null) && [ -b "$system" ]; }; then
					die "lsblk does not say whether $1 is on the system's disk; nothing was changed"
				fi
				for below in $stack; do
					! say "$holders" | grep -Fqx -e "$below" ||
						die "$1 is on $below, which holds the operating system; nothing was changed." \\
							"Have the disks changed their names?" \\
							"Give the disk a stable-name in the design, or describe the system's partitions on it"
				done
			}
			""";

	private TargetChecks() {
	}

	/**
	 * Ends the script if a device that the design puts on a disk of its own is on the system disk. Writes nothing on a
	 * stack without stable names, whose util-linux is too old for the test.
	 */
	public static void notOnSystemDisk(TracedWriter out, EffectiveCluster cluster, EffectiveNode node,
			List<Effective<String>> devices, Origin fixed) {
		StorageLayout layout = cluster.partitions().of(node);
		List<Effective<String>> apart = devices.stream().filter(device -> layout.diskOf(device.value())
				.filter(disk -> disk.partitions().stream().noneMatch(layout.system()::isOn)).isPresent()).toList();
		if (apart.isEmpty() || cluster.catalog().spec("disk", StableName.KEY).isEmpty()) {
			return;
		}
		out.put(fixed, NOT_SYSTEM);
		apart.forEach(device -> out.put(fixed, "must_not_be_on_system_disk ").put(device.map(ShellWords::quote))
				.line(fixed, ""));
	}
}

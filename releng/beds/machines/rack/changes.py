"""A changed design for the running cluster: the disks that it enlarges, and the sizes that it must lead to."""
import re
import shlex
from dataclasses import dataclass
from pathlib import Path

import storage_array
from cluster import METADATA_STEP, Cluster
from design import Design, read_bundle
from host import Failure
from rack import Rack

# What the metadata step expects of each DRBD volume: the usable KiB, the backing disk, and its bytes if fixed.
PLANNED_VOLUME = re.compile(r"oos of the new device: (\d+)\nwant (\S+) (\S+) (\d+|-)$", re.M)
# A file system keeps some of its device for its journal and its tables.
LEAST_USABLE_SHARE = 0.85
ACTIVE_VOLUMES = ("set -o pipefail; lvs --noheadings --nosuffix --units b -o lv_path,lv_size 2>/dev/null | "
                  "while read -r path size; do [ ! -b $path ] || echo $path $size $(blockdev --getsize64 $path); done")


@dataclass(frozen=True)
class Change:
    file: Path
    design: Design

    def enlarge_disks(self, rack: Rack) -> None:
        """As a RAID controller or a SAN would. The node's kernel is left to notice it."""
        if self.design.targets:
            storage_array.provide(rack.consoles[storage_array.ARRAY], self.design)
        for node in (node for node in self.design.nodes if node.name in rack.nodes):
            machine = rack.machines[node.name]
            sizes = {disk.name: disk.sectors * disk.sector_size for disk in node.disks}
            for position, drive in enumerate(machine.drives):
                size = sizes.get(drive.disk.name, 0)
                if size > drive.disk.sectors * drive.disk.sector_size:
                    machine.monitor("block_resize", device=f"disk{position}", size=size)
                    rack.note(f"the disk {drive.disk.name} of {node.name} has {size >> 20} MiB")

    def check_watchdogs(self, rack: Rack) -> None:
        """The kernel tells which timeout sbd really runs with."""
        wanted = ["active", str(self.design.watchdog_seconds)]
        for node in self.design.nodes if self.design.watchdog_seconds else []:
            found = rack.consoles[node.name].run("cd /sys/class/watchdog/watchdog0 && cat state timeout").split()
            if found != wanted:
                raise Failure(f"the watchdog of {node.name} is {found}, instead of {wanted}")
            rack.note(f"the watchdog of {node.name} has {found[1]} s, as designed")

    def check_sizes(self, cluster: Cluster) -> None:
        """Reads the sizes from the nodes, without the help of the program under test."""
        rack = cluster.rack
        for node, bundle in self.design.bundles.items():
            step = read_bundle(bundle).get(METADATA_STEP, b"").decode()
            volumes = PLANNED_VOLUME.findall(step)
            if len(volumes) != len(re.findall(r"^want \S+ ", step, re.M)):
                raise Failure(f"not checked: the size of a DRBD volume that {self.file.name} does not fix")
            for kib, volume, disk, planned in volumes:
                found = rack.consoles[node].run(
                    f'blockdev --getsize64 {disk}; cat "/sys/block/drbd$(drbdadm sh-minor {volume})/size"').split()
                if planned not in ("-", found[0]) or int(found[1]) != int(kib) * 2:
                    raise Failure(f"on {node}, {volume} has {found[1]} sectors on a disk of {found[0]} bytes, "
                                  f"instead of {int(kib) * 2} on {planned}")
                rack.note(f"on {node}, {volume} has {kib} KiB, as designed")
            if "lvm2" in self.design.packages:
                for path, recorded, mapped in map(str.split, rack.consoles[node].run(ACTIVE_VOLUMES).splitlines()):
                    if recorded != mapped:
                        raise Failure(f"on {node}, {path} has {mapped} bytes, but LVM has given it {recorded}")
                    rack.note(f"on {node}, {path} has {int(mapped) >> 20} MiB")
        for resource in self.design.of_type("Filesystem"):
            device, directory = (shlex.quote(resource.parameters[key]) for key in ("device", "directory"))
            command = f"mountpoint -q {directory} && blockdev --getsize64 {device} && stat -f -c '%b %S' {directory}"
            size, blocks, block_size = map(int, rack.consoles[cluster.node_of(resource.id)].run(command).split())
            found_text = f"{directory} has {blocks * block_size >> 20} MiB on a device of {size >> 20} MiB"
            if blocks * block_size < size * LEAST_USABLE_SHARE:
                raise Failure(found_text)
            rack.note(found_text)

"""The disks of a machine as sparse files, and QEMU's options for them."""
import re
from dataclasses import dataclass
from pathlib import Path

import image
from design import Disk, Node, Partition
from host import Failure, digest, run

# For a design that does not describe the disk of the operating system.
PLAIN_SYSTEM_DISK = Disk("system", 20 << 21, 512, "gpt", False, "", [Partition(1, 2048, 16 << 21, "primary", True)])


@dataclass(frozen=True)
class Drive:
    disk: Disk
    file: Path
    # 1 or 2 for the paths to a multipath disk.
    path: int = 0

    @property
    def is_system(self) -> bool:
        return any(partition.root for partition in self.disk.installed)

    @property
    def format(self) -> str:
        return "qcow2" if self.is_system else "raw"

    @property
    def serial(self) -> str:
        """A udev rule of the image makes this the disk's WWID, and its name in /dev/disk/by-id."""
        return self.disk.wwid or self.disk.name.rpartition("/")[2]

    def options(self, position: int) -> list[str]:
        # What the machine has sent to the disk survives a power cut; what is in its own memory does not.
        size = self.disk.sector_size
        wwn = f",wwn=0x{self.disk.wwid[1:]}" if self.path else ""
        return ["-drive", f"if=none,id=disk{position},file={self.file},format={self.format},cache=unsafe,"
                "discard=unmap,file.locking=off",
                "-device", f"scsi-hd,drive=disk{position},scsi-id={position},vendor=RACK,serial={self.serial},"
                f"id=scsi{position},logical_block_size={size},physical_block_size={size}{wwn}"]


def drives(node: Node, folder: Path) -> list[Drive]:
    """The system disk comes first."""
    described = [disk for disk in node.disks if any(partition.root for partition in disk.installed)]
    if not described and any(disk.installed for disk in node.disks):
        raise Failure(f"{node.name} has its system on RAID or LVM; these machines need a plain partition for /")
    result = []
    for disk in (described or [PLAIN_SYSTEM_DISK]) + [disk for disk in node.disks if disk not in described]:
        if not disk.sectors:
            raise Failure(f"the disk {disk.name} of {node.name} needs a size")
        if disk.name.startswith("disk/") and not disk.name.startswith("disk/by-id/"):
            raise Failure(f"these machines cannot have a disk named {disk.name}; use sdX or disk/by-id/NAME")
        is_multipath = disk.name.startswith("mapper/")
        if is_multipath and not re.fullmatch("35[0-9a-f]{15}", disk.wwid):
            raise Failure(f"the disk {disk.name} needs a WWID that QEMU can give it: 35 and 15 hexadecimal digits")
        file = folder / f"{'shared' if disk.shared else node.name}-{disk.name.replace('/', '_')}"
        result += [Drive(disk, file, path) for path in ((1, 2) if is_multipath else (0,))]
    return result


def create(drive: Drive, system: image.Image, bases: Path) -> None:
    """Makes a blank disk, or an installed one. What never changes is kept in the folder bases."""
    size = drive.disk.sectors * drive.disk.sector_size
    if not drive.is_system:
        run("truncate", "-s", size, drive.file)
        return
    root = next(partition for partition in drive.disk.installed if partition.root)
    if root.sectors * 512 < image.SIZE or drive.disk.sector_size != 512:
        raise Failure(f"the partition for / needs at least {image.SIZE >> 30} GiB, in sectors of 512 bytes")
    base = bases / f"system-{digest(drive.disk)}"
    if not base.exists():
        run("truncate", "-s", size, base)
        run("sfdisk", "-q", base, stdin=partition_table(drive.disk, base))
        run("qemu-img", "convert", "-n", "--target-is-zero", "-f", "raw", "--target-image-opts", system.root,
            f"driver=raw,offset={root.start * 512},size={image.SIZE},file.filename={base}")
    run("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", base, drive.file)


def partition_table(disk: Disk, file: Path) -> str:
    lines = [f"{file}p{p.number}: start={p.start}, size={p.sectors}, type={'Ex' if p.kind == 'extended' else 'L'}"
             for p in disk.installed]
    return "\n".join([f"label: {disk.label}", *lines, ""])

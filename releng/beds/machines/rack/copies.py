"""Finds a DRBD volume's data in the files of a machine's disks, so that the host can compare the copies."""
import tempfile
from dataclasses import dataclass
from pathlib import Path

from console import Console
from disks import Drive
from host import Failure, run


@dataclass(frozen=True)
class Extent:
    drive: Drive
    start: int
    sectors: int

    def options(self) -> str:
        return (f"driver=raw,offset={self.start * 512},size={self.sectors * 512},"
                f"file.driver={self.drive.format},file.file.filename={self.drive.file}")


def find_volumes(console: Console) -> dict[str, list[Extent]]:
    script = """sync; set -- $(drbdadm sh-ll-dev all); for device in $(drbdadm sh-dev all); do
        name=$(basename "$(readlink -f "$device")")
        cd "/sys/block/$name" && echo "$name" $(cat size "slaves/$(basename "$(readlink -f "$1")")/dev")
        shift
    done"""
    volumes = {}
    for line in console.run(script).splitlines():
        if len(words := line.split()) != 3:
            raise Failure(f"the copies cannot be compared, because DRBD on {console.name} lacks its disk: {line}")
        volumes[words[0]] = find_extents(console, words[2], 0, int(words[1]))
    return volumes


def find_extents(console: Console, device: str, start: int, sectors: int) -> list[Extent]:
    """Follows partitions, mirrors and logical volumes down to the disks. The device is given as MAJOR:MINOR."""
    table = console.run(f"""cd -P /sys/dev/block/{device}
        if [ -d dm ]; then dmsetup table "$(cat dm/name)"
        elif [ -f start ]; then echo 0 $(cat size) linear $(cat ../dev start)
        elif grep -qsx raid1 md/level; then member=$(dirname $(grep -l in_sync md/dev-*/state | head -n 1))
            echo 0 $(cat size) linear $(cat $member/block/dev $member/offset)
        elif [ -d md ]; then cat md/level
        else tail -c +5 device/vpd_pg80; fi""").strip()
    if drive := next((drive for drive in console.machine.hardware.drives if drive.serial == table), None):
        return [Extent(drive, start, sectors)]
    return [extent for part in map_range(table, start, sectors) for extent in find_extents(console, *part)]


def map_range(table: str, start: int, sectors: int) -> list[tuple[str, int, int]]:
    """The device, start and length of each part of the range, by a table of the device mapper."""
    parts = []
    for words in (words for words in map(str.split, table.splitlines()) if words[2:3] == ["linear"]):
        offset, length = int(words[0]), int(words[1])
        first, end = max(start, offset), min(start + sectors, offset + length)
        if first < end:
            parts.append((words[3], int(words[4]) + first - offset, end - first))
    if sum(part[2] for part in parts) != sectors:
        raise Failure(f"the copies cannot be compared, because DRBD is on no disk, mirror or linear volume: {table}")
    return parts


def are_equal(copies: list[list[Extent]], work: Path) -> bool:
    with tempfile.TemporaryDirectory(dir=work) as folder:
        files = [Path(folder, str(number)) for number in range(len(copies))]
        for extents, file in zip(copies, files):
            run("qemu-img", "convert", "--force-share", "--image-opts", *map(Extent.options, extents), file)
        try:
            for other in files[1:]:
                run("qemu-img", "compare", "-f", "raw", "-F", "raw", files[0], other)
        except Failure as failure:
            if "Content mismatch" in str(failure):
                return False
            raise
    return True

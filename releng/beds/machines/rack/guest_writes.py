"""Guests as clients. One that writes the number n to its disk has been told that n - 1 is stored."""
import re
import shlex
import struct
import threading
from pathlib import PurePath

from clock import Clock
from cluster import Cluster
from console import Console
from copies import Extent, find_volumes
from design import Design, Guest, Network
from guests import first_block
from host import Failure
from verdict import Writes
from workloads import Workload


def records(guest: str, sector: bytes) -> list[str]:
    """The history that the counters of tiny-guest.s tell. What a boot has not found is lost."""
    boots, seconds, *found = struct.unpack("<128I", sector)
    starts = [*found[:boots], seconds]
    return [f"{guest}/boot{boot + 1}-{number + 1}" for boot in range(boots)
            for number in range(starts[boot], starts[boot + 1])]


def acknowledged(history: list[str]) -> list[str]:
    return [record for record, later in zip(history, history[1:])
            if record.rpartition("-")[0] == later.rpartition("-")[0]]


def read_records(guest: str, copy: Extent) -> list[str]:
    with copy.drive.file.open("rb") as disk:
        disk.seek((copy.start + 1) * 512)
        # A disk that is being replaced may be short.
        return records(guest, disk.read(512).ljust(512, b"\0"))


def find_start(console: Console, guest: Guest) -> tuple[str, int]:
    """The device that holds the guest's disk or its image, and the sector in it at which that disk begins."""
    disk = shlex.quote(guest.disk)
    if guest.disk.startswith("/dev/"):
        return PurePath(console.run(f"readlink -f {disk}").strip()).name, 0
    device = console.run(f'readlink -f "$(findmnt -nvo SOURCE --target {disk})"').strip()
    return PurePath(device).name, map_sector(console.run(f"filefrag -e -b512 {disk}"), first_block(console, guest) * 8)


def extent_at(extents: list[Extent], sector: int) -> Extent:
    for extent in extents:
        if sector < extent.sectors:
            return Extent(extent.drive, extent.start + sector, extent.sectors - sector)
        sector -= extent.sectors
    raise Failure("the guest's disk begins beyond its device")


def map_sector(extents: str, sector: int) -> int:
    """Where a sector of a file is on its device, by the table of filefrag."""
    for first, last, start in re.findall(r"(?m)^ *\d+: *(\d+)\.\. *(\d+): *(\d+)\.\.", extents):
        if int(first) <= sector <= int(last):
            return int(start) + sector - int(first)
    raise Failure(f"the image has nothing at its sector {sector}: {extents}")


class Watcher:
    """Reads the disks from the host, so that it keeps no device of a node busy."""

    def __init__(self, guest: str, copies: list[Extent], writes: Writes, clock: Clock) -> None:
        self.acknowledged = 0
        self.is_running = True
        self.copies = copies

        def read() -> list[str]:
            return [record for copy in self.copies for record in acknowledged(read_records(guest, copy))]

        def watch() -> None:
            seen = set(read())
            while self.is_running:
                for record in (record for record in read() if record not in seen):
                    seen.add(record)
                    writes.add(clock.now(), f"ack {record}")
                    self.acknowledged += 1
                clock.sleep(0.2)

        self.thread = threading.Thread(target=watch, daemon=True)
        self.thread.start()

    def stop(self, seconds: float) -> None:
        self.is_running = False
        self.thread.join()


class Guests(Workload):
    title = "guests that count on their disks"
    transparent = False

    def client_network(self) -> Network | None:
        return None

    def active_node(self, cluster: Cluster) -> str:
        return cluster.node_of(self.design.guests[0].resource)

    def start(self, cluster: Cluster) -> None:
        if self.writers:
            return
        self.watchers = {guest: Watcher(guest, copies, self.writes, cluster.rack.clock)
                         for guest, copies in self.find_copies(cluster).items()}
        self.writers.update(self.watchers)

    def follow(self, cluster: Cluster, design: Design) -> None:
        self.design = design
        for guest, copies in self.find_copies(cluster).items():
            self.watchers[guest].copies = copies

    def find_copies(self, cluster: Cluster) -> dict[str, list[Extent]]:
        """Where each guest's disk begins, on every node that holds it."""
        consoles = cluster.rack.consoles
        volumes = [find_volumes(consoles[node]) for node in cluster.holders]
        copies = {}
        for guest in self.design.guests:
            device, start = find_start(consoles[cluster.node_of(guest.resource)], guest)
            copies[guest.resource] = [extent_at(found[device], start) for found in volumes if device in found]
            if not copies[guest.resource] or any(copy.drive.is_system for copy in copies[guest.resource]):
                raise Failure(f"to be watched, {guest.resource} needs a DRBD resource on a data disk")
        return copies

    def stored(self, cluster: Cluster) -> list[list[str]]:
        """The first copy stands for all, since the copies are compared."""
        return [[record for guest, watcher in self.watchers.items()
                 for record in read_records(guest, watcher.copies[0])]]

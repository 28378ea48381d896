"""What virtual machines have in place of BMCs and PDUs: hypervisors that switch them, watchdogs, and disks for SBD."""
import functools
import json
import os
import pathlib
import select
import socket
from typing import Any, Optional

from system import background, lock, run, serve, unix_listener

DISKS = pathlib.Path("/run/lab/sbd-disks")
# sbd(8) takes up to three.
MOST_DISKS = 3
DISK_BYTES = 1 << 20
# Nodes start the cluster at boot, and must not be back before a delayed fence request for them has been written.
BOOT_SECONDS_AFTER_SBD = 45


def make_disks() -> None:
    """Files that all nodes share, on a file system of their own, since a node can fill it."""
    DISKS.mkdir()
    options = f"mode=755,size={(MOST_DISKS + 1) * DISK_BYTES}"
    run("mount", "-t", "tmpfs", "-o", options, "sbd", str(DISKS))  # type: ignore[no-untyped-call]
    for number in range(MOST_DISKS):
        with open(DISKS / str(number), "wb") as disk:
            disk.truncate(DISK_BYTES)


def reset(node: Any, device: str, cause: str, by: str = "", stay_off: bool = False) -> None:
    if node.state in ("RUNNING", "HUNG"):
        node.power_off(device, cause, by)
        if not stay_off:
            node.power_on(device, " again after a reset", by, BOOT_SECONDS_AFTER_SBD)


class Watchdog:
    """A pipe that is the node's /dev/watchdog. As with the real device, any byte arms it and "V" disarms it.

    node/sbd.py writes "R" or "O" when sbd asks the kernel to reboot or to power off.
    """

    def __init__(self, node: Any, seconds: int) -> None:
        self.node = node
        self.seconds = seconds
        os.mkfifo(node.directory / "watchdog", 0o600)
        self.pipe = os.open(node.directory / "watchdog", os.O_RDWR | os.O_NONBLOCK)
        background(self.watch)  # type: ignore[no-untyped-call]

    def watch(self) -> None:
        # The boot that armed it. A later one starts with it disarmed.
        armed: Optional[object] = None
        while True:
            if select.select([self.pipe], [], [], self.seconds if armed else None)[0]:
                self.hear(heard := self.read())
                armed = None if heard.endswith(b"V") else self.node.process
                continue
            with lock:
                if armed is self.node.process:
                    reset(self.node, "watchdog", " by its watchdog")
            armed = None

    def read(self) -> bytes:
        try:
            return os.read(self.pipe, 4096)
        except BlockingIOError:
            return b""  # The node has read it itself.

    def hear(self, heard: bytes) -> None:
        if b"R" in heard or b"O" in heard:
            with lock:
                reset(self.node, "sbd", " by SBD", stay_off=b"O" in heard)


class Hypervisors:
    """Answers node/fence.py, which stands in for the agents of hypervisors, and for SBD where that cannot run."""

    def __init__(self, room: Any, machines: list[dict[str, Any]]) -> None:
        self.room = room
        self.machines = machines

    def connect(self, node: Any) -> None:
        listener = unix_listener(str(node.directory / "fence.socket"))  # type: ignore[no-untyped-call]
        serve(listener, functools.partial(self.answer, node.name))  # type: ignore[no-untyped-call]

    def answer(self, by: str, connection: socket.socket) -> None:
        """Anything on the node may have written the request."""
        connection.settimeout(5)
        words = connection.makefile(errors="replace").readline(1000).rstrip("\n").split("\t")
        if len(words) == 3:
            with lock:
                reply = self.obey(by, *words)
            connection.sendall(json.dumps(reply).encode())

    def obey(self, by: str, action: str, address: str, plug: str) -> dict[str, str]:
        """The state of each machine that the device at this address controls, after the action."""
        machines = {machine["plug"]: machine for machine in self.machines
                    if machine["address"] == address and machine["hypervisor"] not in self.room.failed}
        if plug in machines and self.room.nodes[by].state == "RUNNING":
            node, device = self.room.nodes[machines[plug]["node"]], machines[plug]["device"]
            cause = f" by {device} at the request of {by}"
            if action == "off":
                node.power_off(device, cause, by)
            elif action == "on":
                node.power_on(device, cause, by)
            elif action == "reset":
                reset(node, device, cause, by)
        return {name: "off" if self.room.nodes[machine["node"]].state == "OFF" else "on"
                for name, machine in machines.items()}

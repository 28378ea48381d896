#!/usr/bin/python3 -I
"""Looks after the keys that fence_scsi and fence_mpath have registered for this node.

  watch [SECONDS]  be the watchdog: reset this node once it is fenced, or once no disk has answered for so long
  check DISK...    fail unless each disk is reserved, and has this node's key
  release DISK... [--keep DISK...]
                   remove all keys and the reservation from disks that are no longer fenced

The agents' own scripts for watchdog(8) take a query that has failed for a lost key, and so reset a healthy node when
one of its paths fails. This one acts only on a disk's answer.
"""
import os
import re
import subprocess
import sys
import time
from pathlib import Path
from typing import Optional

# Where the agents note what they have registered since the boot. Debian builds fence_scsi with the second path.
MPATH_STORE = Path("/run/cluster/mpath.devices")
SCSI_STORES = (Path("/run/cluster/fence_scsi"), Path("/run/cluster"))
BLOCK = Path("/sys/class/block")
SYSRQ = Path("/proc/sysrq-trigger")
QUERY_SECONDS = 3
PAUSE_SECONDS = 1.0
# fence_scsi notes its key, and then may remove and register it again.
UNFENCING_SECONDS = 10
UNIT_ATTENTION = 6


def text_of(file: Path) -> str:
    try:
        return file.read_text(errors="replace")
    except OSError:
        return ""


def own_keys() -> dict[str, int]:
    """By the disks' paths."""
    pairs = [line.split() for line in text_of(MPATH_STORE).splitlines()]
    for store in SCSI_STORES:
        key = text_of(store.with_suffix(".key")).strip()
        pairs += [[disk, key] for disk in text_of(store.with_suffix(".dev")).split()]
    return {pair[0]: int(pair[1], 16) for pair in pairs if len(pair) == 2 and re.fullmatch("(0x)?[0-9a-f]+", pair[1])}


def paths(disk: str) -> list[str]:
    """Those of a multipath disk, or else the disk itself. One that the kernel has blocked would only hang."""
    name = Path(disk).resolve().name
    below = sorted(path.name for path in (BLOCK / name).glob("slaves/*"))
    if below:
        return [path for each in below for path in paths(f"/dev/{each}")]
    return [] if text_of(BLOCK / name / "device/state").strip() not in ("", "running") else [f"/dev/{name}"]


def sg_persist(disk: str, *words: str) -> Optional[str]:
    """The output for the first path that takes the command."""
    for path in paths(disk):
        # After a change of the keys, a path answers its next commands only with that news.
        for _ in range(3):
            process = subprocess.Popen(["sg_persist", "--no-inquiry", *words, "--device", path], text=True,
                                       stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
            try:
                output = process.communicate(timeout=QUERY_SECONDS)[0]
            except subprocess.TimeoutExpired:
                # It ends only once the kernel has given the path up.
                process.kill()
                break
            if process.returncode == 0:
                return output
            if process.returncode != UNIT_ATTENTION:
                break
    return None


def registered(disk: str) -> Optional[set[int]]:
    """None if no path answers."""
    output = sg_persist(disk, "--readonly", "--in", "--read-keys")
    return None if output is None else {int(key, 16) for key in re.findall(r"(?m)^\s+0x([0-9a-f]+)\s*$", output)}


def is_unfencing() -> bool:
    files = [store.with_suffix(".key") for store in SCSI_STORES]
    return any(file.exists() and 0 <= time.time() - file.stat().st_mtime < UNFENCING_SECONDS for file in files)


class Watchdog:
    def __init__(self, patience: float) -> None:
        self.patience = patience
        # A key that was gone before the cluster started here is no reason: the node has yet to be unfenced.
        self.seen: set[tuple[str, int]] = set()
        self.answered = time.monotonic()

    def look(self) -> str:
        """Why the node must be reset, or nothing."""
        lost = []
        for disk, key in own_keys().items():
            keys = registered(disk)
            if keys is not None:
                self.answered = time.monotonic()
            if keys and key in keys:
                self.seen.add((disk, key))
                return ""
            # Without any key, the array has forgotten them or they were released, and every node can write.
            if keys and (disk, key) in self.seen:
                lost.append(disk)
        if lost and not is_unfencing():
            return f"this node is fenced: its key is gone from {lost[0]}"
        if self.seen and time.monotonic() - self.answered > self.patience:
            return f"no shared disk has answered for {self.patience:.0f} s, so this node may be fenced"
        return ""

    def watch(self) -> None:
        while True:
            began = time.monotonic()
            if self.look() and (reason := self.look()):
                reset(reason)
            # A node that wakes from a hang must find out before the others see it again, and unfence it.
            time.sleep(PAUSE_SECONDS if self.answered >= began else PAUSE_SECONDS / 4)


def reset(reason: str) -> None:
    """A shutdown would hang on the disks, and keep the floating addresses meanwhile."""
    try:
        print(f"<0>Resetting, because {reason}", flush=True)
        subprocess.Popen(["journalctl", "--sync"]).wait(PAUSE_SECONDS)
    except (OSError, subprocess.TimeoutExpired):
        pass
    SYSRQ.write_text("b")
    sys.exit(1)


def check(disks: list[str]) -> None:
    keys = own_keys()
    for disk in disks:
        if keys.get(disk) not in (registered(disk) or set()):
            sys.exit(f"this node has no key on {disk}")
        if "Key=" not in (sg_persist(disk, "--readonly", "--in", "--read-reservation") or ""):
            sys.exit(f"{disk} is not reserved, so a node without a key can write to it")


def identities(disk: str) -> set[str]:
    """One LUN has many names."""
    name = Path(disk).resolve().name
    below = [identity for path in (BLOCK / name).glob("slaves/*") for identity in identities(f"/dev/{path.name}")]
    return set(below or [text_of(BLOCK / name / "device/wwid") or name])


def release(disks: list[str], kept: list[str]) -> None:
    """A reservation outlasts its cluster, and locks out each node that comes back with a new session."""
    for disk in filter(os.path.exists, disks):
        if identities(disk) & set().union(*map(identities, kept)) or registered(disk) == set():
            continue
        # Only a path with a key may clear them.
        key = f"{own_keys().get(disk, 1):x}"
        if sg_persist(disk, "--out", "--clear", f"--param-rk={key}") is None:
            sg_persist(disk, "--out", "--register-ignore", f"--param-sark={key}")
            sg_persist(disk, "--out", "--clear", f"--param-rk={key}")
        if registered(disk) != set():
            sys.exit(f"the keys on {disk} could not be removed")


def main(words: list[str]) -> None:
    os.environ["PATH"] = os.environ.get("PATH", "") + ":/usr/sbin:/usr/bin:/sbin:/bin"
    if words[:1] == ["watch"] and len(words) <= 2:
        Watchdog(float(words[1] if words[1:] else "inf")).watch()
    elif words[:1] == ["check"]:
        check(words[1:])
    elif words[:1] == ["release"]:
        end = words.index("--keep") if "--keep" in words else len(words)
        release(words[1:end], words[end + 1:])
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])

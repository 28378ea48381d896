#!/usr/bin/python3 -I
"""Looks after the keys that fence_scsi and fence_mpath have registered for this node.

  watch [SECONDS]  be the watchdog: reset this node once its key is gone. Also reset it once no disk has answered
                   for so long, if it has lost sight of another node meanwhile and so may have been fenced.
                   If a disk loses all keys, register and reserve it again. Keep a fenced node that wakes up out of
                   the cluster for as long as it needs to reset itself.
  check DISK...    fail unless each disk is reserved, and has this node's key
  release DISK... [--keep DISK...]
                   remove all keys and the reservation from disks that are no longer fenced

The agents' own scripts for watchdog(8) take a query that has failed for a lost key, and so reset a healthy node when
one of its paths fails. This one acts only on a disk's answer.
"""
import os
import re
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import Optional
from xml.etree import ElementTree

# Where the agents note what they have registered since the boot. Debian builds fence_scsi with the second path.
MPATH_STORE = Path("/run/cluster/mpath.devices")
SCSI_STORES = (Path("/run/cluster/fence_scsi"), Path("/run/cluster"))
# Without its key's file, fence_scsi cannot fence.
WITHHELD = ".withheld"
BLOCK = Path("/sys/class/block")
PROCESSES = Path("/proc")
SYSRQ = Path("/proc/sysrq-trigger")
QUERY_SECONDS = 3
PAUSE_SECONDS = 1.0
# While fence_scsi fences or unfences, it may remove this node's own key and register it again.
AGENT_SECONDS = 5.0
CONFIRM_SECONDS = 0.25
MEMBERS_SECONDS = 10.0
# After this time every node has seen that a disk has no keys, and does not take its own lack of one for a fencing.
# After twice this time every node has registered again, so that a reservation rejects none of their writes.
REPAIR_SECONDS = 10.0
# Write exclusive, registrants only: the type that both agents use.
RESERVATION_TYPE = 5
UNIT_ATTENTION = 6
# A watchdog needs some 4 s to log in again and miss its key. A node that starts alone waits 20 s before it fences.
HOLD_SECONDS = 10
HOLD_TABLE = "table inet clusterwright_fenced"
# The first datagram of a fenced node starts its time. One that has refused a datagram runs no corosync, and may pass.
HOLD_RULES = """
set heard_{ip} {{ type {kind}; flags dynamic; }}
set held_{ip} {{ type {kind}; flags dynamic, timeout; timeout {seconds}s; }}
chain hold_{ip} {{
    type filter hook input priority -10;
    {ip} saddr {{ {nodes} }} {icmp} type destination-unreachable {icmp} code port-unreachable \
        add @heard_{ip} {{ {ip} saddr }}
    {ip} saddr {{ {nodes} }} {ip} saddr != @heard_{ip} meta l4proto udp \
        add @heard_{ip} {{ {ip} saddr }} add @held_{ip} {{ {ip} saddr }}
    {ip} saddr @held_{ip} meta l4proto udp drop
}}
"""


def text_of(file: Path) -> str:
    try:
        return file.read_text(errors="replace")
    except OSError:
        return ""


def own_keys() -> dict[str, int]:
    """By the disks' paths."""
    pairs = [line.split() for line in text_of(MPATH_STORE).splitlines()]
    for store in SCSI_STORES:
        key = (text_of(store.with_suffix(".key")) or text_of(store.with_suffix(WITHHELD))).strip()
        pairs += [[disk, key] for disk in text_of(store.with_suffix(".dev")).split()]
    return {pair[0]: int(pair[1], 16) for pair in pairs if len(pair) == 2 and re.fullmatch("(0x)?[0-9a-f]+", pair[1])}


def paths(disk: str) -> list[str]:
    """Those of a multipath disk, or else the disk itself. One that the kernel has blocked would only hang."""
    name = Path(disk).resolve().name
    below = sorted(path.name for path in (BLOCK / name).glob("slaves/*"))
    if below:
        return [path for each in below for path in paths(f"/dev/{each}")]
    return [] if text_of(BLOCK / name / "device/state").strip() not in ("", "running") else [f"/dev/{name}"]


def sg_persist(disk: str, *words: str, seconds: float = QUERY_SECONDS) -> Optional[str]:
    """The output for the first path that takes the command."""
    for path in paths(disk):
        # After a change of the keys, a path answers its next commands only with that news.
        for _ in range(3):
            process = subprocess.Popen(["sg_persist", "--no-inquiry", *words, "--device", path], text=True,
                                       stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
            try:
                output = process.communicate(timeout=seconds)[0]
            except subprocess.TimeoutExpired:
                # It ends only once the kernel has given the path up.
                process.kill()
                break
            if process.returncode == 0:
                return output
            if process.returncode != UNIT_ATTENTION:
                break
    return None


def registered(disk: str, seconds: float = QUERY_SECONDS) -> Optional[set[int]]:
    """None if no path answers."""
    output = sg_persist(disk, "--readonly", "--in", "--read-keys", seconds=seconds)
    return None if output is None else {int(key, 16) for key in re.findall(r"(?m)^\s+0x([0-9a-f]+)\s*$", output)}


def is_reserved(disk: str) -> bool:
    return "Key=" in (sg_persist(disk, "--readonly", "--in", "--read-reservation") or "")


def running_agents() -> list[int]:
    return [int(name.parent.name) for name in PROCESSES.glob("[0-9]*/comm") if text_of(name) == "fence_scsi\n"]


def rename_key_files(old: str, new: str) -> bool:
    """Says whether there was one."""
    found = [store for store in SCSI_STORES if store.with_suffix(old).exists()]
    for store in found:
        store.with_suffix(old).rename(store.with_suffix(new))
    return bool(found)


def restrain_agent() -> None:
    """fence_scsi 4.16 registers its own node before it fences, and so would undo a fencing that the node has missed."""
    rename_key_files(".key", WITHHELD)
    for process in running_agents():
        with suppress(ProcessLookupError):
            os.kill(process, signal.SIGKILL)


def free_agent() -> None:
    """Pacemaker may have given up the device and the fencing meanwhile. A refresh makes it try both again."""
    if rename_key_files(WITHHELD, ".key"):
        for device in fence_devices() or {}:
            subprocess.Popen(["crm_resource", "--refresh", "--resource", device], stdout=subprocess.DEVNULL)


def ask(*command: str) -> Optional[list[str]]:
    """The words of the output, which are none if the command fails. None if it does not answer."""
    try:
        done = subprocess.run(command, text=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                              timeout=QUERY_SECONDS)
    except (OSError, subprocess.TimeoutExpired):
        return None
    return [] if done.returncode else done.stdout.split()


def absent_addresses() -> list[str]:
    """Those of the nodes that have left the cluster."""
    listing = " ".join(ask("corosync-cmapctl", "runtime.members.") or [])
    absent = re.findall(r"members\.(\d+)\.status \(str\) = left", listing)
    return [address for node, links in re.findall(r"members\.(\d+)\.ip \(str\) =((?: r\(\d+\) ip\(\S*\))+)", listing)
            if node in absent for address in re.findall(r"ip\(([\da-f.:]+)\)", links)]


def hold_off(addresses: list[str]) -> bool:
    """A node that wakes from a hang would rejoin before it misses its key, and report its old services as running.

    Pacemaker would then stop them on the node that has taken them over.
    """
    rules = ""
    for ip, kind, icmp, mark in ("ip", "ipv4_addr", "icmp", "."), ("ip6", "ipv6_addr", "icmpv6", ":"):
        if nodes := ", ".join(address for address in addresses if mark in address):
            rules += HOLD_RULES.format(ip=ip, kind=kind, icmp=icmp, nodes=nodes, seconds=HOLD_SECONDS)
    is_done = bool(ask("nft", "--echo", f"add {HOLD_TABLE}; delete {HOLD_TABLE}; {HOLD_TABLE} {{{rules}}}"))
    print(f"<5>If {' or '.join(addresses)} wakes up, it is kept out for {HOLD_SECONDS} s." if is_done else
          "<4>nft has failed, so services may restart if the fenced node wakes up.", flush=True)
    return is_done


class Gate:
    """Holds off the absent nodes once for each key that is removed. Doing it again would start their time anew."""

    def __init__(self) -> None:
        self.keys: dict[str, set[int]] = {}
        self.removed: set[int] = set()
        # The removed keys whose nodes have yet to leave the cluster.
        self.pending: set[int] = set()
        self.is_holding = False

    def note(self, disk: str, keys: set[int]) -> None:
        before, self.keys[disk] = self.keys.get(disk, keys), keys
        self.pending = (self.pending | (before - keys - self.removed)) - (keys - before)
        self.removed = (self.removed | self.pending) - (keys - before)
        if self.pending and (addresses := absent_addresses()):
            self.pending.clear()
            self.is_holding |= hold_off(addresses)

    def tidy(self) -> None:
        if self.is_holding and not absent_addresses():
            self.is_holding = ask("nft", f"delete {HOLD_TABLE}") is None


class Watchdog:
    def __init__(self, patience: float) -> None:
        self.patience = patience
        # A key that was gone before the cluster started here is no reason: the node has yet to be unfenced.
        self.seen: set[tuple[str, int]] = set()
        self.answered = time.monotonic()
        # When its last look ended.
        self.rested = self.answered
        self.rounds = 0
        # Since when its key is missing beside those of others.
        self.lost: Optional[float] = None
        self.grace = CONFIRM_SECONDS
        self.gate = Gate()
        # When each disk that has lost all keys is next worked on.
        self.forgotten: dict[tuple[str, int], float] = {}
        self.is_blind = False
        self.members: set[str] = set()
        self.members_read = -MEMBERS_SECONDS

    def find_key(self) -> str:
        """Is "there" at the first disk that has it, or else "gone" or "unknown". The disks take turns as the first."""
        pairs = list(own_keys().items())
        first = self.rounds % max(len(pairs), 1)
        self.rounds += 1
        # A slow array is not a silent one.
        is_late = time.monotonic() - self.answered > self.patience / 2
        state = "unknown"
        self.is_blind = bool(pairs)
        for pair in pairs[first:] + pairs[:first]:
            keys = registered(pair[0], QUERY_SECONDS * (5 if is_late else 1))
            if keys is None:
                continue
            self.answered = time.monotonic()
            self.is_blind = False
            if pair[1] in keys:
                self.seen.add(pair)
                self.gate.note(pair[0], keys)
                return "there"
            if pair in self.seen and keys:
                state = "gone"
            elif pair in self.seen:
                self.seen.remove(pair)
                self.forgotten[pair] = self.answered + REPAIR_SECONDS
        return state

    def note_members(self) -> None:
        if time.monotonic() - self.members_read >= MEMBERS_SECONDS:
            members = ask("crm_node", "--partition")
            self.members_read = time.monotonic()
            self.members = set(members or [])
            if members:
                self.gate.tidy()

    def is_cut_off(self) -> bool:
        """Whether it has lost a member since it last saw its key. Pacemaker also ends when it hears of its fencing."""
        members = ask("crm_node", "--partition")
        return members is not None and not self.members <= set(members)

    def look(self) -> str:
        """Why the node must be reset, or nothing."""
        reason = self.judge()
        self.rested = time.monotonic()
        return reason

    def judge(self) -> str:
        was_blind = self.is_blind
        state = self.find_key()
        now = time.monotonic()
        if state == "gone":
            if not self.lost:
                # An agent that starts later has not removed the key, and would bring it back.
                self.lost, self.grace = now, AGENT_SECONDS if running_agents() else CONFIRM_SECONDS
            # Nor has it while no disk answered, or while this node hung.
            is_sure = was_blind or now - self.rested > PAUSE_SECONDS + QUERY_SECONDS or now - self.lost >= self.grace
            return "this node is fenced: its key is gone" if is_sure else ""
        self.lost = None
        if state == "there":
            free_agent()
            if not self.forgotten:
                self.note_members()
        elif (self.forgotten or self.seen and self.is_blind) and self.is_cut_off():
            if self.forgotten:
                return "the disks have no keys, so a node that has left may still write to them"
            if now - self.answered > self.patience:
                return f"no shared disk has answered for {self.patience:.0f} s, and this node may be fenced"
            restrain_agent()
        return self.repair(state == "there") if self.forgotten else ""

    def repair(self, has_key: bool) -> str:
        """An array may forget all keys when it restarts. The agents would then call any node fenced, and do nothing.

        Their unfencing would reserve the disk at once, and so fail the writes of the nodes that come later.
        """
        # A node that has left must not be able to write when its services start here.
        is_urgent = has_key and self.is_cut_off()
        for (disk, key), due in list(self.forgotten.items()):
            if time.monotonic() < due and not is_urgent:
                continue
            self.forgotten[disk, key] = time.monotonic() + REPAIR_SECONDS
            devices, keys = fence_devices(), registered(disk)
            # The agents' notes still name a disk that has been released.
            if devices is not None and not any(disk in disks or not disks for disks in devices.values()):
                del self.forgotten[disk, key]
            elif devices is None or keys is None:
                continue
            elif keys and key not in keys and (disk, key) in self.seen:
                # It has been fenced since it looked, as the next look will find.
                continue
            elif key not in keys and not has_key and is_reserved(disk):
                return "the others have reserved the disks again without this node"
            elif register(disk, key) and key in keys and reserve(disk, key):
                del self.forgotten[disk, key]
        return ""

    def watch(self) -> None:
        while True:
            began = time.monotonic()
            if reason := self.look():
                reset(reason)
            # A node that wakes from a hang must find out before the others let it in again.
            time.sleep(PAUSE_SECONDS if self.answered >= began and not self.lost else CONFIRM_SECONDS)


def fence_devices() -> Optional[dict[str, list[str]]]:
    """The disks of each, which are none if it finds them itself. None if Pacemaker does not say."""
    words = ask("cibadmin", "--query", "--scope", "resources")
    if not words:
        return None
    return {device.attrib["id"]: [disk for pair in device.iterfind(".//nvpair[@name='devices']")
                                  for disk in re.findall(r"[^,\s]+", pair.get("value", ""))]
            for device in ElementTree.fromstring(" ".join(words)).iter("primitive")
            if device.get("type") in ("fence_scsi", "fence_mpath")}


def register(disk: str, key: int) -> bool:
    """Says whether every path that works has the key now."""
    print(f"<4>{disk} has lost all of its keys. Registering this node again.", flush=True)
    answers = [sg_persist(path, "--out", "--register-ignore", f"--param-sark={key:x}") for path in paths(disk)]
    # Once it has found no key, multipathd no longer registers the paths that come back.
    if name := text_of(BLOCK / Path(disk).resolve().name / "dm/name").strip():
        ask("multipathd", "setprstatus", "map", name)
    return None not in answers


def reserve(disk: str, key: int) -> bool:
    if not is_reserved(disk):
        sg_persist(disk, "--out", "--reserve", f"--prout-type={RESERVATION_TYPE}", f"--param-rk={key:x}")
    return is_reserved(disk)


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
        if not is_reserved(disk):
            sys.exit(f"{disk} is not reserved, so a node without a key can write to it")


def identities(disk: str) -> set[str]:
    """One LUN has many names."""
    name = Path(disk).resolve().name
    below = [identity for path in (BLOCK / name).glob("slaves/*") for identity in identities(f"/dev/{path.name}")]
    return set(below or [text_of(BLOCK / name / "device/wwid") or name])


def release(disks: list[str], kept: list[str]) -> None:
    """A reservation outlasts its cluster, and locks out each node that comes back with a new session."""
    for disk in filter(os.path.exists, disks):
        if identities(disk) & set().union(*map(identities, kept)) or (keys := registered(disk)) == set():
            continue
        own = set(own_keys().values()) & (keys or set())
        if keys and not own:
            print(f"The keys on {disk} stay, because none is this node's: another cluster may have the disk now.")
            continue
        for key in own:
            # Only a path with a key may clear them.
            if sg_persist(disk, "--out", "--clear", f"--param-rk={key:x}") is None:
                sg_persist(disk, "--out", "--register-ignore", f"--param-sark={key:x}")
                sg_persist(disk, "--out", "--clear", f"--param-rk={key:x}")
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

#!/usr/bin/python3 -I
"""Makes the UEFI variables and the TPM's state of a guest follow it from node to node.

libvirt keeps both in files of the node. A watcher copies them to the guest's store whenever they change, and libvirt's
hook copies them back before the guest starts. /etc/libvirt/guest-state.d/UUID.conf names the store: a device or a file.

  activate                 make libvirt use the hook, save the guests that run here, and start the watcher
  fill UUID STORE          if that guest runs here, save it to a store that it does not have yet
  watch                    be the watcher
  prepare, start, stopped  do that phase of libvirt's hook, for the definition on the standard input
"""
import fcntl
import hashlib
import io
import mmap
import os
import re
import shutil
import stat
import struct
import subprocess
import sys
import threading
import time
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Optional
from xml.etree import ElementTree

STORES = Path("/etc/libvirt/guest-state.d")
RUNNING = Path("/run/libvirt/qemu")
TPMS = Path("/var/lib/libvirt/swtpm")
RECORDS = Path("/var/lib/libvirt/clusterwright-guest-state")
HOOK = "/etc/libvirt/hooks/qemu.d/clusterwright-guest-state"
UNIT = "clusterwright-guest-state"

# A store has two slots, which are written in turn, so that a power cut leaves one of them whole. Each has a header with
# its generation, and the length and the SHA-256 of the ZIP archive that follows.
SLOT = 2 * 1024 * 1024
BLOCK = 4096
# No firmware has more flash.
LARGEST_FILE = 64 * 1024 * 1024
MAGIC = b"CWSTATE1"
HEADER = struct.Struct(">8sQI32s")
MEMBER = re.compile(r"nvram|tpm(2|1\.2)/tpm2?-00\.permall")

POLL_SECONDS = 0.5
# Even without a change, the store is read this often, because the node that a guest has left may have written last.
RECHECK_SECONDS = 10

Files = dict[str, bytes]


class Refusal(Exception):
    """The state cannot be carried, for the reason that the message gives."""


@dataclass(frozen=True)
class Saved:
    slot: int
    generation: int
    archive: bytes

    @property
    def mark(self) -> str:
        return f"{self.generation} {hashlib.sha256(self.archive).hexdigest()}"

    def files(self) -> Files:
        with zipfile.ZipFile(io.BytesIO(self.archive)) as archive:
            return {name: archive.read(name) for name in archive.namelist() if MEMBER.fullmatch(name)}


class Store:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.is_device = path.parts[1] == "dev"

    @contextmanager
    def opened(self, flags: int) -> Iterator[int]:
        # Two nodes can have the device open, and neither knows what the other's page cache holds.
        flags |= os.O_DIRECT if self.is_device else os.O_NOFOLLOW | (os.O_CREAT if flags & os.O_WRONLY else 0)
        descriptor = os.open(self.path, flags, 0o600)
        try:
            yield descriptor
        finally:
            os.close(descriptor)

    def read(self) -> Optional[Saved]:
        """Returns the newest whole slot, or None if nothing has been saved."""
        if not self.is_device and not self.path.exists():
            return None
        with self.opened(os.O_RDONLY) as descriptor:
            slots = [self.read_slot(descriptor, slot) for slot in (0, 1)]
        # A new logical volume has zeros only at its start, so the second slot may be that of an earlier one.
        if not slots[0].startswith(MAGIC):
            self.check_blank()
            return None
        whole = []
        for slot, data in enumerate(slots):
            magic, generation, length, digest = HEADER.unpack_from(data)
            archive = data[HEADER.size:HEADER.size + length]
            if magic == MAGIC and digest == checksum(generation, archive):
                whole.append(Saved(slot, generation, archive))
        if not whole:
            raise Refusal(f"{self.path} is damaged. Restore it from a backup, or overwrite its first 4 KiB with zeros "
                          "and start the guest on the node where it last ran")
        return max(whole, key=lambda saved: saved.generation)

    def read_slot(self, descriptor: int, slot: int) -> bytes:
        # Direct I/O needs a buffer that begins at a page.
        with mmap.mmap(-1, BLOCK) as block:
            os.preadv(descriptor, [block], slot * SLOT)
            magic, _, length, _ = HEADER.unpack_from(block)
        with mmap.mmap(-1, min(SLOT, whole_blocks(HEADER.size + length)) if magic == MAGIC else BLOCK) as blocks:
            os.preadv(descriptor, [blocks], slot * SLOT)
            return blocks[:]

    def check_blank(self) -> None:
        probe = subprocess.run(["blkid", "--probe", "--output", "export", self.path], capture_output=True, text=True)
        # It exits with 2 where it finds nothing.
        if probe.returncode not in (0, 2) or re.search(r"^(PT)?TYPE=", probe.stdout, re.MULTILINE):
            raise Refusal(f"{self.path} holds other data. Give the guest a blank volume for its state")

    def write(self, files: Files, last: Optional[Saved]) -> Saved:
        buffer = io.BytesIO()
        with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
            for name in sorted(files):
                archive.writestr(name, files[name])
        saved = Saved(1 - last.slot if last else 0, last.generation + 1 if last else 1, buffer.getvalue())
        data = HEADER.pack(MAGIC, saved.generation, len(saved.archive), checksum(saved.generation, saved.archive))
        data += saved.archive
        if len(data) > SLOT:
            raise Refusal(f"the state takes {len(data)} bytes, and a store holds {SLOT}")
        with self.opened(os.O_WRONLY) as descriptor, mmap.mmap(-1, whole_blocks(len(data))) as blocks:
            blocks.write(data)
            for slot in [saved.slot] if last else [1, 0]:
                if os.pwrite(descriptor, blocks, slot * SLOT) != len(blocks):
                    raise Refusal(f"{self.path} has no room for {2 * SLOT} bytes")
                os.fsync(descriptor)
        if not last and not self.is_device:
            sync_directory(self.path.parent)
        return saved


def checksum(generation: int, archive: bytes) -> bytes:
    return hashlib.sha256(b"%d " % generation + archive).digest()


def whole_blocks(size: int) -> int:
    return -(-size // BLOCK) * BLOCK


def sync_directory(directory: Path) -> None:
    descriptor = os.open(directory, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def read_once(path: Path) -> bytes:
    """The accounts of QEMU and swtpm can put anything there, and must not get what only root may read."""
    try:
        descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
    except FileNotFoundError:
        return b""
    with open(descriptor, "rb") as file:
        status = os.fstat(descriptor)
        if not stat.S_ISREG(status.st_mode) or status.st_size > LARGEST_FILE:
            raise Refusal(f"{path} is not a file of libvirt")
        return file.read(status.st_size)


def read_settled(path: Path) -> bytes:
    """QEMU changes its file in place, so only two equal reads show a state that the file has had."""
    data = read_once(path)
    while (again := read_once(path)) != data:
        data = again
    return data


class Guest:
    def __init__(self, domain: ElementTree.Element) -> None:
        self.name = domain.findtext("name", "")
        self.uuid = domain.findtext("uuid", "").lower()
        self.conf = STORES / f"{self.uuid}.conf"
        # It names the last generation that this node has written, and on a second line the store.
        self.record = RECORDS / self.uuid
        self.paths: dict[str, Path] = {}
        nvram = domain.find("os/nvram")
        if nvram is not None:
            source = nvram.find("source")
            if path := (nvram.text or "").strip() if source is None else source.get("file"):
                self.paths["nvram"] = Path(path)
        for backend in domain.findall("devices/tpm/backend[@type='emulator']"):
            name = "tpm1.2/tpm-00.permall" if backend.get("version") == "1.2" else "tpm2/tpm2-00.permall"
            self.paths[name] = TPMS / self.uuid / name

    def store(self) -> Store:
        lines = [line for line in self.conf.read_text().splitlines() if line.startswith("/")]
        if len(lines) != 1:
            raise Refusal(f"{self.conf} must have one line with a path")
        return Store(Path(lines[0]))

    @contextmanager
    def locked(self) -> Iterator[None]:
        RECORDS.mkdir(0o700, parents=True, exist_ok=True)
        with open(RECORDS / f"{self.uuid}.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    def recorded(self) -> list[str]:
        return self.record.read_text().splitlines() if self.record.exists() else []

    def wrote(self, saved: Optional[Saved]) -> bool:
        """Whether the guest has run on no other node since this one saved it."""
        return saved is not None and saved.mark in self.recorded()

    def save(self, store: Store, has_stopped: bool) -> None:
        with self.locked():
            if not has_stopped and not is_running(RUNNING / f"{self.name}.xml"):
                return
            last = store.read()
            # After a live migration, or a start that has failed, the state is another node's.
            if has_stopped and not self.wrote(last):
                return
            stored = last.files() if last else {}
            files = stored | {name: data for name, path in self.paths.items() if (data := read_settled(path))}
            if files != stored or not self.wrote(last):
                self.record.write_text(f"{store.write(files, last).mark}\n{store.path}\n")

    def restore(self, prefix: str) -> None:
        with self.locked():
            store = self.store()
            if not store.is_device and not store.path.exists():
                if str(store.path) in self.recorded():
                    raise Refusal(f"{store.path} is gone. Restore it from a backup, or create it empty and start the "
                                  "guest on the node where it last ran")
                if not os.access(store.path.parent, os.W_OK):
                    raise Refusal(f"root cannot create {store.path}")
            saved = store.read()
            stored = saved.files() if saved else {}
            for name, path in self.paths.items():
                local = read_settled(path)
                if not name.startswith(prefix) or stored.get(name, local) == local:
                    continue
                if name == "nvram" and local and flash_size(local) != flash_size(stored[name]):
                    raise Refusal(f"the saved UEFI variables were made by another firmware than that of {path}. Give "
                                  "the nodes the same firmware, or the guest its earlier one")
                # Otherwise the node's file is only an earlier state of the store.
                if local and (self.wrote(saved) or not self.record.exists()):
                    overwrite(RECORDS / f"{self.uuid}.{hashlib.sha256(local).hexdigest()[:12]}.{path.name}", local)
                overwrite(path, stored[name])


def flash_size(nvram: bytes) -> int:
    """A raw file is as large as the firmware's flash. The size of a qcow2 file says nothing."""
    return 0 if nvram.startswith(b"QFI\xfb") else len(nvram)


def overwrite(path: Path, data: bytes) -> None:
    """In place, because libvirt has labeled the file with the variables already. It gives the TPM's to swtpm later."""
    for directory in reversed(path.parents):
        directory.mkdir(0o711, exist_ok=True)
    with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW, 0o600), "wb") as file:
        file.write(data)
        file.flush()
        os.fsync(file.fileno())


def is_running(status_file: Path) -> bool:
    """While a guest migrates, it is paused on one of the two nodes. The file outlives a QEMU that has crashed."""
    try:
        status = ElementTree.parse(status_file).getroot()
    except FileNotFoundError:
        return False
    return status.get("state") == "running" and Path("/proc", status.get("pid", "none")).exists()


def running_guests() -> list[Guest]:
    """Reads libvirt's own records, which takes no process and no daemon that answers."""
    guests = []
    for status_file in RUNNING.glob("*.xml"):
        try:
            domain = ElementTree.parse(status_file).find("domain")
        except FileNotFoundError:
            continue
        if domain is not None and is_running(status_file):
            guests.append(Guest(domain))
    return guests


def stored_guests() -> list[Guest]:
    return [guest for guest in running_guests() if guest.conf.exists()]


def try_saving(guest: Guest) -> bool:
    try:
        guest.save(guest.store(), has_stopped=False)
        return True
    except (OSError, Refusal) as error:
        print(f"The UEFI variables and the TPM's state of {guest.name} are not saved: {error}.", file=sys.stderr)
        return False


def stamps(paths: list[Path]) -> list[tuple[int, int]]:
    found = []
    for path in paths:
        try:
            status = path.stat()
            found.append((status.st_ino, status.st_mtime_ns))
        except FileNotFoundError:
            found.append((0, 0))
    return found


def watch() -> None:
    guests: list[Guest] = []
    listed: object = None
    # Each guest is saved by a thread of its own, so that a store that hangs delays no other.
    savers: dict[str, threading.Thread] = {}
    seen: dict[str, object] = {}
    while any(STORES.glob("*.conf")):
        period = time.monotonic() // RECHECK_SECONDS
        if listed != (now := (period, stamps([RUNNING, STORES]))):
            listed, guests = now, stored_guests()
        for guest in guests:
            state = (listed, stamps(list(guest.paths.values())))
            if seen.get(guest.uuid) != state and not (guest.uuid in savers and savers[guest.uuid].is_alive()):
                seen[guest.uuid] = state
                savers[guest.uuid] = threading.Thread(target=try_saving, args=(guest,))
                savers[guest.uuid].start()
        time.sleep(POLL_SECONDS)


def is_active(unit: str) -> bool:
    return subprocess.run(["systemctl", "--quiet", "is-active", unit]).returncode == 0


def start_watcher() -> None:
    if is_active(UNIT):
        return
    started = subprocess.run(["systemd-run", "--quiet", "--collect", "--unit", UNIT, "--property=Restart=on-failure",
                              "--property=RestartSec=3", "--property=DefaultDependencies=no",
                              "--description=Save the guests' UEFI variables and TPM states",
                              sys.executable, "-I", __file__, "watch"], capture_output=True, text=True)
    # The hook of another guest may have been faster.
    if started.returncode and not is_active(UNIT):
        raise Refusal(f"{UNIT} does not start: {started.stderr.strip()}")


def activate() -> int:
    if shutil.which("restorecon"):
        subprocess.run(["restorecon", "-i", HOOK])
    for daemon in ("libvirtd.service", "virtqemud.service"):
        # libvirt looks for hooks only when it starts or reloads.
        if is_active(daemon):
            subprocess.run(["systemctl", "reload", daemon], check=True)
    start_watcher()
    return 0 if all([try_saving(guest) for guest in stored_guests()]) else 1


def hook(guest: Guest, phase: str) -> None:
    if phase == "prepare":
        start_watcher()
        guest.restore("tpm")
    elif phase == "start":
        # Only by now has libvirt chosen the firmware, and made the file for its variables.
        guest.restore("nvram")
    else:
        guest.save(guest.store(), has_stopped=True)


def main(arguments: list[str]) -> int:
    os.environ["PATH"] = os.environ.get("PATH", os.defpath) + ":/usr/sbin:/sbin"
    os.umask(0o022)
    try:
        if arguments == ["activate"]:
            return activate()
        if arguments == ["watch"]:
            watch()
        elif len(arguments) == 3 and arguments[0] == "fill":
            for guest in running_guests():
                if guest.uuid == arguments[1].lower():
                    guest.save(Store(Path(arguments[2])), has_stopped=False)
        elif arguments in (["prepare"], ["start"], ["stopped"]):
            guest = Guest(ElementTree.fromstring(sys.stdin.buffer.read()))
            if guest.conf.exists():
                hook(guest, arguments[0])
        else:
            print(__doc__, file=sys.stderr)
            return 2
    except (OSError, Refusal, subprocess.CalledProcessError) as error:
        print(f"The UEFI variables and the TPM's state cannot follow the guest: {error}.", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

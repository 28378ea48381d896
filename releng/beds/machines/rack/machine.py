"""One virtual machine: its QEMU process, its power and its cables."""
import json
import os
import queue
import shlex
import subprocess
import threading
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from clock import Clock, has_kvm
from design import Nic
from disks import Drive
from host import Failure, run
from image import Image

CONSOLE_MAC = "52:54:00:ff:ff:ff"
# Emulation is much faster without the defenses that flush caches or move code to new addresses.
KERNEL_OPTIONS = ("root=LABEL=root ro quiet console=ttyS0 no_timer_check tsc=reliable scsi_mod.scan=sync "
                  "mitigations=off init_on_alloc=0 norandmaps nokaslr "
                  # Under QEMU 7.2, a kernel can crash with garbage in its flags right after cmpxchg16b. This keeps the
                  # kernel from using it, and leaves it to programs: a node's own QEMU needs it.
                  "clearcpuid=141")
# The emulator spends much of its time in large hash tables.
HUGE_PAGES = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"}


@dataclass(frozen=True)
class Hardware:
    name: str
    memory_mib: int
    nics: list[Nic]
    drives: list[Drive]
    # The host name, the address and the MAC address that the operating system's installer was given.
    installer: str
    console_port: int
    kernel_options: list[str]
    folder: Path
    runs_guests: bool = False


def tap(nic: Nic) -> str:
    return "t" + nic.mac.lower().replace(":", "")


class Machine:
    def __init__(self, hardware: Hardware, image: Image, clock: Clock, logs: Path, note: Callable[[str], None]) -> None:
        self.name = hardware.name
        self.hardware = hardware
        self.image = image
        self.clock = clock
        self.log = logs / f"{self.name}.console"
        self.note = note
        self.lock = threading.RLock()
        self.process: subprocess.Popen[str] | None = None
        self.answers: queue.Queue[dict[str, Any]] = queue.Queue()
        self.without_carrier: set[str] = set()
        self.boots = 0
        # Linux mostly names disks by their SCSI IDs. These are reversed at every boot, so that no test is lucky.
        self.disks_reversed = False

    @property
    def is_on(self) -> bool:
        return self.process is not None

    @property
    def drives(self) -> list[Drive]:
        """By their SCSI IDs."""
        return self.hardware.drives[::-1] if self.disks_reversed else self.hardware.drives

    def power_on(self) -> None:
        with self.lock:
            if not self.is_on:
                self.disks_reversed = not self.disks_reversed
                self.start([])
                self.resume()
                self.note(f"{self.name} boots")

    def power_off(self) -> None:
        with self.lock:
            process, self.process = self.process, None
            if process:
                process.kill()
                process.wait()

    def pause(self) -> None:
        self.monitor("stop")

    def resume(self) -> None:
        self.monitor("cont")

    def set_carrier(self, nic: Nic, up: bool) -> None:
        with self.lock:
            (self.without_carrier.discard if up else self.without_carrier.add)(tap(nic))
            if self.is_on:
                self.monitor("set_link", name=tap(nic), up=up)

    def save(self, file: Path) -> None:
        """Writes the memory of the paused machine."""
        self.monitor("migrate-set-parameters", **{"max-bandwidth": 1 << 40})
        self.monitor("migrate", uri=f"exec:cat > {shlex.quote(str(file))}")
        self.await_migration()

    def restore(self, file: Path) -> None:
        """Leaves the machine paused."""
        self.start(["-incoming", "defer"])
        self.monitor("migrate-incoming", uri=f"exec:cat {shlex.quote(str(file))}")
        self.await_migration()

    def await_migration(self) -> None:
        def is_over() -> bool:
            state = self.monitor("query-migrate")
            if state.get("status") == "failed":
                raise Failure(f"the snapshot of {self.name} failed: {state.get('error-desc')}")
            return bool(state.get("status") == "completed")
        self.clock.wait_until(is_over, 300, f"QEMU has copied the memory of {self.name}")

    def start(self, more: list[str]) -> None:
        with self.log.open("a") as errors:
            process = subprocess.Popen(self.command() + more, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                       stderr=errors, text=True, start_new_session=True, env=os.environ | HUGE_PAGES)
        self.process = process
        self.boots += 1
        self.answers = queue.Queue()
        threading.Thread(target=self.listen, args=(process, self.answers), daemon=True).start()
        self.monitor("qmp_capabilities")
        for name in self.without_carrier:
            self.monitor("set_link", name=name, up=False)

    def loader(self) -> Path:
        """QEMU starts GRUB rather than Linux, so that the runbook's update-initramfs takes effect."""
        file = self.hardware.folder / f"{self.name}.loader"
        options = " ".join([KERNEL_OPTIONS, *self.clock.kernel_options(), *self.hardware.kernel_options])
        script = file.with_suffix(".cfg")
        script.write_text(f"search.fs_label root root\nlinux /vmlinuz {options}\ninitrd /initrd.img\nboot\n")
        run("grub-mkimage", "-O", "i386-pc", "-p", "/", "-c", script, "-o", file,
            "biosdisk", "part_gpt", "part_msdos", "ext2", "linux", "boot", "search_label")
        file.write_bytes(Path("/usr/lib/grub/i386-pc/lnxboot.img").read_bytes() + file.read_bytes())
        return file

    def processor(self) -> str:
        if has_kvm():
            return "host"
        # QEMU emulates only AMD's support for virtual machines.
        return "qemu64,+svm,+npt" if self.hardware.runs_guests else "Nehalem"

    def command(self) -> list[str]:
        hardware = self.hardware
        command = ["qemu-system-x86_64", "-nodefaults", "-display", "none", "-S", "-no-reboot", "-qmp", "stdio",
                   "-accel", "kvm" if has_kvm() else "tcg", "-cpu", self.processor(),
                   "-m", str(hardware.memory_mib), "-rtc", f"base={self.clock.text()},clock=vm",
                   "-kernel", str(self.loader()), "-smbios", f"type=1,serial={hardware.installer}",
                   "-chardev", f"file,id=log,path={self.log},append=on", "-serial", "chardev:log",
                   "-device", "virtio-rng-pci", "-device", "virtio-scsi-pci"]
        # QEMU's watchdog keeps the host's time, so under a stretched clock it would fire early.
        command += ["-device", "i6300esb,addr=1f"] if self.clock.stretch == 1 else []
        for position, drive in enumerate(self.drives):
            command += drive.options(position)
        # With a VLAN filter, QEMU 7.2's NIC drops all tagged frames once a snapshot has been restored.
        for nic in hardware.nics:
            command += ["-netdev", f"tap,id={tap(nic)},ifname={tap(nic)},script=no,downscript=no",
                        "-device", f"virtio-net-pci,netdev={tap(nic)},mac={nic.mac},speed=1000,duplex=full,romfile=,"
                        "ctrl_vlan=off"]
        return command + ["-netdev", f"user,id=console,restrict=on,hostfwd=tcp:127.0.0.1:{hardware.console_port}-:22",
                          "-device", f"virtio-net-pci,netdev=console,mac={CONSOLE_MAC},romfile="]

    def listen(self, process: "subprocess.Popen[str]", answers: "queue.Queue[dict[str, Any]]") -> None:
        reset = False
        for line in process.stdout or []:
            # When one of its assertions fails, QEMU prints other text here too.
            message = json.loads(line) if line.startswith("{") and line.endswith("\n") else {}
            if "return" in message or "error" in message:
                answers.put(message)
            reset |= message.get("event") == "SHUTDOWN" and message["data"]["reason"] == "guest-reset"
        answers.put({"error": {"desc": f"it has ended; see {self.log}"}})
        process.wait()
        with self.lock:
            if self.process is process:
                self.process = None
                self.note(f"{self.name} {'resets' if reset else 'switches off'} itself")
                if reset:
                    self.power_on()

    def monitor(self, command: str, **arguments: object) -> Any:
        with self.lock:
            if not self.process or not self.process.stdin:
                raise Failure(f"{self.name} is off")
            try:
                print(json.dumps({"execute": command, "arguments": arguments}), file=self.process.stdin, flush=True)
                answer = self.answers.get(timeout=120)
            except (BrokenPipeError, queue.Empty):
                answer = {"error": {"desc": f"it does not answer; see {self.log}"}}
        if "error" in answer:
            raise Failure(f"QEMU of {self.name}: {answer['error']['desc']}")
        return answer["return"]

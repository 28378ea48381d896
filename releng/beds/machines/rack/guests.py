"""The design's guests. Their operating system is tiny-guest.s, which counts its boots and its seconds on its disk."""
import json
import shlex
import tempfile
from pathlib import Path

from cluster import Cluster
from console import Console
from design import Guest
from host import run
from rack import Rack


def cdrom_image(guest: Guest) -> bytes:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "cd").mkdir()
        boot = make_efi_disk(folder) if guest.is_uefi else make_boot_sector(folder)
        run("xorriso", "-as", "mkisofs", "-quiet", *boot, "-no-emul-boot", "-o", "guest.iso", "cd", cwd=folder)
        return (folder / "guest.iso").read_bytes()


def make_boot_sector(folder: Path) -> list[str]:
    """Writes cd/boot, and returns how a CD starts it."""
    run("as", "--32", "-o", "guest.o", Path(__file__).with_name("tiny-guest.s"), cwd=folder)
    run("ld", "-m", "elf_i386", "-Ttext", "0x7c00", "--oformat", "binary", "-o", "cd/boot", "guest.o", cwd=folder)
    return ["-b", "boot", "-boot-load-size", "1"]


def make_efi_disk(folder: Path) -> list[str]:
    """The same for UEFI. The file system leaves its first sectors to the counters."""
    run("gcc", "-c", "-Os", "-Wall", "-Werror", "-fpic", "-ffreestanding", "-fno-stack-protector", "-fshort-wchar",
        "-mno-red-zone", "-DGNU_EFI_USE_MS_ABI", "-I/usr/include/efi", "-I/usr/include/efi/x86_64", "-o", "guest.o",
        Path(__file__).with_name("tiny-uefi-guest.c"), cwd=folder)
    run("ld", "-shared", "-Bsymbolic", "-T/usr/lib/elf_x86_64_efi.lds", "/usr/lib/crt0-efi-x86_64.o", "guest.o",
        "-L/usr/lib", "-lefi", "-lgnuefi", "-o", "guest.so", cwd=folder)
    (folder / "EFI/BOOT").mkdir(parents=True)
    sections = [f"--only-section={name}" for name in (".text", ".*data", ".dynamic", ".rel*")]
    run("objcopy", *sections, "--output-target=efi-app-x86_64", "guest.so", "EFI/BOOT/BOOTX64.EFI", cwd=folder)
    run("mformat", "-C", "-T", "2048", "-h", "2", "-s", "32", "-R", "8", "-i", "cd/boot", cwd=folder)
    run("mcopy", "-s", "-i", "cd/boot", "EFI", "::", cwd=folder)
    return ["-e", "boot"]


def put_cdrom_in_place(rack: Rack) -> None:
    """The runbook asks for this in prose."""
    for path, image in {guest.cdrom: cdrom_image(guest) for guest in rack.design.guests}.items():
        for node in rack.nodes:
            rack.consoles[node].run(f"cat > {shlex.quote(path)}", stdin=image)


def install(rack: Rack, guest: Guest, node: str) -> None:
    rack.note(f"installing {guest.resource} on {node}")
    rack.consoles[node].run(f"cat > {shlex.quote(guest.cdrom)}", stdin=cdrom_image(guest))
    rack.consoles[node].run(f"sh {shlex.quote(guest.script)}", 600, b"yes\n")


def first_block(console: Console, guest: Guest) -> int:
    """Which block of 4 KiB in its device or file has the guest's first sectors. It stays there once it is written."""
    if not guest.disk.endswith(".qcow2"):
        return 0
    extents = json.loads(console.run(f"qemu-img map --force-share --output=json {shlex.quote(guest.disk)}"))
    return int(extents[0]["offset"]) // 4096


def count_boots(cluster: Cluster) -> dict[str, int]:
    """How often each guest has booted. A live migration leaves that as it is."""
    return {guest.resource: await_life(cluster, guest) for guest in cluster.rack.design.guests}


def await_life(cluster: Cluster, guest: Guest) -> int:
    """Waits until the guest writes to its disk, and returns the number of its boots."""
    node = cluster.node_of(guest.resource)
    console = cluster.rack.consoles[node]
    read = f"dd if={shlex.quote(guest.disk)} bs=4096 skip={first_block(console, guest)} count=1 iflag=direct"

    def counters() -> tuple[int, int]:
        boots, seconds = console.run(f"{read} status=none | od -An -tu4 -j512 -N8").split()
        return int(boots), int(seconds)

    first = counters()
    cluster.rack.clock.wait_until(lambda: counters() != first, 120, f"{guest.resource} writes to its disk")
    boots = counters()[0]
    cluster.rack.note(f"{guest.resource} runs on {node}, in its boot number {boots}")
    return boots

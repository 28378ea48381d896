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


def cdrom_image() -> bytes:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "cd").mkdir()
        run("as", "--32", "-o", "guest.o", Path(__file__).with_name("tiny-guest.s"), cwd=folder)
        run("ld", "-m", "elf_i386", "-Ttext", "0x7c00", "--oformat", "binary", "-o", "cd/boot", "guest.o", cwd=folder)
        run("xorriso", "-as", "mkisofs", "-quiet", "-b", "boot", "-no-emul-boot", "-boot-load-size", "1",
            "-o", "guest.iso", "cd", cwd=folder)
        return (folder / "guest.iso").read_bytes()


def put_cdrom_in_place(rack: Rack) -> None:
    """The runbook asks for this in prose."""
    image = cdrom_image()
    for path in sorted({guest.cdrom for guest in rack.design.guests}):
        for node in rack.nodes:
            rack.consoles[node].run(f"cat > {shlex.quote(path)}", stdin=image)


def install(rack: Rack, guest: Guest, node: str) -> None:
    rack.note(f"installing {guest.resource} on {node}")
    rack.consoles[node].run(f"cat > {shlex.quote(guest.cdrom)}", stdin=cdrom_image())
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

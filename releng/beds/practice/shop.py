"""The practice cluster with real servers that readiness, way-back, causes and fencer use, and its planted faults."""
import contextlib
from collections.abc import Iterator
from typing import NamedTuple

from cluster import ROOT, PracticeCluster, Unfit, on_host, scratch_folder

LAB = ROOT / "testdata/readiness"
ACTIVE, STANDBY = "shop1", "shop2"
FUNCTIONS = """set -e
aside() { echo "/root/aside$(echo "$1" | tr / _)"; }
hide() { mv "$1" "$(aside "$1")"; }
keep() { cp -a "$1" "$(aside "$1")"; }
back() { mv -T "$(aside "$1")" "$1"; }
"""


class Fault(NamedTuple):
    name: str
    service: str
    words: str
    plant: str
    mend: str


def rounds() -> dict[str, list[Fault]]:
    found: dict[str, list[Fault]] = {}
    for line in (LAB / "faults.txt").read_text().splitlines():
        if line.startswith("round "):
            faults = found.setdefault(line.split()[1], [])
        elif not line.startswith("#"):
            faults.append(Fault(*map(str.strip, line.split("|"))))
    return found


class Lab(PracticeCluster):
    def __init__(self) -> None:
        super().__init__(LAB / "lab.cluster")

    def on(self, node: str, script: str) -> str:
        return super().on(node, f"{FUNCTIONS}{{\n{script}\n}} < /dev/null")

    def build(self) -> None:
        with scratch_folder() as folder:
            on_host("apt-get", "-qq", "download", "nginx", "nginx-common", folder=folder)
            for node in (ACTIVE, STANDBY):
                for file in (LAB / "build.sh", *folder.iterdir()):
                    self.feed(node, f"cat > {file.name}", file.read_bytes())
                self.on(node, "sh build.sh node")
        for node in (ACTIVE, STANDBY):
            self.on(node, "systemctl start pacemaker")
        self.on(ACTIVE, "sh build.sh cib")

    def revive(self) -> None:
        standby = f"crm_attribute --node {STANDBY} --name standby"
        self.on(STANDBY, f"{standby} --update on; systemctl reset-failed; crm_resource --cleanup; crm_resource --wait")
        self.practice("heal")
        self.on(STANDBY, f"timeout 120 sh -c 'until crm_mon -1 | grep \"Online.*{ACTIVE}\"; do sleep 2; done'; "
                f"crm_resource --wait; {standby} --delete; stonith_admin --cleanup --history '*'; crm_resource --wait")


@contextlib.contextmanager
def running_lab(keep: bool) -> Iterator[Lab]:
    """With `keep`, it goes on running afterward, and the next run with `keep` uses it."""
    lab = Lab()
    is_running = lab.attach()
    if is_running and not keep:
        raise Unfit(f"Another bed uses this cluster, or has kept it. Wait, or run: practice {lab.file} down")
    try:
        if not is_running:
            lab.up()
            lab.build()
        yield lab
    finally:
        if not keep:
            lab.down()

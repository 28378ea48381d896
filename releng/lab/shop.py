"""The practice cluster with real servers, and the faults that are planted there."""
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
LAB = ROOT / "testdata/readiness"
LAUNCHER = os.environ.get("CLUSTERWRIGHT", str(ROOT / "clusterwright"))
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


def clusterwright(*words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([LAUNCHER, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True)


def practice(*words: str) -> subprocess.CompletedProcess[str]:
    return clusterwright("practice", str(LAB / "lab.cluster"), *words)


class Lab:
    def __init__(self) -> None:
        is_running = "sshConfig" in practice("status", "--json").stdout
        if not is_running and (start := practice("up")).returncode:
            sys.exit(start.stderr)
        self.config = json.loads(practice("status", "--json").stdout)["sshConfig"]
        if not is_running:
            self.build()

    def on(self, node: str, script: str) -> str:
        command = ["ssh", "-n", "-F", self.config, node, FUNCTIONS + script]
        done = subprocess.run(command, capture_output=True, text=True)
        if done.returncode:
            sys.exit(f"{node}: {script}: {done.stderr}")
        return done.stdout

    def build(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run(["apt-get", "-qq", "download", "nginx", "nginx-common"], cwd=folder, check=True)
            for node in (ACTIVE, STANDBY):
                files = [str(path) for path in (LAB / "build.sh", *Path(folder).iterdir())]
                subprocess.run(["scp", "-q", "-F", self.config, *files, node + ":"], check=True)
                self.on(node, "sh build.sh node")
        for node in (ACTIVE, STANDBY):
            self.on(node, "systemctl start pacemaker")
        self.on(ACTIVE, "sh build.sh cib")

    def revive(self) -> None:
        standby = f"crm_attribute --node {STANDBY} --name standby"
        self.on(STANDBY, f"{standby} --update on; systemctl reset-failed; crm_resource --cleanup; crm_resource --wait")
        practice("heal")
        self.on(STANDBY, f"timeout 120 sh -c 'until crm_mon -1 | grep \"Online.*{ACTIVE}\"; do sleep 2; done'; "
                f"crm_resource --wait; {standby} --delete; stonith_admin --cleanup --history '*'; crm_resource --wait")

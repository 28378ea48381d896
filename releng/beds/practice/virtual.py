"""releng/bed virtual [CASE...]: boots designs for virtual machines as practice clusters, and breaks them.

It checks who stopped the node, and that the service moved."""
import sys
from typing import NamedTuple

from cluster import ROOT, PracticeCluster, expect, scratch_folder

MOVED = "files_fs started on node2"


class Case(NamedTuple):
    # Answers for "new". Without any, the design is in testdata/virtual.
    answers: str
    fault: str
    # Each is in the cluster's status once it has settled.
    expected: list[str]


CASES = {
    "sbd": Case("", "crash node1", ["node1 was switched off by its watchdog", MOVED]),
    "libvirt": Case("fencing=libvirt", "crash node1", ["node1 was switched off by libvirt", MOVED]),
    "vmware": Case("fencing=vmware", "crash node1", ["node1 was switched off by vmware", MOVED]),
    "proxmox": Case("fencing=proxmox hypervisor-only=sbd", "fail hv1", [MOVED]),
    "routed": Case("", "cut n2 back", ["n2 was switched off by SBD", "Online: [ n1.example.com ]"]),
}


def try_case(name: str) -> None:
    case = CASES[name]
    with scratch_folder() as folder:
        cluster = PracticeCluster(folder / "virtual.cluster")
        if case.answers:
            cluster.run("new", "nfs", "--stack", "debian12", "machines=virtual", "net.lan.by=cloud-init",
                        *case.answers.split(), "-o", cluster.file)
        else:
            cluster.file.write_text((ROOT / f"testdata/virtual/{name}.cluster").read_text())
        with cluster.running():
            cluster.practice(*case.fault.split())
            status = cluster.practice("wait").output
    for text in case.expected:
        expect(text in status, f'{name}: the status lacks "{text}"\n{status}')
    print(f"ok  {name}")


def main() -> int:
    names = sys.argv[1:] or list(CASES)
    if not set(names) <= set(CASES):
        sys.exit(f"{__doc__}\nCases: {' '.join(CASES)}")
    for name in names:
        try_case(name)
    return 0

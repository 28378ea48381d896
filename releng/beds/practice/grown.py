"""Boots the cluster that DiagramEditsTest grows from the template "service", and pulls the power cord of a node.

No device may be missing, and only the added PDU can then fence the node."""
from cluster import ROOT, PracticeCluster, expect, scratch_folder

GUESTS = ("vm1", "vm2", "vm3", "vm4")


def main() -> int:
    with scratch_folder() as folder:
        cluster = PracticeCluster(folder / "grown.cluster")
        cluster.file.write_text((ROOT / "testdata/grown/tutorial.cluster").read_text())
        with cluster.running():
            expect(not cluster.hardware()["unsimulated"], f"devices are missing: {cluster.hardware()['unsimulated']}")
            cluster.practice("wait")
            state = cluster.on("node2", "crm_mon -1 --inactive")
            expect("Stopped" not in state and "Failed" not in state, "something has not started:\n" + state)
            cluster.practice("unplug", "node1")
            status = cluster.practice("wait").output
            expect("pdu1" in status, "the PDU has not fenced node1:\n" + status)
            for guest in GUESTS:
                place = cluster.on("node2", f"crm_resource --locate --resource {guest}")
                expect("node2" in place, f"{guest} does not run on node2: {place}")
    print("ok  the grown cluster boots, and survives a power cut")
    return 0

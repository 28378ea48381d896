"""What the running cluster says about itself."""
import re
from dataclasses import dataclass
from xml.etree import ElementTree

from copies import are_equal, find_volumes
from design import Design, read_bundle
from host import Failure
from rack import Rack

METADATA_STEP = "steps/30-drbd-create-md.sh"


@dataclass(frozen=True)
class Status:
    online: set[str]
    # The nodes on which each resource is active, and whether anything is missing, failed or under way.
    active: dict[str, list[str]]
    complete: bool
    failures: list[str]


def parse_status(xml: str, names: dict[str, str]) -> Status:
    """Reads the output of crm_mon. The names turn host names into node names."""
    root = ElementTree.fromstring(xml[xml.index("<pacemaker-result"):])
    online = {names[node.attrib["name"]] for node in root.findall("nodes/node")
              if node.get("online") == "true" and node.get("standby") == "false" and node.get("pending") == "false"}
    active: dict[str, list[str]] = {}
    complete = True
    for resource in root.findall("resources//resource"):
        active.setdefault(resource.attrib["id"].partition(":")[0], []).extend(
            names[node.attrib["name"]] for node in resource.findall("node"))
        disabled = resource.get("target_role") == "Stopped"
        complete &= (resource.get("active") == "true" or disabled) and resource.get("failed") == "false"
        complete &= "pending" not in resource.attrib
    failures = [f"{f.get('op_key')} on {names.get(f.get('node', ''))}: {f.get('exitstatus')} {f.get('exitreason', '')}"
                .strip() for f in root.findall("failures/failure")]
    return Status(online, active, complete, failures)


class Cluster:
    def __init__(self, rack: Rack) -> None:
        self.rack = rack
        self.expect(rack.design)

    def expect(self, design: Design) -> None:
        """Judges the cluster by this design from now on. It may lack some of the rack's machines."""
        self.names = {node.host_name: node.name for node in self.rack.design.nodes}
        self.replicas = [resource.parameters["drbd_resource"] for resource in design.of_type("drbd")]
        self.members = [node.name for node in design.nodes]
        self.holders = [node for node in self.members if METADATA_STEP in read_bundle(design.bundles[node])]

    def status(self, node: str) -> Status | None:
        code, xml = self.rack.consoles[node].attempt("crm_mon -1 --inactive --output-as=xml")
        return None if code else parse_status(xml, self.names)

    def is_in_sync(self, node: str) -> bool:
        if node not in self.holders:
            return True
        code, text = self.rack.consoles[node].attempt("drbdadm cstate all && drbdadm dstate all")
        if "StandAlone" in text and self.rack.consoles[node].attempt("dmesg | grep -q 'Split-Brain detected'")[0] == 0:
            raise Failure(f"DRBD on {node} refuses to connect after a split brain")
        return code == 0 and set(re.findall(r"\w+", text)) == {"Connected", "UpToDate"}

    def is_healthy(self) -> bool:
        first = self.members[0]
        status = self.status(first)
        # Pacemaker does not try again, so waiting is of no use.
        if status and (failed := [failure for failure in status.failures if "_start_0 " in failure]):
            raise Failure(f"a resource could not start: {failed[0]}")
        return bool(status and status.complete and status.online == set(self.members)
                    and all(self.is_in_sync(node) for node in self.members)
                    and self.rack.consoles[first].attempt("crm_resource --wait --timeout 5")[0] == 0)

    def await_health(self, seconds: float = 900) -> None:
        self.rack.clock.wait_until(self.is_healthy, seconds, "all nodes are online, in sync and run everything")

    def has_all_links(self) -> bool:
        return not any("disconnected" in self.rack.consoles[node].run("corosync-cfgtool -s") for node in self.members)

    def places(self) -> dict[str, list[str]]:
        """Where each resource runs."""
        if not (status := self.status(self.members[0])):
            raise Failure(f"Pacemaker does not answer on {self.members[0]}")
        return {resource: sorted(nodes) for resource, nodes in status.active.items()}

    def node_of(self, resource: str) -> str:
        for node in self.members:
            if (status := self.status(node)) and status.active.get(resource):
                return status.active[resource][0]
        raise Failure(f"{resource} is not running")

    def differing_replicas(self) -> list[str]:
        """The DRBD volumes whose copies differ, byte for byte. The host compares the disks, not the nodes."""
        copies = {node: find_volumes(self.rack.consoles[node]) for node in self.holders}
        differing = sorted({volume for areas in copies.values() for volume in areas})
        # A write that is on its way to the peer makes a difference too, but not the same one for long.
        for _ in range(5):
            if not differing:
                break
            self.rack.clock.sleep(2)
            for node in self.rack.nodes:
                self.rack.machines[node].pause()
            differing = [volume for volume in differing
                         if not are_equal([areas[volume] for areas in copies.values() if volume in areas],
                                          self.rack.work)]
            for node in self.rack.nodes:
                self.rack.machines[node].resume()
        return differing

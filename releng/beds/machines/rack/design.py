"""What the rack needs to know of a design: the output of DescribeRack.java, and the bundles."""
import json
import os
import re
import tarfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

from host import Failure, run

# The value of every secret, and the password of every account that the runbook creates.
PASSWORD = "rack-Secret-1"
CIB = "files/etc/pacemaker/cib.xml"


@dataclass(frozen=True)
class Network:
    name: str
    link: str
    vlan: int
    subnet: str
    gateway: str
    replication: bool
    corosync: bool


@dataclass(frozen=True)
class Nic:
    name: str
    mac: str
    link: str
    position: int
    via: str


@dataclass(frozen=True)
class Partition:
    number: int
    start: int
    sectors: int
    kind: str
    root: bool


@dataclass(frozen=True)
class Disk:
    name: str
    sectors: int
    sector_size: int
    label: str
    shared: bool
    wwid: str
    installed: list[Partition]


@dataclass(frozen=True)
class Device:
    """A BMC, a PDU or a qnetd host."""
    name: str
    address: str
    network: str
    via: str


@dataclass(frozen=True)
class Target:
    """An iSCSI target. The name of each portal is its port."""
    name: str
    iqn: str
    portals: list[Device]
    initiators: list[str]
    user: str
    luns: list[Disk]


@dataclass(frozen=True)
class Node:
    name: str
    host_name: str
    addresses: list[str]
    nics: list[Nic]
    disks: list[Disk]
    bmcs: list[Device]
    outlets: list[tuple[str, str]]


@dataclass(frozen=True)
class Step:
    caption: str
    lines: list[str]
    nodes: list[str]
    on_each: bool
    in_program: bool


@dataclass(frozen=True)
class Section:
    chapter: str
    title: str
    steps: list[Step]


@dataclass(frozen=True)
class Resource:
    """A primitive of the CIB."""
    id: str
    type: str
    parameters: dict[str, str]
    # The ID of its group, or nothing.
    group: str
    migrates_live: bool = False


@dataclass(frozen=True)
class Guest:
    resource: str
    disk: str
    # Where its installation script expects a CD image, or nothing.
    cdrom: str
    script: str
    is_uefi: bool = False


@dataclass(frozen=True)
class Design:
    name: str
    stack: str
    packages: list[str]
    networks: list[Network]
    nodes: list[Node]
    pdus: list[Device]
    runbook: list[Section]
    resources: list[Resource]
    bundles: dict[str, Path]
    guests: list[Guest]
    arbiters: list[Device] = field(default_factory=list)
    watchdog_seconds: int = 0
    targets: list[Target] = field(default_factory=list)
    # For a site without a repository: the files that each node gets in place of its plain bundle.
    carried: dict[str, list[Path]] = field(default_factory=dict)

    def of_type(self, pattern: str) -> list[Resource]:
        return [resource for resource in self.resources if re.fullmatch(pattern, resource.type)]

    def logins(self, agents: str) -> list[tuple[str, str]]:
        """The user names and passwords that the fence devices with these agents use."""
        return sorted({(device.parameters.get("username", ""), device.parameters.get("password", ""))
                       for device in self.of_type(agents)})


def java_command(*arguments: object) -> list[str]:
    return [str(Path(os.environ["JAVA_HOME"], "bin", "java")), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
            *map(str, arguments)]


def java(*arguments: object) -> str:
    return run(*java_command(*arguments))


def load(file: Path, stack: str | None, folder: Path) -> Design:
    """Exports the design's bundles into the folder."""
    java("org.clusterwright.cli.Main", "export", file, "-o", folder, *(["--stack", stack] if stack else []))
    site = json.loads(java(Path(__file__).with_name("DescribeRack.java"), file, *([stack] if stack else [])))
    nodes = [read_node(node) for node in site["nodes"]]
    bundles = {node.name: folder / f"{node.name}.tar.gz" for node in nodes}
    files = {name: text for bundle in bundles.values() for name, text in read_bundle(bundle).items()}
    resources = read_resources(files)
    guests = [read_guest(resource, files) for resource in resources if resource.type == "VirtualDomain"]
    return Design(site["name"], site["stack"], site["packages"], [Network(**n) for n in site["networks"]], nodes,
                  [Device(**pdu) for pdu in site["pdus"]], [read_section(section) for section in site["runbook"]],
                  resources, bundles, guests, [Device(**host) for host in site["arbiters"]], site["watchdogSeconds"],
                  [Target(t["name"], t["iqn"], [Device(**portal) for portal in t["portals"]], t["initiators"],
                          t["user"], [read_disk(lun) for lun in t["luns"]]) for t in site["targets"]])


def read_disk(disk: dict[str, Any]) -> Disk:
    return Disk(disk["name"], disk["sectors"], disk["sectorSize"], disk["label"], disk["shared"], disk["wwid"],
                [Partition(**partition) for partition in disk["installed"]])


def read_node(node: dict[str, Any]) -> Node:
    disks = [read_disk(disk) for disk in node["disks"]]
    return Node(node["name"], node["hostName"], node["addresses"], [Nic(**nic) for nic in node["nics"]], disks,
                [Device(**bmc) for bmc in node["bmcs"]], [(s["pdu"], s["outlet"]) for s in node["supplies"]])


def read_section(section: dict[str, Any]) -> Section:
    return Section(section["chapter"], section["title"],
                   [Step(s["caption"], s["lines"], s["nodes"], s["onEach"], s["inProgram"]) for s in section["steps"]])


def read_bundle(bundle: Path) -> dict[str, bytes]:
    """Its files, by their paths below its top folder."""
    with tarfile.open(bundle) as archive:
        return {member.name.partition("/")[2]: file.read() for member in archive
                if member.isfile() and (file := archive.extractfile(member))}


def read_guest(resource: Resource, files: dict[str, bytes]) -> Guest:
    definition = Path("files" + resource.parameters.get("config", ""))
    path = str(definition.parent.with_name("provision") / f"{definition.stem}.sh")
    script = files.get(path, b"").decode()
    if str(definition) not in files:
        raise Failure(f"the bundles do not define the guest {resource.id}")
    source = ElementTree.fromstring(files[str(definition)]).find("devices/disk/source")
    cdrom = re.search(r"--cdrom (/\S+)", script)
    attributes = {} if source is None else source.attrib
    return Guest(resource.id, attributes.get("dev", attributes.get("file", "")), cdrom[1] if cdrom else "",
                 path.removeprefix("files"), b"firmware='efi'" in files[str(definition)])


def read_resources(files: dict[str, bytes]) -> list[Resource]:
    if CIB not in files:
        raise Failure("only designs for Pacemaker can be built on these machines; use --stack")
    text = re.sub(r"@SECRET\([^)]*\)@", PASSWORD, files[CIB].decode())
    cib = ElementTree.fromstring(text)
    groups = {member: group.attrib["id"] for group in cib.iter("group") for member in group}
    return [Resource(primitive.attrib["id"], primitive.get("type", ""),
                     {pair.attrib["name"]: pair.get("value", "")
                      for pair in primitive.findall("instance_attributes/nvpair")}, groups.get(primitive, ""),
                     primitive.find("meta_attributes/nvpair[@name='allow-migrate'][@value='true']") is not None)
            for primitive in cib.iter("primitive")]

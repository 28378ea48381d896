"""Reads from the generated files of a cluster which addresses its nodes have, and who connects to whom."""
import re
from itertools import permutations
from pathlib import Path
from typing import Iterator, NamedTuple
from xml.etree import ElementTree

QUORUM_HOST = "qnetd"
DRBD_END = r"address\s+(?:ipv[46]\s+)?\[?([0-9a-f.:]+?)\]?:(\d+);"


class Connection(NamedTuple):
    purpose: str
    protocol: str
    caller: str
    source: str  # It is empty if the program binds no address, so that the kernel chooses.
    listener: str
    address: str
    port: int


def node_of(host: str) -> str:
    return host.split(".")[0]


def setting(text: str, key: str, default: str = "") -> str:
    found = re.search(rf"(?m)^\s*{key}\s*[:=]\s*(\S+)", text)
    return found[1] if found else default


def sections(text: str, name: str) -> list[str]:
    return re.findall(rf"(?m)^\s*{name} \{{([^{{}}]*)\}}", text)


def mesh(purpose: str, protocol: str, ends: dict[str, tuple[str, int]]) -> Iterator[Connection]:
    for caller, listener in permutations(ends, 2):
        yield Connection(purpose, protocol, caller, ends[caller][0], listener, *ends[listener])


class Tree:
    """The files of one node. What they say of connections is the same on all nodes."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.nodes = sorted(path.name for path in root.parent.iterdir())

    def read(self, pattern: str) -> str:
        return "\n".join(path.read_text() for path in sorted(self.root.glob(pattern)) if path.is_file())

    def addresses(self) -> list[str]:
        """Each has its prefix length or netmask."""
        text = self.read("etc/NetworkManager/system-connections/*") + self.read("etc/network/interfaces.d/*")
        found: list[str] = re.findall(r"(?m)^\s*address\d*[= ]([0-9a-f.:]+/\d+)", text)
        for path in self.root.glob("etc/sysconfig/network-scripts/ifcfg-*"):
            ifcfg = path.read_text().replace('"', "")
            if setting(ifcfg, "IPADDR"):
                found.append(setting(ifcfg, "IPADDR") + "/" + setting(ifcfg, "NETMASK", setting(ifcfg, "PREFIX")))
            found += re.findall(r"(?m)^IPV6ADDR=(\S+)", ifcfg)
        return found

    def resolve(self, name: str) -> str:
        if re.fullmatch(r"[0-9.]+|.*:.*", name):
            return name
        lines = [line.split("#")[0].split() for line in self.read("etc/hosts").splitlines()]
        found = [words[0] for words in lines if name in words[1:]]
        if not found:
            raise LookupError(f"{name} is not in {self.root}/etc/hosts")
        return found[0]

    def connections(self) -> list[Connection]:
        return sorted({*self.drbd(), *(self.cman() if self.read("etc/cluster/cluster.conf") else self.pacemaker())})

    def drbd(self) -> Iterator[Connection]:
        for path in self.root.glob("etc/drbd.d/*.res"):
            text = re.sub("#.*", "", path.read_text())
            named = re.findall(r'\bhost\s+"?([\w.-]+)"?\s+' + DRBD_END, text)
            groups = [named[i:i + 2] for i in range(0, len(named), 2)]
            for ends in groups or [re.findall(r'(?s)\bon\s+"?([\w.-]+)"?\s*\{.*?' + DRBD_END, text)]:
                yield from mesh("DRBD", "tcp", {node_of(host): (address, int(port)) for host, address, port in ends})

    def pacemaker(self) -> Iterator[Connection]:
        conf = self.read("etc/corosync/corosync.conf")
        cib = ElementTree.fromstring(self.read("etc/pacemaker/cib.xml"))
        ports = {setting(link, "linknumber", "0"): setting(link, "mcastport") for link in sections(conf, "interface")}
        nodes = {setting(node, "name"): node for node in sections(conf, "node")}
        uses_sctp = setting(self.read("etc/dlm/dlm.conf"), "protocol") == "sctp"
        for link in range(8):
            ends = {node_of(name): self.resolve(setting(node, f"ring{link}_addr"))
                    for name, node in nodes.items() if setting(node, f"ring{link}_addr")}
            port = int(ports.get(str(link)) or 5405 + link)
            yield from mesh("corosync", "udp", {node: (address, port) for node, address in ends.items()})
            if cib.find(".//primitive[@type='controld']") is not None and (uses_sctp or link == 0):
                yield from mesh("dlm", "sctp" if uses_sctp else "tcp", {n: (a, 21064) for n, a in ends.items()})
        for device in sections(conf, "net"):
            for node in self.nodes:
                yield Connection("qdevice", "tcp", node, "", QUORUM_HOST, self.resolve(setting(device, "host")),
                                 int(setting(device, "port", "5403")))
        for guest in cib.findall(".//primitive[@type='VirtualDomain']"):
            values = {pair.attrib["name"]: pair.attrib["value"] for pair in guest.findall("instance_attributes/*")}
            if guest.find("meta_attributes/*[@name='allow-migrate'][@value='true']") is not None:
                suffix = values.get("migration_network_suffix", "")
                yield from self.migration({name: re.sub("^([^.]+)", rf"\g<1>{suffix}", name) for name in nodes})

    def cman(self) -> Iterator[Connection]:
        conf = ElementTree.fromstring(self.read("etc/cluster/cluster.conf"))
        names = {node.attrib["name"]: node.attrib["name"] for node in conf.iter("clusternode")}
        altnames = {node.attrib["name"]: altname.attrib["name"]
                    for node in conf.iter("clusternode") for altname in node.iter("altname")}
        port = int(next((cman.get("port", "5405") for cman in conf.iter("cman")), "5405"))
        uses_sctp = bool(altnames) and conf.find("totem[@rrp_mode='none']") is None
        for ring in names, altnames:
            ends = {node_of(node): self.resolve(name) for node, name in ring.items()}
            yield from mesh("corosync", "udp", {node: (address, port) for node, address in ends.items()})
            if uses_sctp or ring is names:
                yield from mesh("dlm", "sctp" if uses_sctp else "tcp", {n: (a, 21064) for n, a in ends.items()})
        for guest in conf.iter("vm"):
            mapping = [entry.split(":") for entry in guest.get("migration_mapping", "").split(",") if entry]
            yield from self.migration(names | {node: target for node, target in mapping})

    def migration(self, targets: dict[str, str]) -> Iterator[Connection]:
        for caller, listener in permutations(targets, 2):
            for port in 22, 49152, 49215:
                yield Connection("migration", "tcp", node_of(caller), "", node_of(listener),
                                 self.resolve(targets[listener]), port)

"""Compares firewalld's zones with testdata/machines/el9.cluster, and tries the ports from outside."""
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from el9_checks import Checks, answers


class Probe(NamedTuple):
    network: str
    source: str
    destination: str
    protocol: str
    port: int
    is_open: bool

    def __str__(self) -> str:
        return f"{self.protocol} port {self.port} of {self.destination} answers {self.source}"


def probes(network: str, source: str, destination: str, opened: str, closed: str) -> list[Probe]:
    return [Probe(network, source, destination, port.partition("/")[2] or "tcp", int(port.partition("/")[0]), is_open)
            for ports, is_open in ((opened, True), (closed, False)) for port in ports.split()]


# Addresses that end in 12 are the other node's; 99 is any other host, and 50 is the service.
PROBES = [
    *probes("cluster", "10.20.0.12", "10.20.0.11", "5405/udp 2224 22 8443", "7789 80"),
    *probes("second", "10.30.0.12", "10.30.0.11", "5406/udp 22", "7789"),
    *probes("storage", "10.10.0.12", "10.10.0.11", "7789 8443", "5405/udp 2224 22"),
    *probes("storage", "10.10.0.99", "10.10.0.11", "22", "7789"),
    *probes("lan", "192.168.10.99", "192.168.10.11", "22 8443", "80 2224 7789 5405/udp 8443/udp"),
    *probes("lan", "192.168.10.99", "192.168.10.50", "80 443", "2224"),
    *probes("lan", "2001:db8:10::99", "2001:db8:10::11", "22 8443", "443 2224"),
    *probes("lan", "2001:db8:10::99", "2001:db8:10::50", "80 443", "7789"),
]
# The bundle's zones go by source address, so every interface stays in the default zone.
SOURCES = {"cluster": ["10.20.0.0/24"], "replication": ["10.10.0.12"], "ring1": ["10.30.0.0/24"]}
INTERFACES = ["bond1", "bond1.40", "second0", "storage0", "vbr0", "vbr2"]
SERVICE_ADDRESSES = ["192.168.10.50/24 dev vbr0", "2001:db8:10::50/64 dev vbr0 nodad"]


def check(checks: Checks) -> None:
    """The zones are active, the design's ports answer their sources, and other ports do not."""
    zones = read_zones(checks.run("firewall-cmd --get-active-zones"))
    checks.expect("sources of the zones", SOURCES,
                  {name: zone["sources"] for name, zone in zones.items() if "sources" in zone})
    for interface in INTERFACES:
        checks.expect(f"zone of {interface}", ["public"],
                      [name for name, zone in zones.items() if interface in zone.get("interfaces", [])])
    checks.attempt("nft list ruleset")
    for network, source in sorted({(probe.network, probe.source) for probe in PROBES}):
        checks.add_neighbor(network, source)
    ports = " ".join(sorted({str(probe.port) for probe in PROBES} - {"22"}))
    try:
        checks.run(" && ".join(f"ip address replace {address}" for address in SERVICE_ADDRESSES))
        checks.run("cat > /root/listener.py && systemd-run -G -u listener -p Type=forking python3 /root/listener.py "
                   + ports, stdin=Path(__file__).with_name("el9_listener.py").read_bytes())
        for probe, answered in try_ports(PROBES):
            checks.expect(str(probe), probe.is_open, answered)
        # This shows that it is the firewall that closes them.
        checks.run("systemctl stop firewalld")
        for probe, answered in try_ports([probe for probe in PROBES if not probe.is_open]):
            checks.expect(f"without firewalld, {probe}", True, answered)
    finally:
        checks.attempt("systemctl stop listener; systemctl start --no-block firewalld; "
                       + "; ".join(f"ip address delete {address}" for address in SERVICE_ADDRESSES))


def read_zones(output: str) -> dict[str, dict[str, list[str]]]:
    zones: dict[str, dict[str, list[str]]] = {}
    zone: dict[str, list[str]] = {}
    for line in output.splitlines():
        if line.startswith(" "):
            key, *values = line.split()
            zone[key.rstrip(":")] = values
        elif line:
            zone = zones.setdefault(line.split()[0], {})
    return zones


def try_ports(chosen: list[Probe]) -> list[tuple[Probe, bool]]:
    with ThreadPoolExecutor(len(chosen)) as pool:
        return list(pool.map(lambda p: (p, answers(p.source, p.destination, p.protocol, p.port, seconds=8)), chosen))

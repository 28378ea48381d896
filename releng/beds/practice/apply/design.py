"""A small design that is easy to change, and its source text."""
import dataclasses

CLUSTER = "trial"
# Each kind of group member: what the design says to start it, given its name, number and a value to vary.
MEMBERS = {
    # A stand-in. The practice cluster notices if it runs twice.
    "program": 'agent {name} {{ type ocf:heartbeat:anything  option binfile "/bin/{value}"',
    # A real agent that can reload this parameter.
    "marker": 'agent {name} {{ type ocf:pacemaker:Dummy  option fake "{value}"',
    "address": "ip 192.168.10.{number}/24 {{ monitor-link no",
    "unit": "systemd {name} {{",
}


@dataclasses.dataclass
class Member:
    kind: str
    name: str
    number: int
    value: str = "first"
    stop_seconds: int = 60

    @property
    def resource(self) -> str:
        """Its ID in the CIB."""
        return f"ip-192.168.10.{self.number}" if self.kind == "address" else self.name

    def opening(self) -> str:
        words = MEMBERS[self.kind].format(name=self.name, number=self.number, value=self.value)
        return f"start {words}  stop-timeout {self.stop_seconds}s"


@dataclasses.dataclass
class Service:
    name: str
    domain: str
    members: list[Member]
    clients: str = "192.168.10.0/24"
    # Its first name, by which it is recognized after a rename.
    identity: str = dataclasses.field(init=False)

    def __post_init__(self) -> None:
        self.identity = self.name

    def lines(self) -> list[str]:
        """Each member is nested in the one that starts before it."""
        return [f"service {self.name} in {self.domain} {{", f"    clients {self.clients}  tcp-ports 8080",
                *(f"    {member.opening()}" for member in self.members), "    " + "} " * len(self.members), "}"]


@dataclasses.dataclass
class Guest:
    number: int
    domain: str
    memory_gib: int = 1
    # The storage of a guest that is removed stays.
    present: bool = True

    @property
    def name(self) -> str:
        return f"vm{self.number}"


@dataclasses.dataclass
class Domain:
    """`nodes` are in the order of preference."""
    nodes: list[int]
    failback: bool = False


@dataclasses.dataclass
class Design:
    nodes: list[int]
    domains: dict[str, Domain]
    services: list[Service]
    guests: list[Guest] = dataclasses.field(default_factory=list)
    # The token is long, so that a busy machine does not lose nodes.
    totem: dict[str, str] = dataclasses.field(default_factory=lambda: {"token": "10s"})
    pacemaker: dict[str, str] = dataclasses.field(default_factory=lambda: {"stonith-timeout": "60s"})
    bmc: dict[str, str] = dataclasses.field(default_factory=dict)
    pdu: dict[str, str] = dataclasses.field(default_factory=dict)
    second_link: bool = False
    quorum_device: bool = False
    # The nodes' addresses on the clients' network are 192.168.10.(10 * lan_block + ID).
    lan_block: int = 1
    last_number: int = 100

    def member(self, kind: str) -> Member:
        self.last_number += 1
        return Member(kind, f"{kind}{self.last_number}", 100 + self.last_number % 150)

    def groups(self) -> list[list[str]]:
        """The resources of each service in the order of their start, and an empty list for each guest."""
        groups = [[member.resource for member in service.members] for service in self.services]
        return groups + [[] for guest in self.guests if guest.present]

    def text(self) -> str:
        lines = [*self.settings(), *self.hardware(), *self.storage(), *self.workloads(),
                 'silence { cib-passwords "They control simulated devices." }']
        return f"cluster {CLUSTER} version 1 {{\n" + "".join(f"    {line}\n" for line in lines) + "}\n"

    def settings(self) -> list[str]:
        # The trials delete services, and undo their own hand edits.
        lines = ["stack debian12", "protect no", "domain example.com", f"totem {{ {words(self.totem)} }}",
                 f"pacemaker {{ {words(self.pacemaker)} }}"]
        if self.quorum_device:
            lines += ["host qnetd 192.168.10.40", "qdevice { host qnetd }"]
        return lines

    def hardware(self) -> list[str]:
        lines = [
            "network lan 192.168.10.0/24 on nic eno1 bridge vbr0 "
            f'{{ addresses "192.168.10.{self.lan_block}{{id}}"  gateway 192.168.10.1 }}',
            'network cluster 10.20.0.0/24 on nic eno2 cluster replication { addresses "10.20.0.1{id}" }',
            "pdu pdu1 address 10.20.0.201",
            "fence-device bmc per node agent fence_ipmilan "
            f"{{ username admin  password secret bmc  lanplus yes  cipher 3  {words(self.bmc)} }}",
            f"fence-device pdu1 agent fence_apc at pdu1 {{ username apc  password secret pdu  {words(self.pdu)} }}"]
        if self.second_link:
            lines.append('network spare 10.30.0.0/24 on nic eno3 ring1 { addresses "10.30.0.1{id}" }')
        for node in self.nodes:
            lines += [f"node node{node} id {node} {{", f"    bmc 10.20.0.11{node}",
                      f"    psu psu1 on pdu1 outlet {node}",
                      *(f"    nic eno{nic} mac 00:00:5E:00:53:{node}{nic}" for nic in (1, 2, 3)),
                      f"    method bmc {{ call bmc{' delay 5s' if node == 1 else ''} }}",
                      f"    method pdu {{ call pdu1 plug {node} }}", "}"]
        return lines

    def storage(self) -> list[str]:
        if not self.guests:
            return []
        volumes = "  ".join(f"volume vm{guest.number} 10GiB" for guest in self.guests)
        return ["disk sdb size 1TB label gpt { stable-name data  partition 1 rest }",
                f"volume-group vg on /dev/sdb1 local {{ {volumes} }}", "drbd {", "    version 9  race-winner node1",
                *(f"    resource vm{n} on vg/vm{n} {{ minor {n}  port {7788 + n}  dual-primary }}"
                  for n in (guest.number for guest in self.guests)), "}"]

    def workloads(self) -> list[str]:
        lines = []
        for name, domain in self.domains.items():
            members = "  ".join(f"member node{node} priority {rank}" for rank, node in enumerate(domain.nodes, 1))
            lines.append(f"failover-domain {name} ordered restricted {'' if domain.failback else 'no-failback '}"
                         f"{{ {members} }}")
        for guest in (guest for guest in self.guests if guest.present):
            name = guest.name
            lines += [f"guest {name} {{ memory {guest.memory_gib}GiB  cpus 1  resource {name}  bridge vbr0",
                      "    install /var/lib/libvirt/images/install.iso }", f"vm {name} in {guest.domain}"]
        return lines + [line for service in self.services for line in service.lines()]


def words(settings: dict[str, str]) -> str:
    return "  ".join(f"{name} {value}" for name, value in settings.items())


def first_design(guests: bool) -> Design:
    design = Design([1, 2], {"left": Domain([1, 2]), "right": Domain([2, 1])}, [])
    design.services = [Service("web", "left", [design.member(kind) for kind in ("address", "program", "marker")]),
                       Service("db", "right", [design.member(kind) for kind in ("program", "address")])]
    if guests:
        design.guests = [Guest(1, "left")]
    return design

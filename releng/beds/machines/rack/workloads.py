"""Clients that write to the cluster's service and keep a record, outside the machines, of what was acknowledged."""
import ipaddress
import shlex
import subprocess
import threading
from pathlib import Path
from typing import Protocol

from cluster import Cluster
from console import Console
from design import Design, Network, Resource
from host import Failure
from verdict import Writes

WRITER = "/run/writer.py"


class Source(Protocol):
    """Anything that tells of acknowledged writes."""
    acknowledged: int

    @property
    def is_running(self) -> bool: ...

    def stop(self, seconds: float) -> None: ...


class Writer:
    """One run of writer.py."""

    def __init__(self, console: Console, arguments: list[str], writes: Writes) -> None:
        self.console = console
        self.writes = writes
        self.acknowledged = 0
        console.run(f"cat > {WRITER}.new && mv {WRITER}.new {WRITER}",
                    stdin=Path(__file__).with_name("writer.py").read_bytes())
        self.boot = console.machine.boots
        self.process = subprocess.Popen([*console.ssh(), shlex.join(["python3", WRITER, *arguments])], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                        start_new_session=True)
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self) -> None:
        for line in self.process.stdout or []:
            self.writes.add(self.console.machine.clock.now(), line.strip())
            self.acknowledged += line.startswith("ack ")

    @property
    def is_running(self) -> bool:
        machine = self.console.machine
        return self.process.poll() is None and machine.is_on and machine.boots == self.boot

    def stop(self, seconds: float) -> None:
        if self.process.stdin and self.is_running:
            self.process.stdin.close()
            self.reader.join(seconds * self.console.machine.clock.stretch)
        self.process.kill()
        self.process.wait()
        self.reader.join()


class Workload:
    title = ""
    # A pattern for the agent or unit that serves these clients.
    server = ".*"
    # Whether the clients must notice nothing of a failure but a pause.
    transparent = True
    writes_on_nodes = False

    def __init__(self, design: Design) -> None:
        self.design = design
        self.writes = Writes()
        self.writers: dict[str, Source] = {}
        self.started = 0

    def packages(self) -> list[str]:
        """What a machine needs to write."""
        return ["python3"]

    def client_network(self) -> Network | None:
        """None if the nodes themselves write, or nobody does."""
        if not self.title:
            return None
        address = ipaddress.ip_address(self.address())
        return next(n for n in self.design.networks if n.subnet and address in ipaddress.ip_network(n.subnet))

    def beside_server(self, agent: str) -> Resource:
        groups = [server.group for server in self.design.of_type(self.server)]
        found = sorted(self.design.of_type(agent), key=lambda resource: resource.group not in groups)
        if not found:
            raise Failure(f"the client needs a resource of the type {agent}")
        return found[0]

    def address(self) -> str:
        return self.beside_server("IPaddr2").parameters["ip"]

    def active_node(self, cluster: Cluster) -> str:
        """The node that the scenarios break."""
        return cluster.node_of(self.beside_server("IPaddr2").id)

    def on_server(self, cluster: Cluster) -> Console:
        return cluster.rack.consoles[self.active_node(cluster)]

    def provide(self, cluster: Cluster) -> None:
        """What the blank nodes need from the service's owner."""

    def repair(self, console: Console) -> None:
        """What the runbook asks for on a failed node, before it joins again."""

    def configure(self, cluster: Cluster) -> None:
        """What the server needs before its first start, or apply finds that it serves nobody."""

    def prepare(self, cluster: Cluster) -> None:
        """What the runbook leaves to the service's owner. It is done once, before the snapshot."""

    def follow(self, cluster: Cluster, design: Design) -> None:
        """The cluster has been changed to this design, which may keep the data elsewhere."""

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        """The arguments of writer.py for each MACHINE or MACHINE/PART that writes. The name makes records unique."""
        raise NotImplementedError

    def stored(self, cluster: Cluster) -> list[list[str]]:
        """The records on the disks, as each node that can read them finds them."""
        raise NotImplementedError

    def start(self, cluster: Cluster) -> None:
        """Starts the writers that are not running, such as one that died with its node."""
        self.started += 1
        for key, arguments in self.commands(cluster, f"run{self.started}").items():
            if key not in self.writers or not self.writers[key].is_running:
                self.writers[key] = Writer(cluster.rack.consoles[key.partition("/")[0]], arguments, self.writes)

    def stop(self, seconds: float) -> None:
        while self.writers:
            self.writers.popitem()[1].stop(seconds)


class Several(Workload):
    """The clients of all services at once."""

    def __init__(self, parts: list[Workload]) -> None:
        super().__init__(parts[0].design)
        self.parts = {type(part).__name__.lower(): part for part in parts}
        self.title = "; ".join(part.title for part in parts)
        self.transparent = any(part.transparent for part in parts)

    def packages(self) -> list[str]:
        return [package for part in self.parts.values() for package in part.packages()]

    def provide(self, cluster: Cluster) -> None:
        for part in self.parts.values():
            part.provide(cluster)

    def repair(self, console: Console) -> None:
        for part in self.parts.values():
            part.repair(console)

    def configure(self, cluster: Cluster) -> None:
        for part in self.parts.values():
            part.configure(cluster)

    def prepare(self, cluster: Cluster) -> None:
        for part in self.parts.values():
            part.prepare(cluster)

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {f"{machine}/{kind}": arguments for kind, part in self.parts.items()
                for machine, arguments in part.commands(cluster, f"{kind}/{name}").items()}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [[record for part in self.parts.values() for record in part.stored(cluster)[0]]]

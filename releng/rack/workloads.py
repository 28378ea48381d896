"""Clients that write to the cluster's service and keep a record, outside the machines, of what was acknowledged."""
import ipaddress
import shlex
import subprocess
import threading
from pathlib import Path

from cluster import Cluster
from console import Console
from design import PASSWORD, Design, Network
from host import Failure
from rack import CLIENT
from verdict import Writes

WRITER = "/run/writer.py"


class Writer:
    """One run of writer.py."""

    def __init__(self, console: Console, arguments: list[str], writes: Writes) -> None:
        self.console = console
        self.writes = writes
        self.acknowledged = 0
        console.run(f"cat > {WRITER}", stdin=Path(__file__).with_name("writer.py").read_bytes())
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
    # Whether the clients must notice nothing of a failure but a pause.
    transparent = True

    def __init__(self, design: Design) -> None:
        self.design = design
        self.writes = Writes()
        self.writers: dict[str, Writer] = {}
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

    def address(self) -> str:
        addresses = self.design.of_type("IPaddr2")
        if not addresses:
            raise Failure("the client needs a floating address to connect to")
        return addresses[0].parameters["ip"]

    def active_node(self, cluster: Cluster) -> str:
        """The node that the scenarios break."""
        return cluster.node_of(self.design.of_type("IPaddr2")[0].id)

    def prepare(self, cluster: Cluster) -> None:
        """What the runbook leaves to the service's owner. It is done once, before the snapshot."""

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        """The arguments of writer.py for each machine that writes. The name makes its records unique."""
        raise NotImplementedError

    def stored(self, cluster: Cluster) -> list[list[str]]:
        """The records on the disks, as each node that can read them finds them."""
        raise NotImplementedError

    def start(self, cluster: Cluster) -> None:
        """Starts the writers that are not running, such as one that died with its node."""
        self.started += 1
        for machine, arguments in self.commands(cluster, f"run{self.started}").items():
            if machine not in self.writers or not self.writers[machine].is_running:
                self.writers[machine] = Writer(cluster.rack.consoles[machine], arguments, self.writes)

    def stop(self, seconds: float) -> None:
        while self.writers:
            self.writers.popitem()[1].stop(seconds)


def read_files(console: Console, folder: str) -> list[str]:
    return console.run(f"sync; echo 3 > /proc/sys/vm/drop_caches; cat {shlex.quote(folder)}/*").split()


class Nfs(Workload):
    title = "an NFS client that writes under a lock"

    def packages(self) -> list[str]:
        return [*super().packages(), "nfs-common"]

    def folder(self) -> str:
        return self.design.of_type("exportfs")[0].parameters["directory"]

    def prepare(self, cluster: Cluster) -> None:
        consoles = cluster.rack.consoles
        consoles[self.active_node(cluster)].run(f"mkdir -m 777 {shlex.quote(self.folder())}/records")
        consoles[CLIENT].run(shlex.join(["mount", "-t", "nfs", f"{self.address()}:{self.folder()}", "/mnt"]), 300)

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {CLIENT: ["file", "/mnt/records/client", name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [read_files(cluster.rack.consoles[self.active_node(cluster)], f"{self.folder()}/records")]


class Postgresql(Workload):
    title = "a PostgreSQL client that commits, and holds a transaction open"
    transparent = False

    def packages(self) -> list[str]:
        return [*super().packages(), "python3-psycopg2"]

    def query(self, cluster: Cluster, sql: str) -> str:
        return cluster.rack.consoles[self.active_node(cluster)].run(
            "cd / && runuser -u postgres -- psql -qAt -v ON_ERROR_STOP=1", stdin=sql.encode())

    def prepare(self, cluster: Cluster) -> None:
        self.query(cluster, f"CREATE USER writer PASSWORD '{PASSWORD}'; CREATE TABLE records (record text);"
                            " GRANT INSERT ON records TO writer;")

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        dsn = (f"host={self.address()} dbname=postgres user=writer password={PASSWORD} connect_timeout=10 "
               "tcp_user_timeout=20000 keepalives_idle=10 keepalives_interval=5")
        return {CLIENT: ["postgresql", dsn, name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [self.query(cluster, "SELECT record FROM records;").split()]


class Gfs2(Workload):
    title = "a writer on each node, with a file of its own and a common file that it locks"
    # A writer ends with its node, and when its node leaves the cluster.
    transparent = False

    def folder(self) -> str:
        mounts = [r for r in self.design.of_type("Filesystem") if r.parameters.get("fstype") == "gfs2"]
        return mounts[0].parameters["directory"] + "/records"

    def client_network(self) -> Network | None:
        return None

    def active_node(self, cluster: Cluster) -> str:
        return cluster.rack.nodes[0]

    def prepare(self, cluster: Cluster) -> None:
        cluster.rack.consoles[self.active_node(cluster)].run(f"mkdir {shlex.quote(self.folder())}")

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {node: ["file", f"{self.folder()}/{node}", f"{node}-{name}", f"{self.folder()}/common"]
                for node in cluster.rack.nodes}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [read_files(cluster.rack.consoles[node], self.folder()) for node in cluster.rack.nodes]


def choose(design: Design) -> Workload:
    if design.of_type("exportfs"):
        return Nfs(design)
    if design.of_type("pgsql"):
        return Postgresql(design)
    if any(resource.parameters.get("fstype") == "gfs2" for resource in design.of_type("Filesystem")):
        return Gfs2(design)
    return Workload(design)

"""Clusters that administrators built by hand, on practice nodes or on virtual machines. The scripts are in styles/."""
import contextlib
import ctypes
import dataclasses
import json
import os
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from apply.design import Design
from apply.designed_cluster import Cluster, practice_cluster
from cluster import ROOT, Commands, Failure, expect

SCRIPTS = pathlib.Path(__file__).with_name("styles")
MACHINES = ROOT / "releng/beds/machines/rack/hand_built_main.py"
CLONE_NEWNET = 0x40000000


@dataclasses.dataclass(frozen=True)
class Edit:
    """A value as the design writes it, and another one."""
    old: str
    new: str
    # The resources that Pacemaker may restart or reload for it.
    affects: tuple[str, ...] = ()
    # For a setting of corosync: its key at run time, and the line's end in corosync.conf before and after.
    corosync: tuple[str, str, str] | None = None


@dataclasses.dataclass(frozen=True)
class Style:
    name: str
    edits: list[Edit]
    nodes: int = 2
    user: str = "root"
    # Whether import is given only the first node.
    one_address: bool = False
    virtual: bool = False
    # The kinds of the holds that leave a service nowhere to go. Drift reports each as a problem.
    harmful_holds: tuple[str, ...] = ()


STYLES = {style.name: style for style in (
    Style("pcs", [Edit("192.168.10.80", "192.168.10.81", ("VirtualIP", "Storefront"))]),
    Style("crmsh", [Edit("token 20s", "token 25s", corosync=("totem.token", "20000", "25000")),
                    Edit("inbound", "outbound", ("p_queue",))], one_address=True),
    Style("fqdn", [Edit("250", "400", ("erp.spooler",))], nodes=3),
    Style("lab", [Edit("first-try", "second-try", ("test",))], user="ops", harmful_holds=("standby", "unmanaged")),
    Style("drbd", [Edit("192.168.10.40", "192.168.10.41", ("ip_share",))], virtual=True))}


class Site(Commands):
    """The nodes of one cluster, by their names in ssh_config."""

    def __init__(self, ssh_config: str, nodes: list[str], enter: str = "") -> None:
        super().__init__(ssh_config)
        self.nodes = nodes
        # What another shell must put before a command to reach the nodes.
        self.enter = enter

    def on_each(self, script: str) -> list[str]:
        """The script has the node's number in $n."""
        with ThreadPoolExecutor() as pool:
            return list(pool.map(lambda node: self.on(node, f"n={self.nodes.index(node) + 1}\n{script}"), self.nodes))

    def build(self, name: str) -> None:
        def call(function: str) -> str:
            return f". /run/style.sh; {function} < /dev/null"
        self.on_each(f"cat > /run/style.sh <<'END OF STYLE'\n{script(name)}END OF STYLE\n")
        self.on_each(call("each"))
        self.on(self.nodes[0], call("first"))


def script(name: str) -> str:
    return (SCRIPTS / "common.sh").read_text() + (SCRIPTS / f"{name}.sh").read_text()


def practice_hardware(nodes: int) -> contextlib.AbstractContextManager[Cluster]:
    """Two networks, a BMC for each node, and a PDU."""
    return practice_cluster(Design(list(range(1, nodes + 1)), {}, [], totem={"token": "20s"}))


def rebuild(hardware: Cluster, style: Style) -> Site:
    Site(hardware.ssh_config, hardware.members()).build("blank")
    site = Site(hardware.ssh_config, hardware.members()[:style.nodes])
    if style.user != "root":
        package = sudo_package()
        for node in site.nodes:
            site.feed(node, "cat > /var/cache/sudo.deb", package)
    site.build(style.name)
    return site


def sudo_package() -> bytes:
    """The practice nodes have no sudo, and no way to a mirror."""
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run(["apt-get", "download", "--target-release", "bookworm", "sudo"], cwd=folder,
                              capture_output=True, text=True)
        expect(done.returncode == 0, f"Debian 12's sudo is needed; add bookworm to apt's sources:\n{done.stderr}")
        return next(pathlib.Path(folder).glob("*.deb")).read_bytes()


@contextlib.contextmanager
def virtual_machines(style: Style, logs: pathlib.Path) -> Iterator[Site]:
    """Meanwhile, this thread and all that it starts are in the machines' network, which has no way out."""
    logs.mkdir(parents=True)
    (logs / "style.sh").write_text(script(style.name))
    reading, writing = os.pipe()
    # In a PID namespace of their own, no machine outlives this process, however it ends.
    command = ["setpriv", "--pdeathsig", "KILL", "unshare", "--pid", "--fork", "--kill-child",
               sys.executable, str(MACHINES), str(logs / "style.sh"), str(logs), str(writing)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, pass_fds=[writing]) as rack, open(reading) as answer:
        os.close(writing)
        try:
            line = answer.readline()
        except BaseException:
            rack.kill()
            raise
        expect(line, f"the virtual machines did not come up; their logs are in {logs}")
        ready = json.loads(line)
        with network_namespace(ready["network"]):
            yield Site(ready["sshConfig"], ready["nodes"], f"nsenter --net={ready['network']} ")
    expect(rack.returncode == 0, "a virtual machine was fenced, or has crashed")


@contextlib.contextmanager
def network_namespace(path: str) -> Iterator[None]:
    def enter(descriptor: int) -> None:
        if ctypes.CDLL(None, use_errno=True).setns(descriptor, CLONE_NEWNET):
            raise Failure(f"cannot change the network namespace: {os.strerror(ctypes.get_errno())}")

    with open("/proc/thread-self/ns/net") as own, open(path) as other:
        enter(other.fileno())
        try:
            yield
        finally:
            enter(own.fileno())

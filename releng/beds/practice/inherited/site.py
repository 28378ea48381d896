"""The cluster of takeover/styles/inherited.sh, and what is true of it, read without Clusterwright."""
import contextlib
import dataclasses
import pathlib
import subprocess
import time
import xml.etree.ElementTree as ElementTree
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

from cluster import PATIENCE, PracticeCluster, scratch_folder
from takeover.checks import administrator_login
from takeover.hand_built import SCRIPTS, Site

NODES = ["node1", "node2"]
DATABASE_ADDRESS = "10.20.0.60"
PSQL = "/usr/lib/postgresql/15/bin/psql -U postgres -qAt"
# What really runs comes from the services themselves, since Pacemaker can be wrong about it.
SURVEY = f"""cd /run; echo '<node><runs>'
ls | sed -n 's/^app-//p'
systemctl is-active --quiet portal && echo g_web
grep -qs primary ledger.state && echo ms_ledger
[ "$(timeout 9 {PSQL} -h /tmp -c 'select pg_is_in_recovery()')" = f ] && echo ms_pg
ip -o address | grep -q {DATABASE_ADDRESS}/ && echo pg_ip
echo "</runs><ledger>$(cut -d ' ' -f 1 ledger.state)</ledger><lock>$(ls /srv/pg/tmp/PGSQL.lock)</lock>"
echo "<traps>$(ls /etc/site)</traps><boot>$(stat -c %y /run/loadavg)</boot><corosync>$(pidof corosync)</corosync>"
if pidof -q pacemaker-controld && timeout 9 cibadmin --query --scope configuration; then
  timeout 9 crm_mon --one-shot --inactive --output-as=xml | sed '/^<?xml/d'
  echo "<controller>$(timeout 5 crmadmin --quiet --status "$(hostname)" 2>&1 | grep -o 'S_[A-Z_]*')</controller>"
fi
echo '</node>'
"""


def other(node: str) -> str:
    return NODES[1 - NODES.index(node)]


@dataclasses.dataclass(frozen=True)
class State:
    # Of the nodes that answer.
    answers: dict[str, ElementTree.Element]

    def fact(self, node: str, name: str) -> str:
        return self.answers[node].findtext(name, "").strip() if node in self.answers else ""

    def running(self, service: str) -> list[str]:
        """For a database, where it is primary."""
        return [node for node in NODES if service in self.fact(node, "runs").split()]

    def services(self) -> set[str]:
        return {service for node in NODES for service in self.fact(node, "runs").split()}

    def members(self) -> list[str]:
        return [node for node, answer in self.answers.items()
                if answer.find(f"*/nodes/node[@name='{node}'][@online='true']") is not None]

    def find(self, path: str) -> list[ElementTree.Element]:
        """In the CIB's configuration and in crm_mon's answer, as the first member has them."""
        return [found for node in self.members()[:1] for found in self.answers[node].findall(".//" + path)]

    def value(self, path: str) -> str:
        return next((pair.attrib["value"] for pair in self.find(path)), "")

    def is_node(self, node: str, attribute: str) -> bool:
        return bool(self.find(f"nodes/node[@name='{node}'][@{attribute}='true']"))

    def data_status(self, node: str) -> str:
        return self.value(f"node[@uname='{node}']//nvpair[@name='pgsql-data-status']")

    def is_settled(self) -> bool:
        controllers = [self.fact(node, "controller") for node in NODES if self.fact(node, "controller")]
        return (controllers.count("S_IDLE") == 1 and set(controllers) <= {"S_IDLE", "S_NOT_DC"}
                and self.members() == [node for node in NODES if self.is_node(node, "online")]
                and not any(self.is_node(node, "unclean") for node in NODES))

    def __str__(self) -> str:
        def describe(node: str) -> str:
            words = ["member" if node in self.members() else "up" if node in self.answers else "down",
                     *(word for word in ("standby", "maintenance", "unclean") if self.is_node(node, word)),
                     self.data_status(node), self.fact(node, "ledger")]
            return f"{node} {' '.join(filter(None, words))} ({' '.join(self.fact(node, 'runs').split())})"
        return "; ".join(map(describe, NODES))


class InheritedSite(Site):
    def __init__(self, ssh_config: str, hardware: pathlib.Path) -> None:
        super().__init__(ssh_config, NODES)
        self.hardware = hardware

    def ssh(self, node: str, script: str) -> list[str]:
        """A command that soon gives up on a node that hangs."""
        return ["ssh", "-F", self.ssh_config, "-o", "ConnectTimeout=8", "-o", "ServerAliveInterval=4", node, script]

    def ask(self, node: str, script: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(self.ssh(node, script), stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              errors="replace", timeout=PATIENCE)

    def state(self) -> State:
        with ThreadPoolExecutor() as pool:
            answers = dict(zip(NODES, pool.map(lambda node: self.ask(node, SURVEY), NODES)))
        return State({node: ElementTree.fromstring(answer.stdout) for node, answer in answers.items()
                      if answer.returncode == 0})

    def wait(self, seconds: int, condition: Callable[[State], object]) -> State:
        """The first state that meets the condition, or else the last one."""
        end = time.monotonic() + seconds
        while not condition(state := self.state()) and time.monotonic() < end:
            time.sleep(2)
        return state


@contextlib.contextmanager
def inherited_site() -> Iterator[InheritedSite]:
    """It is gone afterward, whatever happens."""
    with scratch_folder() as folder:
        hardware = PracticeCluster(folder / "hardware.cluster")
        hardware.file.write_text((SCRIPTS / "inherited.cluster").read_text())
        with hardware.running():
            site = Site(hardware.ssh_config, NODES)
            site.build("inherited")
            with administrator_login(site, "root", folder) as config:
                yield InheritedSite(str(config), hardware.file)

"""Unbuilt nodes for an example, and one more machine as their client, on the hardware of a practice cluster."""
import json
import pathlib
import re
import time
from concurrent.futures import ThreadPoolExecutor

from cluster import ROOT, Commands, boot, expect, on_host

HERE = pathlib.Path(__file__).parent
CLIENT = "client"
WAIT_SECONDS = 300
NODE = """    node {name} id {id} {{
        bmc 10.20.0.11{id}  psu psu1 on pdu1 outlet {id}  nic eno1  nic eno2  method bmc {{ call bmc }}
    }}
"""
# In a user namespace, corosync gets neither its socket buffers nor realtime priority.
UNPRIVILEGED = """    totem { token 10s }
    configure corosync { system { allow_knet_handle_fallback yes } }
"""


class ExampleSite(Commands):
    def __init__(self, name: str, folder: pathlib.Path) -> None:
        super().__init__()
        self.folder = folder
        text = (ROOT / "examples" / f"{name}.cluster").read_text()
        # A template's example names its NICs by made-up MAC addresses, which these machines lack.
        text = re.sub(r" mac \S+", "", text).replace("nic eth0", "nic eno1").replace("nic eth1", "nic eno2")
        self.nodes: list[str] = re.findall(r"(?m)^    node (\w+)", text)
        self.design = folder / f"{name}.cluster"
        self.design.write_text(text.removesuffix("}\n") + UNPRIVILEGED + "}\n")
        self.hardware = folder / "hardware.cluster"
        machines = [NODE.format(name=node, id=number) for number, node in enumerate([*self.nodes, CLIENT], 1)]
        self.hardware.write_text(text[:text.index("    node ")] + "".join(machines) + UNPRIVILEGED + "}\n")

    def up(self, client_package: str) -> None:
        self.ssh_config = boot(self, self.hardware)
        self.on(CLIENT, "crm_attribute --name stonith-enabled --update false")
        machines = [*self.nodes, CLIENT]
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda machine: self.on(machine, (HERE / "unbuilt-node.sh").read_text()), machines))
        repository = self.download([*self.packages(), client_package])
        for machine in machines:
            self.feed(machine, "mkdir /srv/mirror && tar -C /srv/mirror -x", repository)
            self.on(machine, "echo 'deb [trusted=yes] file:/srv/mirror ./' > /etc/apt/sources.list")
        self.on(CLIENT, "ip link set eno2 down && apt-get update && "
                f"apt-get install -y --no-install-recommends {client_package} < /dev/null")

    def packages(self) -> list[str]:
        self.run("export", self.design, "-o", self.folder / "bundles", "--format", "dir")
        listed = (self.folder / "bundles" / self.nodes[0] / "packages.txt").read_text()
        return re.findall(r"(?m)^\w\S*", listed)

    def download(self, packages: list[str]) -> bytes:
        """The nodes reach no mirror. Returns a tar archive of a repository with what they would fetch from one."""
        work = self.folder / "apt"
        for name in "lists", "archives":
            (work / name / "partial").mkdir(parents=True)
        (work / "status").write_text(self.on(CLIENT, "cat /var/lib/dpkg/status"))
        (work / "sources.list").write_text(self.on(CLIENT, "cat /etc/apt/sources.list"))
        settings = {"Dir::Etc::SourceList": work / "sources.list", "Dir::Etc::SourceParts": "-", "Dir::State": work,
                    "Dir::Etc::Trusted": "/usr/share/keyrings/debian-archive-keyring.gpg", "Dir::Cache": work,
                    "Dir::State::status": work / "status", "APT::Install-Recommends": "true",
                    "Acquire::Languages": "none"}
        apt = ["apt-get", "-qy", *(f"--option={name}={value}" for name, value in settings.items())]
        on_host(*apt, "update", "--error-on=any", folder=work)
        on_host(*apt, "install", "--download-only", "--no-upgrade", *packages, folder=work)
        pool = work / "archives"
        for file in pool.glob("*%*.deb"):
            file.rename(pool / file.name.replace("%", "."))
        (pool / "Packages").write_bytes(on_host("apt-ftparchive", "packages", ".", folder=pool))
        return on_host("tar", "-c", ".", folder=pool)

    def await_success(self, machine: str, script: str) -> str:
        deadline = time.monotonic() + WAIT_SECONDS
        while (answer := self.attempt(machine, script)).exit != 0:
            expect(time.monotonic() < deadline, f"{machine}: {script}: still fails\n{answer.text}")
            time.sleep(2)
        return answer.output

    def holder(self, address: str, nodes: list[str]) -> str:
        holders = [node for node in nodes if self.on(node, f"ip -o address show to {address}")]
        expect(len(holders) == 1, f"{address} is on {holders}")
        return holders[0]

    def fenced(self) -> list[str]:
        """By the simulated hardware's account, not the cluster's."""
        events = json.loads(self.run("practice", self.hardware, "status", "--json", exits=(0, 1)).output)["events"]
        return [event["node"] for event in events
                if event["kind"] == "POWER_OFF" and not event["text"].endswith("by its own operating system")]

    def keep_evidence(self, directory: pathlib.Path) -> None:
        directory.mkdir(parents=True, exist_ok=True)
        (directory / "commands.txt").write_text("\n".join(self.transcript))
        for node in self.nodes if self.ssh_config else []:
            (directory / f"{node}.log").write_text(self.attempt(node, "cat /var/log/messages").text)

"""A practice cluster whose design changes, and what its nodes say has happened."""
import contextlib
import os
import pathlib
import re
import secrets
import time
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator

from apply.design import Design
from cluster import Failure, PracticeCluster, expect, scratch_folder

STATE = "/var/lib/clusterwright-apply"
OPERATION = re.compile(r"pacemaker-controld.*Result of (stop|demote|migrate_to) operation for (\S+) on ")


class Cluster(PracticeCluster):
    def __init__(self, design: Design, directory: pathlib.Path) -> None:
        super().__init__(directory / "trial.cluster")
        # The design that the nodes have.
        self.design = design
        self.directory = directory
        self.secrets: list[str] = []
        self.seen_events = 0
        self.write(design)

    def write(self, design: Design) -> None:
        self.file.write_text(design.text())

    def nodes(self) -> list[str]:
        """Also those that are not in the design."""
        return re.findall(r"^Host (\S+)\n +Port", pathlib.Path(self.ssh_config).read_text(), re.MULTILINE)

    def members(self) -> list[str]:
        return [f"node{number}" for number in self.design.nodes]

    def on_any(self, script: str) -> str:
        return self.on(self.members()[0], script)

    def settle(self) -> None:
        self.on_any("crm_resource --wait --timeout=180s")

    def monitor(self) -> ElementTree.Element:
        return ElementTree.fromstring(self.on_any("crm_mon --one-shot --inactive --output-as=xml"))

    def mark_logs(self) -> str:
        """Writes a line to every node's log, after all that has happened so far."""
        mark = "bed-" + secrets.token_hex(6)
        for node in self.nodes():
            self.on(node, f"logger {mark}; until grep -q {mark} /var/log/messages; do sleep 0.05; done")
        return mark

    def interrupted_since(self, mark: str) -> set[str]:
        """The resources that Pacemaker has stopped or demoted, except to finish a live migration."""
        self.mark_logs()
        interrupted = set()
        for node in self.nodes():
            migrating = set()
            for operation, resource in OPERATION.findall(self.on(node, "cat /var/log/messages").split(mark)[-1]):
                if operation == "migrate_to":
                    migrating.add(resource)
                elif resource in migrating:
                    migrating.remove(resource)
                else:
                    interrupted.add(resource)
        return interrupted

    def expect_safe(self, crashed: str = "") -> None:
        """Since the last call, no node but the crashed one has been fenced; and nothing has ever run twice."""
        hardware = self.hardware()
        events, self.seen_events = hardware["events"][self.seen_events:], len(hardware["events"])
        fenced = [event["text"] for event in events if event["kind"] == "POWER_OFF" and event["node"] != crashed
                  and not event["text"].endswith("by its own operating system")]
        expect(not fenced, f"a healthy node was fenced: {fenced}")
        expect(not hardware["ranTwice"], f"a service ran twice: {hardware['ranTwice']}")

    def expect_running(self) -> None:
        """The design's nodes are online, and exactly its services and guests run, without a failure."""
        state = self.monitor()
        online = sorted(node.attrib["name"].split(".")[0] for node in state.findall("nodes/node[@online='true']"))
        expect(online == self.members() and len(state.findall("nodes/node")) == len(online),
               f"the nodes are {[node.attrib for node in state.findall('nodes/node')]}, expected {self.members()}")
        failures = [failure.attrib for failure in state.iter("failure")]
        expect(not failures, f"actions have failed: {failures}")
        standby = state.findall("nodes/node[@standby='true']")
        idle = [each.attrib["id"] for each in state.findall("resources/resource[@active='false']")
                + state.findall("resources/group/resource[@active='false']")
                # The fence device of the last node that is not in standby has nowhere to run.
                if not (standby and each.attrib["id"].startswith("bmc_"))]
        expect(not idle, f"these do not run: {idle}")
        groups = {group.attrib["id"]: [each.attrib["id"] for each in group]
                  for group in state.findall("resources/group")}
        groups |= {each.attrib["id"]: [] for each in state.findall("resources/resource")
                   if not each.attrib["resource_agent"].startswith("stonith")}
        expect(sorted(groups.values()) == sorted(self.design.groups()),
               f"the cluster runs {groups}, expected {self.design.groups()}")

    def keep_evidence(self, directory: pathlib.Path) -> None:
        directory.mkdir(parents=True, exist_ok=True)
        (directory / "before.cluster").write_text(self.design.text())
        (directory / "after.cluster").write_text(self.file.read_text())
        (directory / "commands.txt").write_text("\n".join(self.transcript))
        for node in self.nodes() if self.ssh_config else []:
            (directory / f"{node}.log").write_text(self.attempt(node, "cat /var/log/messages").text)


@contextlib.contextmanager
def practice_cluster(design: Design) -> Iterator[Cluster]:
    """It is gone afterward, whatever happens."""
    with scratch_folder() as directory:
        cluster = Cluster(design, directory)
        try:
            cluster.up()
            yield cluster
        except Failure:
            if keep := os.environ.get("KEEP"):
                cluster.keep_evidence(pathlib.Path(keep, time.strftime("%H%M%S")))
            raise
        finally:
            cluster.down()

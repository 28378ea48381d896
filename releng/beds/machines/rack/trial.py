"""One scenario on a cluster that was just restored from its snapshot: the steps it is made of, and its evidence."""
import copy
from collections.abc import Callable
from pathlib import Path

import guests
from applying import Applier
from changes import Change
from cluster import Cluster
from host import Failure, say
from rack import Rack, in_parallel
from runbook import Administrator, find_section
from verdict import Evidence
from workloads import Workload

TAKEOVER_SECONDS = 400
WRITES = 10
STATUS_COMMANDS = {
    "crm_mon.xml": "crm_mon -1 --inactive --output-as=xml",
    "quorum.txt": "corosync-quorumtool -s; corosync-cfgtool -s",
    "kernel.txt": "grep -Hs '' /proc/drbd /proc/mdstat /proc/net/bonding/*",
    "drbd.txt": "[ ! -e /proc/drbd ] || drbdsetup events2 --now --statistics",
    "constraints.xml": "cibadmin --query --scope constraints",
}
# For the proof that the checker can fail.
REMOVE_DRBD_FENCING = r"sed -i -E '/^\s*(fencing|fence-peer)\s/d' /etc/drbd.d/* && drbdadm adjust all"
REMOVE_FENCING = "crm_attribute --name stonith-enabled --update false"


class Trial:
    def __init__(self, rack: Rack, workload: Workload, folder: Path, is_without_fencing: bool, applier: Applier,
                 changes: list[Change], blank: Path, is_by_apply: bool) -> None:
        self.rack = rack
        self.cluster = Cluster(rack)
        self.workload = copy.deepcopy(workload)
        self.folder = folder
        self.applier = applier
        self.changes = changes
        # The snapshot of the machines before the build.
        self.blank = blank
        self.is_by_apply = is_by_apply
        self.is_without_fencing = is_without_fencing
        self.evidence = Evidence(self.workload.writes, workload.transparent, rack.fenced)
        self.failed_actions: list[str] = []
        self.active = self.other = ""
        self.began = 0.0

    def run(self, scenario: Callable[["Trial"], None]) -> None:
        self.folder.mkdir(parents=True)
        self.administrator = Administrator(self.rack, self.folder, self.applier.repeat)
        self.began = self.rack.clock.now()
        try:
            self.attempt(lambda: self.play(scenario))
            self.workload.stop(60)
            say("checking the data")
            self.attempt(self.read_data)
            self.attempt(self.compare_replicas)
            self.attempt(self.save_logs)
        finally:
            self.workload.stop(0)
            self.administrator.leave()
        self.evidence.fenced = list(self.rack.fenced)
        self.evidence.panics = self.rack.panics()

    def attempt(self, work: Callable[[], None]) -> None:
        try:
            work()
        except Failure as failure:
            say(str(failure))
            self.evidence.obstacles.append(str(failure))

    def play(self, scenario: Callable[["Trial"], None]) -> None:
        self.cluster.await_health()
        self.active = self.workload.active_node(self.cluster)
        self.other = next(node for node in self.rack.nodes if node != self.active)
        if self.is_without_fencing:
            self.rack.consoles[self.active].run(REMOVE_FENCING)
            in_parallel(lambda node: self.rack.consoles[node].run(REMOVE_DRBD_FENCING), self.rack.nodes)
        self.applier.write_login()
        self.applier.write_secrets(self.rack.design)
        self.workload.start(self.cluster)
        self.await_writes(everywhere=True)
        # A cluster that has just been restored has not noticed yet what it has lost.
        self.rack.clock.wait_until(lambda: self.cluster.is_healthy() and self.cluster.has_all_links(), 60,
                                   "the restored cluster is healthy, before anything is done to it")
        boots = guests.count_boots(self.cluster)
        scenario(self)
        self.cluster.await_health()
        self.workload.start(self.cluster)
        self.await_writes(everywhere=True)
        migrating = [resource.id for resource in self.rack.design.resources if resource.migrates_live]
        self.evidence.restarted_guests = [guest for guest, count in guests.count_boots(self.cluster).items()
                                          if count != boots[guest] and guest in migrating]

    def count_resets(self) -> None:
        """That is how SBD fences. For a scenario that reboots no node."""
        self.rack.fenced += [node for node in self.rack.nodes
                             if any(event.endswith(f" {node} resets itself") for event in self.rack.events)]

    def check_aftermath(self) -> None:
        """For a scenario that changes no design, and reboots no node."""
        self.cluster.await_health()
        self.count_resets()
        if self.is_by_apply and not self.is_without_fencing:
            self.applier.insist("plan", self.applier.file, self.folder)

    def follow(self, title: str, node: str, after_each_line: Callable[[], object] = lambda: None) -> None:
        section = find_section(self.rack.design, title)
        if not section:
            raise Failure(f'the runbook has no section "{title}"')
        self.administrator.follow(section, node, after_each_line)

    def expect_fencing(self, *nodes: str) -> None:
        self.evidence.may_be_fenced += nodes

    def await_fencing(self, node: str) -> None:
        self.rack.clock.wait_until(lambda: node in self.rack.fenced, TAKEOVER_SECONDS, f"{node} is fenced")

    def await_writes(self, everywhere: bool = False) -> str:
        """Waits for writes that begin now. Returns the node that wrote, if the writers run on the nodes."""
        writers = self.workload.writers
        everywhere |= not self.workload.writes_on_nodes
        before = {machine: writer.acknowledged for machine, writer in writers.items()}

        def writing() -> list[str]:
            return [machine for machine, count in before.items() if writers[machine].acknowledged >= count + WRITES]

        self.rack.clock.wait_until(lambda: len(writing()) >= (len(before) if everywhere else 1), TAKEOVER_SECONDS,
                                   "writes are acknowledged")
        self.rack.note(f"writes are acknowledged to {' and '.join(writing())}")
        return next((machine for machine in writing() if machine in self.rack.nodes), "")

    def leave_mounts(self, node: str) -> None:
        """A program that the cluster does not manage must let go of a node's storage before the node stops."""
        if node in self.workload.writers:
            self.workload.writers.pop(node).stop(60)

    def bring_back(self, node: str) -> None:
        self.rack.consoles[node].wait_until_booted()
        self.workload.repair(self.rack.consoles[node])
        self.follow("Bring a node back", node)

    def start_all(self) -> None:
        for node in self.rack.nodes:
            self.rack.consoles[node].wait_until_booted()
        self.follow("All power was lost", self.active)

    def save_status(self, moment: str) -> None:
        def save(node: str) -> None:
            for name, command in STATUS_COMMANDS.items():
                code, output = self.rack.consoles[node].attempt(command, 20)
                if code == 255:
                    return
                (self.folder / f"{node}-{moment}-{name}").write_text(output)
        # A node that is still booting would only hold the scenario up.
        in_parallel(save, [node for node in self.rack.nodes if self.rack.consoles[node].is_connected])

    def read_data(self) -> None:
        self.evidence.stored = self.workload.stored(self.cluster)

    def compare_replicas(self) -> None:
        self.evidence.differing_replicas = self.cluster.differing_replicas()

    def save_logs(self) -> None:
        self.save_status("end")
        status = self.cluster.status(self.cluster.members[0])
        self.failed_actions = status.failures if status else []
        (self.folder / "rack.log").write_text("".join(f"{event}\n" for event in self.rack.events))
        command = f"journalctl --no-pager --quiet -o short-iso-precise --since @{int(self.began) - 60}"
        in_parallel(lambda name: (self.folder / f"{name}.log").write_text(self.rack.consoles[name].run(command)),
                    self.rack.consoles)
        self.evidence.log = "".join((self.folder / f"{node}.log").read_text() for node in self.rack.nodes)

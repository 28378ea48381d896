"""releng/bed status [CASE...]: causes what defeats failover, and checks the headline of `status`.

Each step must give its reason, and the command that `status` advises must bring the answer back to yes. The case
`crash` checks a yes and a no against what really happens. Each fault must be one problem, in at most 25 lines."""
import json
import pathlib
import re
import shlex
import sys
import time
from collections.abc import Callable
from typing import Any

from cluster import ROOT, PracticeCluster, expect, scratch_folder

WAIT_SECONDS = 400
MOST_LINES = 25
NODE1, NODE2 = "node1.example.com", "node2.example.com"
LOCK_OUT = f"""cibadmin --create --scope constraints --xml-text '
<rsc_location rsc="drbd-files-clone" id="drbd-fence-by-handler-files-drbd-files-clone">
<rule role="Master" score="-INFINITY" id="drbd-fence-by-handler-files-rule-drbd-files-clone">
<expression attribute="#uname" operation="ne" value="{NODE1}" id="drbd-fence-by-handler-files-expr-drbd-files-clone"/>
</rule></rsc_location>'"""
# Any program that succeeds, and that nothing else needs.
ALERT_AGENT = "/usr/bin/hostid"
ADVICE = ""
# The reason's code, what causes it, and what ends it: a command on a node, or the action that status advises.
STEPS = [
    ("standby", f"pcs node standby {NODE2}", ADVICE),
    ("node-maintenance", f"pcs node maintenance {NODE2}", ADVICE),
    ("node-maintenance", f"pcs node maintenance {NODE1}", ADVICE),
    ("ban", f"pcs resource ban files {NODE2}", ADVICE),
    ("ban", f"pcs resource ban drbd-files-clone {NODE2}", ADVICE),
    ("unmanaged", "pcs resource unmanage files", ADVICE),
    ("unmanaged", "pcs resource unmanage files_fs", ADVICE),
    ("fail-count", f"attrd_updater -N {NODE2} -n 'fail-count-files_fs#start_0' -U INFINITY", ADVICE),
    ("locked-out", LOCK_OUT, "pcs constraint remove drbd-fence-by-handler-files-drbd-files-clone"),
    ("fencing-off", "pcs property set stonith-enabled=false", "pcs property set stonith-enabled=true"),
    ("maintenance", "pcs property set maintenance-mode=true", "pcs property set maintenance-mode=false"),
    ("fence-device-down", "pcs stonith disable bmc_node1 pdu2", "pcs stonith enable bmc_node1 pdu2"),
]


class Cluster(PracticeCluster):
    def __init__(self, file: pathlib.Path) -> None:
        super().__init__(file)
        self.faults = 1
        self.is_wordy = False

    def status(self, *options: str) -> str:
        """While a node is slow to answer, a part of the state cannot be read, and the advice is to wait."""
        end = time.monotonic() + WAIT_SECONDS
        words = ("status", "--practice", str(self.file), *options)
        while "could not be read" in (answer := self.run(*words, exits=(0, 1, 2))).errors:
            expect(time.monotonic() < end, answer.text)
            time.sleep(2)
        return answer.output

    def until(self, what: str, holds: Callable[[Any], bool]) -> Any:
        end = time.monotonic() + WAIT_SECONDS
        while not holds(status := json.loads(self.status("--json"))):
            expect(time.monotonic() < end, f"{what}\n{json.dumps(status, indent=1)}")
            time.sleep(2)
        print(f"ok  {what}", *(reason["says"] for reason in status["failover"]["reasons"]), sep="\n      ", flush=True)
        return status

    def yes(self) -> None:
        self.until("yes", lambda status: bool(status["failover"]["answer"] == "yes"))

    def reason(self, code: str) -> Any:
        status = self.until(code, lambda s: any(reason["code"] == code for reason in s["failover"]["reasons"]))
        self.is_one_problem()
        return next(reason for reason in status["failover"]["reasons"] if reason["code"] == code)

    def judgement(self, code: str) -> None:
        self.until(code, lambda status: any(judgement["code"] == code for judgement in status["judgements"]))
        self.is_one_problem()

    def is_one_problem(self) -> None:
        text = self.status()
        problems = len(re.findall(r"(?m)^(?:ERROR|warning) ", text))
        if problems > self.faults or len(text.splitlines()) > MOST_LINES * self.faults:
            print(f"FAILED  {self.faults} fault, told at too much length\n{text}", flush=True)
            self.is_wordy = True

    def follow(self, reason: Any, tool: str) -> None:
        advised = [command for command in re.findall(r'"([^"]+)"', reason["look"]) if command.startswith(tool + " ")]
        expect(advised, f"the advice has no {tool}: {reason}")
        self.on("node1", advised[0])

    def take_action(self, reason: Any) -> None:
        expect(reason["actions"], f"the advice has no action: {reason}")
        _, *words = shlex.split(reason["actions"][0]["command"])
        self.run(*(str(self.file) if word == "FILE" else word for word in words), "--yes")


def holds(cluster: Cluster) -> None:
    for code, cause, cure in STEPS:
        cluster.on("node1", cause)
        cluster.faults = 2 if code == "fence-device-down" else 1
        reason = cluster.reason(code)
        if cure == ADVICE:
            cluster.take_action(reason)
        else:
            cluster.on("node1", cure)
        cluster.yes()


def alerts(cluster: Cluster) -> None:
    for node in "node1", "node2":
        cluster.on(node, f"rm {ALERT_AGENT}")
    cluster.judgement("alert-missing")
    cluster.on("node1", f"ln -s /bin/false {ALERT_AGENT} && crm_resource --restart --resource files")
    cluster.judgement("alert-failed")


def fencing(cluster: Cluster) -> None:
    cluster.practice("fail", "node2/bmc", "pdu1")
    cluster.faults = 2
    cluster.on("node1", f"stonith_admin --reboot {NODE2} > /dev/null 2>&1 &")
    cluster.judgement("fencing-pending")
    cluster.judgement("fencing-failed")
    cluster.reason("fence-device-down")
    cluster.practice("heal")
    # A start that began before the repair would time out after the cleanup.
    cluster.on("node1", "crm_resource --wait --timeout 120s; crm_resource --cleanup")
    cluster.follow(cluster.reason("fencing-failed"), "stonith_admin")
    cluster.yes()


def quorum(cluster: Cluster) -> None:
    cluster.practice("fail", "quorum-device")
    cluster.reason("quorum-at-risk")
    cluster.practice("heal")
    cluster.yes()


def hosts(cluster: Cluster) -> Any:
    status = json.loads(cluster.status("--json"))
    return next(service["nodes"] for service in status["services"] if service["name"] == "files")


def crash(cluster: Cluster) -> None:
    cluster.practice("unplug", "node1")
    cluster.practice("wait", exits=(0, 1))
    cluster.reason("last-node")
    expect(hosts(cluster) == ["node2"], "the answer was yes, but files did not come back")
    cluster.practice("heal")
    cluster.yes()
    # Status still tells of the crash: the service has moved, and the BMC has a fail count.
    cluster.faults = 2
    cluster.on("node2", f"pcs resource ban files {NODE1}")
    cluster.reason("ban")
    cluster.practice("unplug", "node2")
    cluster.practice("wait", exits=(0, 1))
    expect(not hosts(cluster), "the answer was no, but files came back")
    print("ok  both answers came true")


CASES = {"holds": holds, "alerts": alerts, "fencing": fencing, "quorum": quorum, "crash": crash}


def is_wordy(design: str, names: list[str]) -> bool:
    """Runs the cases in turn on one cluster."""
    with scratch_folder() as folder:
        cluster = Cluster(folder / "status.cluster")
        cluster.file.write_text(design)
        with cluster.running():
            cluster.yes()
            for name in names:
                cluster.faults = 1
                CASES[name](cluster)
    return cluster.is_wordy


def main() -> int:
    names = sys.argv[1:] or list(CASES)
    if not set(names) <= set(CASES):
        sys.exit(f"{__doc__}\nCases: {' '.join(CASES)}")
    design = (ROOT / "examples/qnetd.cluster").read_text()
    results = []
    # An alert that is added by hand would be drift too, and one that has failed is told for an hour.
    if "alerts" in names:
        alert = f"    alert test: path={ALERT_AGENT}\n"
        results.append(is_wordy(design.removesuffix("}\n") + alert + "}\n", ["alerts"]))
    if others := [name for name in names if name != "alerts"]:
        results.append(is_wordy(design, others))
    return int(any(results))

"""Runs every action of "operate" on a practice cluster, and interrupts a move in each way."""
import argparse
import os
import pathlib
import re
import signal
import subprocess

from cluster import ANY_EXIT, PATIENCE, ROOT, PracticeCluster, expect, scratch_folder

AWAIT_MOVE = 'timeout 120 sh -c "until cibadmin --query | grep -q cli-prefer; do sleep 0.2; done"'
NO_CONSTRAINT = "crm_resource --wait; sleep 5; crm_resource --wait; ! cibadmin --query | grep cli-"
FAIL_FILE_SYSTEM = """crm_resource --fail --resource db_fs --node "$(crm_resource --locate --quiet --resource db_fs)"
sleep 2; crm_resource --wait"""


class Trial(PracticeCluster):
    def __init__(self, file: pathlib.Path) -> None:
        super().__init__(file)
        self.has_failed = False

    def check(self, condition: object, complaint: str) -> None:
        """The later steps still run."""
        if not condition:
            print(f"FAILED: {complaint}")
            self.has_failed = True

    def says(self, line: str, pattern: str, code: int = 0) -> None:
        print(f"=== {line}")
        command, *arguments = line.split()
        answer = self.run(command, self.file, "--practice", *arguments, exits=ANY_EXIT)
        print(answer.text, end="")
        self.check(answer.exit == code and re.search(pattern, answer.text),
                   f'exit code {answer.exit}; expected {code} and "{pattern}"')

    def other_node(self) -> str:
        return "node2" if "node1" in self.on("node1", "crm_resource --locate --resource db") else "node1"

    def interrupt_move(self, number: signal.Signals) -> None:
        """Sends the signal as soon as the move's constraint is in the CIB."""
        print(f"=== move, then {number.name}")
        command = self.command("operate", self.file, "--practice", "move", "db", self.other_node(), "--yes")
        move = subprocess.Popen(command, stdin=subprocess.DEVNULL)
        self.check(self.attempt("node1", AWAIT_MOVE).exit == 0, "no move")
        move.send_signal(number)
        move.wait(PATIENCE)
        left = self.attempt("node1", NO_CONSTRAINT)
        self.check(left.exit == 0, f"a constraint is left\n{left.text}")


def exercise(trial: Trial) -> None:
    trial.says("operate move db node2 --yes", "db is on node2")
    trial.says("operate standby node2 --yes", "db is running on node1")
    trial.says("operate standby node1 --yes", "allow-outage", code=1)
    trial.says("operate unstandby node2 --yes", "node2 is not in standby")
    # Away from its preferred node, the stop of db is followed by a second transition, which moves DRBD's primary.
    trial.says("operate move db node2 --yes", "db is on node2")
    trial.says("operate disable db --yes", "db is stopped")
    trial.says("operate maintenance on node2 --yes", "in maintenance mode")
    trial.says("plan", "disabled")
    trial.says("operate maintenance off node2 --yes", "not in maintenance mode")
    trial.says("operate enable db --yes", "db is running")
    trial.says("operate maintenance on --yes", "in maintenance mode")
    trial.says("operate move db --yes", "is in maintenance mode", code=1)
    trial.says("operate maintenance off --yes --json", '"outcome": *"done"')
    trial.says("operate maintenance on db --yes", "db is in maintenance mode")
    trial.says("operate maintenance off db --yes", "db is not in maintenance mode")
    trial.on("node1", FAIL_FILE_SYSTEM)
    trial.says("operate cleanup db --yes", "The failures are cleared")
    trial.on("node1", f"crm_resource --ban --resource db --node {trial.other_node()}.example.com")
    trial.says("operate clear db --yes", "has no move or ban")
    trial.says("operate check-fencing --yes", "pdu2 answers node2")
    trial.practice("fail", "node2/bmc")
    trial.says("operate check-fencing bmc_node2 --yes", "bmc_node2 does not answer", code=1)
    trial.practice("heal")
    trial.says("operate cleanup --yes", "ailures")
    trial.interrupt_move(signal.SIGTERM)
    trial.interrupt_move(signal.SIGKILL)
    trial.says("operate move db --yes", "No constraint is left")
    trial.says("drift", "o drift")


def main() -> int:
    parser = argparse.ArgumentParser("releng/bed operate", description=__doc__)
    parser.add_argument("file", nargs="?", type=pathlib.Path,
                        help="a copy of examples/postgresql.cluster, whose running practice cluster is used")
    file = parser.parse_args().file
    if file:
        trial = Trial(file)
        expect(trial.attach(), f"{file} is not running")
        exercise(trial)
    else:
        os.environ["CLUSTERWRIGHT_PRACTICE_APPLICATIONS"] = "stand-ins"
        with scratch_folder() as folder:
            trial = Trial(folder / "design.cluster")
            trial.file.write_text((ROOT / "examples/postgresql.cluster").read_text())
            with trial.running():
                exercise(trial)
    return int(trial.has_failed)

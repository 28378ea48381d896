"""The driver of all practice beds: it runs Clusterwright, boots a practice cluster, and runs scripts on its nodes.

Every command has a time limit. CLUSTERWRIGHT is the command to test."""
import contextlib
import dataclasses
import json
import os
import pathlib
import subprocess
import tempfile
from collections.abc import Container, Iterator
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[3]
PATIENCE = 600
# The first start on a machine builds the nodes' image.
BOOT_SECONDS = 1800
ANY_EXIT = range(256)
CHANGES_FOUND = 3


class Failure(Exception):
    """Something did not do what it should."""


class Unfit(Exception):
    """This machine cannot run a practice cluster."""


def expect(condition: object, complaint: str) -> None:
    if not condition:
        raise Failure(complaint)


@dataclasses.dataclass(frozen=True)
class Answer:
    exit: int
    output: str
    errors: str

    @property
    def text(self) -> str:
        return self.output + self.errors


class Commands:
    """Runs Clusterwright here, and scripts as root on the nodes."""

    def __init__(self, ssh_config: str = "") -> None:
        self.ssh_config = ssh_config
        # All that the commands have printed.
        self.transcript: list[str] = []

    @staticmethod
    def command(*arguments: str | pathlib.Path) -> list[str]:
        return [os.environ.get("CLUSTERWRIGHT", str(ROOT / "clusterwright")), *map(str, arguments)]

    def run(self, *arguments: str | pathlib.Path, exits: Container[int] = (0,), seconds: int = PATIENCE) -> Answer:
        done = subprocess.run(self.command(*arguments), stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=seconds)
        answer = Answer(done.returncode, done.stdout, done.stderr)
        words = " ".join(map(str, arguments))
        if arguments[-2:] != ("status", "--json"):
            self.transcript.append(f"$ clusterwright {words}\n{answer.text}")
        expect(answer.exit in exits, f"{words}: exit code {answer.exit}\n{answer.text}")
        return answer

    def login(self, node: str, *words: str, seconds: int = 30) -> list[str]:
        return ["ssh", "-F", self.ssh_config, "-o", f"ConnectTimeout={seconds}", node, *words]

    def attempt(self, node: str, script: str, connect_seconds: int = 30) -> Answer:
        done = subprocess.run(self.login(node, "sh", seconds=connect_seconds), input=script, capture_output=True,
                              text=True, errors="replace", timeout=PATIENCE)
        return Answer(done.returncode, done.stdout, done.stderr)

    def on(self, node: str, script: str) -> str:
        answer = self.attempt(node, script)
        expect(answer.exit == 0, f"{node}: {script}: exit code {answer.exit}\n{answer.text}")
        return answer.output

    def feed(self, node: str, command: str, data: bytes) -> None:
        """Runs a command that reads the data."""
        done = subprocess.run(self.login(node, command), input=data, capture_output=True, timeout=PATIENCE)
        expect(done.returncode == 0, f"{node}: {command}: {done.stderr.decode(errors='replace')}")


def boot(commands: Commands, design: pathlib.Path) -> str:
    """Starts a practice cluster, and returns the path of its SSH configuration."""
    answer = commands.run("practice", design, "up", exits=(0, 1, 2), seconds=BOOT_SECONDS)
    if "cannot run a practice cluster" in answer.text:
        raise Unfit(answer.text)
    expect(answer.exit == 0, "the cluster did not come up:\n" + answer.text)
    return str(json.loads(commands.run("practice", design, "status", "--json", exits=(0, 1)).output)["sshConfig"])


class PracticeCluster(Commands):
    """The practice cluster of a design file."""

    def __init__(self, file: pathlib.Path) -> None:
        super().__init__()
        self.file = file

    def practice(self, *arguments: str, exits: Container[int] = (0,)) -> Answer:
        return self.run("practice", self.file, *arguments, exits=exits)

    def hardware(self) -> Any:
        """The simulated hardware's account, which does not depend on the cluster's."""
        return json.loads(self.practice("status", "--json", exits=(0, 1)).output)

    def up(self) -> None:
        self.ssh_config = boot(self, self.file)

    def attach(self) -> bool:
        """Uses the cluster that is already running. False if there is none."""
        answer = self.practice("status", "--json", exits=ANY_EXIT)
        if "sshConfig" in answer.output:
            self.ssh_config = json.loads(answer.output)["sshConfig"]
        return bool(self.ssh_config)

    def down(self) -> None:
        self.practice("down")
        if self.ssh_config:
            expect(not pathlib.Path(self.ssh_config).parent.exists(), "the practice cluster is left behind")

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        """It is gone afterward, whatever happens."""
        try:
            self.up()
            yield
        finally:
            self.down()


@contextlib.contextmanager
def scratch_folder() -> Iterator[pathlib.Path]:
    with tempfile.TemporaryDirectory(prefix="bed.") as folder:
        yield pathlib.Path(folder)


def on_host(*command: str | pathlib.Path, folder: pathlib.Path = ROOT) -> bytes:
    done = subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, timeout=BOOT_SECONDS)
    expect(done.returncode == 0, f"{' '.join(map(str, command))}: {done.stderr.decode(errors='replace')}")
    return done.stdout


def run_test(name: str, **variables: str) -> None:
    """Runs a headless test class that makes a bed's input, or judges its output."""
    done = subprocess.run([ROOT / "releng/loop", name], stdin=subprocess.DEVNULL, timeout=BOOT_SECONDS,
                          env=os.environ | {"CI": "true", "SWEEP": "whole"} | variables)
    expect(done.returncode == 0, f"{name} has failed")

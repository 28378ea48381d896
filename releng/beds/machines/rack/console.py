"""Root's way into a machine: SSH through a NIC that the machine's own network settings and firewall cannot touch."""
import os
import re
import select
import subprocess
import threading
import time
from pathlib import Path
from typing import TextIO

from design import PASSWORD
from host import Failure
from machine import Machine

PROMPT = re.compile(r"\[status (\d+) in ([^\]\n]*)\]# $")
Answers = list[tuple[re.Pattern[str], str]]
# What an administrator answers when a program asks.
ANSWERS: Answers = [
    (re.compile(r"Type yes to go on, or no to stop: *$"), "yes"),
    (re.compile(r"later to go on without it, or no to stop: *$"), "later"),
    (re.compile(r"(Type yes to continue:|need to type 'yes' to confirm\]|\(yes/no[^)]*\)\?) *$"), "yes"),
    (re.compile(r"Type 'yes' or 'y' to proceed, anything else to cancel: *$"), "yes"),
    (re.compile(r"\[y/n\]:? *$|\(y,N\) *$", re.I), "y"),
    (re.compile(r"Apply this to .*\? \(yes/no\) *$"), "yes"),
    (re.compile(r"[Pp]assphrase( of the bundle| (of|for) the backup)?: *$"), PASSWORD),
    (re.compile(r"([Pp]assword|Secret \S+|Enter (it again|password for new role)): *$"), PASSWORD),
    # The dialog of pinentry, which takes no line feed for the Enter key.
    (re.compile(r"<OK>.*<Cancel>", re.S), PASSWORD + "\r"),
]


class Console:
    def __init__(self, machine: Machine, folder: Path) -> None:
        self.name = machine.name
        self.machine = machine
        self.socket = folder / f"{machine.name}.ssh"
        self.master: subprocess.Popen[bytes] | None = None
        self.boot = 0
        self.lock = threading.Lock()

    def ssh(self, *options: str) -> list[str]:
        return ["ssh", "-F", "none", "-p", str(self.machine.hardware.console_port), "-S", str(self.socket),
                "-i", str(self.machine.image.key), "-o", "BatchMode=yes", "-o", "LogLevel=ERROR",
                "-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null", "-o", "ForwardAgent=yes",
                "-o", "KexAlgorithms=curve25519-sha256", "-o", "ConnectTimeout=30", *options, "root@127.0.0.1"]

    @property
    def is_connected(self) -> bool:
        return bool(self.master and self.master.poll() is None and self.machine.is_on
                    and self.boot == self.machine.boots)

    def connect(self) -> bool:
        """A login takes seconds under emulation, so all commands share one connection."""
        with self.lock:
            if self.is_connected:
                return True
            if self.master:
                self.master.kill()
                self.master.wait()
            self.socket.unlink(missing_ok=True)
            self.boot = self.machine.boots
            self.master = subprocess.Popen(self.ssh("-M", "-N"), stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                           start_new_session=True)
            while self.master.poll() is None and not self.socket.exists():
                time.sleep(0.1)
            return self.master.poll() is None

    def wait_until_booted(self) -> None:
        def has_booted() -> bool:
            state = self.attempt("systemctl is-system-running --wait", 600)[1]
            return state.strip() in ("running", "degraded")
        self.machine.clock.wait_until(has_booted, 600, f"{self.name} has booted; see {self.machine.log}")
        self.machine.note(f"{self.name} is up, with its system on {self.run('findmnt -no SOURCE /').strip()}")

    def attempt(self, command: str, seconds: float = 60, stdin: bytes = b"") -> tuple[int, str]:
        """The exit code and all output. As with ssh, the code is 255 if the machine does not answer."""
        if not self.machine.is_on or not self.connect():
            return 255, "no connection"
        try:
            result = subprocess.run([*self.ssh(), command], input=stdin, stdout=subprocess.PIPE,
                                    stderr=subprocess.STDOUT, timeout=seconds * self.machine.clock.stretch)
        except subprocess.TimeoutExpired:
            return 255, "no answer in time"
        return result.returncode, result.stdout.decode(errors="replace")

    def run(self, command: str, seconds: float = 120, stdin: bytes = b"") -> str:
        status, output = self.attempt(command, seconds, stdin)
        if status:
            raise Failure(f"on {self.name}, `{command}` failed with exit code {status}:\n{output.strip()[-2000:]}")
        return output


class Terminal:
    """An interactive shell, in which lines are typed one by one and questions are answered."""

    def __init__(self, console: Console, transcript: TextIO, directory: str, answers: Answers = ANSWERS) -> None:
        self.console = console
        self.answers = answers
        self.transcript = transcript
        self.directory = directory
        self.boot = console.machine.boots
        # The screen is so tall that less never waits for a key.
        shell = (f"cd '{directory}'; stty -echo rows 30000 cols 200; TERM=vt100 LESS=-FX PAGER=cat SYSTEMD_COLORS=0 "
                 r"PS1='[status $? in $PWD]# ' exec bash --norc --noediting -o pipefail -i")
        if not console.connect():
            raise Failure(f"{console.name} does not answer")
        self.process = subprocess.Popen([*console.ssh("-tt"), shell], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT, bufsize=0, start_new_session=True)
        self.output = ""
        self.read(60)

    def type(self, line: str, seconds: float) -> int | None:
        """Returns the exit code, or None if the connection has ended."""
        self.output = ""
        self.send(line)
        return self.read(seconds)

    def send(self, line: str) -> None:
        assert self.process.stdin
        print(line, file=self.transcript, flush=True)
        self.process.stdin.write(line.encode() + (b"" if line.endswith("\r") else b"\n"))

    def read(self, seconds: float) -> int | None:
        assert self.process.stdout
        deadline = time.monotonic() + seconds * self.console.machine.clock.stretch
        answered = 0
        idle_seconds = 0
        while not (prompt := PROMPT.search(self.output[-500:])):
            if time.monotonic() > deadline:
                raise Failure(f"on {self.console.name}, a command did not end:\n{self.output.strip()[-2000:]}")
            if select.select([self.process.stdout], [], [], 1)[0]:
                text = os.read(self.process.stdout.fileno(), 65536).decode(errors="replace")
                if not text:
                    return None
                text = re.sub(r"\r|\x1b(\[[0-9;?]*[A-Za-z]|[=>])", "", text)
                self.output += text
                idle_seconds = 0
                print(text, end="", file=self.transcript, flush=True)
            elif answer := next((a for asked, a in self.answers if asked.search(self.output[answered:][-500:])), ""):
                answered = len(self.output)
                self.send(answer)
            elif (idle_seconds := idle_seconds + 1) > 60 and re.search(r"[:?\]] *\Z", self.output[answered:]):
                raise Failure(f"on {self.console.name}, a program asks what the rack has no answer for:\n"
                              + self.output.strip()[-500:])
        self.directory = prompt[2]
        return int(prompt[1])

    def close(self) -> None:
        self.process.kill()
        self.process.wait()

"""Runs a command so that nothing of it is left afterward.

A practice cluster runs in a session of its own, and outlives the command that started it. As a subreaper, this process
inherits such orphans. So its descendants are exactly what it has started, and nothing else gets a signal."""
import contextlib
import ctypes
import os
import pathlib
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from typing import BinaryIO

PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36
# For a bed to take its cluster down, and again for what it has left to clean up after itself.
GRACE_SECONDS = 45
KILL_ROUNDS = 5
POLL_SECONDS = 0.1


def prctl(option: int, value: int) -> None:
    if ctypes.CDLL(None, use_errno=True).prctl(option, ctypes.c_ulong(value), 0, 0, 0):
        raise OSError(ctypes.get_errno(), "prctl failed")


def descendants() -> dict[int, int]:
    """The session of each process below this one."""
    children: dict[int, list[tuple[int, int]]] = {}
    for name in filter(str.isdecimal, os.listdir("/proc")):
        with contextlib.suppress(OSError, ValueError):
            _, parent, _, session = pathlib.Path("/proc", name, "stat").read_bytes().rpartition(b")")[2].split()[:4]
            children.setdefault(int(parent), []).append((int(name), int(session)))
    found: dict[int, int] = {}
    parents = [os.getpid()]
    while parents:
        below = dict(children.pop(parents.pop(), []))
        found |= below
        parents += below
    return found


class Runner:
    def __init__(self) -> None:
        prctl(PR_SET_CHILD_SUBREAPER, 1)
        self.is_interrupted = False
        self.exit_codes: dict[int, int] = {}
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
            # A run under nohup goes on when its terminal closes.
            if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:
                signal.signal(number, self.interrupt)

    def interrupt(self, *_: object) -> None:
        self.is_interrupted = True

    def run(self, command: list[str], folder: pathlib.Path, log: pathlib.Path, seconds: float, attended: bool,
            keep: bool = False) -> int | None:
        """Returns the exit code, or None after an interrupt or the time limit.

        The output is appended to the log. An attended command also prints it, and may read the standard input. With
        `keep`, a command that ends by itself may leave something running."""
        deadline = time.monotonic() + seconds
        self.exit_codes.clear()
        with log.open("ab") as output, log.open("rb") as written:
            written.seek(0, os.SEEK_END)
            process = subprocess.Popen(command, cwd=folder, stdin=None if attended else subprocess.DEVNULL,
                                       stdout=output, stderr=output, start_new_session=True,
                                       preexec_fn=lambda: prctl(PR_SET_PDEATHSIG, signal.SIGTERM))
            try:
                while process.pid not in self.exit_codes and not self.is_interrupted and time.monotonic() < deadline:
                    self.pause()
                    if attended:
                        show(written)
                return self.exit_codes.get(process.pid)
            finally:
                if not (keep and process.pid in self.exit_codes):
                    self.end_all(process.pid)
                # It has been reaped here, and Popen must not wait for a later process with its number.
                process.returncode = 0
                if attended:
                    show(written)

    def pause(self) -> None:
        """Also reaps the children that have ended, orphans included."""
        time.sleep(POLL_SECONDS)
        with contextlib.suppress(ChildProcessError):
            while (ended := os.waitpid(-1, os.WNOHANG))[0]:
                self.exit_codes.setdefault(ended[0], os.waitstatus_to_exitcode(ended[1]))

    def end_all(self, session: int) -> None:
        """The command's own session comes first, so that its traps find the cluster still there to take down."""
        self.end(signal.SIGTERM, GRACE_SECONDS, lambda its_session: its_session == session)
        self.end(signal.SIGTERM, GRACE_SECONDS, lambda _: True)
        # A process may start another between the look and the signal.
        for _ in range(KILL_ROUNDS):
            self.end(signal.SIGKILL, 1, lambda _: True)
        if left := descendants():
            print("releng/bed: these processes do not end:", *left, file=sys.stderr)

    def end(self, number: signal.Signals, seconds: float, chooses: Callable[[int], bool]) -> None:
        def chosen() -> list[int]:
            return [process for process, session in descendants().items() if chooses(session)]

        deadline = time.monotonic() + seconds
        left = chosen()
        for process in left:
            with contextlib.suppress(ProcessLookupError, PermissionError):
                os.kill(process, number)
        while left and time.monotonic() < deadline:
            self.pause()
            left = chosen()


def show(written: BinaryIO) -> None:
    """Prints what is new in a log. The terminal may be gone."""
    with contextlib.suppress(OSError):
        sys.stdout.buffer.write(written.read())
        sys.stdout.buffer.flush()

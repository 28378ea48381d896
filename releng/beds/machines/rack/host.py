"""Runs programs of this host, and reports progress."""
import hashlib
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

STARTED = time.monotonic()


class Failure(Exception):
    """Something that ends a build or a scenario. The message is for the user."""


def say(text: str) -> None:
    minutes, seconds = divmod(int(time.monotonic() - STARTED), 60)
    print(f"{minutes:3}:{seconds:02} {text}", flush=True)


def digest(*parts: object) -> str:
    return hashlib.sha256(repr(parts).encode()).hexdigest()[:12]


def run(*command: object, stdin: str = "", cwd: Path | None = None) -> str:
    """Returns the standard output of a program that must succeed."""
    words = [str(word) for word in command]
    result = subprocess.run(words, input=stdin, cwd=cwd, text=True, capture_output=True)
    if result.returncode:
        raise Failure(f"{' '.join(words)} failed:\n{(result.stdout + result.stderr).strip()[-2000:]}")
    return result.stdout


def wait_until(condition: Callable[[], object], seconds: float, what: str, pause: float = 1) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise Failure(f"gave up after {seconds:.0f} s of waiting until {what}")
        time.sleep(pause)

"""The record of what the beds have found: one line for each run, with tabs between the fields of Result."""
import hashlib
import os
import pathlib
import subprocess
from typing import NamedTuple

PASSED = "passed"
FAILED = "FAILED"
TIMED_OUT = "TIMED OUT"
NOT_CHECKED = "not checked"
INTERRUPTED = "interrupted"
NOT_RUN = "not run"
NO_COMMIT = "no-commit"


class Result(NamedTuple):
    time: str
    name: str
    verdict: str
    commit: str
    minutes: str
    # The arguments and variables that made this run differ from its row.
    variant: str


def append(file: pathlib.Path, result: Result) -> None:
    with file.open("a") as record:
        record.write("\t".join(" ".join(field.split()) for field in result) + "\n")


def read(file: pathlib.Path) -> list[Result]:
    """Leaves out a line that a crash has cut short."""
    lines = [line.split("\t") for line in file.read_text().splitlines()] if file.exists() else []
    return [Result(*fields) for fields in lines if len(fields) == len(Result._fields)]


def current_commit(root: pathlib.Path) -> str:
    """A dirty tree also gets a hash of its changes, so that a result does not outlive an edit."""
    def git(*arguments: str) -> bytes:
        return subprocess.run(["git", "-C", root, *arguments], capture_output=True, check=True).stdout

    try:
        commit = git("rev-parse", "--short=10", "HEAD").decode().strip()
        changes = git("diff", "--binary", "--no-ext-diff", "HEAD")
        untracked = git("ls-files", "-z", "--others", "--exclude-standard").split(b"\0")[:-1]
    except (OSError, subprocess.CalledProcessError):
        return NO_COMMIT
    if not changes and not untracked:
        return commit
    digest = hashlib.sha256(changes)
    for name in untracked:
        file = root / os.fsdecode(name)
        digest.update(name + (file.read_bytes() if file.is_file() else b""))
    return f"{commit}-dirty-{digest.hexdigest()[:6]}"

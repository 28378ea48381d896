"""Reads beds.txt, whose first lines explain its columns."""
import dataclasses
import pathlib
import re
import shlex

COLUMNS = 6
# A busy machine is slower, and the first run on any machine also builds images and caches.
LIMIT_FACTOR = 3
LIMIT_EXTRA_MINUTES = 10


class BadTable(Exception):
    """A row cannot be read."""


@dataclasses.dataclass(frozen=True)
class Bed:
    name: str
    kind: str
    minutes: int
    needs: list[str]
    proves: str
    command: list[str]
    # The caller's arguments replace these.
    usual_arguments: list[str]

    @property
    def limit_minutes(self) -> int:
        return LIMIT_FACTOR * self.minutes + LIMIT_EXTRA_MINUTES


def parse(row: str) -> Bed:
    cells = [cell.strip() for cell in row.split("|", COLUMNS - 1)]
    if len(cells) != COLUMNS or not all(cells):
        raise ValueError(f"a row needs {COLUMNS} columns, with | between them")
    name, kind, minutes, needs, proves, command = cells
    if not re.fullmatch(r"[a-z][a-z0-9-]*", name) or name in ("list", "all"):
        raise ValueError(f"{name} cannot be the name of a bed")
    if not minutes.isdecimal():
        raise ValueError("the minutes must be a whole number")
    command, _, usual = command.partition(" [")
    return Bed(name, kind, int(minutes), [] if needs == "-" else needs.split(), proves, shlex.split(command),
               shlex.split(usual.removesuffix("]")))


def read(file: pathlib.Path) -> dict[str, Bed]:
    beds: dict[str, Bed] = {}
    for number, row in enumerate(file.read_text().splitlines(), 1):
        if not row.strip() or row.startswith("#"):
            continue
        try:
            bed = parse(row)
        except ValueError as error:
            raise BadTable(f"{file}:{number}: {error}") from error
        if bed.name in beds:
            raise BadTable(f"{file}:{number}: {bed.name} has a row already")
        beds[bed.name] = bed
    return beds

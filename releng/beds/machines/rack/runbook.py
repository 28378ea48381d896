"""Types the runbook's commands into the nodes' terminals, as an administrator would."""
import re
from collections.abc import Callable
from pathlib import Path

import guests
from cluster import Cluster
from console import ANSWERS, Terminal
from design import Design, Section, Step
from host import Failure, say
from rack import Rack, in_parallel

FIRST_CHAPTER = "Before you begin"
LAST_CHAPTER = "Final tests and hand-over"
GUESTS_SECTION = "Install the guests"
# The runbook's words for what a build that goes well does not need.
OPTIONAL = re.compile(r"^(Only|If) |in a second terminal")
COMMAND_SECONDS = 900


def build_sections(design: Design) -> list[Section]:
    chapters = [section.chapter for section in design.runbook]
    return design.runbook[chapters.index(FIRST_CHAPTER):chapters.index(LAST_CHAPTER)]


def find_section(design: Design, title: str) -> Section | None:
    return next((section for section in design.runbook if re.fullmatch(title, section.title)), None)


def is_optional(section: Section, step: Step) -> bool:
    return bool(OPTIONAL.search(section.title) or OPTIONAL.search(step.caption))


def targets(step: Step, preferred: str) -> list[str]:
    if step.on_each or "in turn" in step.caption:
        return step.nodes
    return [preferred if preferred in step.nodes else step.nodes[0]]


class Administrator:
    def __init__(self, rack: Rack, folder: Path,
                 repeat: Callable[[Callable[[], None], Path], None] = lambda work, _: work()) -> None:
        self.rack = rack
        self.folder = folder
        self.repeat = repeat
        self.answers = list(ANSWERS)
        self.terminals: dict[str, Terminal] = {}
        self.transcripts = {name: (folder / f"{name}.terminal").open("w") for name in rack.consoles}

    def carry(self, design: Design) -> None:
        def copy(name: str) -> None:
            for file in design.carried.get(name, [design.bundles[name]]):
                self.rack.consoles[name].run(f"cat > /root/{file.name}", COMMAND_SECONDS, file.read_bytes())
        in_parallel(copy, design.bundles)

    def build(self) -> None:
        self.carry(self.rack.design)
        for section in build_sections(self.rack.design):
            if section.title == GUESTS_SECTION:
                guests.put_cdrom_in_place(self.rack)
            self.follow(section, self.rack.nodes[0])

    def follow(self, section: Section, node: str, after_each_line: Callable[[], object] = lambda: None) -> None:
        """Where the runbook leaves the choice of a node to the reader, takes the given one."""
        steps = [step for step in section.steps if not is_optional(section, step)]
        if steps:
            say(f"runbook: {section.title}")
        for step in steps:
            if step.in_program:
                raise Failure(f'"{section.title}" has keys to press in a program, which is not supported')

            def work(name: str) -> None:
                for line in step.lines:
                    self.repeat(lambda: self.type(name, line), self.folder)
                    after_each_line()
            in_parallel(work, targets(step, node))

    def type(self, name: str, line: str) -> None:
        if line.startswith("watch drbdadm status"):
            self.rack.clock.wait_until(lambda: Cluster(self.rack).is_in_sync(name), COMMAND_SECONDS,
                                       f"DRBD is in sync on {name}")
            return
        terminal = self.terminal(name)
        status = terminal.type(line, COMMAND_SECONDS)
        if re.search(r"(^|&& )reboot$", line) and not status:
            self.await_reboot(terminal)
        elif status != 0:
            outcome = "the connection ended" if status is None else f"the exit code was {status}"
            raise Failure(f"on {name}, after `{line}` {outcome}:\n{terminal.output.strip()[-2000:]}")

    def await_reboot(self, terminal: Terminal) -> None:
        machine = terminal.console.machine
        self.rack.clock.wait_until(lambda: machine.boots > terminal.boot, 300, f"{machine.name} reboots")
        terminal.console.wait_until_booted()

    def terminal(self, name: str) -> Terminal:
        """After a reboot, a new one in the same directory."""
        old = self.terminals.get(name)
        if old and old.boot == self.rack.machines[name].boots:
            return old
        if old:
            old.close()
        self.terminals[name] = Terminal(self.rack.consoles[name], self.transcripts[name],
                                        old.directory if old else "/root", self.answers)
        return self.terminals[name]

    def leave(self) -> None:
        for terminal in self.terminals.values():
            terminal.close()
        for transcript in self.transcripts.values():
            transcript.close()

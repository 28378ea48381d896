"""Runs a bundle's next.sh on the nodes and does what it says, as a person at the site would."""
import os
import random
import re
import threading
import time
from collections.abc import Callable, Sequence

from console import Terminal
from design import Design, Section
from host import Failure, say
from rack import CLIENT, in_parallel
from runbook import Administrator

SECONDS = 3000
MOST_TYPED_COMMANDS = 5
HAND_OVER = re.compile(r"^ +on (\S+): (sh \S+)$", re.M)
KEY = re.compile(r"this key, which is secret: (\S+)")
STEP = re.compile(r"^== \S+ step (\d+) of (\d+)", re.M)
GUEST = re.compile(r"(\S+) is not ready. Install the guest \S+ there with (sh \S+),")
REBOOT = re.compile("reboots now|reboots? in a moment")
KEY_QUESTION = re.compile(r"Type the key that [^:]*: *$")
# The shell gives the script a process group of its own.
KILL = "kill -KILL -- -$(pgrep --oldest --full '^sh [^ ]*next[.]sh')"


class Kills:
    """Chooses the steps of a procedure in which the script is killed."""

    def __init__(self, count: int) -> None:
        self.seed = int(os.environ.get("FAULT_SEED", "1"))
        self.random = random.Random(self.seed)
        # Each is a fraction of the way through the steps.
        self.left = sorted(self.random.random() * 0.95 for _ in range(count))
        self.done: list[str] = []
        self.lock = threading.Lock()

    def delay(self, step: int, count: int) -> float | None:
        with self.lock:
            return self.random.expovariate(0.25) if self.left and self.left[0] * count <= step else None

    def take(self, where: str) -> bool:
        with self.lock:
            if not self.left:
                return False
            self.left.pop(0)
            self.done.append(where)
            return True


class Technician:
    def __init__(self, administrator: Administrator, kills: int = 0) -> None:
        self.administrator = administrator
        self.rack = administrator.rack
        self.kills = Kills(kills)
        # Without the repetitions after a kill.
        self.typed: list[str] = []
        self.screens = {node: "" for node in self.rack.consoles}

    def carry(self, design: Design, machines: Sequence[str] = ()) -> None:
        """Each machine's bundle, and the folder with the program. By default, to all nodes."""
        def copy(machine: str) -> None:
            files = design.carried.get(machine, design.carried[self.rack.nodes[0]])
            folder = next(files[0].parent.glob("*-site"))
            console = self.rack.consoles[machine]
            console.run(f"mkdir -p /root/{folder.name}")
            for file in [*files, *folder.iterdir()]:
                path = f"{folder.name}/{file.name}" if file.parent == folder else file.name
                console.run(f"cat > /root/{path}", SECONDS, file.read_bytes())
        in_parallel(copy, machines or self.rack.nodes)

    def expect_few_commands(self, work: str) -> None:
        self.rack.note(f"{work} took {len(self.typed)} typed commands")
        if len(self.typed) > MOST_TYPED_COMMANDS:
            raise Failure(f"{work} took {self.typed}")

    def unpack(self, section: Section) -> None:
        def work(node: str) -> None:
            line = next(step.lines[0] for step in section.steps if step.nodes == [node])
            self.typed.append(line)
            self.administrator.type(node, line)
        in_parallel(work, self.rack.nodes)

    def build(self, configure: Callable[[], None]) -> None:
        """By the runbook's first page alone. The servers are configured once their packages are there."""
        page = self.rack.design.runbook[0]
        self.carry(self.rack.design, [*self.rack.nodes, *(CLIENT for _ in self.rack.design.arbiters)])
        self.unpack(page)
        on_each, after_reboot = page.steps[-2:]
        in_parallel(lambda node: self.run(node, on_each.lines[0]), self.rack.nodes)
        configure()
        self.use_key("new")
        self.follow(after_reboot.nodes[0], after_reboot.lines[0], "is built. Before")
        self.rack.note(f"the build took {len(self.typed)} typed commands; with seed {self.kills.seed}, next.sh was "
                       f"killed {len(self.kills.done)} times: {', '.join(self.kills.done)}")

    def follow(self, node: str, line: str, last_words: str) -> None:
        while True:
            self.screens[node] = ""
            self.run(node, line)
            screen = self.screen(node)
            if last_words in screen:
                return
            if REBOOT.search(screen):
                in_parallel(lambda name: self.rack.consoles[name].wait_until_booted(), self.rack.nodes)
            elif guest := GUEST.search(" ".join(screen.split())):
                self.run(guest[1], guest[2])
            elif hand_overs := HAND_OVER.findall(screen):
                self.use_key(KEY.findall(screen)[-1].lower())
                if hand_overs[0][0] not in self.rack.nodes:
                    self.run(CLIENT, hand_overs.pop(0)[1])
                node, line = hand_overs[0]
            else:
                raise Failure(f"on {node}, next.sh does not say how to go on:\n{screen[-2000:]}")

    def use_key(self, key: str) -> None:
        answers = self.administrator.answers
        answers[:] = [(KEY_QUESTION, key), *(answer for answer in answers if answer[0] != KEY_QUESTION)]

    def screen(self, node: str) -> str:
        terminal = self.administrator.terminals.get(node)
        return self.screens[node] + (terminal.output if terminal else "")

    def run(self, node: str, line: str) -> None:
        say(f"{node}# {line}")
        self.typed.append(line)
        self.administrator.repeat(lambda: self.run_to_end(node, line), self.administrator.folder)

    def run_to_end(self, node: str, line: str) -> None:
        while True:
            terminal = self.administrator.terminal(node)
            terminal.output = ""
            ended, killed = threading.Event(), threading.Event()
            killer = threading.Thread(target=self.kill_at_random, args=(node, ended, killed))
            killer.start()
            try:
                status = terminal.type(line, SECONDS)
            finally:
                ended.set()
                killer.join()
            self.screens[node] += terminal.output
            output, terminal.output = terminal.output, ""
            if killed.is_set() and status == 137:
                # What a killed program had asked for must not be answered to the next one.
                terminal.close()
                self.administrator.terminals[node] = Terminal(terminal.console, terminal.transcript, terminal.directory,
                                                              terminal.answers)
            elif REBOOT.search(output) and status in (3, 4, None):
                self.administrator.await_reboot(terminal)
                return
            elif "it is running already" in output:
                time.sleep(10)
            elif status in (0, 3) or GUEST.search(" ".join(output.split())):
                return
            else:
                raise Failure(f"on {node}, `{line}` has ended with {status}:\n{output.strip()[-2000:]}")

    def kill_at_random(self, node: str, ended: threading.Event, killed: threading.Event) -> None:
        terminal = self.administrator.terminals[node]
        while not ended.wait(0.2):
            steps = STEP.findall(terminal.output)
            delay = self.kills.delay(int(steps[-1][0]), int(steps[-1][1])) if steps else None
            if delay is not None and not ended.wait(delay) and not REBOOT.search(terminal.output):
                if self.kills.take(f"{node} in step {STEP.findall(terminal.output)[-1][0]}"):
                    killed.set()
                    say(f"killing next.sh: {self.kills.done[-1]}")
                    self.rack.consoles[node].attempt(KILL)
                return

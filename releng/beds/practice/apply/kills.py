"""Ends applies at random points, and resumes them."""
import collections
import copy
import json
import queue
import random
import subprocess
import threading
import time

from apply import changes, trial
from apply.design import Design, first_design
from apply.designed_cluster import Cluster, practice_cluster
from cluster import CHANGES_FOUND, PATIENCE, Failure, expect

CONNECTION, COMMAND, NODE = "cut the connection", "kill the command", "crash a node"
# Recovering from a crash takes longest.
WAYS = [CONNECTION] * 4 + [COMMAND] * 4 + [NODE]
LINES_IN_A_STEP = 5
LONGEST_DELAY = 0.5
# Ends every SSH session on a node but the one that runs this.
CUT = """
server=$(systemctl show --property MainPID --value practice-ssh)
for session in $(cat /proc/$server/task/*/children); do
    [ "$session" = "$PPID" ] || grep -qw "$PPID" /proc/$session/task/*/children || kill -KILL "$session"
done 2> /dev/null
true
"""


def next_design(cluster: Cluster, dice: random.Random) -> tuple[Design, str]:
    """Mostly everyday changes; sometimes one that stops the cluster on one node at a time, or on all."""
    design, kind = copy.deepcopy(cluster.design), dice.randrange(8)
    if kind == 0:
        design.lan_block = 3 - design.lan_block
        return design, "renumber a network"
    if kind == 1:
        design.totem["netmtu"] = "1500" if design.totem.get("netmtu") == "1400" else "1400"
        return design, "stop the whole cluster"
    return changes.changed(design, dice, 3)


class Apply:
    """A running apply or job, whose log is read as it comes."""

    def __init__(self, cluster: Cluster, options: list[str], verb: str = "apply") -> None:
        command = cluster.command(verb, "--practice", cluster.file, "--yes", "--allow-outage", *options)
        self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT, text=True)
        self.log = [f"$ {' '.join(command)}\n"]
        self.lines: queue.Queue[str] = queue.Queue()
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self) -> None:
        for line in self.process.stdout or ():
            self.log.append(line)
            self.lines.put(line)
        self.lines.put("")

    def await_line(self, number: int, first: str = "be undone") -> str:
        """By default, line 0 is the last of the plan, after which the lock is taken. Empty if it ends before."""
        while (line := self.lines.get(timeout=PATIENCE)) and first not in line:
            pass
        while line and number > 0:
            line = self.lines.get(timeout=PATIENCE)
            number -= bool(line.strip())
        return line

    def end(self) -> int:
        self.process.kill()
        self.process.wait()
        self.reader.join()
        return self.process.returncode


def disturb(cluster: Cluster, dice: random.Random, options: list[str], steps: int, way: str, victim: str) -> str:
    """Returns the last line before the disturbance; nothing if the apply had ended by then."""
    running = Apply(cluster, options)
    try:
        line = running.await_line(dice.randrange(2 + steps * LINES_IN_A_STEP))
        time.sleep(dice.uniform(0, LONGEST_DELAY))
        if not line or running.process.poll() is not None:
            expect(running.process.wait(PATIENCE) == 0, "apply has failed by itself:\n" + "".join(running.log))
            return ""
        running.log.append(f"[{way}]\n")
        if way == COMMAND:
            running.process.kill()
        elif way == CONNECTION and cluster.attempt(victim, CUT).exit != 0:
            line = ""
        elif way == NODE and cluster.run("practice", cluster.file, "crash", victim, exits=(0, 1, 2)).exit != 0:
            # It is rebooting.
            line = ""
        elif way == NODE:
            reset(cluster, victim)
        running.process.wait(PATIENCE)
        return line.strip()
    finally:
        running.end()
        cluster.transcript.append("".join(running.log))


def reset(cluster: Cluster, victim: str) -> None:
    """The peer fences a crashed node. Where the cluster is stopped, an administrator has to reset it."""
    deadline = time.monotonic() + 60
    while victim in cluster.hardware()["broken"] and time.monotonic() < deadline:
        time.sleep(3)
    cluster.run("practice", cluster.file, "heal")


def await_nodes(cluster: Cluster) -> None:
    deadline = time.monotonic() + 120
    while any(cluster.attempt(node, "true").exit != 0 for node in cluster.members()):
        expect(time.monotonic() < deadline, "a node does not come back")
        time.sleep(1)


def survey(cluster: Cluster) -> tuple[int, list[str]]:
    """How many steps are left, and the options with which to do them. A node may take a while to join."""
    for _ in range(4):
        answer = cluster.run("plan", "--practice", cluster.file, "--json", exits=(0, 1, CHANGES_FOUND))
        if answer.exit != 1:
            planned = json.loads(answer.output)
            return len(planned["steps"]), ["--break-lock", planned["lock"]["id"]] if planned.get("lock") else []
    raise Failure("apply cannot be resumed:\n" + answer.text)


def crash_while_out(cluster: Cluster) -> None:
    """The worst point: one node is stopped for a change, apply dies, and the other node crashes."""
    design = copy.deepcopy(cluster.design)
    design.lan_block = 3 - design.lan_block
    cluster.write(design)
    running = Apply(cluster, [])
    try:
        while "node1# systemctl stop corosync" not in (line := running.lines.get(timeout=PATIENCE)):
            expect(line, "apply did not take node1 out:\n" + "".join(running.log))
        cluster.on("node1", "timeout 120 sh -c 'while pidof pacemakerd; do sleep 0.05; done'")
    finally:
        running.end()
        cluster.transcript.append("".join(running.log))
    cluster.run("practice", cluster.file, "crash", "node2")
    cluster.run("practice", cluster.file, "heal")
    await_nodes(cluster)
    trial.apply(cluster, "--allow-outage", *survey(cluster)[1])
    trial.expect_as_designed(cluster, design, crashed="node2")
    print("ok  resume after the only running node has crashed", flush=True)


def run_on(cluster: Cluster, count: int, dice: random.Random) -> None:
    done: collections.Counter[str] = collections.Counter()
    while done.total() < count:
        design, what = next_design(cluster, dice)
        cluster.write(design)
        steps, options = survey(cluster)
        # An apply that resumes can be ended too.
        for _ in range(min(dice.randint(1, 4), count - done.total())):
            way, victim = dice.choice(WAYS), dice.choice(cluster.members())
            line = disturb(cluster, dice, options, steps, way, victim) if steps else ""
            await_nodes(cluster)
            steps, options = survey(cluster)
            cluster.expect_safe(crashed=victim if way == NODE else "")
            if not line:
                break
            done[way] += 1
            print(f"    {done.total()}. {way}{'' if way == COMMAND else f' ({victim})'} after \"{line[:70]}\"; "
                  f"{steps} steps are left", flush=True)
        trial.apply(cluster, "--allow-outage", *options)
        trial.expect_as_designed(cluster, design)
        print(f"ok  {what}", flush=True)
    print("ok  " + ", ".join(f"{way}: {number}" for way, number in done.items()))


def run(count: int, seed: int) -> None:
    with practice_cluster(first_design(guests=False)) as cluster:
        run_on(cluster, count, random.Random(seed))

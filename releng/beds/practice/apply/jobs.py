"""Runs an operator's jobs, ends them at random points, and resumes them."""
import copy
import json
import random
import time

from apply import kills, trial
from apply.design import first_design
from apply.designed_cluster import Cluster, practice_cluster
from cluster import PATIENCE, expect

SIGNAL = "press Ctrl+C"
WAYS = [kills.COMMAND] * 3 + [kills.CONNECTION] * 2 + [SIGNAL]
UPDATE = ["update", "--command", "sleep 1; echo updated >> /root/updates"]
CONSENTS = ["--yes", "--allow-outage", "--node-is-off"]
CHANGED = "The cluster has changed since the prediction, so nothing was done. Try again."
# The node goes off, is seen to be off, and joins again.
CHANGES_OF_A_FENCING = 3


def operate(cluster: Cluster, *words: str, exits: tuple[int, ...] = (0,)) -> str:
    return cluster.run("operate", "--practice", cluster.file, *words, exits=exits).text


def expect_refusal(cluster: Cluster, reason: str, *words: str) -> None:
    text = operate(cluster, *words, "--yes", exits=(1,))
    expect(reason in text, f'{" ".join(words)} did not say "{reason}":\n{text}')


class Interrupter:
    def __init__(self, cluster: Cluster, dice: random.Random) -> None:
        self.cluster = cluster
        self.dice = dice
        self.count = 0
        self.count_before_job = 0

    def finish(self, job: list[str], victim: str = "") -> None:
        """The victim is down, or is being fenced. A run that resumes can be ended too."""
        options: list[str] = []
        self.count_before_job = self.count
        for _ in range(self.dice.randint(1, 3)):
            if not self.disturb([*job, *options], victim):
                return
            if not victim:
                kills.await_nodes(self.cluster)
            self.cluster.expect_safe(crashed=victim)
            answer = self.cluster.run("operate", "--practice", self.cluster.file, *job, "--dry-run", "--json",
                                      exits=(0, 1))
            lock = json.loads(answer.output).get("lock")
            options = ["--break-lock", lock["id"]] if lock else []
        for _ in range(CHANGES_OF_A_FENCING):
            answer = self.cluster.run("operate", "--practice", self.cluster.file, *job, *CONSENTS, *options,
                                      exits=(0, 1))
            if answer.exit == 0:
                return
            expect(self.is_overtaken(job, answer.text), f"{job[0]} does not resume:\n{answer.text}")
        operate(self.cluster, *job, *CONSENTS, *options)

    def is_overtaken(self, words: list[str], output: str) -> bool:
        """A fencing goes on when its command is ended, so the consent to a second one may rightly go out of date."""
        return words[0] == "fence" and self.count > self.count_before_job and CHANGED in output

    def disturb(self, words: list[str], victim: str) -> bool:
        """False if the job has ended before."""
        cluster, dice = self.cluster, self.dice
        way, node = dice.choice(WAYS), dice.choice([name for name in cluster.members() if name != victim])
        lines = dice.randrange({"update": 50, "reboot": 30, "stop": 10, "start": 10}.get(words[0], 4))
        running = kills.Apply(cluster, [*words, "--node-is-off"], "operate")
        try:
            line = running.await_line(lines, "Step 1 of")
            time.sleep(dice.uniform(0, kills.LONGEST_DELAY))
            if not line or running.process.poll() is not None:
                if running.process.wait(PATIENCE) == 0:
                    return False
                running.end()
                output = "".join(running.log)
                expect(self.is_overtaken(words, output), "the job has failed by itself:\n" + output)
                return True
            running.log.append(f"[{way}]\n")
            if way == SIGNAL:
                running.process.terminate()
            elif way == kills.COMMAND or cluster.attempt(node, kills.CUT).exit != 0:
                running.process.kill()
            if running.process.wait(PATIENCE) == 0:
                return False
        finally:
            running.end()
            cluster.transcript.append("".join(running.log))
        self.count += 1
        print(f'    {self.count}. {words[0]}: {way} after "{line.strip()[:70]}"', flush=True)
        return True


def unplug_without_pdu(cluster: Cluster, node: str) -> None:
    cluster.run("practice", cluster.file, "fail", "pdu1/cable")
    cluster.run("practice", cluster.file, "unplug", node)
    other = next(name for name in cluster.members() if name != node)
    cluster.on(other, "timeout 120 sh -c 'until crm_mon -1 | grep -q UNCLEAN; do sleep 1; done'")


def repair(cluster: Cluster) -> None:
    cluster.run("practice", cluster.file, "heal")
    kills.await_nodes(cluster)


def play(interrupter: Interrupter, kind: str, node: str) -> None:
    cluster = interrupter.cluster
    if kind == "update":
        interrupter.finish(UPDATE)
        for name in cluster.members():
            cluster.on(name, "rm /root/updates")
    elif kind == "reboot":
        interrupter.finish(["reboot", node])
    elif kind in ("stop", "stop a node"):
        where = [] if kind == "stop" else [node]
        interrupter.finish(["stop", *where])
        for name in where or cluster.members():
            cluster.on(name, "! pidof corosync pacemakerd")
        interrupter.finish(["start", *where])
    else:
        if kind == "confirm-fenced":
            unplug_without_pdu(cluster, node)
        interrupter.finish([kind, node], node)
        repair(cluster)
        operate(cluster, "start", "--yes")
        cluster.on(node, "crm_resource --wait")
        operate(cluster, "cleanup", "--yes")
    trial.expect_as_designed(cluster, cluster.design, crashed=node if "fence" in kind else "")
    expect(not cluster.monitor().findall("nodes/node[@standby='true']"), "a node is left in standby")
    print(f"ok  {kind}", flush=True)


def change_without_node(cluster: Cluster) -> None:
    """A change and its rollback go through while a node is stopped, and the next apply lets it catch up."""
    operate(cluster, "stop", "node1", "--yes")
    expect_refusal(cluster, "it answers over SSH", "confirm-fenced", "node1", "--node-is-off")
    design = copy.deepcopy(cluster.design)
    design.services[0].members.append(design.member("program"))
    cluster.write(design)
    expect("--without node1" in trial.apply(cluster, exits=(1,)).text, "the refusal does not name --without")
    trial.apply(cluster, "--without", "node1")
    cluster.run("rollback", "--practice", cluster.file, "--yes", "--without", "node1")
    trial.apply(cluster, "--without", "node1")
    expect("without node1" in cluster.run("history", "--practice", cluster.file).text, "the history does not tell")
    expect(not trial.plan(cluster)["undoes"], "what the node has missed is taken for somebody's edit")
    trial.apply(cluster)
    trial.expect_as_designed(cluster, design)
    print("ok  a change without a node", flush=True)


def run(count: int, seed: int) -> None:
    dice = random.Random(seed)
    with practice_cluster(first_design(guests=False)) as cluster:
        interrupter = Interrupter(cluster, dice)
        while interrupter.count < count:
            kinds = ["update", "reboot", "stop", "stop a node", "fence", "confirm-fenced"]
            # However small the count, each kind has its turn.
            for kind in dice.sample(kinds, len(kinds)):
                play(interrupter, kind, dice.choice(cluster.members()))
        change_without_node(cluster)

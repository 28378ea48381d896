"""The random steps on the inherited cluster: faults, repairs, a colleague's pcs, our commands and status's advice."""
import time
from collections.abc import Callable

from inherited import checks
from inherited.checks import DATABASES, SERVICES, SETTINGS
from inherited.operator import PROMOTION_SECONDS, Operator, outcome
from inherited.site import DATABASE_ADDRESS, NODES, State, other
from takeover.hand_built import script

# For corosync's token and consensus, and for the monitors of what gets killed.
NOTICE_SECONDS = 20


class Steps:
    def __init__(self, operator: Operator) -> None:
        self.operator = operator
        self.site = operator.site
        self.random = operator.random
        self.is_hardware_broken = False
        self.noticed_at = 0.0
        # The setting and value of the last apply, while nothing else has touched the design or the history.
        self.undo: tuple[checks.Setting, str] | None = None

    @property
    def state(self) -> State:
        return self.operator.state

    def take_one(self) -> None:
        """A sick cluster gets more care, or the client would seldom have a database."""
        is_down = not self.state.running("ms_pg")
        is_sick = self.is_hardware_broken or bool(self.broken_copies()) or checks.has_traps(self.state)
        weights: dict[Callable[[], None], int] = {
            self.fault: 5 if is_down else 14, self.colleague: 12 if self.state.members() else 0, self.action: 16,
            self.job: 12, self.apply: 9, self.rollback: 12 if self.undo else 3,
            self.adopt: 9 if checks.differing(self.operator.design.read_text(), self.state) else 1,
            self.advice: 50 if is_down else 22, self.repair: (60 if is_down else 25) if is_sick else 0}
        step = self.random.choices(list(weights), list(weights.values()))[0]
        self.operator.counts[f"steps: {step.__name__}"] += 1
        if step in (self.colleague, self.apply, self.adopt):
            self.operator.await_drift()
        was_shaken = self.operator.is_shaken
        step()
        # Some steps meet a cluster that has not yet recovered from the last one.
        if self.operator.is_shaken and (was_shaken or self.random.random() < 0.7):
            self.settle()
        self.operator.state = self.site.state()

    def settle(self) -> None:
        time.sleep(max(0.0, self.noticed_at - time.monotonic()))
        self.operator.state = self.site.wait(8 if self.operator.unplugged else 40,
                                             lambda now: now.is_settled() or not now.members())
        self.operator.is_shaken = False

    def shell(self, node: str, command: str, prelude: str = "") -> None:
        answer = self.site.ask(node, prelude + command)
        self.operator.say(f"{node}# {command}" + (f": exit code {answer.returncode}" if answer.returncode else ""))
        self.operator.record(answer.stdout + answer.stderr)
        self.operator.is_shaken = True

    def hardware(self, *words: str) -> None:
        self.operator.say(f"practice {' '.join(words)}")
        self.operator.record(self.site.run("practice", self.site.hardware, *words, exits=(0, 1, 2)).text)
        self.operator.is_shaken = True
        self.is_hardware_broken = words[0] != "heal"

    def fault(self) -> None:
        node = self.random.choice(list(self.state.answers) or NODES)
        kind = self.random.choice(["crash", "unplug", "unplug", "cut", "corosync", "postgres", "ledger", "start"])
        if kind in ("crash", "unplug", "cut"):
            self.hardware(kind, node, *(["cluster"] if kind == "cut" else []))
            self.operator.unplugged |= {node} if kind == "unplug" else set()
        else:
            self.shell(node, {
                "corosync": "systemctl kill --signal=KILL corosync",
                "postgres": "kill -QUIT $(head -1 /srv/pg/data/postmaster.pid)",
                "ledger": "rm -f /run/ledger.state",
                "start": "echo no license | tee /etc/site/mailer.fail /etc/site/portal.fail; rm -f /run/app-mailer",
            }[kind])
        self.noticed_at = time.monotonic() + NOTICE_SECONDS

    def broken_copies(self) -> list[str]:
        """The members on which PostgreSQL needs its administrator."""
        return [node for node in self.state.members() if node not in self.state.running("ms_pg")
                and (self.state.fact(node, "lock") or self.state.data_status(node) == "DISCONNECT"
                     and self.state.running("ms_pg") and not self.state.is_node(node, "standby"))]

    def repair(self) -> None:
        """What no command of ours does: the hardware, the cause of a failed start, and the database's copies."""
        if self.is_hardware_broken:
            self.hardware("heal")
            self.operator.unplugged.clear()
            self.operator.state = self.site.wait(45, lambda now: len(now.answers) == 2 and now.is_settled())
        for node in NODES:
            if self.state.fact(node, "traps"):
                self.shell(node, "rm /etc/site/*.fail")
        for node in self.broken_copies():
            cleanup = f"timeout 60 crm_resource --refresh -r pgsql -N {node}"
            if self.state.running("ms_pg") == [other(node)]:
                self.shell(node, f"copy_database {DATABASE_ADDRESS}; {cleanup}", script("inherited"))
                self.site.wait(20, lambda now: now.data_status(node) == "STREAMING|SYNC")
            elif self.state.data_status(node) == "LATEST":
                self.shell(node, f"rm /srv/pg/tmp/PGSQL.lock; {cleanup}")
                self.site.wait(PROMOTION_SECONDS, lambda now: now.running("ms_pg"))

    def new_value(self) -> str:
        return str(100 + self.operator.step)

    def colleague(self) -> None:
        node, service, setting = self.random.choice(NODES), self.random.choice(SERVICES), self.random.choice(SETTINGS)
        command = self.random.choice([
            *[f"{setting.pcs} {setting.name}={self.new_value()}"] * 4, "resource cleanup",
            f"resource refresh {service}", f"resource ban {service} {node}", f"resource clear {service}",
            f"resource disable {service}", f"node {'un' * self.state.is_node(node, 'standby')}standby {node}"])
        self.shell(self.random.choice(self.state.members()), f"timeout 60 pcs {command}")
        self.undo = None

    def action(self) -> None:
        node, service = self.random.choice(NODES), self.random.choice(SERVICES)
        moves = [f"move {name} {other((self.state.running(name) or [node])[0])}" for name in [service, *DATABASES * 2]]
        self.operator.change("operate", *self.random.choice([
            *moves, *[f"{'un' * self.state.is_node(node, 'standby')}standby {node}"] * 2, f"restart {service}",
            f"{'disable' if self.state.running(service) else 'enable'} {service}", f"ban {service} {node}",
            f"clear {service}", f"maintenance on {service}", "cleanup", "check-fencing"]).split())

    def job(self) -> None:
        node = self.random.choice(NODES)
        jobs = [f"stop {node}", f"stop {node}", f"reboot {node}", f"update {node}", "update", f"fence {node}", "stop"]
        for absent in sorted(set(NODES) - set(self.state.members())):
            jobs += [f"start {absent}", "start", f"confirm-fenced {absent}"] * 2
        words = self.random.choice(jobs).split()
        kill_after = self.random.randint(8, 30) if self.random.random() < 0.15 else None
        answer = self.operator.change("operate", *words, kill_after=kill_after)
        # Otherwise, one unmanaged resource would keep most jobs from ever running.
        unmanaged = [name for name in SERVICES if self.state.find(f"*[@id='{name}'][@managed='false']")]
        if outcome(answer) == "refused" and unmanaged:
            for name in unmanaged:
                self.operator.change("operate", "maintenance", "off", name)
            self.operator.change("operate", *words, kill_after=kill_after)

    def apply(self) -> None:
        design, setting = self.operator.design, self.random.choice(SETTINGS)
        if checks.differing(design.read_text(), self.state) and self.random.random() < 0.4:
            # Without a change of its own, it puts back what a colleague has changed.
            self.undo = None
            self.write_cib("apply")
            return
        design.write_text(setting.edit(design.read_text(), self.new_value()))
        self.operator.say(f"the design gets {setting.name}={self.new_value()}")
        self.undo = None
        if self.write_cib("apply") and self.state.members():
            self.undo = setting, self.new_value()
            if setting.live(self.state) != self.new_value():
                self.operator.complain(f"apply is said to be done, but {setting.name} is {setting.live(self.state)}")

    def rollback(self) -> None:
        if self.write_cib("rollback") and self.undo and self.undo[0].live(self.state) == self.undo[1]:
            self.operator.complain(f"rollback is said to be done, but {self.undo[0].name} is still {self.undo[1]}")
        self.undo = None

    def write_cib(self, verb: str) -> bool:
        """Whether it is done."""
        was_sound = not checks.overwritten(self.state)
        answer = self.operator.change(verb)
        if was_sound:
            self.operator.complain(*checks.overwritten(self.site.wait(6, lambda now: not checks.overwritten(now))))
        return outcome(answer) == "done"

    def adopt(self) -> None:
        design = self.operator.design
        answer = self.operator.call("drift", "--yes", "--adopt")
        adopted = set(answer.get("adopted", []))
        self.operator.say(f"drift --adopt takes {', '.join(sorted(adopted)) or 'nothing'}")
        if left := adopted & checks.differing(design.read_text(), self.state):
            self.operator.complain(f"{', '.join(sorted(left))} is said to be adopted, but still differs")
        self.operator.complain(*checks.state_in_design(design.read_text()))
        self.undo = None

    def advice(self) -> None:
        advised = self.operator.advice()
        self.operator.say(f"status advises: {'; '.join(map(' '.join, advised)) or 'nothing'}")
        if advised:
            self.operator.follow(advised)
            self.undo = None

    def recover(self) -> None:
        """Brings the database back without Clusterwright, for the last count of its rows."""
        for _ in range(3):
            self.repair()
            for node in NODES:
                self.shell(node, "systemctl start pacemaker")
            self.site.wait(60, lambda now: now.members() == NODES)
            self.shell(NODES[0], "pcs node unstandby --all; timeout 60 pcs resource cleanup")
            self.site.wait(PROMOTION_SECONDS, lambda now: now.running("ms_pg"))
            self.settle()
            if self.state.running("ms_pg"):
                return

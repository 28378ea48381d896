"""Send services to a node with a planted fault, and see that they come back, soon and with the cause."""
import argparse
import json
import math
import random
import re
import shlex
import subprocess
import time
from pathlib import Path

from cluster import ANY_EXIT, PATIENCE, ROOT
from shop import ACTIVE, STANDBY, Fault, Lab, rounds, running_lab

COMMANDS = ("move", "ban", "standby", "update")
PRIMITIVES = {"web": "apache", "proxy": "haproxy|proxy_ip", "pg": "postgres|pg_fs", "app": "queue|orders",
              "cache": "redis", "static": "nginx|www_fs", "my": "mariadb|my_fs"}
# With these, the server starts, and only its clients notice.
STARTING = ("binds-to-loopback-only", "site-never-deployed")
# An outage should be at most the failed start and two plain moves. That leaves no room for a server that moves within a
# second: the stop of PostgreSQL alone varies by a second, and its start may queue behind those of other services. Over
# the bound, the command's own share counts, which is one poll of 0.3 s and two commands over SSH.
REACTION_SECONDS = 1.0


class Trials:
    def __init__(self, lab: Lab, folder: Path) -> None:
        self.lab = lab
        self.folder = folder
        self.plain: dict[tuple[str, str], float] = {}
        self.wrong: list[str] = []

    def words(self, command: str, service: str) -> list[str]:
        operands = {"standby": [ACTIVE], "update": [ACTIVE, "--command", "true"]}.get(command, [service])
        return ["operate", "ssh://" + ACTIVE, "-F", self.lab.ssh_config, command, *operands, "--yes",
                "--skip", "readiness"]

    def reset(self) -> None:
        self.lab.on(STANDBY, f"systemctl reset-failed; crm_standby -N {STANDBY} -v on; crm_standby -N {ACTIVE} -D; "
                    "cibadmin --replace --scope constraints --xml-text '<constraints/>'; crm_resource --cleanup; "
                    f"crm_resource --wait --timeout 300s; crm_standby -N {STANDBY} -D")
        for node in (ACTIVE, STANDBY):
            self.lab.on(node, "rm -rf /var/lib/clusterwright-apply")

    def operate(self, command: str, service: str) -> tuple[str, float]:
        """Return what it has complained of, and the service's outage."""
        knock = shlex.join(["python3", "-c", Path(__file__).with_name("knock.py").read_text(), service])
        client = subprocess.Popen(self.lab.login(ACTIVE, knock), stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        done = self.lab.run(*self.words(command, service), exits=ANY_EXIT)
        with (self.folder / "commands.log").open("a") as log:
            log.write(done.text + "\n")
        return done.errors, json.loads(client.communicate(timeout=PATIENCE)[0] or "{}").get(service, 0)

    def failed_start(self, service: str, since: float) -> float:
        """With the stop that Pacemaker has to run after it."""
        log = self.lab.on(STANDBY, f"journalctl -o short-unix -t pacemaker-controld --since @{since:.0f}")
        failed = re.findall(rf"Result of start operation for ({PRIMITIVES[service]}) on \S+ (?!ok)", log)
        times = re.findall(rf"(?m)^(\S+) .* of (?:start|stop) operation for {failed[0]} on", log) if failed else [0]
        return float(times[-1]) - float(times[0])

    def reaction(self, service: str, since: float) -> float:
        """From Pacemaker's first transition after the failed start until the one that brings the resource back."""
        journal = f"journalctl -o short-unix -t pacemaker-controld -t pacemaker-schedulerd --since @{since:.0f}"
        log = "\n".join(sorted(line for node in (ACTIVE, STANDBY) for line in self.lab.on(node, journal).splitlines()))
        failure = re.search(rf"Result of start operation for ({PRIMITIVES[service]}) on {STANDBY}: (?!ok)", log)
        if not failure:
            return math.inf
        later = log[failure.end():]
        first = re.search(r"(?m)^(\S+) .* Calculated transition", later)
        back = re.search(rf"(?m)^(\S+) .* Actions: (Recover|Start) +{failure[1]} +\(.*{ACTIVE} \)", later)
        return max(0.0, float(back[1]) - float(first[1])) if first and back else math.inf

    def fail(self, command: str, fault: Fault) -> None:
        plain = ("standby" if command in ("standby", "update") else "move", fault.service)
        if plain not in self.plain:
            self.plain[plain] = self.operate(*plain)[1]
            self.reset()
        self.lab.on(STANDBY, fault.plant)
        try:
            began = time.time()
            said, outage = self.operate(command, fault.service)
            bound = self.failed_start(fault.service, began) + 2 * self.plain[plain]
            flaws = ["STAYS DOWN"] * bool(self.lab.on(ACTIVE, "sh build.sh down"))
            flaws += ["NOT NAMED"] * (fault.words not in said)
            title = f"{command} {fault.name}: {outage:.1f} s of {bound:.1f} s"
            if outage > bound:
                reaction = self.reaction(fault.service, began)
                title += f", over the bound; the command reacted in {reaction:.1f} s"
                flaws += ["TOO LONG"] * (reaction > REACTION_SECONDS)
            self.judge(title, flaws)
        finally:
            self.lab.on(STANDBY, fault.mend)
            self.reset()

    def judge(self, title: str, flaws: list[str]) -> None:
        print(title, *flaws, flush=True)
        self.wrong += [title] if flaws else []

    def kill_controller(self, command: str, chance: random.Random) -> None:
        controller = self.lab.on(ACTIVE, "crmadmin --dc_lookup").split()[-1]
        other = STANDBY if controller == ACTIVE else ACTIVE
        log = self.folder / f"killed-{time.strftime('%H%M%S')}.log"
        operate = self.lab.command(*self.words(command, chance.choice([*PRIMITIVES])))
        with log.open("w") as output:
            process = subprocess.Popen(["timeout", "300", *operate], stdin=subprocess.DEVNULL, stdout=output,
                                       stderr=output)
        while process.poll() is None and "Predicted" not in log.read_text():
            time.sleep(0.1)
        time.sleep(chance.uniform(0, 4 if command in ("move", "ban") else 12))
        self.lab.practice("crash", controller)
        killed = time.monotonic()
        code = process.wait()
        took = time.monotonic() - killed
        self.lab.on(other, f"timeout 120 sh -c 'until crm_mon -1 | grep -i \"offline.*{controller}\\|"
                    f"{controller}: OFFLINE\"; do sleep 2; done'; crm_resource --wait --timeout 200s")
        told = re.search(rf"{controller} (has left|was lost|cannot be reached|is lost|does not answer)",
                         log.read_text())
        flaws = ["HANGS"] * (code == 124) + ["NOT TOLD"] * bool(code and not told)
        flaws += ["CONSTRAINT"] * ("cli-prefer" in self.lab.on(other, "cibadmin --query"))
        flaws += ["STAYS DOWN"] * bool(code and self.lab.on(other, "sh build.sh down"))
        self.judge(f"{command}, {controller} killed: exit {code} after {took:.0f} s, {log.name}", flaws)
        self.lab.practice("heal")
        self.lab.on(other, "timeout 120 sh -c 'until [ $(cibadmin --query | grep -c join=.member) = 2 ]; do sleep 1; "
                    "done'; stonith_admin --cleanup --history '*'")
        self.reset()


def main() -> int:
    parser = argparse.ArgumentParser("releng/bed way-back", description=__doc__)
    parser.add_argument("faults", nargs="*", help="rounds or faults of testdata/readiness/faults.txt; by default, all")
    parser.add_argument("--commands", default=",".join(COMMANDS))
    parser.add_argument("--in-turn", action="store_true", help="one command for each fault; the seed shifts them")
    parser.add_argument("--kills", type=int, default=0, help="plant nothing, and kill the DC in so many commands")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--keep", action="store_true", help="leave the practice cluster running for the next run")
    parser.add_argument("--output", type=Path, default=ROOT / ".build/way-back")
    arguments = parser.parse_args()
    arguments.output.mkdir(parents=True, exist_ok=True)
    commands = arguments.commands.split(",")
    with running_lab(arguments.keep) as lab:
        trials = Trials(lab, arguments.output)
        trials.reset()
        chance = random.Random(arguments.seed)
        for _ in range(arguments.kills):
            trials.kill_controller(chance.choice(commands), chance)
        faults = [fault for name, planted in rounds().items() for fault in planted
                  if fault.service != "-" and fault.name not in STARTING and not arguments.kills
                  and (not arguments.faults or {name, fault.name} & set(arguments.faults))]
        for number, fault in enumerate(faults, arguments.seed):
            for command in [commands[number % len(commands)]] if arguments.in_turn else commands:
                trials.fail(command, fault)
    return 1 if trials.wrong else 0

"""Uses Clusterwright on the inherited cluster as a careful administrator would, and checks what it answers."""
import collections
import json
import pathlib
import random
import re
import shlex
import subprocess
import time
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

from cluster import PATIENCE
from inherited import checks
from inherited.site import NODES, InheritedSite, State

# PostgreSQL's agent takes a few monitors to choose a primary.
PROMOTION_SECONDS = 45


class Operator:
    def __init__(self, site: InheritedSite, folder: pathlib.Path) -> None:
        self.site = site
        self.design = folder / "site.cluster"
        self.transcript = folder / "transcript.txt"
        self.random = random.Random()
        self.step = 0
        self.faults: list[str] = []
        self.counts: collections.Counter[str] = collections.Counter()
        self.state = site.state()
        # The nodes without power, and whether a fault may still be taking effect.
        self.unplugged: set[str] = set()
        self.is_shaken = False
        self.tried_advice: set[tuple[str, ...]] = set()
        self.compared: set[str] = set()
        self.background = ThreadPoolExecutor(1)
        self.comparing: Future[None] | None = None

    def record(self, text: str) -> None:
        with self.transcript.open("a") as file:
            print(text.rstrip(), file=file)

    def say(self, text: str) -> None:
        line = f"{time.strftime('%H:%M:%S')} step {self.step}: {text}"
        print(line, flush=True)
        self.record(f"== {line}")

    def complain(self, *complaints: str) -> None:
        for complaint in complaints:
            self.faults.append(f"step {self.step}: {complaint}")
            self.say(f"FAULT: {complaint}")

    def call(self, verb: str, *words: str, kill_after: int | None = None) -> Any:
        """Its JSON, and its exit code as "exit". That is None if it was killed."""
        self.record(f"$ clusterwright {verb} FILE {shlex.join(words)}    # {time.strftime('%H:%M:%S')}")
        command = self.site.command(verb, self.design, "-F", self.site.ssh_config, "--json", *words)
        with self.transcript.open("a") as log:
            try:
                done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=log,
                                      timeout=kill_after or PATIENCE)
            except subprocess.TimeoutExpired:
                if not kill_after:
                    self.complain(f"{verb} {shlex.join(words)} has not ended after {PATIENCE} s")
                return {"exit": None}
        if not done.stdout:
            self.complain(f"{verb} {shlex.join(words)} has printed no JSON")
        answer = json.loads(done.stdout or "{}") | {"exit": done.returncode}
        self.record("\n".join(f"  {verb} {name}: {json.dumps(value, ensure_ascii=False)}"
                              for name, value in answer.items()
                              if value and name not in ("cluster", "place", "resources", "jobSteps")))
        return answer

    def flags_asked_for(self, answer: Any, words: list[str]) -> list[str]:
        """Those that a refusal names, as far as a person who knows the state could give them."""
        said = reasons(answer)
        flags = [flag for flag in ("--allow-outage", "--allow-undo") if flag in said]
        if "--node-is-off" in said and self.unplugged & set(words):
            flags.append("--node-is-off")
        if "--alone" in said and self.unplugged and self.can_start_alone():
            flags.append("--alone")
        flags = [flag for flag in flags if flag not in words]
        for flag, value in dict(re.findall(r"(--without|--break-lock) ([\w,-]*\w)", said)).items():
            flags += [] if flag in words else [flag, value]
        return flags

    def can_start_alone(self) -> bool:
        """A standby that has missed being marked as stale gets promoted. That loss is what --alone agrees to."""
        return all(self.site.ask(node, f"CIB_file=/var/lib/pacemaker/cib/cib.xml crm_attribute -N {node} -Gq "
                                 "-n pgsql-data-status").stdout.strip() in ("LATEST", "DISCONNECT")
                   for node in self.state.answers)

    def change(self, verb: str, *arguments: str, kill_after: int | None = None, is_advised: bool = False) -> Any:
        """Runs a command that changes the cluster, and runs it again with the consents that it asks for."""
        before, words = self.state, [*arguments, "--yes"]
        if verb != "operate":
            self.await_drift()
        if arguments[:1] == ("update",):
            words += ["--command", "true"]
        # To save time. The answer still says whether the command would have asked for it.
        if self.random.random() < 0.8:
            words.append("--allow-outage")
        answer = self.call(verb, *words, kill_after=kill_after)
        if is_advised:
            self.expect_accepted([verb, *arguments], answer)
        while outcome(answer) == "refused" and (flags := self.flags_asked_for(answer, words)):
            words += flags
            answer = self.call(verb, *words, kill_after=kill_after)
        result, title = outcome(answer), f"{verb} {shlex.join(words)}"
        self.counts[f"commands {result}"] += 1
        self.say(f"{title}: {result} {reasons(answer)[:300]}")
        self.state = self.site.state()
        self.is_shaken |= result == "killed"
        if self.is_shaken:
            return answer
        if result == "done" and verb == "operate" and not checks.is_reached(list(arguments), before, self.state):
            self.complain(f"{title} is said to be done, but: {self.state}")
        has_consent = "--allow-outage" in words and answer.get("outage")
        if (not has_consent and result != "refused" and before.is_settled()
                and (result == "done" or not checks.has_traps(before))):
            self.expect_services(title, words, before, result)
        return answer

    def expect_services(self, title: str, words: list[str], before: State, result: str) -> None:
        if result != "done":
            self.state = self.site.wait(PROMOTION_SECONDS, lambda now: not checks.taken_away(words, before, now))
        if gone := checks.taken_away(words, before, self.state):
            self.complain(f"{title} ({result}) has taken {', '.join(sorted(gone))} out of service without consent")

    def advice(self) -> list[list[str]]:
        """The commands that status advises, without "clusterwright" and FILE, whose stated conditions hold."""
        status = self.call("status")
        failover = status.get("failover", {})
        self.state, before = self.site.state(), self.state
        for name in checks.DATABASES:
            if (status["exit"] == 0 and before.is_settled() and not before.running(name) + self.state.running(name)):
                self.complain(f"status finds no error, but {name} has no primary")
        advised = {action["command"] for each in status.get("judgements", []) + failover.get("reasons", [])
                   for action in each.get("actions", []) if self.applies(action["command"], action["says"])}
        return [[word for word in shlex.split(command)[1:] if word not in ("FILE", str(self.design))]
                for command in sorted(advised)]

    def applies(self, command: str, says: str) -> bool:
        if "confirm-fenced" in command:
            return any(node in command for node in self.unplugged)
        if "--alone" in command:
            return bool(self.unplugged) and self.can_start_alone()
        if re.search("When the machine|Once a device works", says):
            return list(self.state.answers) == NODES
        return not re.search("blank|Then run", says) and "oldcrm" not in command

    def follow(self, advised: list[list[str]]) -> None:
        """Runs one of the commands. Each other kind is previewed once in each kind of state."""
        before = str(self.state)
        kinds = {(*words[:2], re.sub(r"\(.*?\)", "", before)): words
                 for words in self.random.sample(advised, len(advised))}
        chosen = self.random.choice(list(kinds.values()))
        untried = [words for kind, words in kinds.items() if kind not in self.tried_advice and words != chosen]
        self.tried_advice |= kinds.keys()
        with ThreadPoolExecutor() as pool:
            answers = list(pool.map(self.preview, untried))
        is_same = not self.is_shaken and str(self.site.state()) == before
        if is_same:
            for words, answer in zip(untried, answers):
                self.expect_accepted(words, answer)
        self.change(*chosen, is_advised=is_same)

    def preview(self, words: list[str]) -> Any:
        return self.call("plan", *words[1:]) if words[0] == "apply" else self.call(*words, "--dry-run")

    def expect_accepted(self, words: list[str], answer: Any) -> None:
        self.counts["advice tried"] += 1
        if answer.get("obstacles"):
            self.complain(f"status advises {shlex.join(words)}, which is refused: {reasons(answer)}")

    def check_drift(self) -> None:
        """Once for each CIB and design. It goes on beside the next steps, until one waits for it."""
        state, design = self.state, self.design.read_text()
        inputs = design + str([each.attrib for each in state.find("configuration//*")
                               if each.get("name") != "lpa_led_lpt"])

        def compare() -> None:
            report = self.call("drift")
            if "items" in report:
                self.counts["drift checks"] += 1
                self.complain(*checks.wrong_drift(report, design, state))

        # While the nodes are apart, each has a CIB of its own.
        if state.members() and not self.is_shaken and inputs not in self.compared:
            self.compared.add(inputs)
            self.await_drift()
            self.comparing = self.background.submit(compare)

    def await_drift(self) -> None:
        """Comes before whatever changes the design or a designed value."""
        if self.comparing:
            self.comparing.result()


def reasons(answer: Any) -> str:
    return " ".join(dict.fromkeys("\n".join(answer.get("obstacles", []) + answer.get("errors", [])).splitlines()))


def outcome(answer: Any) -> str:
    if answer["exit"] is None:
        return "killed"
    if answer["exit"] == 0:
        return "done"
    return "failed" if answer.get("outcome") == "failed" or answer.get("entry") else "refused"

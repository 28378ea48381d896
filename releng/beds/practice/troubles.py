"""Causes random troubles on a practice cluster, while the desktop shows it and a client asks for its web page.

Once a part of the window puts the service in doubt, no part may say that it runs. The command line must agree, and
while the window says that it runs, the client must get its page. Needs what releng/ui-loop needs, and about a minute
for each trouble."""
import argparse
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import time
from collections.abc import Callable
from typing import NamedTuple

from cluster import ANY_EXIT, ROOT, PracticeCluster, expect, scratch_folder

NODES = ["node1", "node2"]
WAIT_SECONDS = 300
# The parts are drawn in separate turns of the UI thread.
REDRAW_MILLIS = 1000
CLIENT = "timeout 4 bash -c 'exec 3<>/dev/tcp/192.168.10.50/80; printf \"GET / HTTP/1.0\\n\\n\" >&3; grep -q 200 <&3'"
STOP = "nginx -s stop"
CLEANUP = "crm_resource --cleanup"
MODE = "crm_attribute -n maintenance-mode -v "
NODE = "crm_attribute -N {node}.example.com -n "
META = "crm_resource -r web --meta "


class Trouble(NamedTuple):
    """Its commands run on the victim, unless they begin with "practice". The window must come to match `sign`."""
    cause: str
    sign: str
    cure: str


TROUBLES = {
    "maintenance": Trouble(f"{MODE}true; sleep 3; {STOP}", "in maintenance", MODE + "false"),
    "node-maintenance": Trouble(f"{NODE}maintenance -v on; sleep 3; {STOP}", "maintenance", NODE + "maintenance -D"),
    "service-maintenance": Trouble(f"{META}-p maintenance -v true; sleep 3; {STOP}", "manage|maintenance",
                                   META + "-d maintenance"),
    "cut": Trouble("practice cut {node} lan", "has no link", "practice heal"),
    "power": Trouble("practice unplug {node}", "button=Confirm", "practice heal"),
    "crash": Trouble("practice crash {node}", "{node} is down", "practice heal"),
    "typo": Trouble("echo 'gzipp on;' > /etc/nginx/conf.d/typo.conf; kill $(cat /run/nginx.pid)", "gzipp",
                    "rm /etc/nginx/conf.d/typo.conf"),
    "standby": Trouble(NODE + "standby -v on", "in standby", NODE + "standby -D"),
    "disabled": Trouble(META + "-p target-role -v Stopped", "disabled", META + "-d target-role"),
    "bans": Trouble("; ".join(f"crm_resource -r web --ban -N {node}.example.com" for node in NODES), "web is down",
                    "crm_resource -r web --clear"),
}
# The others would do nothing, or just the same, on the idle node.
ON_EITHER_NODE = ["node-maintenance", "cut", "power", "crash", "standby"]


def claims(window: str) -> list[str]:
    return re.findall(r"headline=. (?:Services run|Would fail over)|grid=web/\w+ . running|diagram=[^\t]*runs web",
                      window)


def hosts(window: str) -> list[str]:
    return re.findall(r"grid=web/(\w+) . running", window) + re.findall(r"diagram=(\w+) [^\t]*runs web", window)


def doubts(window: str) -> list[str]:
    patterns = [r"headline=. (?:web |It is not known|The state|No service|The cluster has no quorum)",
                r"grid=web/\w+ (?:. )?(?:not known|unknown|stopped|failed|partly|changing)",
                r"(?:Down|Not known to run|Not running): [^.\t]*(?<!-)\bweb\b", "The cluster is in maintenance"]
    for node in hosts(window):
        patterns += [f"{node} (?:is down|is being fenced|has not responded|is cut off|is in maintenance)",
                     f"diagram={node} [^\t]*(?:no response|down)", f"grid={node}/{node} . (?:unclean|offline)"]
    return re.findall("|".join(patterns), window)


class Bed(PracticeCluster):
    def __init__(self, folder: pathlib.Path) -> None:
        super().__init__(folder / "shop.cluster")
        self.record = folder / "window.txt"

    def succeeds(self, node: str, command: str) -> bool:
        command = command.format(node=node)
        if command.startswith("practice "):
            return self.practice(*command.split()[1:], exits=ANY_EXIT).exit == 0
        return self.attempt(node, command, connect_seconds=10).exit == 0

    def windows(self) -> list[str]:
        return self.record.read_text().split("\n")[:-1]

    def window(self) -> str:
        return "".join(self.windows()[-1:])

    def until(self, what: str, holds: Callable[[], object]) -> None:
        end = time.monotonic() + WAIT_SECONDS
        while not holds():
            expect(time.monotonic() < end, f"waited in vain for {what}\n{self.window()}")
            time.sleep(1)

    def recover(self, node: str) -> None:
        def is_well() -> bool:
            if re.search("failed|Clean up", self.window()) and self.window().count("online") >= len(NODES):
                self.succeeds(node, CLEANUP + "; stonith_admin --cleanup --history '*'")
                time.sleep(5)
                return False
            return ("would fail over" in self.window().lower() and len(claims(self.window())) == 3
                    and self.succeeds(node, CLIENT))
        self.until("a healthy cluster", is_well)

    def compare(self, client: str) -> tuple[bool, str]:
        """The three look at different moments, so a difference counts only if it lasts."""
        for _ in range(3):
            status = json.loads(self.run("status", "--practice", self.file, "--json", exits=ANY_EXIT).output)
            listed = any(service["name"] == "web" and service["nodes"] for service in status["services"])
            said = listed and "web" not in status["down"] + status["notKnownToRun"]
            shown = bool(claims(self.window()))
            served = self.succeeds(client, CLIENT)
            if agrees := said == shown and (served or not shown):
                break
        return agrees, f"runs: window {shown}, status {said}, client {served}"

    def contradictions(self, first: int) -> list[int]:
        """How long each lasted, in milliseconds."""
        spans: list[int] = []
        since = 0
        for window in self.windows()[first:]:
            now = int(window.split("\t")[0])
            if claims(window) and doubts(window):
                print("      at once:", now, claims(window), doubts(window))
                since = since or now
            elif since:
                spans.append(now - since)
                since = 0
        return spans

    def try_trouble(self, name: str, hits_active: bool) -> bool:
        trouble, first = TROUBLES[name], len(self.windows())
        active = hosts(self.window())[0]
        victim, other = sorted(NODES, key=lambda node: (node == active) != hits_active)
        self.succeeds(victim, trouble.cause)
        self.until(name, lambda: re.search(trouble.sign.format(node=victim), "".join(self.windows()[first:])))
        agrees, answers = self.compare(other)
        rows = len(re.findall("row=[\u2716\u25b2]", self.window()))
        if name == "power":
            self.succeeds(other, f"stonith_admin --confirm {victim}.example.com")
            self.until("the recovery", lambda: claims(self.window()))
            rows = max(rows, len(re.findall("row=[\u2716\u25b2]", self.window())))
        self.succeeds(victim, trouble.cure)
        self.recover(other)
        # Earlier fencings would count as a loop.
        self.succeeds(other, "stonith_admin --cleanup --history '*'")
        longest = max(self.contradictions(first), default=0)
        is_ok = agrees and longest <= REDRAW_MILLIS
        print(f"{'ok' if is_ok else 'FAILED'}  {name} on the {'active' if hits_active else 'idle'} node; {answers}; "
              f"rows: {rows}; parts differed for {longest} ms", flush=True)
        return is_ok


def drawn(count: int, seed: int) -> list[tuple[str, bool]]:
    """Each kind once on the active node, and then any."""
    chance = random.Random(seed)
    troubles = [(name, True) for name in chance.sample(list(TROUBLES), len(TROUBLES))]
    while len(troubles) < count:
        name = chance.choice(list(TROUBLES))
        troubles.append((name, name not in ON_EITHER_NODE or chance.random() < 0.5))
    return troubles[:count]


def watch(bed: Bed, troubles: list[tuple[str, bool]]) -> int:
    folder = bed.file.parent
    bed.record.write_text("")
    (folder / "end").unlink(missing_ok=True)
    with subprocess.Popen([ROOT / "releng/ui-loop", "WindowRecorder"],
                          env={**os.environ, "TROUBLES": str(folder)}) as desktop:
        try:
            bed.recover(NODES[0])
            passed = sum(bed.try_trouble(*trouble) for trouble in troubles)
        finally:
            (folder / "end").touch()
    print(f"{passed} of {len(troubles)} troubles passed, in {len(bed.windows())} states of the window")
    return int(passed < len(troubles) or desktop.returncode != 0)


def main() -> int:
    parser = argparse.ArgumentParser(prog="releng/bed troubles", description=__doc__)
    parser.add_argument("--count", type=int, default=30)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--running", type=pathlib.Path, metavar="FOLDER",
                        help="use the running cluster of FOLDER/shop.cluster, and keep the record there")
    options = parser.parse_args()
    troubles = drawn(options.count, options.seed)
    if options.running:
        bed = Bed(options.running.resolve())
        expect(bed.attach(), f"{bed.file} is not running")
        return watch(bed, troubles)
    with scratch_folder() as folder:
        shutil.copy(ROOT / "testdata/status/troubles/shop.cluster", folder)
        bed = Bed(folder)
        with bed.running():
            return watch(bed, troubles)

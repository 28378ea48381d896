"""Drill a cluster with real servers: healthy, with planted faults, with a slow server, and killed at random points."""
import argparse
import json
import random
import re
import statistics
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from cluster import Answer, Failure, expect, scratch_folder
from shop import ACTIVE, STANDBY, Fault, Lab, rounds, running_lab

DRILL_SECONDS = 1800
INCOMPLETE = 4
SLOW_SECONDS = 180
# A node may still be booting, or a service on its way. One more refusal names the lock.
REFUSALS_AFTER_A_KILL = 6 + 1
# Pacemaker's start succeeds with each of these.
BORROWED = ("firewall", "binds-to-loopback-only", "site-never-deployed", "no-input")
FAULTS = (
    Fault("expired-certificate", "proxy", "has a certificate that expired",
          "keep /etc/haproxy/shop.pem; openssl x509 -in /etc/shop/static.pem -signkey /etc/shop/static.pem -days -1 "
          "| cat - /etc/ssl/private/ssl-cert-snakeoil.key > /etc/haproxy/shop.pem", "back /etc/haproxy/shop.pem"),
    Fault("no-backend", "proxy", "HTTP status 503",
          "keep /etc/haproxy/haproxy.cfg; sed -i /http-request/d /etc/haproxy/haproxy.cfg",
          "back /etc/haproxy/haproxy.cfg"),
    Fault("dies-later", "app", "has died",
          "keep /opt/orders/serve; sed -i '1a sleep 8; exit 1' /opt/orders/serve", "back /opt/orders/serve"),
)


class Drills:
    def __init__(self, lab: Lab, folder: Path) -> None:
        self.lab = lab
        self.folder = folder

    def words(self, *action: str) -> list[str]:
        return ["operate", "ssh://" + ACTIVE, "-F", self.lab.ssh_config, *action, "--yes"]

    def drill_words(self, *options: str) -> list[str]:
        return self.words("drill", "--allow-outage", "-o", str(self.folder), *options)

    def drill(self, *options: str, exit_code: int = 0) -> Answer:
        return self.lab.run(*self.drill_words(*options), exits=(exit_code,), seconds=DRILL_SECONDS)

    def report(self) -> Any:
        return json.loads(max(self.folder.glob("*-drill-*.json")).read_text())

    def places(self) -> list[str]:
        return re.findall(r"(\w+_ip)\s.*Started (\w+)", self.lab.on(ACTIVE, "crm_mon --one-shot"))

    def expect_service(self) -> None:
        expect(not (down := self.lab.on(ACTIVE, "sh build.sh down")), f"these are down: {down}")
        cib = self.lab.on(ACTIVE, "cibadmin --query")
        expect("cli-prefer-drill" not in cib and 'name="standby" value="on"' not in cib, "the drill has left its marks")

    def reset(self) -> None:
        self.lab.on(STANDBY, f"systemctl reset-failed; crm_standby -N {STANDBY} -v on; crm_standby -N {ACTIVE} -D; "
                    "cibadmin --replace --scope constraints --xml-text '<constraints/>'; crm_resource --cleanup; "
                    f"crm_resource --wait --timeout 300s; crm_standby -N {STANDBY} -D; crm_resource --wait")

    @contextmanager
    def planted(self, fault: Fault) -> Iterator[None]:
        self.lab.on(STANDBY, fault.plant)
        try:
            yield
        finally:
            self.lab.on(STANDBY, fault.mend)
            self.reset()

    def expect_pass(self, homes: list[str]) -> None:
        report = self.report()
        expect(report["outcome"] == "passed", f"these are open: {report['unchecked'] + report['readinessWarnings']}")
        tests = report["moves"] + report["nodes"]
        expect(all(test["status"] == "passed" for test in tests), f"not every test has passed: {tests}")
        expect(all(move["outageSeconds"] > 0.2 for move in report["moves"]), f"no move is that quick: {tests}")
        tried = {(move["service"], move["node"]) for move in report["moves"]}
        expect(len(tried) == 2 * len(homes), f"it has only tried {tried}")
        expect(self.places() == homes, "the services are not where they began")
        self.expect_service()

    def healthy(self) -> None:
        homes = self.places()
        self.drill()
        self.expect_pass(homes)
        expect(len(self.report()["nodes"]) == 2, "it has not fenced both nodes")
        status = " ".join(self.lab.run("status", "ssh://" + ACTIVE, "-F", self.lab.ssh_config).text.split())
        expect(f"last answered on {STANDBY}" in status and "never tried" not in status, status)

    def faults(self) -> None:
        known = {fault.name: fault for faults in rounds().values() for fault in faults}
        for fault in [known[name]._replace(words="") for name in BORROWED] + list(FAULTS):
            with self.planted(fault):
                said = self.drill("--moves-only", "--skip", "readiness", "--client-timeout", "20", exit_code=1).errors
                expect(fault.words in said and f"is back on {ACTIVE}" in said, f"{fault.name}: {said}")
                self.expect_service()
                ways_back = [move for move in self.report()["moves"] if move["node"] == move.get("from")]
                expect(all(move["status"] == "failed" for move in ways_back), f"a way back counts: {ways_back}")
                print(f"  {fault.name}: {self.report()['failure'].splitlines()[0]}")

    def incomplete(self) -> None:
        self.drill("--moves-only", "--skip", "readiness", exit_code=INCOMPLETE)
        report = self.report()
        expect(report["outcome"] == "incomplete" and report["readinessWarnings"] and not report["designSha256"], report)

    def slow(self) -> None:
        with self.planted(Fault("slow", "app", "", "keep /opt/orders/serve; "
                                f"sed -i '1a sleep {SLOW_SECONDS}' /opt/orders/serve", "back /opt/orders/serve")):
            result = json.loads(self.lab.run(*self.words("move", "app"), "--json").output)["clients"][0]
            expect(result["verdict"] == "answers" and 0 < result["outageSeconds"] - SLOW_SECONDS < 20, result)

    def refusals(self) -> None:
        words = [word.replace("ssh://" + ACTIVE, "ssh://" + STANDBY) for word in self.drill_words()]
        self.lab.on(STANDBY, "systemctl stop pacemaker corosync")
        try:
            said = self.lab.run(*words, exits=(1,)).text
            expect(f"The cluster is not running on {STANDBY}" in said, said)
        finally:
            self.lab.on(STANDBY, "systemctl start corosync pacemaker")
            self.lab.on(ACTIVE, f"timeout 120 sh -c 'until crm_mon -1 | grep \"Online.*{STANDBY}\"; do sleep 2; done'")
            self.reset()

    def run_until(self, seconds: float) -> bool:
        """Kills the drill that long after its first step has begun. Returns whether it has ended before that."""
        words = self.drill_words()
        log = self.folder / "drill.log"
        for _ in range(REFUSALS_AFTER_A_KILL):
            with log.open("w") as output, subprocess.Popen(self.lab.command(*words), stdin=subprocess.DEVNULL,
                                                           stdout=output, stderr=output) as drill:
                while drill.poll() is None and "Step 1 of" not in log.read_text():
                    time.sleep(0.2)
                try:
                    if drill.wait(seconds) in (0, INCOMPLETE):
                        return True
                except subprocess.TimeoutExpired:
                    print("  killed at:", *re.findall(r"(?m)^Step .*", log.read_text())[-1:])
                    return False
                finally:
                    drill.kill()
            expect("Step 1 of" not in log.read_text(), log.read_text())
            print("  refused:", log.read_text().partition("clusterwright: ")[2].partition("\n")[0])
            # As a user would, it breaks the lock that the refusal names.
            lock = re.search(r"--break-lock (\w+)", log.read_text())
            if lock:
                words = self.drill_words("--break-lock", lock.group(1))
            else:
                time.sleep(5)
        raise Failure(log.read_text())

    def kills(self, count: int, seed: int) -> None:
        chance = random.Random(seed)
        homes = self.places()
        while count:
            if self.run_until(chance.uniform(1, 80)):
                self.expect_pass(homes)
                print("  a drill has ended")
            else:
                count -= 1
        expect(self.run_until(DRILL_SECONDS), "the last drill does not end")
        self.expect_pass(homes)

    def swapped(self) -> None:
        """It takes the services down, and so comes last."""
        self.lab.on(ACTIVE, "crm_resource -r bmc1 -p ip -v 10.20.0.112; crm_resource -r bmc2 -p ip -v 10.20.0.111; "
                    "crm_resource --wait")
        said = self.drill(exit_code=1).text
        expect("The fence devices may be swapped" in said, said)

    def bench(self) -> None:
        seconds: dict[bool, list[float]] = {False: [], True: []}
        # Each kind of move goes in both directions.
        for checks in (False, False, True, True) * 3:
            began = time.monotonic()
            self.lab.run(*self.words("move", "proxy"), *([] if checks else ["--skip", "clients"]))
            seconds[checks].append(time.monotonic() - began)
        plain, checked = statistics.median(seconds[False]), statistics.median(seconds[True])
        print(f"  a move takes {plain:.2f} s, and {checked:.2f} s with the client check: {checked / plain:.2f} times")


def main() -> int:
    usual = ["healthy", "faults", "incomplete", "slow", "refusals", "kills", "swapped"]
    parser = argparse.ArgumentParser(prog="releng/bed drill", description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=", ".join([*usual, "bench"]))
    parser.add_argument("--kills", type=int, default=20, metavar="COUNT")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--keep", action="store_true", help="leave the cluster running, for the next run with this")
    arguments = parser.parse_args()
    if not set(arguments.parts) <= {*usual, "bench"}:
        parser.error("there is no such part")
    with running_lab(arguments.keep) as lab, scratch_folder() as folder:
        drills = Drills(lab, folder)
        for part in arguments.parts or usual:
            print(part)
            if part == "kills":
                drills.kills(arguments.kills, arguments.seed)
            else:
                getattr(drills, part)()
    print("All parts have passed.")
    return 0

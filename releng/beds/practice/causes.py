"""Let each round of faults strike in a failover. Compare live and saved causes, and follow the advice."""
import argparse
import json
import shlex
import time
from pathlib import Path

from cluster import ANY_EXIT, ROOT
from shop import ACTIVE, STANDBY, Fault, Lab, rounds, running_lab
from way_back import STARTING, Trials


def compare(trials: Trials, faults: list[Fault], folder: Path) -> None:
    lab = trials.lab
    folder.mkdir(parents=True, exist_ok=True)
    began = int(time.time())
    lab.on(STANDBY, "\n".join(fault.plant for fault in faults))
    lab.on(ACTIVE, "crm_standby -v on; crm_resource --wait --timeout 300s; crm_standby -D; crm_resource --wait")
    (folder / "status.txt").write_text(lab.on(ACTIVE, "crm_mon -1rfAL"))
    for node in (ACTIVE, STANDBY):
        (folder / f"{node}.log").write_text(lab.on(node, f"journalctl -q -o short-iso-precise --since @{began}"))
    files = [str(folder / name) for name in ("status.txt", f"{ACTIVE}.log", f"{STANDBY}.log")]
    saved = lab.run("logs", *files, "--events", exits=ANY_EXIT).output
    (folder / "answer.txt").write_text(saved)
    causes = live_causes(lab)
    said = "\n".join(f"  live: {cause['says']}. {cause['means']}" for cause in causes)
    print(said)
    for fault in faults:
        trials.judge(fault.name, ["NOT NAMED"] * (fault.words not in said))
    print("  saved: see", folder / "answer.txt")
    lab.on(STANDBY, "\n".join(fault.mend for fault in reversed(faults)))
    for cause in causes:
        if cause["command"]:
            lab.run(*shlex.split(cause["command"])[1:], "--yes", exits=ANY_EXIT)
    trials.judge("after the advice", lab.on(ACTIVE, "sh build.sh down").split()
                 + [cause["says"] for cause in live_causes(lab) if cause["severity"] == "error"])
    trials.reset()


def live_causes(lab: Lab) -> list[dict[str, str]]:
    answer = lab.run("status", "ssh://" + ACTIVE, "-F", lab.ssh_config, "--json", exits=ANY_EXIT)
    return list(json.loads(answer.output)["causes"])


def main() -> int:
    parser = argparse.ArgumentParser("releng/bed causes", description=__doc__)
    parser.add_argument("rounds", nargs="*", help="of testdata/readiness/faults.txt; by default, all")
    parser.add_argument("--keep", action="store_true", help="leave the practice cluster running for the next run")
    parser.add_argument("--output", type=Path, default=ROOT / ".build/causes", help="gets the evidence and the answers")
    arguments = parser.parse_args()
    if not set(arguments.rounds) <= set(rounds()):
        parser.error("the rounds are " + ", ".join(rounds()))
    with running_lab(arguments.keep) as lab:
        trials = Trials(lab, arguments.output)
        trials.reset()
        for name in arguments.rounds or rounds():
            faults = [fault for fault in rounds()[name] if fault.service != "-" and fault.name not in STARTING]
            if faults:
                compare(trials, faults, arguments.output / name)
    return 1 if trials.wrong else 0

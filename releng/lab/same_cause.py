"""Let each round of faults strike in a failover. Compare live and saved causes, and follow the advice.

    releng/live-causes FOLDER [--keep] [ROUND...]      FOLDER gets the evidence and the answers
"""
import json
import shlex
import sys
import time
from pathlib import Path

from go_back import STARTING, Trials
from shop import ACTIVE, STANDBY, Fault, Lab, clusterwright, practice, rounds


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
    saved = clusterwright("logs", *files, "--events").stdout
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
            clusterwright(*shlex.split(cause["command"])[1:], "--yes")
    trials.judge("after the advice", lab.on(ACTIVE, "sh build.sh down").split()
                 + [cause["says"] for cause in live_causes(lab) if cause["severity"] == "error"])
    trials.reset()


def live_causes(lab: Lab) -> list[dict[str, str]]:
    return list(json.loads(clusterwright("status", "ssh://" + ACTIVE, "-F", lab.config, "--json").stdout)["causes"])


def main(folder: str, *words: str) -> int:
    try:
        trials = Trials(Lab(), Path(folder))
        trials.reset()
        for name in [word for word in words if word != "--keep"] or rounds():
            faults = [fault for fault in rounds()[name] if fault.service != "-" and fault.name not in STARTING]
            if faults:
                compare(trials, faults, Path(folder, name))
    finally:
        if "--keep" not in words:
            practice("down")
    return 1 if trials.wrong else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if sys.argv[1:] and not sys.argv[1].startswith("-") else __doc__)

"""Plant faults on a standby, ask "status", crash the active node, and compare.

    releng/bed readiness [--ask-only] [--keep] [ROUND...]
    releng/bed readiness-designs [FILE...]     boots each, or the example of every template, and fails
                                               if anything gets a warning

The rounds are in testdata/readiness/faults.txt. --keep leaves the practice cluster running, for the next run with it.
"""
import json
import re
import shutil
import sys
from pathlib import Path

from cluster import ANY_EXIT, ROOT, Commands, PracticeCluster, expect, scratch_folder
from shop import ACTIVE, STANDBY, Fault, Lab, rounds, running_lab


def ask(lab: Lab, faults: list[Fault]) -> list[str]:
    """Return what is wrong with the answer."""
    done = lab.run("status", "ssh://" + ACTIVE, "-F", lab.ssh_config, "--json", exits=ANY_EXIT)
    status = json.loads(done.output)
    said = "\n".join(f"    {cause['severity']}: {cause['says']}. {cause['means']} {' '.join(cause['effects'])}"
                     for cause in status["causes"])
    print(f"  failover: {status['failover']['answer']}\n{said}", flush=True)
    wrong = [f"{fault.name} is not named" for fault in faults if fault.words not in said]
    if not any(fault.words for fault in faults) and re.search('not-ready|"lacks"', json.dumps(status["readiness"])):
        wrong.append("a false alarm")
    is_bare_yes = status["failover"]["answer"] == "yes" and not status["failover"]["gaps"]
    if any(fault.service != "-" for fault in faults) and is_bare_yes:
        wrong.append("a wrong yes")
    expected = {"yes": 0, "no": 1, "unknown": 2}[status["failover"]["answer"]]
    return wrong + ([f"the exit code is {done.exit}"] if done.exit != expected else [])


def crash(lab: Lab, faults: list[Fault]) -> list[str]:
    lab.practice("crash", ACTIVE)
    lab.on(STANDBY, f"timeout 120 sh -c 'until crm_mon -1 | grep \"OFFLINE.*{ACTIVE}\"; do sleep 2; done'")
    down = set(lab.on(STANDBY, "crm_resource --wait --timeout 150s >&2 || :; sh build.sh down").split())
    print("  down after the crash:", *sorted(down), flush=True)
    return [f"{service} is not as expected" for service in down ^ ({fault.service for fault in faults} - {"-"})]


def is_ready(design: str) -> bool:
    # A practice cluster goes by its design's path, and somebody may be practicing with the original.
    with scratch_folder() as folder:
        cluster = PracticeCluster(Path(shutil.copy(design, folder)))
        with cluster.running():
            status = json.loads(cluster.run("status", "--practice", cluster.file, "--json", exits=ANY_EXIT).output)
    answers = [each for node in status["readiness"]
               for each in node["resources"] + [node["reboot"], node["machine"]]]
    reasons = [reason for each in answers for reason in each["reasons"]]
    said = {f"  {reason['gap'] or reason['answer']}: {reason['says']}" for reason in reasons}
    print(f"{design}: {len(answers)} answers", *sorted(said), sep="\n", flush=True)
    # Such a reason would be about the real agent, which a stand-in has replaced.
    if any("command not found" in line or "module is not loaded" in line for line in said):
        return False
    return all(reason["gap"] in ("unasked", "differs") for reason in reasons)


def template_examples() -> list[str]:
    listed = Commands().run("new", "--help").output.partition("Templates:\n")[2].splitlines()
    expect(listed, "the help of new lists no templates")
    return [str(ROOT / "examples" / f"{line.split()[0]}.cluster") for line in listed]


def main() -> int:
    words = sys.argv[1:]
    if words[:1] == ["--designs"]:
        return 0 if all([is_ready(design) for design in words[1:] or template_examples()]) else 1
    names = [word for word in words if word not in ("--ask-only", "--keep")]
    if set(names) - set(rounds()):
        sys.exit(__doc__)
    wrong = []
    with running_lab(keep="--keep" in words) as lab:
        for name in names or rounds():
            print(name, flush=True)
            faults = rounds()[name]
            crashes = "--ask-only" not in words and any(fault.service != "-" or not fault.words for fault in faults)
            lab.on(STANDBY, "\n".join(fault.plant for fault in faults))
            wrong += ask(lab, faults) + (crash(lab, faults) if crashes else [])
            if crashes and all(fault.service == "-" for fault in faults):
                # Every service has come to the standby, and usermod refuses an account that runs a process.
                lab.on(STANDBY, f"crm_standby --node {STANDBY} --update on; crm_resource --wait")
            lab.on(STANDBY, "\n".join(fault.mend for fault in reversed(faults)))
            if crashes:
                lab.revive()
    print("\n".join(wrong) or "All answers were right.")
    return 1 if wrong else 0

"""Plant faults on a standby, ask "status", crash the active node, and compare.

    releng/live-readiness [--ask-only] [--keep] [ROUND...]
    releng/live-readiness --designs FILE...     boots each, and fails if anything is "not ready"

The rounds are in testdata/readiness/faults.txt. --keep leaves the practice cluster running, and the next run uses it.
CLUSTERWRIGHT names another launcher.
"""
import json
import sys

from shop import ACTIVE, STANDBY, Fault, Lab, clusterwright, practice, rounds


def ask(lab: Lab, faults: list[Fault]) -> list[str]:
    """Return what is wrong with the answer."""
    done = clusterwright("status", "ssh://" + ACTIVE, "-F", lab.config, "--json")
    status = json.loads(done.stdout)
    said = "\n".join(f"    {cause['severity']}: {cause['says']}. {cause['means']}" for cause in status["causes"])
    print(f"  failover: {status['failover']['answer']}\n{said}", flush=True)
    wrong = [f"{fault.name} is not named" for fault in faults if fault.words not in said]
    if not any(fault.words for fault in faults) and "not-ready" in json.dumps(status["readiness"]):
        wrong.append("a false alarm")
    if any(fault.service != "-" for fault in faults) and status["failover"]["answer"] == "yes":
        wrong.append("a wrong yes")
    return wrong + ([f"the exit code is {done.returncode}"] if done.returncode else [])


def crash(lab: Lab, faults: list[Fault]) -> list[str]:
    practice("crash", ACTIVE)
    lab.on(STANDBY, f"timeout 120 sh -c 'until crm_mon -1 | grep \"OFFLINE.*{ACTIVE}\"; do sleep 2; done'")
    down = set(lab.on(STANDBY, "crm_resource --wait --timeout 150s >&2 || :; sh build.sh down").split())
    print("  down after the crash:", *sorted(down), flush=True)
    return [f"{service} is not as expected" for service in down ^ ({fault.service for fault in faults} - {"-"})]


def is_ready(design: str) -> bool:
    try:
        clusterwright("practice", design, "up").check_returncode()
        status = json.loads(clusterwright("status", "--practice", design, "--json").stdout)
    finally:
        clusterwright("practice", design, "down")
    answers = [each for node in status["readiness"] for each in node["resources"] + [node["reboot"]]]
    reasons = {f"  {reason['answer']}: {reason['says']}" for each in answers for reason in each["reasons"]}
    print(f"{design}: {len(answers)} answers", *sorted(reasons), sep="\n", flush=True)
    return all(each["answer"] != "not-ready" for each in answers)


def main(words: list[str]) -> int:
    if words[:1] == ["--designs"]:
        return 0 if all([is_ready(design) for design in words[1:]]) else 1
    names = [word for word in words if word not in ("--ask-only", "--keep")]
    if set(names) - set(rounds()):
        sys.exit(__doc__)
    wrong = []
    try:
        lab = Lab()
        for name in names or rounds():
            print(name, flush=True)
            faults = rounds()[name]
            crashes = "--ask-only" not in words and any(fault.service != "-" or not fault.words for fault in faults)
            lab.on(STANDBY, "\n".join(fault.plant for fault in faults))
            wrong += ask(lab, faults) + (crash(lab, faults) if crashes else [])
            lab.on(STANDBY, "\n".join(fault.mend for fault in reversed(faults)))
            if crashes:
                lab.revive()
    finally:
        if "--keep" not in words:
            practice("down")
    print("\n".join(wrong) or "All answers were right.")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

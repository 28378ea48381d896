"""next.sh is killed at random points of a change that reboots both nodes, and the technician only runs it again.

usage: site-kills [KILLS [SEED]]"""
import random
import shlex
import subprocess
import sys
import time

from apply.kills import await_nodes
from cluster import PATIENCE, expect
from offline_site import AGAIN, FIRST, PASSPHRASE, SECOND, Visit, paired_site

MOST_LINES = 40
# So that the kills fall into the way back too.
MOST_IN_A_CHANGE = 10
LONGEST_DELAY = 1.0
KILLED = -1


def run(visit: Visit, node: str, options: str, dice: random.Random | None) -> tuple[int, str]:
    """With dice, the script and the program are killed some lines after the plan, unless they end before."""
    line = f"sh /root/{node}/next.sh {options} --yes --allow-outage --practice"
    script = f"echo $$ > /run/group; echo {shlex.quote(PASSPHRASE)} | {line} 2>&1"
    process = subprocess.Popen(visit.cluster.login(node, f"setsid -w sh -c {shlex.quote(script)}"), text=True,
                               stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    said = [f"{node}# {line}\n"]
    left, is_running, is_killed = dice.randrange(MOST_LINES) if dice else 0, False, False
    for text in process.stdout or ():
        said.append(text)
        is_running |= "be undone" in text
        left -= is_running
        if dice and left == -1:
            time.sleep(dice.uniform(0, LONGEST_DELAY))
            is_killed = visit.cluster.attempt(node, "kill -KILL -$(cat /run/group)", 5).exit == 0
            said.append("[killed]\n")
            print(f"killed  {node} after: {text.strip()[:90]}", flush=True)
    code = process.wait(PATIENCE)
    visit.cluster.transcript.append("".join(said))
    return KILLED if is_killed and code not in (0, AGAIN) else code, "".join(said)


def finish(visit: Visit, node: str, options: str, dice: random.Random, most: int) -> int:
    """Returns the number of kills."""
    kills = 0
    before = visit.boots()
    while True:
        code, said = run(visit, node, options, dice if kills < min(most, MOST_IN_A_CHANGE) else None)
        if code == 0:
            break
        expect(code in (KILLED, AGAIN), f"the run has ended with {code}:\n{said}")
        kills += code == KILLED
        if code == AGAIN:
            visit.await_reboot(before)
        await_nodes(visit.cluster)
    expect(all(old != new for old, new in zip(before, visit.boots())), "a node has not rebooted")
    visit.cluster.settle()
    visit.cluster.expect_running()
    visit.cluster.expect_safe()
    return kills


def main() -> int:
    left = int(sys.argv[1]) if len(sys.argv) > 1 else 20
    dice = random.Random(int(sys.argv[2]) if len(sys.argv) > 2 else 1)
    with paired_site() as (visit, _):
        while left > 0:
            left -= finish(visit, FIRST, "--again", dice, left)
            visit.next(FIRST, "plan")
            left -= finish(visit, SECOND, "--back", dice, left)
    return 0

"""Applies changes to a practice cluster, and compares what happens with what the plan said.

  random [COUNT] [SEED]  random changes in a row (default: 50). Pacemaker's logs must show exactly the interruptions
                         that each plan named, a second plan must be empty, and nobody may be fenced.
  kinds [KIND...]        each kind of change once, with the same checks; no secret may show
  kill [COUNT] [SEED]    cuts the connection, kills the command or crashes a node at random points (default: 100).
                         No healthy node may be fenced, nothing may run twice, and apply must resume to the end.
  jobs [COUNT] [SEED]    the same for update, reboot, stop, start and fencing, without crashes (default: 30); then a
                         change without one node
  mishaps [COUNT] [SEED] bans, failures and lost nodes at random (default: 60). It records the logs and the status in
                         .build/mishaps.zip, and AgreementTest judges them.
  bench                  an unchanged plan against status, and a token change against a restart of the cluster
  quick                  three random changes

After a failure, the designs, output and logs are saved in the directory KEEP."""
import random
import sys

from apply import bench, jobs, kills, kinds, mishaps, random_changes

QUICK_SEED = 4


def count_and_seed(words: list[str], usual: int) -> tuple[int, int]:
    seed = int(words[1]) if len(words) > 1 else random.randrange(10 ** 6)
    print(f"seed {seed}", flush=True)
    return int(words[0]) if words else usual, seed


def run(name: str, words: list[str]) -> bool:
    """False if the arguments are wrong."""
    numbers = len(words) <= 2 and all(word.isdecimal() for word in words)
    if name == "random" and numbers:
        random_changes.run(*count_and_seed(words, 50))
    elif name == "kill" and numbers:
        kills.run(*count_and_seed(words, 100))
    elif name == "jobs" and numbers:
        jobs.run(*count_and_seed(words, 30))
    elif name == "kinds" and set(words) <= kinds.KINDS.keys():
        kinds.run(words)
    elif name == "mishaps" and numbers:
        mishaps.run(*count_and_seed(words, 60))
    elif name == "bench" and not words:
        bench.run()
    elif name == "quick" and not words:
        random_changes.run(3, QUICK_SEED, guests=False)
    else:
        return False
    return True


def main() -> int:
    name, *words = sys.argv[1:] or [""]
    if run(name, words):
        return 0
    print(f"{__doc__}\nThe kinds are {', '.join(kinds.KINDS)}.")
    return 0 if {"-h", "--help"} & {name, *words} else 2

"""Builds an old, untidy cluster on practice nodes, imports it, and takes random steps without --practice: faults and
repairs, a colleague's pcs commands, actions, jobs, apply, rollback, adopt, and what status advises. Meanwhile, a client
commits to its replicated PostgreSQL. It is a fault if:

  - a primary lacks a row that was acknowledged, or a service runs on both nodes;
  - drift shows what nobody has changed, or misses what somebody has;
  - a command is said to be done and is not, or takes a service away without having asked;
  - apply or rollback overwrites what an agent keeps in the CIB;
  - status advises a command that is refused in that state, or finds no error while a database has no primary.

Each step is chosen by the seed and the cluster's state, so timing can make two runs differ."""
import argparse
import os
import pathlib
import random
import signal
import time

from apply import bench
from cluster import ROOT, expect
from inherited import checks
from inherited.client import Client, committing
from inherited.operator import Operator
from inherited.site import NODES, InheritedSite, inherited_site
from inherited.steps import Steps


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="releng/bed inherited", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("count", nargs="?", type=int, default=100, metavar="COUNT", help="of steps (default: 100)")
    parser.add_argument("seed", nargs="?", type=int, default=random.randrange(10 ** 6), metavar="SEED")
    parser.add_argument("--hold", action="store_true", help="only build the cluster, and keep it until Ctrl+C")
    parser.add_argument("--bench", action="store_true", help="first measure an unchanged plan against status")
    return parser.parse_args()


def check(operator: Operator, client: Client) -> bool:
    """Whether a primary's rows were counted."""
    operator.record(f"== {operator.state}; {len(client.acknowledged)} rows")
    # The nodes are not asked at the same instant, so a service that moves can be seen twice.
    if checks.running_twice(operator.state):
        operator.complain(*checks.running_twice(operator.site.state()))
    counts = {node: client.newly_lost(node) for node in operator.state.running("ms_pg")}
    operator.complain(*(f"{node} is primary without {lost} acknowledged rows" for node, lost in counts.items() if lost))
    operator.check_drift()
    return any(lost is not None for lost in counts.values())


def walk(operator: Operator, count: int, seed: int) -> None:
    steps, primary = Steps(operator), operator.state.running("ms_pg")
    with committing(operator.site) as client:
        operator.site.wait(30, lambda _: client.acknowledged)
        expect(client.acknowledged, "the client cannot commit")
        for operator.step in range(1, count + 1):
            operator.random.seed(f"{seed} {operator.step}")
            steps.take_one()
            operator.counts["steps with a primary"] += check(operator, client)
            former, primary = primary, operator.state.running("ms_pg") or primary
            operator.counts["changes of primary"] += former != primary
        steps.recover()
        if not check(operator, client):
            operator.complain("the database has not come back, so its rows were not counted")
        operator.await_drift()
        operator.counts.update({"rows acknowledged": len(client.acknowledged), "rows lost": len(client.lost)})


def run(site: InheritedSite, folder: pathlib.Path, arguments: argparse.Namespace) -> list[str]:
    """Returns the faults."""
    folder.mkdir(parents=True)
    print(f"seed {arguments.seed}; the transcript is in {folder}", flush=True)
    operator = Operator(site, folder)
    operator.record(site.run("import", "--protect", "-F", site.ssh_config, "ssh://node1", "-o", operator.design).text)
    operator.complain(*checks.state_in_design(operator.design.read_text()))
    # The leftover bans are errors to status.
    if arguments.bench and not all(bench.plan_against_status(["-F", site.ssh_config, operator.design], (0, 1, 2))):
        operator.complain("an unchanged plan misses a goal")
    try:
        walk(operator, arguments.count, arguments.seed)
    finally:
        for node in NODES:
            (folder / f"{node}.log").write_text(site.ask(node, "cat /var/log/messages").stdout)
        print("\n".join(f"{count:7} {name}" for name, count in sorted(operator.counts.items())))
    return operator.faults


def main() -> int:
    arguments = parse_arguments()
    with inherited_site() as site:
        while arguments.hold:
            print(f"The cluster keeps running until you press Ctrl+C, or end process {os.getpid()}.\n"
                  f"  clusterwright import -F {site.ssh_config} ssh://node1\n  ssh -F {site.ssh_config} node1\n"
                  f"  clusterwright practice {site.hardware} crash node1", flush=True)
            signal.pause()
        faults = run(site, ROOT / ".build/inherited" / time.strftime("%Y%m%d-%H%M%S"), arguments)
    print(*faults, sep="\n")
    return int(bool(faults))

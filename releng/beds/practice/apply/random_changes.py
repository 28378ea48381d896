"""Seeded random changes in a row, now and then beside an operator's standby or ban."""
import contextlib
import random
from collections.abc import Iterator

from apply import changes, trial
from apply.design import first_design
from apply.designed_cluster import Cluster, practice_cluster
from cluster import expect

OPERATOR_CHANCE = 0.2


@contextlib.contextmanager
def operator(cluster: Cluster, dice: random.Random) -> Iterator[tuple[str, str]]:
    """Sets a standby or a ban, which must still be there afterward. Yields its kind, and a banned service's name."""
    node = dice.choice(cluster.members()) + ".example.com"
    service = dice.choice(cluster.design.services).name
    if dice.random() < 0.5:
        hold, service = "standby", ""
        command = f"crm_attribute --node {node} --name standby"
        begin, query, end = f"{command} --update on", f"{command} --query --quiet | grep -x on", f"{command} --delete"
    else:
        hold = "ban"
        command = f"crm_resource --resource {service} --node {node}"
        begin, end = f"{command} --ban", f"{command} --clear"
        query = f"cibadmin --query --xpath \"//rsc_location[@id='cli-ban-{service}-on-{node}']\""
    cluster.on_any(begin)
    cluster.settle()
    yield hold, service
    expect(cluster.attempt(cluster.members()[0], query).exit == 0, f"the operator's {hold} is gone")
    cluster.on_any(end)
    cluster.settle()


def change_beside_operator(cluster: Cluster, dice: random.Random, label: str) -> None:
    with operator(cluster, dice) as (hold, service):
        while True:
            design, what = changes.changed(cluster.design, dice, dice.randint(1, 3))
            # A ban ends with its service.
            if not service or service in (each.name for each in design.services):
                break
        planned = trial.change(cluster, design, f"{label} {what} (beside a {hold})")
        expect([each["kind"] for each in planned["kept"]] == [hold],
               f"the plan keeps {planned['kept']}, not the {hold}")


def run_on(cluster: Cluster, count: int, dice: random.Random) -> None:
    for number in range(1, count + 1):
        if dice.random() < OPERATOR_CHANCE:
            change_beside_operator(cluster, dice, f"{number}.")
        else:
            design, what = changes.changed(cluster.design, dice, dice.choice((1, 1, 2, 3)))
            trial.change(cluster, design, f"{number}. {what}")


def run(count: int, seed: int, guests: bool = True) -> None:
    with practice_cluster(first_design(guests)) as cluster:
        run_on(cluster, count, random.Random(seed))

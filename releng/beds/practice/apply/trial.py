"""Applies one change, and checks that it does what its plan says."""
import json
import pathlib
import re
import time
from typing import Any

from apply.design import Design
from apply.designed_cluster import Cluster
from cluster import CHANGES_FOUND, Answer, expect


def plan(cluster: Cluster, *options: str | pathlib.Path) -> Any:
    answer = cluster.run("plan", "--practice", cluster.file, "--json", *options, exits=(0, CHANGES_FOUND))
    planned = json.loads(answer.output)
    expect(bool(planned["steps"]) == (answer.exit == CHANGES_FOUND), f"exit code {answer.exit} does not fit")
    return planned


def apply(cluster: Cluster, *options: str | pathlib.Path, exits: tuple[int, ...] = (0,)) -> Answer:
    return cluster.run("apply", "--practice", cluster.file, "--yes", *options, exits=exits)


def expect_as_designed(cluster: Cluster, design: Design, *options: str | pathlib.Path, crashed: str = "") -> None:
    cluster.design = design
    cluster.settle()
    cluster.expect_safe(crashed)
    cluster.expect_running()
    known = pathlib.Path(cluster.ssh_config).with_name("design.cluster").read_text()
    expect(known == design.text(), "the practice cluster has not taken over the design")
    cluster.run("plan", "--practice", cluster.file, *options)


def owners(before: Design, after: Design) -> dict[str, str]:
    """The service that each resource was in, and that each name of a service means, by its earlier name."""
    names = {}
    for service in after.services:
        earlier = [old.name for old in before.services if old.identity == service.identity]
        names[service.name] = (earlier or [service.name])[0]
    for service in before.services:
        names |= {name: service.name for name in (service.name, *(member.resource for member in service.members))}
    return names


def services(names: set[str], before: Design, after: Design) -> list[str]:
    """A guest's storage counts as the guest."""
    known = owners(before, after)
    return sorted({guest[0] if (guest := re.search(r"vm\d+", name)) else known.get(name, name) for name in names})


def expect_interrupted(cluster: Cluster, planned: Any, mark: str, before: Design, after: Design) -> list[str]:
    """Returns the services that were interrupted."""
    stopped = {name for name in cluster.interrupted_since(mark) if not re.fullmatch(r"bmc_node\d|pdu1", name)}
    really, named = services(stopped, before, after), services(set(planned["services"]), before, after)
    expect(really == named, f"the plan named {named}, but {really} were interrupted: {sorted(stopped)}")
    # A full stop names only services.
    if planned["effect"] != "full-stop":
        resources = {each["resource"] for step in planned["steps"] for each in step["resources"] if each["interrupts"]}
        expect(stopped == resources, f"the plan named {sorted(resources)}, but {sorted(stopped)} were interrupted")
    return really


def change(cluster: Cluster, design: Design, what: str, *options: str | pathlib.Path, outage: bool = False) -> Any:
    """Returns the plan. `options` go to plan and apply."""
    before = cluster.design
    cluster.write(design)
    planned = plan(cluster, *options)
    expect(planned["outage"] == outage, f"the plan is {'not ' * outage}an outage: {json.dumps(planned, indent=1)}")
    mark, start = cluster.mark_logs(), time.monotonic()
    apply(cluster, *options, *["--allow-outage"] * outage)
    seconds = time.monotonic() - start
    expect_as_designed(cluster, design, *options)
    interrupted = expect_interrupted(cluster, planned, mark, before, design)
    print(f"ok  {what}: {len(planned['steps'])} steps in {seconds:.0f} s; "
          f"interrupted as planned: {', '.join(interrupted) or 'nothing'}", flush=True)
    return planned

"""A cluster's whole life: a new volume, the upgrade from Debian 12 to 13, and random faults."""
import os
import random
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import repository
from design import Design
from image import Image
from jobs import expect, operate
from rack import in_parallel
from trial import Trial

FAULTS = 10
MIRROR_PORT = 8013
# Under emulation, each index of the manuals would take minutes.
USE_MIRROR = """set -e; rm -f /var/lib/man-db/auto-update
echo 'deb [trusted=yes] http://{}:{}/ bookworm main' > /etc/apt/sources.list
apt-get update --error-on=any"""


def mirror(image: Image, design: Design) -> Path:
    """The first call needs the host's network."""
    kept = [name for name in design.packages if name != "fence-agents"]
    added = ["fence-agents-ipmilan", "fence-agents-apc", "tzdata-legacy"]
    return repository.build_upgrade(image, [*kept, "fence-agents-", *added])


def life(trial: Trial) -> None:
    """The design of --change is applied, and upgraded to Debian 13 with one kill. Then come ten random faults."""
    changed = trial.changes[0]
    # The service stops until Pacemaker has a promotion score for the new DRBD resource.
    trial.applier.insist("apply", changed.file, trial.folder, "--yes", "--destroy-data", "--allow-outage")
    trial.applier.file = changed.file
    trial.cluster.expect(changed.design)
    service = changed.design.of_type("IPaddr2")[0].group
    time_clients(trial, "a plain move", lambda: operate(trial, "move", service))
    trial.applier.file = trial.folder / "upgraded.cluster"
    trial.applier.file.write_text(changed.file.read_text().replace("stack debian12", "stack debian13"))
    time_clients(trial, "the upgrade", lambda: upgrade(trial))
    trial.applier.insist("plan", trial.applier.file, trial.folder)
    expect(not trial.rack.fenced, "a node was fenced before the first fault")
    chance = random.Random(int(os.environ.get("FAULT_SEED", "1")))
    for number in range(FAULTS):
        if (trial.folder / "enough").exists():
            trial.evidence.obstacles.append(f"stopped after {number} of {FAULTS} faults")
            break
        trial.applier.repeat(lambda: strike(trial, chance), trial.folder)
        if chance.random() < 0.5:
            trial.cluster.await_health()
    trial.cluster.await_health()
    trial.applier.insist("plan", trial.applier.file, trial.folder)
    for node in trial.rack.nodes:
        code, lines = trial.rack.consoles[node].attempt("journalctl -t pacemaker-schedulerd | grep 'active on 2 nodes'")
        expect(code == 1, f"something may have run twice: {lines}")


def time_clients(trial: Trial, what: str, work: Callable[[], object]) -> None:
    trial.await_writes()
    first = len(trial.workload.writes.lines)
    work()
    trial.await_writes()
    times = [at for at, line in trial.workload.writes.lines[max(0, first - 1):] if line.startswith("ack")]
    waits = sorted((later - earlier for earlier, later in zip(times, times[1:])), reverse=True)
    trial.rack.note(f"the longest waits during {what}: {', '.join(f'{wait:.0f} s' for wait in waits[:3])}")


def upgrade(trial: Trial) -> None:
    rack, applier = trial.rack, trial.applier
    gateway = next(network.gateway for network in rack.design.networks if network.gateway)
    subprocess.Popen([sys.executable, "-m", "http.server", "--protocol", "HTTP/1.1", "--bind", gateway,
                      str(MIRROR_PORT)], cwd=mirror(rack.image, rack.design), stdout=subprocess.DEVNULL,
                     stderr=subprocess.DEVNULL)

    def apply(*options: str, exit_code: int, kill_after: str = "") -> str:
        return applier.repeat(lambda: applier.run("apply", applier.file, trial.folder, "--yes", *options,
                                                  exit_code=exit_code, kill_after=kill_after), trial.folder)

    expect("--upgrade" in apply(exit_code=1), "the refusal does not name the flag")
    applier.repeat(lambda: in_parallel(lambda node: rack.consoles[node].run(USE_MIRROR.format(gateway, MIRROR_PORT)),
                                       rack.nodes), trial.folder)
    apply("--upgrade", exit_code=-9, kill_after="Unpacking libc6")
    lock = re.findall(r"--break-lock (\w+)", apply("--upgrade", exit_code=1))[0]
    apply("--upgrade", "--break-lock", lock, exit_code=0)
    for node in rack.nodes:
        rack.consoles[node].run("grep -q trixie /etc/os-release && uname -r | grep -q deb13")


def strike(trial: Trial, chance: random.Random) -> None:
    """It returns as soon as the node has joined, so the next fault may meet a resync."""
    rack = trial.rack
    fault = chance.choice(["hang", "corosync", "address", "address", "server", "server"])
    active = trial.workload.active_node(trial.cluster)
    if fault in ("hang", "corosync"):
        # Without the only current copy, there is rightly no service.
        idle = next(node for node in rack.nodes if node != active)
        node = chance.choice(rack.nodes) if trial.cluster.is_in_sync(active) else idle
        rack.note(f"fault: {fault} on {node}")
        count = len(rack.fenced)
        trial.expect_fencing(node)
        if fault == "hang":
            rack.hang(node)
        else:
            rack.consoles[node].attempt("pkill -STOP -x corosync")
        rack.clock.wait_until(lambda: node in rack.fenced[count:], 400, f"{node} is fenced")
        trial.await_writes()
        rack.consoles[node].wait_until_booted()
        rack.consoles[node].run("systemctl start pacemaker", 300)
        # Pacemaker rightly does not fence a node that dies before it has joined.
        online = 'crm_mon -1 | grep -E "Online:.* $(crm_node -n) "'
        rack.clock.wait_until(lambda: rack.consoles[node].attempt(online)[0] == 0, 400, f"{node} is online")
    else:
        rack.note(f"fault: the {fault} fails on {active}")
        address = rack.design.of_type("IPaddr2")[0].parameters["ip"]
        rack.consoles[active].run("pkill -QUIT -ox postgres" if fault == "server" else f"ip address flush to {address}")
        rack.clock.sleep(2)
        trial.await_writes()

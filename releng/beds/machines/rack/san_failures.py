"""Scenarios for a cluster on iSCSI that fences by reservations."""
import shlex
from collections.abc import Callable

import predictions
import readiness
import storage_array
from design import Nic
from disk_failures import expect_undisturbed
from jobs import boots, expect, operate
from storage_array import ARRAY
from trial import TAKEOVER_SECONDS, Trial

# No volume reaches the last block of a LUN. dd's words for a reservation conflict go to the serial console.
PROBE = ("while sleep 0.1; do dd if=/dev/zero of={disk} bs=4096 count=1 seek={block} oflag=direct status=none; done "
         "> /dev/ttyS0 2>&1")
REJECTED = b"Invalid exchange"
# Longer than the monitors' intervals, and than the time in which a path is left.
WATCH_SECONDS = 45
FAULTS = {"session-lost", "path-lost", "disk-unreached", "device-unusable", "cannot-start"}


def status(trial: Trial, *words: str) -> None:
    """Waits until status reports these faults of the shared disks, and no other."""
    def has_them() -> bool:
        codes = {finding["code"] for finding in readiness.status(trial)["findings"]}
        return codes & FAULTS == set(words)
    trial.rack.clock.wait_until(has_them, 120, f"status reports {' and '.join(words) or 'no problem'}")


def path(trial: Trial) -> None:
    """Each portal of the array in turn falls silent, and comes back. Nothing may fail or move."""
    rack, target = trial.rack, trial.rack.design.targets[0]
    array = rack.machines[ARRAY]
    for portal in target.portals:
        prediction = predictions.predict(trial, f"{target.name}/{portal.address}")
        expect(prediction["verdict"] == "degraded", f"what-if has predicted {prediction['verdict']}")
        nic = next(nic for nic in array.hardware.nics if nic.name == portal.network)
        rack.note(f"the portal {portal.address} falls silent")
        array.set_carrier(nic, False)
        rack.clock.sleep(WATCH_SECONDS)
        trial.await_writes(everywhere=True)
        status(trial, "session-lost", "path-lost")
        array.set_carrier(nic, True)
        status(trial)
    trial.count_resets()
    if not trial.workload.writes_on_nodes:
        expect_undisturbed(trial)


def lose(trial: Trial, node: str, part: str, fail: Callable[[], None], wake: Callable[[], None]) -> None:
    """The array takes a node's key, and rejects its writes. The node then resets itself, and rejoins."""
    rack, target = trial.rack, trial.rack.design.targets[0]
    trial.other = next(other for other in rack.nodes if other != node)
    initiator = target.initiators[rack.nodes.index(node)]
    lun, log = target.luns[0], rack.machines[node].log
    trial.expect_fencing(node)
    prediction = predictions.predict(trial, part)
    probe = PROBE.format(disk=f"/dev/{lun.name}", block=lun.sectors * lun.sector_size // 4096 - 1)
    rack.consoles[node].run(f"systemd-run --quiet sh -c {shlex.quote(probe)}")
    start, boot = log.stat().st_size, rack.machines[node].boots
    fail()
    rack.clock.wait_until(lambda: initiator not in storage_array.registered(rack.consoles[ARRAY]), TAKEOVER_SECONDS,
                          f"the array has no key of {node}")
    trial.await_writes()
    wake()
    rack.clock.wait_until(lambda: rack.machines[node].boots > boot, 60, f"{node} resets itself")
    trial.count_resets()
    expect(REJECTED in log.read_bytes()[start:], f"not checked: whether the array rejects the writes of {node}")
    expect(initiator not in storage_array.registered(rack.consoles[ARRAY]), f"{node} has got its key back by itself")
    trial.attempt(lambda: predictions.compare(trial, prediction))
    trial.await_writes()
    trial.save_status("broken")


def rejoin(trial: Trial, node: str) -> None:
    trial.bring_back(node)
    trial.cluster.await_health()
    status(trial)
    trial.applier.insist("plan", trial.applier.file, trial.folder)


def hang(trial: Trial) -> None:
    """The active node freezes, and wakes up once the other has taken over."""
    machine = trial.rack.machines[trial.active]
    lose(trial, trial.active, trial.active, machine.pause, machine.resume)
    rejoin(trial, trial.active)


def cut(trial: Trial) -> None:
    """The cluster network is cut, while the node that loses the race has the service."""
    rack = trial.rack
    node = rack.nodes[-1]
    network = next(network for network in rack.design.networks if network.corosync)
    if not trial.workload.writes_on_nodes and trial.active != node:
        operate(trial, "move", rack.design.of_type("IPaddr2")[0].group, node)
        trial.await_writes()

    def is_cut(name: str, nic: Nic) -> bool:
        return name == node and nic.link == network.link

    lose(trial, node, f"{node}/{network.name}", lambda: rack.set_cables(is_cut, False), lambda: None)
    rack.set_cables(is_cut, True)
    rejoin(trial, node)


def keys(trial: Trial) -> None:
    """The array forgets all keys. No node resets itself, no write fails, and the disks are reserved again."""
    rack, target = trial.rack, trial.rack.design.targets[0]
    rack.consoles[trial.active].run(shlex.join(["clusterwright-reservations", "release",
                                                *(f"/dev/{lun.name}" for lun in target.luns)]))
    rack.clock.wait_until(lambda: storage_array.registered(rack.consoles[ARRAY]) == set(target.initiators), 120,
                          "the array has the keys of all nodes again")
    rack.clock.sleep(WATCH_SECONDS)
    rack.consoles[trial.active].run(shlex.join(["clusterwright-reservations", "check",
                                                *(f"/dev/{lun.name}" for lun in target.luns)]))
    status(trial)
    trial.count_resets()


def drill(trial: Trial) -> None:
    """operate drill fences each node by its key, and passes. The nodes do not write meanwhile."""
    trial.workload.stop(60)
    trial.expect_fencing(*trial.rack.nodes)
    before = boots(trial)
    operate(trial, "drill", "--allow-outage", "-o", str(trial.folder))
    expect(boots(trial) == [count + 1 for count in before], "the nodes have not booted once each")

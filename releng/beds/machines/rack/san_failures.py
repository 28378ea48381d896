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
        codes = {judgement["code"] for judgement in readiness.status(trial)["judgements"]}
        trial.rack.note(f"status reports {', '.join(sorted(codes)) or 'no problem'}")
        return codes & FAULTS == set(words)
    trial.rack.clock.wait_until(has_them, 120, f"status reports {' and '.join(words) or 'no problem'}")


def path(trial: Trial) -> None:
    """Each portal of the array in turn falls silent, and comes back. Nothing may fail or move."""
    rack, target = trial.rack, trial.rack.design.targets[0]
    array = rack.machines[ARRAY]
    for portal in target.portals:
        prediction = predictions.predict(trial, f"{target.name}/{portal.address}")
        expect(prediction["outcome"] == "degraded", f"what-if has predicted {prediction['outcome']}")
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


def count_joins(trial: Trial) -> str:
    """A fenced node that rejoins with its old state makes Pacemaker restart the services."""
    return trial.rack.consoles[trial.other].run("corosync-cmapctl runtime.members. | grep join_count")


def watchdog_log(trial: Trial, node: str) -> str:
    return trial.rack.consoles[node].run("journalctl --quiet --unit clusterwright-fence-watchdog")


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
    joins = count_joins(trial)
    expect(initiator in storage_array.registered(rack.consoles[ARRAY]), f"the array has no key of {node} to lose")
    fail()
    rack.clock.wait_until(lambda: initiator not in storage_array.registered(rack.consoles[ARRAY]), TAKEOVER_SECONDS,
                          f"the array has no key of {node}")
    trial.await_writes()
    wake()
    rack.clock.wait_until(lambda: rack.machines[node].boots > boot, 60, f"{node} resets itself")
    trial.count_resets()
    expect(REJECTED in log.read_bytes()[start:], f"not checked: whether the array rejects the writes of {node}")
    expect(initiator not in storage_array.registered(rack.consoles[ARRAY]), f"{node} has got its key back by itself")
    expect(count_joins(trial) == joins, f"{node} has rejoined the cluster before its reset")
    expect("kept out" in watchdog_log(trial, trial.other), f"{trial.other} has not held off {node}")
    trial.attempt(lambda: predictions.compare(trial, prediction))
    trial.await_writes()
    trial.save_status("broken")


def rejoin(trial: Trial, node: str) -> None:
    trial.bring_back(node)
    expect("its key is gone" in watchdog_log(trial, node), f"not checked: whether the watchdog has reset {node}")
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
    disks = shlex.join(f"/dev/{lun.name}" for lun in target.luns)
    rack.consoles[trial.active].run(f"clusterwright-reservations release {disks}")
    expect(not storage_array.registered(rack.consoles[ARRAY]), "the array still has keys")
    rack.clock.wait_until(lambda: storage_array.registered(rack.consoles[ARRAY]) == set(target.initiators), 120,
                          "the array has the keys of all nodes again")
    rack.clock.sleep(WATCH_SECONDS)
    for node in rack.nodes:
        rack.consoles[node].run(f"clusterwright-reservations check {disks}")
    status(trial)
    trial.count_resets()
    errors = trial.workload.writes.of("error")
    expect(not errors, f"{len(errors)} writes have failed")


def drill(trial: Trial) -> None:
    """operate drill fences each node by its key, and passes. The nodes do not write meanwhile."""
    trial.workload.stop(60)
    trial.expect_fencing(*trial.rack.nodes)
    before = boots(trial)
    operate(trial, "drill", "--allow-outage", "-o", str(trial.folder))
    expect(boots(trial) == [count + 1 for count in before], "the nodes have not booted once each")

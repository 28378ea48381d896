"""What is done to the cluster while the clients write. Every scenario ends with all nodes back."""
import re
import shlex
from collections.abc import Callable

import disk_failures
import firmware
import jobs
import life
import offline
import predictions
import readiness
import renumbering
import san_failures
import site_life
import site_restore
import site_visit
from design import Nic
from runbook import find_section
from trial import Trial

# Longer than any delay of the fencing, DRBD's handler and the monitors, so that a wrong reaction has time to show.
WATCH_SECONDS = 45


def move(trial: Trial) -> None:
    """The service moves to the other node and back. Several move together, one way."""
    services = list(dict.fromkeys(address.group for address in trial.rack.design.of_type("IPaddr2") if address.group))
    before = trial.cluster.places()
    moved: set[str] = set()

    def look() -> None:
        trial.await_writes()
        moved.update(name for name, nodes in trial.cluster.places().items() if nodes not in ([], before.get(name)))

    if len(services) > 1:
        for verb in ("--move", "--clear"):
            trial.rack.consoles[trial.active].run(" && ".join(
                [*(shlex.join(["crm_resource", verb, "-r", name]) for name in services), "crm_resource --wait"]), 600)
            look()
        for address in trial.rack.design.of_type("IPaddr2"):
            jobs.expect(not address.group or address.id in moved, f"{address.group} has not moved")
    elif len(trial.rack.design.guests) > 1 and trial.is_by_apply:
        for guest in trial.rack.design.guests:
            # A guest in an image file goes where its file system goes.
            stores = [mount.group for mount in trial.rack.design.of_type("Filesystem")
                      if guest.disk.startswith(mount.parameters["directory"] + "/")]
            target = next(node for node in trial.rack.nodes if node not in before[guest.resource])
            trial.applier.insist("operate", trial.applier.file, trial.folder, "move", [*stores, guest.resource][0],
                                 target, "--yes")
            look()
            jobs.expect(guest.resource in moved, f"{guest.resource} has not moved")
    else:
        trial.follow("Move a (service|running guest)", trial.active, after_each_line=look)
        jobs.expect(moved, "nothing has moved")
    trial.check_aftermath()


def standby(trial: Trial) -> None:
    """The active node is taken out of the cluster and brought back."""
    trial.leave_mounts(trial.active)
    trial.follow("Take a node out", trial.active)
    trial.await_writes()
    trial.save_status("broken")
    trial.follow("Bring a node back", trial.active)


def hang(trial: Trial) -> None:
    """The active node freezes, while its BMC still answers."""
    trial.expect_fencing(trial.active)
    prediction = predictions.predict(trial, trial.active)
    trial.rack.hang(trial.active)
    trial.await_fencing(trial.active)
    trial.await_writes()
    trial.attempt(lambda: predictions.compare(trial, prediction))
    # A watchdog can fire before the others notice, so the first writes may still have had their old locks.
    trial.await_writes()
    trial.save_status("broken")
    trial.bring_back(trial.active)
    trial.check_aftermath()


def hang_second(trial: Trial) -> None:
    """Like hang, for another node that runs a service."""
    busy = [trial.cluster.node_of(address.id) for address in trial.rack.design.of_type("IPaddr2")]
    trial.active = next((node for node in reversed(busy) if node != trial.active), trial.active)
    trial.other = next(node for node in trial.rack.nodes if node != trial.active)
    hang(trial)


def unplug(trial: Trial) -> None:
    """The active node loses its power cords, so its BMC is dead too."""
    trial.expect_fencing(trial.active)
    trial.rack.note(f"{trial.active} is unplugged")
    trial.rack.set_plugged([trial.active], False)
    trial.await_fencing(trial.active)
    trial.await_writes()
    trial.save_status("broken")
    trial.rack.set_plugged([trial.active], True)
    trial.bring_back(trial.active)


def cut_replication(trial: Trial) -> None:
    """Replication is cut, the primary goes on alone, and then it hangs. The other node's data is stale."""
    rack = trial.rack
    link = next(network.link for network in rack.design.networks if network.replication)

    def is_cut(node: str, nic: Nic) -> bool:
        return node == trial.other and nic.link == link

    # With corosync on the same cables, or with two primaries, the cluster must get rid of one node, and may pick.
    if any(n.corosync and n.link == link for n in rack.design.networks) or not trial.workload.client_network():
        trial.expect_fencing(*rack.nodes)
    rack.note(f"the replication cables of {trial.other} are pulled")
    rack.set_cables(is_cut, False)
    rack.clock.wait_until(lambda: not any(map(trial.cluster.is_in_sync, rack.nodes)), 120, "DRBD notices the cut")
    primary = trial.await_writes() or trial.workload.active_node(trial.cluster)
    trial.save_status("cut")
    trial.expect_fencing(primary)
    rack.hang(primary)
    survivors = [node for node in rack.nodes if node != primary and node not in rack.fenced]
    if survivors:
        if not trial.is_without_fencing:
            trial.await_fencing(primary)
        rack.clock.sleep(WATCH_SECONDS)
        trial.save_status("broken")
    if primary not in rack.fenced:
        rack.set_plugged([primary], False)
        rack.set_plugged([primary], True)
    rack.note("the cables are back")
    rack.set_cables(is_cut, True)
    if not survivors:
        trial.start_all()
        return
    for node in [primary, *(node for node in rack.nodes if node != primary and node not in survivors)]:
        trial.bring_back(node)


def switch(trial: Trial) -> None:
    """A switch fails and comes back. If the design names no switches, the first link of every bond does."""
    rack = trial.rack
    name = next((nic.via for node in rack.design.nodes for nic in node.nics if nic.via), "")

    def set_working(working: bool) -> None:
        rack.note(f"{name or 'the first switch'} {'is back' if working else 'fails'}")
        if name:
            rack.set_switch(name, working)
        else:
            rack.set_cables(lambda _, nic: nic.position == 1, working)

    set_working(False)
    rack.clock.sleep(WATCH_SECONDS)
    trial.await_writes()
    trial.save_status("broken")
    set_working(True)


def power_loss(trial: Trial) -> None:
    """All nodes lose power at once."""
    rack = trial.rack
    rack.note("all power is lost")
    trial.evidence.has_lost_power = True
    rack.set_plugged(rack.nodes, False)
    rack.clock.sleep(5)
    rack.set_plugged(rack.nodes, True)
    trial.start_all()


def change(trial: Trial) -> None:
    """Each design given with --change is applied in turn. The sizes must be as designed, and a second plan empty."""
    for changed in trial.changes:
        changed.enlarge_disks(trial.rack)
        for node in (node for node in changed.design.nodes if node.name not in trial.rack.nodes):
            trial.rack.add(node, trial.blank)
        trial.applier.converge(changed.file, changed.design, trial.folder)
        trial.cluster.expect(changed.design)
        trial.cluster.await_health()
        changed.check_sizes(trial.cluster)
        changed.check_watchdogs(trial.rack)
        if trial.workload.writes_on_nodes:
            # A node that restarts has ended its writer, to unmount.
            trial.workload.start(trial.cluster)
        trial.await_writes()
        if changed.design.watchdog_seconds != trial.rack.design.watchdog_seconds:
            trial.count_resets()


def new_volume(trial: Trial) -> None:
    """Apply is killed while it copies data to the new volume of --change, and run again. Then the node hangs."""
    changed = trial.changes[0]
    applier = trial.applier
    applier.write_login()
    applier.write_secrets(changed.design)
    # A guest's old DRBD resource leaves the CIB, and Pacemaker's simulator does not promote the new one.
    for_guests = ["--allow-outage", "--allow-delete"] if changed.design.guests else []
    consent = ["--yes", "--destroy-data", *for_guests]
    applier.repeat(lambda: applier.run("apply", changed.file, trial.folder, *consent, exit_code=-9,
                                       kill_after=r"Copying \d+ KiB"), trial.folder)
    lock = re.findall(r"--break-lock (\w+)", applier.run("apply", changed.file, trial.folder, *consent, exit_code=1))[0]
    applier.insist("apply", changed.file, trial.folder, *consent, "--break-lock", lock)
    applier.insist("plan", changed.file, trial.folder)
    trial.cluster.expect(changed.design)
    trial.workload.follow(trial.cluster, changed.design)
    trial.await_writes()
    trial.active = trial.workload.active_node(trial.cluster)
    trial.expect_fencing(trial.active)
    trial.rack.hang(trial.active)
    trial.await_fencing(trial.active)
    trial.await_writes()
    trial.bring_back(trial.active)
    trial.cluster.await_health()
    # The old files are stale by now. A guest's old disk has no room to keep them.
    applier.insist("rollback", changed.file, trial.folder, *(consent if for_guests else ["--yes"]))
    trial.cluster.expect(trial.rack.design)
    trial.workload.follow(trial.cluster, trial.rack.design)
    trial.await_writes()


def larger_disk(trial: Trial) -> None:
    """Like new-volume, with the service on the last node, for a --change that moves it to another disk."""
    last = trial.rack.nodes[-1]
    if trial.active != last:
        design = trial.rack.design
        service = design.guests[0].resource if design.guests else design.of_type("IPaddr2")[0].group
        trial.applier.insist("operate", trial.applier.file, trial.folder, "move", str(service), last, "--yes")
        trial.active, trial.other = last, trial.active
        trial.await_writes()
    new_volume(trial)


# For these, a technician builds the cluster with next.sh.
AT_SITE: dict[str, Callable[[Trial], None]] = {
    "site": site_visit.site, "site-move": site_life.move, "site-password": site_life.password,
    "site-reboot": site_life.reboot, "site-replace": site_life.replace, "restore": site_restore.restore,
}
SCENARIOS: dict[str, Callable[[Trial], None]] = {
    "move": move, "standby": standby, "hang": hang, "unplug": unplug, "cut-replication": cut_replication,
    "switch": switch, "power-loss": power_loss, "change": change, "update": jobs.update,
    "update-killed": jobs.update_killed, "stop-start": jobs.stop_start, "dead-node": jobs.dead_node,
    "new-disk": jobs.new_disk, "survivor": jobs.survivor, "split-brain": jobs.split_brain, "hang-second": hang_second,
    "raid-member": disk_failures.raid_member, "path": disk_failures.path, "new-volume": new_volume,
    "larger-disk": larger_disk, "life": life.life, "ready": readiness.ready, "offline": offline.offline,
    "drill": jobs.drill, "renumber": renumbering.renumber, "firmware": firmware.move_and_hang,
    "san-path": san_failures.path, "san-hang": san_failures.hang, "san-cut": san_failures.cut,
    "san-keys": san_failures.keys, "san-drill": san_failures.drill, **AT_SITE,
}


def obstacle(name: str, trial: Trial) -> str:
    """Why the design has no use for a scenario, or nothing."""
    design = trial.rack.design
    if not trial.workload.title:
        return "there is no client for this kind of service"
    if len(design.nodes) < 2:
        return "the design has only one node"
    if name == "ready" and not (design.of_type("drbd") and re.search("NFS|MariaDB|PostgreSQL", trial.workload.title)):
        return "it needs NFS, MariaDB or PostgreSQL on DRBD"
    if name in ("change", "new-volume", "larger-disk", "life", "renumber") and not trial.changes:
        return "no changed design was given with --change"
    if name == "renumber" and (trial.changes[0].design.networks == design.networks or trial.applier.site
                               or trial.workload.transparent or not trial.workload.client_network()):
        return "it takes other subnets, a client that connects anew, and no stock machines"
    if name in ("offline", *AT_SITE) and not design.carried:
        return "it has a build of its own, and runs only if it is named"
    if name == "firmware" and not (trial.is_by_apply and any(guest.is_uefi for guest in design.guests)):
        return "it takes a guest with UEFI, and a build by apply"
    if name.startswith("san-") and not (trial.is_by_apply and design.targets and design.of_type("fence_(scsi|mpath)")):
        return "it takes iSCSI, fencing by reservations, and a build by apply"
    if name in ("hang", "unplug") and design.of_type("fence_(scsi|mpath)"):
        return "a reservation switches no node off; see san-hang"
    if name == "site-move" and not design.guests:
        return "the design has no guest"
    if name == "life" and (design.stack != "debian12" or not design.of_type("pgsql") or trial.applier.site):
        return "it takes PostgreSQL on Debian 12, and no stock machines"
    if name == "drill" and not (re.search("MariaDB|PostgreSQL", trial.workload.title)
                                and len(design.of_type("IPaddr2")) == 1):
        return "it takes one database, whose client connects anew at once"
    if name == "hang-second" and len(design.of_type("IPaddr2")) < 2:
        return "the design has no second service"
    if name == "move" and not find_section(design, "Move a (service|running guest)"):
        return "the design has nothing that moves"
    if SCENARIOS[name].__module__ == jobs.__name__ and trial.workload.writes_on_nodes:
        return "the nodes themselves write, which would keep their storage from stopping"
    if name in ("dead-node", "survivor") and (design.pdus or len(design.nodes) != 2):
        return "it takes two nodes without a PDU"
    if name in ("cut-replication", "update-killed", "new-disk", "split-brain") and not trial.cluster.replicas:
        return "the design has no DRBD"
    if name == "raid-member" and "mdadm" not in design.packages:
        return "the design has no software RAID"
    if name == "path" and not any(drive.path for machine in trial.rack.machines.values() for drive in machine.drives):
        return "the design has no multipath disk"
    if name == "switch" and not any(nic.via or nic.position for node in design.nodes for nic in node.nics):
        return "the design has neither switches nor bonds"
    return ""

"""Scenarios in which a disk, or a path to one, fails below the running cluster."""
from copies import find_extents
from disks import Drive
from host import run
from jobs import await_whole_arrays, expect
from machine import Machine
from trial import Trial

# A broken path is silent until the transport gives up on it. That outlasts sbd's default timeout of 5 s.
SILENT_SECONDS = 10


def stall(machine: Machine, drive: Drive) -> None:
    machine.monitor("block_set_io_throttle", device=f"disk{machine.drives.index(drive)}", bps=1, bps_rd=0, bps_wr=0,
                    iops=0, iops_rd=0, iops_wr=0)


def pull(machine: Machine, drive: Drive) -> None:
    machine.monitor("device_del", id=f"scsi{machine.drives.index(drive)}")


def insert(machine: Machine, drive: Drive) -> None:
    _, file, _, device = drive.options(machine.drives.index(drive))
    for command in (f"drive_add 0 {file}", f"device_add {device}"):
        answer = machine.monitor("human-monitor-command", **{"command-line": command})
        expect(answer.strip() in ("", "OK"), f"QEMU of {machine.name}: {answer}")


def raid_member(trial: Trial) -> None:
    """A disk of the active node's RAID array dies. A blank one takes its place, which apply adds."""
    rack, console = trial.rack, trial.rack.consoles[trial.active]
    await_whole_arrays(trial, trial.active)
    members = console.run("cat /sys/block/md*/md/rd*/block/dev").split()
    drive = find_extents(console, members[-1], 0, 1)[0].drive
    rack.note(f"the disk {drive.disk.name} of {trial.active} dies")
    pull(console.machine, drive)
    rack.clock.wait_until(lambda: "1" in console.run("cat /sys/block/md*/md/degraded"), 60, "the array is degraded")
    trial.await_writes()
    trial.save_status("broken")
    for size in (0, drive.file.stat().st_size):
        run("truncate", "-s", size, drive.file)
    insert(console.machine, drive)
    console.run(f"udevadm wait --settle /dev/disk/by-id/{drive.serial}")
    trial.applier.converge(trial.applier.file, rack.design, trial.folder)
    await_whole_arrays(trial, trial.active)
    expect_undisturbed(trial)


def path(trial: Trial) -> None:
    """On all nodes, each path to the multipath disks in turn falls silent, fails and comes back."""
    rack = trial.rack

    def await_paths(count: int) -> None:
        def has_them(node: str) -> bool:
            return set(rack.consoles[node].run("multipathd show maps raw format %N").split()) == {str(count)}
        rack.clock.wait_until(lambda: all(map(has_them, rack.nodes)), 120, f"each disk has {count} of its paths")

    await_paths(2)
    for number in (1, 2):
        paths = [(machine, drive) for machine in rack.machines.values() for drive in machine.drives
                 if drive.path == number]
        rack.note(f"path {number} fails")
        for machine, drive in paths:
            stall(machine, drive)
        rack.clock.sleep(SILENT_SECONDS)
        for machine, drive in paths:
            pull(machine, drive)
        await_paths(1)
        rack.clock.sleep(rack.design.watchdog_seconds)
        trial.await_writes()
        trial.save_status("broken")
        for machine, drive in paths:
            insert(machine, drive)
        await_paths(2)
    expect_undisturbed(trial)


def expect_undisturbed(trial: Trial) -> None:
    trial.count_resets()
    expect(trial.workload.active_node(trial.cluster) == trial.active, f"the service has left {trial.active}")

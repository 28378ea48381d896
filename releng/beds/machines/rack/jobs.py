"""Scenarios in which "clusterwright operate" and "apply" do all of the administrator's work."""
import json
import re
import shlex
from pathlib import Path

from el_repository import PATCH
from host import Failure
from image import is_el
from rack import in_parallel
from trial import Trial

# Installs version 1 of a package, and offers version 2.
OFFER_UPDATE = """set -e; mkdir -p /srv/updates/patch/DEBIAN; cd /srv/updates
for version in 1 2; do
    printf '%s\\n' 'Package: patch-day' "Version: $version" 'Architecture: all' 'Maintainer: root' \\
        'Description: empty' > patch/DEBIAN/control
    dpkg-deb -Znone --build patch $version.deb
done
dpkg -i 1.deb
{ cat patch/DEBIAN/control; echo "Filename: ./2.deb"; echo "Size: $(stat -c %s 2.deb)"
  echo "SHA256: $(sha256sum < 2.deb | cut -c -64)"; } > Packages
echo 'deb [trusted=yes] file:/srv/updates ./' > /etc/apt/sources.list.d/updates.list
"""
# Takes the disk below the first DRBD resource from DRBD and RAID, and zeroes it. External metadata stays.
SWAP_DISK = """set -e; disk=$(lsblk -ndpo PKNAME $(drbdadm sh-ll-dev all | head -n 1))
for holder in /sys/block/${disk##*/}/*/holders/*; do
    name=${holder##*/}; part=/dev/$(basename ${holder%/holders/*})
    case $name in
    drbd*) drbdsetup detach ${name#drbd} ;;
    md*) mdadm /dev/$name --fail $part; sleep 2; mdadm /dev/$name --remove $part ;;
    esac
done
udevadm settle; blkdiscard --force --zeroout $disk; udevadm settle; blockdev --rereadpt $disk; udevadm settle
"""
OUTAGE_TOLERANCE = 2
KERNEL_WITHOUT_MODULES = "/boot/vmlinuz-99.0.0"
FAST_RESYNC = " disk { c-fill-target 1MiB  c-min-rate 20MiB/s }"
# Without --verbose, it leaves out what has failed.
FENCE_HISTORY = "stonith_admin --history '*' --verbose --output-as=xml"


def expect(condition: object, complaint: str) -> None:
    if not condition:
        raise Failure(complaint)


def operate(trial: Trial, *words: str) -> str:
    return trial.applier.insist("operate", trial.applier.file, trial.folder, *words, "--yes")


def expect_refusal(trial: Trial, reason: str, verb: str, *words: str) -> str:
    text = trial.applier.run(verb, trial.applier.file, trial.folder, *words, "--yes", exit_code=1)
    expect(reason in text, f'{verb} {shlex.join(words)} did not say "{reason}":\n{text[-2000:]}')
    return text


def boots(trial: Trial) -> list[int]:
    return [trial.rack.machines[node].boots for node in trial.rack.nodes]


def expect_gentle_update(trial: Trial, boots_before: list[int]) -> None:
    expect(boots(trial) == [count + 1 for count in boots_before], "the nodes have not rebooted once each")
    log = "".join(trial.rack.consoles[node].run(f"journalctl -t pacemaker-controld --since @{int(trial.began)}")
                  for node in trial.rack.nodes)
    for address in trial.rack.design.of_type("IPaddr2"):
        moves = log.count(f"Result of start operation for {address.id} on ")
        trial.rack.note(f"moves of {address.id}: {moves}")
        expect(1 <= moves <= 2, f"{address.id} has moved {moves} times")


def update(trial: Trial) -> None:
    """operate update installs a new version of a package on each node, and reboots it."""
    consoles = [trial.rack.consoles[node] for node in trial.rack.nodes]
    offer, query = (("dnf config-manager --set-enabled updates", "rpm -q --qf '%{VERSION}'")
                    if is_el(trial.rack.design.stack) else (OFFER_UPDATE, "dpkg-query -W -f '${Version}'"))
    in_parallel(lambda console: console.run(offer), consoles)
    before = boots(trial)
    operate(trial, "update")
    for console in consoles:
        expect(console.run(f"{query} {PATCH}") == "2", f"{console.name} was not updated")
    expect_gentle_update(trial, before)


def update_killed(trial: Trial) -> None:
    """An update stops at a kernel without DRBD. Resumed, it is killed while the service moves, and resumed again."""
    before = boots(trial)
    job = ["update", "--command", "echo updated >> /root/updates"]
    trial.rack.consoles[trial.other].run(f"touch {KERNEL_WITHOUT_MODULES}")
    expect_refusal(trial, "has no module for DRBD", "operate", *job)
    expect(boots(trial) == before, "a node was rebooted into a kernel without DRBD")
    trial.await_writes()
    trial.rack.consoles[trial.other].run(f"rm {KERNEL_WITHOUT_MODULES}")
    trial.applier.run("operate", trial.applier.file, trial.folder, *job, "--yes", exit_code=-9,
                      kill_after=rf"(?s)Step \d+ of \d+: Empty {trial.active}.*--name standby --update on")
    lock = re.findall(r"--break-lock (\w+)", expect_refusal(trial, "--break-lock", "operate", *job))[0]
    operate(trial, *job, "--break-lock", lock)
    for node in trial.rack.nodes:
        expect(trial.rack.consoles[node].run("cat /root/updates").split() == ["updated"], f"{node} was updated twice")
    expect_gentle_update(trial, before)


def drill(trial: Trial) -> None:
    """operate drill passes, and the outages that it reports are those of the client that writes."""
    trial.expect_fencing(*trial.rack.nodes)
    before = boots(trial)
    operate(trial, "drill", "--allow-outage", "-o", str(trial.folder))
    trial.await_writes()
    trial.count_resets()
    expect(sorted(trial.rack.fenced) == sorted(trial.rack.nodes), f"it has fenced {trial.rack.fenced}")
    expect(boots(trial) == [count + 1 for count in before], "the nodes have not booted once each")
    expect(trial.workload.active_node(trial.cluster) == trial.active, "the service is not where it began")
    moves = json.loads(max(trial.folder.glob("*-drill-*.json")).read_text())["moves"]
    expect(moves and all(move["status"] == "passed" for move in moves), f"not every move has passed: {moves}")
    pauses = trial.evidence.writes.pauses()
    longest = sorted(pauses)[-len(moves):]
    outages = list(zip((move["outageSeconds"] for move in moves), (pause for pause in pauses if pause in longest)))
    for reported, seen in outages:
        trial.rack.note(f"the drill reports an outage of {reported:.1f} s, and the client has seen {seen:.1f} s")
    expect(all(abs(reported - seen) <= OUTAGE_TOLERANCE for reported, seen in outages), "the outages do not agree")


def unplug_and_confirm(trial: Trial, node: str) -> None:
    rack = trial.rack
    survivor = rack.consoles[next(other for other in rack.nodes if other != node)]
    rack.note(f"{node} is unplugged")
    rack.set_plugged([node], False)
    rack.clock.wait_until(lambda: 'status="failed"' in survivor.run(FENCE_HISTORY), 400, "the fencing has failed")
    trial.save_status("broken")
    operate(trial, "confirm-fenced", node, "--node-is-off")
    trial.await_writes()


def hasten_resync(trial: Trial) -> Path:
    """DRBD keeps 50 KiB of a resync in flight, which crawls over an emulated network. Returns the applied design."""
    file = trial.folder / "changed.cluster"
    text = trial.applier.file.read_text()
    file.write_text(text if "c-fill-target" in text else text.replace("drbd {", "drbd {" + FAST_RESYNC))
    trial.applier.insist("apply", file, trial.folder, "--yes")
    return file


def dead_node(trial: Trial) -> None:
    """The active node is unplugged and confirmed. A change is applied without it, and a blank machine replaces it."""
    dead, applier = trial.active, trial.applier
    changed = hasten_resync(trial)
    unplug_and_confirm(trial, dead)
    changed.write_text(changed.read_text().rstrip().removesuffix("}")
                       + "    pacemaker { stonith-timeout 150s }\n    host added 192.0.2.1\n}\n")
    applier.insist("apply", changed, trial.folder, "--yes", "--without", dead)
    trial.await_writes()
    trial.rack.replace(dead, trial.blank)
    applier.converge(changed, trial.rack.design, trial.folder)
    trial.rack.consoles[dead].run("grep -w added /etc/hosts && crm_attribute --name stonith-timeout | grep 150")
    operate(trial, "standby", trial.other)
    trial.await_writes()
    operate(trial, "unstandby", trial.other)


def new_disk(trial: Trial) -> None:
    """The idle node's disk fails and is swapped for a blank one, which apply fills."""
    file = hasten_resync(trial)
    trial.rack.consoles[trial.other].run(SWAP_DISK, 600)
    trial.await_writes()
    trial.applier.converge(file, trial.rack.design, trial.folder)
    await_whole_arrays(trial, trial.other)


def await_whole_arrays(trial: Trial, node: str) -> None:
    trial.rack.clock.wait_until(
        lambda: trial.rack.consoles[node].attempt("! grep -svx 0 /sys/block/md*/md/degraded | grep .")[0] == 0,
        300, "every RAID array is whole")


def stop_start(trial: Trial) -> None:
    """The whole cluster is stopped and started."""
    operate(trial, "stop", "--allow-outage")
    for node in trial.rack.nodes:
        trial.rack.consoles[node].run("! pidof corosync pacemakerd && ! grep -s ' ro:' /proc/drbd")
    operate(trial, "start")


def survivor(trial: Trial) -> None:
    """The idle node is unplugged and confirmed. Then the other loses power too, and is started alone."""
    rack = trial.rack
    unplug_and_confirm(trial, trial.other)
    trial.evidence.has_lost_power = True
    rack.set_plugged([trial.active], False)
    rack.set_plugged([trial.active], True)
    rack.consoles[trial.active].wait_until_booted()
    text = expect_refusal(trial, "confirm-fenced", "operate", "start", trial.active, "--alone")
    expect(re.search(r"The data of \S+ on \S+ is (NOT KNOWN|known) to be current", text), "nothing is said of the data")
    operate(trial, "confirm-fenced", trial.other, "--node-is-off")
    trial.await_writes()
    rack.set_plugged([trial.other], True)
    rack.consoles[trial.other].wait_until_booted()
    operate(trial, "start", trial.other)


def split_brain(trial: Trial) -> None:
    """Somebody forces the idle copy to be primary, and overwrites it. operate split-brain keeps the other side."""
    name, console = trial.cluster.replicas[0], trial.rack.consoles[trial.other]
    trial.evidence.expects_split_brain = True
    console.run("crm_attribute --name maintenance-mode --update true && crm_resource --wait")
    console.run(f"set -e; drbdadm disconnect {name}; drbdadm disk-options --fencing=dont-care {name}; "
                f"drbdadm primary --force {name}; "
                f"dd if=/dev/urandom of=$(drbdadm sh-dev {name}/0) bs=1M count=20 oflag=direct")
    trial.await_writes()
    console.run(f"drbdadm connect {name}")
    trial.rack.clock.wait_until(lambda: console.attempt("dmesg | grep 'Split-Brain detected'")[0] == 0, 120,
                                "DRBD detects the split brain")
    console.run(f"drbdadm secondary {name} && drbdadm disk-options {name} && "
                "crm_attribute --name maintenance-mode --delete && crm_resource --wait")
    trial.save_status("broken")
    operate(trial, "split-brain", name, "--discard", trial.other, "--destroy-data")

"""Scans for physical volumes while DRBD is down, and sees whether LVM takes the backing disk for one."""
import re

from el9_checks import Checks
from el9_system import BUNDLE, DEVICES_FILE_BUNDLE, EL9_LVM_CONF

BACKING = "$(readlink -f /dev/disk/by-partlabel/data-1)"
DEVICES_FILE = "/etc/lvm/devices/system.devices"
PATCH = "patches/etc-lvm-lvm.conf.awk"
# There is no Pacemaker that the fence-peer handler could ask.
DRBD_UP = ("modprobe drbd && drbdadm up web && drbdsetup disk-options 0 --fencing=dont-care"
           " && drbdadm primary --force web")
DRBD_DOWN = "udevadm settle; drbdadm down web"
UPDATE = "lvm lvmdevices --update"
# EL9 runs these two at boot, from lvm2-monitor.service and 69-dm-lvm.rules.
MONITOR = "vgchange --monitor y"
EVENT = f"pvscan --cache --listvg --checkcomplete --vgonline --autoactivation event --udevoutput {BACKING}"
SCANS = [MONITOR, EVENT, "pvscan", UPDATE]


def check(checks: Checks) -> None:
    """No scan takes the backing disk while DRBD is down, although all do with EL9's own lvm.conf."""
    create_group(checks)
    try:
        check_scans(checks, "EL9's lvm.conf", f"cat {EL9_LVM_CONF}", SCANS)
        # This is why the design gets the warning devices-file-on-drbd.
        check_scans(checks, "use-devicesfile yes", f"awk -f {DEVICES_FILE_BUNDLE}/{PATCH} < {EL9_LVM_CONF}",
                    [EVENT, UPDATE])
    finally:
        check_scans(checks, "the bundle", "cat /root/lvm.conf.installed", [])
    check_group(checks)


def check_boot(checks: Checks) -> None:
    """After a power cut, with DRBD down and the disks in another order, LVM has left the backing disk alone."""
    create_group(checks)
    checks.run("sync")
    checks.console.machine.power_off()
    checks.console.machine.power_on()
    checks.console.wait_until_booted()
    # The boot does not wait for the network, and DRBD needs its address.
    checks.run("nm-online --wait-for-startup --quiet")
    checks.expect("lvm2-monitor.service", "active", checks.attempt("systemctl is-active lvm2-monitor")[1].strip())
    checks.expect("DRBD devices", "", checks.run("find /dev -maxdepth 1 -name 'drbd[0-9]*'"))
    checks.expect("active volumes", "", checks.run("find /dev/mapper -name 'vg_web*'"))
    checks.expect("LVM has taken the backing disk", False, has_taken_backing_disk(checks))
    check_group(checks)


def create_group(checks: Checks) -> None:
    """Uses the bundle's steps, and leaves DRBD down. The devices file lists the DRBD device, as on EL9."""
    if not checks.attempt("test -e /root/system.devices")[0]:
        return
    checks.run("cp -n /etc/lvm/lvm.conf /root/lvm.conf.installed")
    for step in ("20-partition-sdb.sh", "30-drbd-create-md.sh"):
        checks.run(f"sh {BUNDLE}/steps/{step}", stdin=b"yes\n")
    try:
        checks.run(DRBD_UP)
        for step in ("40-lvm-1-rescan.sh", "40-lvm-2-create.sh"):
            checks.run(f"sh {BUNDLE}/steps/{step}", stdin=b"yes\n")
        # The step leaves DRBD secondary, for the service to take.
        checks.run("drbdadm primary web && vgchange -ay vg_web")
        checks.run("echo written through DRBD | dd of=/dev/vg_web/pages conv=fsync && udevadm settle")
        checks.run("vgchange -an vg_web && udevadm settle")
        checks.run("lvm lvmdevices --config devices/use_devicesfile=1 --yes --adddev /dev/drbd0")
        checks.run(f"grep IDNAME=/dev/drbd0 {DEVICES_FILE} && cp {DEVICES_FILE} /root/system.devices")
    finally:
        checks.attempt(DRBD_DOWN)


def check_scans(checks: Checks, title: str, configuration: str, harmful: list[str]) -> None:
    checks.run(f"{configuration} > /etc/lvm/lvm.conf")
    for scan in SCANS:
        # The files in /run remember earlier scans, and a boot removes them.
        checks.run(f"cp /root/system.devices {DEVICES_FILE} && "
                   "rm -rf /run/lvm/hints /run/lvm/searched_devnames /run/lvm/pvs_* /run/lvm/vgs_online")
        status, output = checks.attempt(scan)
        # lvmdevices refuses to work while the devices file is off.
        if scan != UPDATE:
            checks.expect(f"with {title}, exit code of `{scan}`", 0, status)
        # When pvscan reports the group as complete, udev tries to activate it.
        checks.expect(f"with {title}, `{scan}` and `pvs` take the backing disk", scan in harmful,
                      has_taken_backing_disk(checks) or "LVM_VG_NAME_COMPLETE" in output)


def has_taken_backing_disk(checks: Checks) -> bool:
    # LVM puts the devices file aside while it is off.
    backing, _, known = checks.run(f"echo {BACKING}; grep -s IDNAME {DEVICES_FILE}; pvs --foreign").partition("\n")
    return bool(re.search(re.escape(backing) + r"\b", known))


def check_group(checks: Checks) -> None:
    try:
        checks.run(DRBD_UP)
        checks.expect("physical volumes with DRBD up", ["/dev/drbd0"], checks.run("pvs --noheadings -o name").split())
        checks.run("vgchange -ay vg_web")
        checks.expect("the volume holds", "written through DRBD", checks.run("head -c 20 /dev/vg_web/pages"))
    finally:
        checks.attempt(f"udevadm settle; vgchange -an vg_web; {DRBD_DOWN}")

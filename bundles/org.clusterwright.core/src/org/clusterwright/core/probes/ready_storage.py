"""What file systems, volume groups and DRBD need before the cluster brings them up."""
import os
import re
from ready_base import BAD, OK, UNKNOWN, Answer, mounts, read
from ready_cib import Cib
from ready_files import ask_module, ask_path
from ready_inquiry import GUESS, HINT, LIKELY, Inquiry, on_path, question
from ready_reservations import need_keys, working_paths
from ready_run import run
from ready_servers import complaint


@question("device")
def ask_device(cib: Cib, name: str) -> Answer:
    """It takes the forms of the Filesystem agent and of fstab."""
    tag = re.sub(r"^(-L *|--label[= ])", "LABEL=", re.sub(r"^(-U *|--uuid[= ])", "UUID=", name)).replace('"', "")
    if tag.startswith("/dev/") and not is_on_drbd(os.path.basename(os.path.realpath(tag))) and not working_paths(tag):
        return Answer(BAD, f"there is no working path to {tag}")
    if tag.startswith("/"):
        return ask_path(cib, tag)._replace(facts={})
    key, _, value = tag.partition("=")
    if os.path.exists(f"/dev/disk/by-{key.lower()}/{value}"):
        return Answer(OK)
    # udev does not notice what another node has written to a shared disk. But a search would open DRBD's devices.
    disks = ["/dev/" + each for each in os.listdir("/sys/class/block") if not is_on_drbd(each)]
    if disks and run(["blkid", "-c", "/dev/null", "-t", tag] + disks)[0] == 0:
        return Answer(OK)
    return Answer(BAD, f"no device has {tag}")


def is_on_drbd(disk: str) -> bool:
    below = f"/sys/class/block/{disk}/slaves"
    return disk.startswith("drbd") or os.path.isdir(below) and any(map(is_on_drbd, os.listdir(below)))


@question("file-system")
def ask_file_system(cib: Cib, name: str) -> Answer:
    return Answer(OK) if name in read("/proc/filesystems").split() else ask_module(cib, "fs-" + name)


def need_file_system(inquiry: Inquiry) -> None:
    values = inquiry.resource.parameters
    device, kind, point = values.get("device", ""), values.get("fstype", "none"), values.get("directory", "/")
    if re.match("/dev/|-|(PART)?(UUID|LABEL)=", device):
        inquiry.ask(LIKELY, "device", device)
        need_keys(inquiry)
    elif re.match("/[^/]", device):
        inquiry.ask(LIKELY, "path", device)
    elif kind not in ("tmpfs", "overlay") and not inquiry.runs_here:
        inquiry.note(LIKELY, "device", "server", Answer(UNKNOWN, "only a mount shows if its server admits the node"))
    if kind != "none":
        inquiry.ask(GUESS, "file-system", kind)
    if kind.startswith(("nfs", "cifs", "gluster", "ext")):
        inquiry.ask(GUESS, "program", ("fsck." if kind.startswith("ext") else "mount.") + kind)
    if os.path.normpath(point) in mounts() and inquiry.resource.started and not inquiry.runs_here:
        inquiry.note(HINT, "path", "mounted", Answer(BAD, f"something is mounted at {point} already"))
    # The agent creates a missing mount point.
    if on_path(point, lambda: os.path.lexists(point) and not os.path.isdir(point)):
        if not inquiry.cib.is_pending(os.path.dirname(point)):
            inquiry.note(LIKELY, "path", point, Answer(BAD, f"the mount point {point} is not a directory"))


@question("volume-group")
def ask_volume_group(cib: Cib, name: str) -> Answer:
    code, said = run(["lvm", "vgs", "--readonly", "--nolocking", "--foreign", "--shared", "--config",
                      'devices/filter=["r|^/dev/drbd|"] global/use_lvmlockd=0', "--", name])
    return Answer(OK) if code == 0 else Answer(BAD if "not found" in said else UNKNOWN, complaint((code, said), name))


@question("system-id")
def ask_system_id(cib: Cib, mode: str) -> Answer:
    if re.search(r"system ID: *\n", run(["lvm", "systemid"])[1]):
        return Answer(BAD, "LVM has no system ID; see system_id_source in lvm.conf")
    return Answer(OK)


def need_volume_group(inquiry: Inquiry) -> None:
    values = inquiry.resource.parameters
    if not inquiry.ask(LIKELY, "program", "lvm"):
        return
    if values.get("vg_access_mode") == "system_id":
        inquiry.ask(LIKELY, "system-id", "system_id")
    name = values.get("vgname", values.get("volgrpname", ""))
    if inquiry.runs_here:
        inquiry.note(LIKELY, "volume-group", name, Answer(OK))
    elif not any("drbd" in each.facts("is") for each in inquiry.cib.before(inquiry.resource)):
        inquiry.ask(LIKELY, "volume-group", name)


def need_drbd(inquiry: Inquiry) -> None:
    values = inquiry.resource.parameters
    inquiry.ask(LIKELY, "module", "drbd")
    if not inquiry.ask(LIKELY, "program", "drbdadm"):
        return
    # Without the module, drbdadm would load it to learn its version.
    result = run(["drbdadm", "-c", values.get("drbdconf", "/etc/drbd.conf"), "sh-ll-dev",
                  values.get("drbd_resource", "")]) if os.path.exists("/proc/drbd") else None
    if result is None:
        inquiry.note(LIKELY, "configuration", "DRBD", Answer(UNKNOWN, "DRBD's module is not loaded"))
        return
    inquiry.note(LIKELY, "configuration", "DRBD", Answer(BAD if result[0] else OK, complaint(result)))
    for disk in re.findall(r"(?m)^/dev/\S+$", result[1]):
        inquiry.ask(LIKELY, "device", disk)

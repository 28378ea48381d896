"""Whether a node reaches the shared disks, and has its reservation key on them."""
import os
import re
from typing import Dict, List

from ready_base import BAD, OK, UNKNOWN, Answer, read
from ready_cib import Cib, Resource
from ready_inquiry import SURE, Inquiry, question
from ready_run import run

UNIT_ATTENTION = 6


def working_paths(disk: str) -> List[str]:
    """Those of a multipath disk, or else the disk itself. One that the kernel has blocked would only hang."""
    name = os.path.basename(os.path.realpath(disk))
    below = f"/sys/class/block/{name}/slaves"
    if os.path.isdir(below) and os.listdir(below):
        return [path for each in sorted(os.listdir(below)) for path in working_paths("/dev/" + each)]
    state = f"/sys/class/block/{name}/device/state"
    is_blocked = os.path.exists(state) and re.search("offline|blocked", read(state))
    return [] if is_blocked else ["/dev/" + name]


def noted_keys(device: Resource) -> Dict[str, str]:
    """What the agent has registered on this node since the boot, by the disks' paths."""
    keys: Dict[str, str] = {}
    for store in device.facts("key-store"):
        if os.path.isfile(store):
            keys.update(re.findall(r"(?m)^(\S+)\s+(\S+)$", read(store)))
        # The watchdog renames the key's file while the agent must wait.
        for key in store + ".key", store + ".withheld":
            if os.path.isfile(key) and os.path.isfile(store + ".dev"):
                keys.update(dict.fromkeys(read(store + ".dev").split(), read(key).strip()))
    return keys


def ask_key(disk: str, key: str) -> Answer:
    paths = working_paths(disk)
    if not paths or not os.path.exists(disk):
        return Answer(BAD, f"there is no working path to {disk}")
    for path in paths:
        command = ["sg_persist", "--no-inquiry", "--readonly", "--in", "--read-keys", "--device", path]
        code, said = run(command)
        if code == UNIT_ATTENTION:
            code, said = run(command)
        if code == 0:
            is_there = re.sub("^(0x)?0*", "", key) in re.findall(r"(?m)^\s+0x(\w+)\s*$", said)
            return Answer(OK) if is_there else Answer(
                BAD, f"its reservation key is missing on {disk}; if it still is in a minute, register it with "
                "stonith_admin --unfence")
    return Answer(UNKNOWN, f"the keys on {disk} cannot be read")


@question("reservation")
def ask_reservation(cib: Cib, name: str) -> Answer:
    device = cib.resources[name]
    keys = noted_keys(device)
    for disk in re.findall(r"[^,\s]+", device.parameters.get("devices", "")) or sorted(keys):
        if disk not in keys:
            return Answer(BAD, f"the cluster has not registered its reservation key on {disk}")
        answer = ask_key(disk, keys[disk])
        if answer.state != OK:
            return answer
    return Answer(OK)


def need_keys(inquiry: Inquiry) -> None:
    """Without its key a node can neither write nor fence. A device registers none before it has started."""
    is_device = inquiry.resource.standard == "stonith"
    for device in [inquiry.resource] if is_device else inquiry.cib.resources.values():
        if device.facts("key") and device.started and device.is_unchanged and inquiry.cib.node in inquiry.cib.online \
                and (is_device or noted_keys(device)):
            inquiry.ask(SURE, "reservation", device.id)

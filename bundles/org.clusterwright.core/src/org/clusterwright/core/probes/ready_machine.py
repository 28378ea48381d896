"""The part of a node's inventory that is about the whole machine, and how two of those are compared."""
import glob
import os
import re
from typing import Callable, List, NamedTuple, Set
from ready_base import BAD, DIFFERS, OK, PROGRAM_SECONDS, UNKNOWN, Answer, Inventory, differs, lacks, limited, mounts
from ready_base import once, read, some_of
from ready_cib import Cib
from ready_inquiry import Inquiry, answer_to, attempted
from ready_kernel import compare_settings, take_settings
from ready_packages import compare_packages, compare_plug_ins, used_packages, used_plug_ins
from ready_routes import compare_links, compare_redirections, compare_routes, take_links, take_redirections, take_routes
from ready_servers import settings_digest
from ready_units import units_of
from ready_unknown import processes

# Every account has to be able to use these.
COMMON_PATHS = ("/", "/etc", "/etc/hosts", "/etc/resolv.conf", "/etc/nsswitch.conf", "/etc/passwd", "/etc/group",
                "/tmp", "/var/tmp", "/run", "/var/log", "/dev/null", "/dev/urandom")
# Below /etc. These bear on every service, though none names them.
COMMON_FILES = """default/pacemaker default/corosync sysconfig/pacemaker sysconfig/corosync nsswitch.conf hosts.allow
hosts.deny ld.so.preload ld.so.conf.d/*.conf ssl/openssl.cnf crypto-policies/config environment pam.d/su pam.d/runuser
systemd/system.conf systemd/system.conf.d/*.conf systemd/system/service.d/*.conf tmpfiles.d/*.conf apparmor.d/local/*
systemd/system/pacemaker.service.d/*.conf systemd/system/corosync.service.d/*.conf"""
OWN_AUTHORITIES = ("/usr/local/share/ca-certificates/*.crt", "/etc/pki/ca-trust/source/anchors/*")


class Section(NamedTuple):
    take: Callable[[Cib, List[Inquiry]], Inventory]
    # Gets this node's, the active node's, and that node's name.
    compare: Callable[[Inventory, Inventory, str], List[Answer]]


@once
def enabled_units() -> Set[str]:
    return {os.path.basename(path) for path in glob.glob("/etc/systemd/system/*.wants/*")}


def take_daemons(cib: Cib, running: List[Inquiry]) -> Inventory:
    """Those that run outside the cluster. "enabled" tells that they start at boot."""
    managed = {name for each in cib.resources.values() for name in units_of(each)}
    return {name: "enabled" * (name in enabled_units()) for name in processes()
            if name.endswith(".service") and name not in managed and not re.search("@|^(corosync|pacemaker)\\.", name)}


def compare_daemons(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    stopped = [name for name in sorted(other) if other[name] and name not in own]
    answers = [differs(f"it does not run {some_of(stopped)}, unlike {node}")] if stopped else []
    return answers + [lacks(f"{name} runs, but does not start at boot, as it does on {node}")
                      for name in sorted(own) if other.get(name) and not own[name]]


def take_modes(cib: Cib, running: List[Inquiry]) -> Inventory:
    return {path: f"{os.stat(path).st_mode & 0o7777:o}" for path in COMMON_PATHS if os.path.exists(path)}


def compare_modes(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    return [lacks(f"{path} has the mode {own[path]}, and {other[path]} on {node}") for path in own
            if int(other.get(path, "0"), 8) & ~int(own[path], 8) & (7 if re.search("tmp|null", path) else 5)]


def take_limits(cib: Cib, running: List[Inquiry]) -> Inventory:
    """Those of limits.conf(5), which su and runuser apply. A value ends with " used" for the account of an agent."""
    accounts = {item.subject[0] for each in running if each.resource.standard == "ocf"
                for item in each.items.values() if item.kind == "account"}
    found = {}
    for path in ["/etc/security/limits.conf"] + sorted(glob.glob("/etc/security/limits.d/*.conf")):
        for account, name, value in re.findall(r"(?m)^[ \t]*([\w*-]+)[ \t]+\S+[ \t]+(\w+)[ \t]+(\S+)", read(path)):
            found[f"the limit {name} of {account}"] = value + " used" * (account in accounts)
    return {**found, **{"account " + name: "" for name in accounts}}


def compare_account_limits(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    answers = []
    for name in sorted(name for name in {*own, *other} if not name.startswith("account ")):
        here, there = (each.get(name, "not set").replace(" used", "") for each in (own, other))
        words = f"{name} is {here} in /etc/security, and {there} on {node}"
        if name not in own and other[name].endswith(" used"):
            answers.append(lacks(words))
        elif here != there and (name.endswith("*") or "account " + name.split()[-1] in other):
            answers.append(differs(words))
    return answers


def take_memory(cib: Cib, running: List[Inquiry]) -> Inventory:
    used = sum(int(item.answer.facts["used MemoryMax"]) for each in running if not each.resource.is_cloned
               for item in each.items.values() if item.kind == "limits")
    free = sum(map(int, re.findall(r"(?:MemAvailable|SwapFree): +(\d+)", read("/proc/meminfo")))) << 10
    return {"used": str(used >> 20), "free": str(free >> 20)}


def compare_memory(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    words = f"{own['free']} MiB of memory are free, and the services use {other['used']} MiB on {node}"
    return [lacks(words)] if int(own["free"]) < int(other["used"]) else []


def take_files(cib: Cib, running: List[Inquiry]) -> Inventory:
    patterns = ["/etc/" + pattern for pattern in COMMON_FILES.split()] + list(OWN_AUTHORITIES)
    found = {path: settings_digest(cib, read(path)) for pattern in patterns for path in glob.glob(pattern)}
    return {path: found[path] for path in sorted(found) if found[path]}


def compare_common_files(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    answers = []
    for path in sorted({*own, *other}):
        if path not in own and re.search("/ca-(certificates|trust)/", path) and other[path] not in own.values():
            answers.append(lacks(f"there is no {path}, so it does not trust an issuer that {node} trusts"))
        elif not set(own.get(path, "").split()) & set(other.get(path, "").split()):
            answers.append(differs(f"{path} is not as on {node}"))
    return answers


def take_room(cib: Cib, running: List[Inquiry]) -> Inventory:
    """The node's own file systems that are full, or read-only."""
    points = [each.point for each in mounts().values() if re.fullmatch(r"ext\d|xfs|btrfs|zfs|tmpfs", each.type)
              and not re.match("/(proc|sys|dev|boot|run/.*)(/|$)", each.point) and not cib.maker(each.point)]
    answers = {point: answer_to(cib, "room", point) for point in points[:40]}
    return {point: answer.words for point, answer in answers.items() if answer.state == BAD}


def compare_room(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    """The question about a service's own paths tells whether one of these is in its way."""
    return [differs(f"{own[point]}, unlike on {node}") for point in sorted(own) if point not in other]


SECTIONS = {"packages": Section(used_packages, compare_packages), "plug-ins": Section(used_plug_ins, compare_plug_ins),
            "settings": Section(take_settings, compare_settings), "routes": Section(take_routes, compare_routes),
            "links": Section(take_links, compare_links), "nat": Section(take_redirections, compare_redirections),
            "daemons": Section(take_daemons, compare_daemons), "modes": Section(take_modes, compare_modes),
            "limits": Section(take_limits, compare_account_limits), "memory": Section(take_memory, compare_memory),
            "files": Section(take_files, compare_common_files), "room": Section(take_room, compare_room)}


def take_section(name: str, cib: Cib, running: List[Inquiry]) -> Answer:
    return Answer(OK, "", SECTIONS[name].take(cib, running))


def compare_section(name: str, own: Answer, other: Answer, node: str) -> List[Answer]:
    """The notes of one section become one, so that they cannot crowd out those of another."""
    answers: List[Answer] = []

    def compare() -> Answer:
        answers.extend(SECTIONS[name].compare(own.facts, other.facts, node))
        return Answer(OK)

    ending = next((each for each in (own, other) if each.state != OK), None) or attempted(
        lambda: limited(compare, PROGRAM_SECONDS + 1, "the comparison"))
    if ending.state != OK:
        return [Answer(UNKNOWN, f"its inventory was not fully compared with that of {node}: {ending.words}")]
    notes = [each.words for each in answers if each.gap == DIFFERS]
    more = f"; and {len(notes) - 3} more" if len(notes) > 3 else ""
    return [each for each in answers if each.gap != DIFFERS] + (
        [differs("; ".join(notes[:3]) + more)] if notes else [])

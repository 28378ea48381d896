"""Random changes to a design. Each returns what it did, or None if the design offers it nothing to change."""
import copy
import random
from collections.abc import Callable

from apply.design import MEMBERS, Design, Guest, Member, Service

Change = Callable[[Design, random.Random], str | None]
MOST_SERVICES = 4
MOST_MEMBERS = 5
MOST_GUESTS = 3
# All of these are read again at a reload.
TOTEM = {"token": ["10s", "11s", "12s", "15s"], "join": ["50ms", "60ms", "100ms"], "max-messages": ["15", "20"],
         "window-size": ["50", "100"], "token-retransmits-before-loss-const": ["4", "6", "10"]}


def set_one(settings: dict[str, str], choices: dict[str, list[str]], dice: random.Random) -> str:
    name = dice.choice(sorted(choices))
    settings[name] = dice.choice([value for value in choices[name] if value != settings.get(name)])
    return f"{name} {settings[name]}"


def any_member(design: Design, dice: random.Random, *kinds: str) -> Member | None:
    members = [member for service in design.services for member in service.members if member.kind in kinds]
    return dice.choice(members) if members else None


def any_guest(design: Design, dice: random.Random) -> Guest | None:
    guests = [guest for guest in design.guests if guest.present]
    return dice.choice(guests) if guests else None


def corosync_setting(design: Design, dice: random.Random) -> str | None:
    return "set " + set_one(design.totem, TOTEM, dice)


def cluster_property(design: Design, dice: random.Random) -> str | None:
    return "set " + set_one(design.pacemaker, {"stonith-timeout": ["60s", "90s", "120s"]}, dice)


def fence_setting(design: Design, dice: random.Random) -> str | None:
    device, settings = dice.choice([("bmc", design.bmc), ("pdu1", design.pdu)])
    choices = {"power_wait": ["1s", "2s"], "login_timeout": ["10s", "15s"]}
    return f"give {device} " + set_one(settings, choices, dice)


def add_service(design: Design, dice: random.Random) -> str | None:
    if len(design.services) >= MOST_SERVICES:
        return None
    members = [design.member(kind) for kind in ("program", *dice.sample(sorted(MEMBERS), dice.randint(0, 2)))]
    service = Service(f"service{design.last_number}", dice.choice(sorted(design.domains)), members)
    design.services.insert(dice.randint(0, len(design.services)), service)
    return f"add {service.name}"


def remove_service(design: Design, dice: random.Random) -> str | None:
    if len(design.services) < 2:
        return None
    return "remove " + design.services.pop(dice.randrange(len(design.services))).name


def rename_service(design: Design, dice: random.Random) -> str | None:
    service = dice.choice(design.services)
    design.last_number += 1
    old, service.name = service.name, f"service{design.last_number}"
    return f"rename {old} to {service.name}"


def reorder_services(design: Design, dice: random.Random) -> str | None:
    if len(design.services) < 2:
        return None
    design.services.append(design.services.pop(dice.randrange(len(design.services) - 1)))
    return f"put {design.services[-1].name} last"


def add_member(design: Design, dice: random.Random) -> str | None:
    service = dice.choice(design.services)
    if len(service.members) >= MOST_MEMBERS:
        return None
    member, place = design.member(dice.choice(sorted(MEMBERS))), dice.randint(0, len(service.members))
    service.members.insert(place, member)
    return f"add {member.name} to {service.name} after {place} of its {len(service.members) - 1} members"


def remove_member(design: Design, dice: random.Random) -> str | None:
    service = dice.choice(design.services)
    member = dice.choice(service.members)
    service.members.remove(member)
    # Only a program shows that a service runs twice.
    return f"remove {member.name} from {service.name}" if any(m.kind == "program" for m in service.members) else None


def rename_member(design: Design, dice: random.Random) -> str | None:
    member = any_member(design, dice, *MEMBERS)
    if not member:
        return None
    old, new = member.name, design.member(member.kind)
    member.name, member.number = new.name, new.number
    return f"rename {old} to {member.name}"


def reorder_members(design: Design, dice: random.Random) -> str | None:
    service = dice.choice(design.services)
    if len(service.members) < 2:
        return None
    service.members.append(service.members.pop(dice.randrange(len(service.members) - 1)))
    return f"start {service.members[-1].name} last in {service.name}"


def parameter(design: Design, dice: random.Random) -> str | None:
    member = any_member(design, dice, "program", "marker")
    if not member:
        return None
    member.value = f"value{dice.randrange(10 ** 6)}"
    return f"change the parameter of {member.name}"


def timeout(design: Design, dice: random.Random) -> str | None:
    member = any_member(design, dice, *MEMBERS)
    if not member:
        return None
    member.stop_seconds += dice.randint(1, 30)
    return f"change the stop timeout of {member.name}"


def other_domain(design: Design, dice: random.Random) -> str | None:
    workloads: list[Service | Guest] = [*design.services, *(guest for guest in design.guests if guest.present)]
    workload = dice.choice(workloads)
    workload.domain = dice.choice(sorted(design.domains.keys() - {workload.domain}))
    return f"put {workload.name} in the domain {workload.domain}"


def edit_domain(design: Design, dice: random.Random) -> str | None:
    name = dice.choice(sorted(design.domains))
    domain = design.domains[name]
    if dice.random() < 0.5:
        domain.nodes.reverse()
        return f"reverse the domain {name}"
    domain.failback = not domain.failback
    return f"turn failback {'on' if domain.failback else 'off'} in the domain {name}"


def firewall_clients(design: Design, dice: random.Random) -> str | None:
    service = dice.choice(design.services)
    service.clients = f"172.16.{dice.randrange(256)}.0/24"
    return f"open {service.name} to {service.clients}"


def add_guest(design: Design, dice: random.Random) -> str | None:
    guest = next((guest for guest in design.guests if not guest.present), None)
    if not guest:
        if not 0 < len(design.guests) < MOST_GUESTS:
            return None
        guest = Guest(len(design.guests) + 1, dice.choice(sorted(design.domains)))
        design.guests.append(guest)
    guest.present = True
    return f"add {guest.name}"


def remove_guest(design: Design, dice: random.Random) -> str | None:
    guest = any_guest(design, dice)
    if not guest:
        return None
    guest.present = False
    return f"remove {guest.name}"


def guest_memory(design: Design, dice: random.Random) -> str | None:
    guest = any_guest(design, dice)
    if not guest:
        return None
    guest.memory_gib = guest.memory_gib % 4 + 1
    return f"give {guest.name} {guest.memory_gib} GiB"


OF_GUESTS: list[Change] = [add_guest, remove_guest, guest_memory]
CHANGES: list[Change] = [
    corosync_setting, corosync_setting, cluster_property, fence_setting, add_service, remove_service, rename_service,
    reorder_services, add_member, add_member, remove_member, rename_member, reorder_members, parameter, parameter,
    timeout, other_domain, edit_domain, firewall_clients, *OF_GUESTS]


def changed(design: Design, dice: random.Random, count: int) -> tuple[Design, str]:
    """A copy with that many changes, and what they are."""
    done: list[str] = []
    while len(done) < count:
        candidate = copy.deepcopy(design)
        if what := dice.choice(CHANGES)(candidate, dice):
            design = candidate
            done.append(what)
    return design, "; ".join(done)

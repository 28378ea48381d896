"""Weighs a node's answers against those of the node that runs the resource."""
import re
from typing import Dict, List, NamedTuple, Optional, Set
from ready_base import BAD, ELSEWHERE, EXPIRES, OK, UNKNOWN, Answer, differs, lacks, mounts, some_of
from ready_certificates import is_damaged_here
from ready_inquiry import COMPARISONS, GUESS, HINT, LIKELY, NOTE, SURE, Inquiry, Item, attempted
from ready_network import overlap
from ready_servers import ANY_PATH, PASSWORD, READ_ONLY

# A service works without these settings and variables.
ONLY_TUNING = re.compile(r"(?i)log[_-]?level|slow[_-]?(query[_-])?log|verbos|debug|unbuffered|bytecode|keepalive|"
                         r"(threads?|_processes|timeout|[_-]size|admin|description)$")


class Active(NamedTuple):
    """The node that runs a resource. Without one, it has no name and no items."""
    node: str
    items: Dict[str, Item]


def unlike(own: Answer, other: Answer) -> List[str]:
    """The names of the facts that have no digest in common."""
    def digests(answer: Answer, key: str) -> Set[str]:
        return set(answer.facts.get(key, "").split(" "))
    return sorted(key for key in {*own.facts, *other.facts} - {"ports"} if not digests(own, key) & digests(other, key))


def ask_what_active_has(inquiry: Inquiry, active: Active) -> None:
    # A node with other scripts or settings may rightly need other things.
    is_other = any(item.kind == "contents" and key in active.items and unlike(item.answer, active.items[key].answer)
                   for key, item in inquiry.items.items())
    # This node's own unit may create these before the start.
    prepared = {path for item in inquiry.items.values() if item.weight == NOTE
                for path in ANY_PATH.findall(item.answer.words)}
    for key, item in active.items.items():
        is_good = item.answer.state == OK or item.answer.gap == EXPIRES
        if is_good and key not in inquiry.items and (item.is_shared or is_damaged_here(inquiry, item)):
            is_doubtful = is_other and item.weight == GUESS and item.kind in ("path", "program")
            weight = NOTE if item.subject[0] in prepared else HINT if is_doubtful else item.weight
            inquiry.ask(weight, item.kind, *item.subject)


def weighed(inquiry: Inquiry, item: Item, there: Optional[Item], node: str) -> Answer:
    """there is the same question on the active node."""
    own = item.answer
    if own.state == ELSEWHERE:
        if there is None or there.answer.state == ELSEWHERE:
            return Answer(UNKNOWN, f"{own.words} is there only once the cluster has brought it up")
        other = [path for path in unlike(own, there.answer) if path in own.facts and path.startswith("/")]
        if other:
            return Answer(UNKNOWN, f"{other[0]} is not as on {node}, and cannot be tested without {own.words}")
        seen = weighed(inquiry, there, there, node)
        # The active node warns of its own certificates.
        return Answer(OK) if seen.gap == EXPIRES else seen._replace(words=f"{seen.words} (seen on {node})")
    if own.state == OK:
        return own if there is None else compared_safely(item, there, node)
    if own.state == UNKNOWN or item.weight == SURE and there is None:
        return own
    if there is None or there.answer.state in (UNKNOWN, ELSEWHERE):
        # An earlier resource of unknown purpose may provide it, and no running one shows otherwise.
        is_open = not node and item.kind in ("path", "output") and any(not one.facts("is") for one in inquiry.waiting)
        return own if item.weight in (SURE, LIKELY) and not is_open else own._replace(state=UNKNOWN)
    if there.answer.state == BAD:
        if SURE in (item.weight, there.weight):
            return own
        return Answer(UNKNOWN, f"{own.words}; yet it runs like that on {node}") if item.weight == LIKELY else Answer(OK)
    point = there.answer.facts.get("mount", "/")
    may_be_mounted = point not in mounts() and any(
        not {"address", "server", "drbd"} & set(each.facts("is")) and each.type != "Filesystem"
        for each in inquiry.waiting)
    may_get_in = set(own.facts.get("loopholes", "").split()) - set(there.answer.facts.get("loopholes", "").split())
    if item.weight == NOTE or may_be_mounted:
        return differs(f"{own.words}, unlike on {node}")
    return lacks(f"{own.words}, unlike on {node}") if item.weight == HINT or may_get_in else own


def compared_safely(item: Item, there: Item, node: str) -> Answer:
    """One comparison that fails must not take the node's other answers with it."""
    if there.answer.state != OK and not there.answer.facts:
        return item.answer
    return attempted(lambda: compared(item, there, node))


def compared(item: Item, there: Item, node: str) -> Answer:
    """Differences between two good answers."""
    own, other = item.answer.facts, there.answer.facts
    if item.kind in COMPARISONS:
        return COMPARISONS[item.kind](item.subject, own, other, node) if own != other else item.answer
    keys = unlike(item.answer, there.answer)
    names = [key for key in keys if key.startswith(" ")]
    if READ_ONLY in own and READ_ONLY not in other:
        return Answer(BAD, f"it would take no writes, since it has {own[READ_ONLY]}, unlike on {node}")
    lacking = [name[1:] for name in names if name not in own and other[name] and not ONLY_TUNING.search(name)
               and name[1:] != other.get(READ_ONLY)]
    if item.kind == "contents" and lacking:
        return lacks(f"{item.subject[0]} has no {some_of(lacking)}, unlike on {node}")
    for name in other.get("ports", "").split() if item.kind == "contents" else ():
        if " " + name in names:
            return lacks(f"{item.subject[0]} has another {name}, so it would not offer the port that it does on {node}")
    passwords = some_of([name[1:] for name in names if PASSWORD + name[1:] in keys and name in own])
    if item.kind == "contents" and passwords:
        return lacks(f"{item.subject[0]} has another password than on {node}, in {passwords}")
    if item.kind == "contents" and keys:
        return differs(f"{item.subject[0]} is not as on {node}" + (", in" + ",".join(names[:5]) if names else ""))
    if item.kind == "data" and other["storage"] and not own["storage"]:
        return Answer(BAD, f"it would use {own['directory']}, and not the cluster's data in {other['directory']}")
    if item.kind == "data" and other["storage"] and own["format"] != other["format"]:
        return Answer(BAD, f"it has {own['format']}, but the data was written with {other['format']}")
    missing = sorted(set(other.get("ports", "").split()) - set(own["ports"].split())) if "ports" in own else []
    if missing and item.kind == "configuration":
        return Answer(BAD, f"it would not offer port {missing[0]} to clients, as it does on {node}")
    # Without the files on the cluster's storage, a node does not know which others those include.
    files = [path for path in keys if path.startswith("/") and ("ports" in own or path in own)]
    if item.kind == "configuration" and files:
        if lacking and "ports" in own:
            return lacks(f"its settings have no {some_of(lacking)}, unlike on {node}: see {', '.join(files[:3])}")
        if passwords:
            return lacks(f"{some_of(files)} has another password than on {node}, in {passwords}")
        where = ", ".join(files[:3]) + (f" ({','.join(names[:5])[1:]})" if names else "")
        return differs(f"its own test passes, but its settings are not as on {node}: {where}")
    return item.answer


def port_rivals(resources: Dict[str, Dict[str, Item]]) -> Dict[str, str]:
    """For resources that run on one node: which of them would ask for the same port here, with the words for that."""
    rivals: Dict[str, str] = {}
    taken: Dict[str, Dict[str, str]] = {}
    for name, items in resources.items():
        for port, protocol, address in (item.subject for item in items.values() if item.kind == "port"):
            users = taken.setdefault(f"{protocol} port {port}", {})
            for other in (users[each] for each in users if users[each] != name and overlap(each, address)):
                rivals[name] = rivals[other] = f"{other} and {name} would both listen on {protocol} port {port}"
            users[address] = name
    return rivals


def boot_verdict(kind: str, own: Answer, others: Dict[str, Answer]) -> Answer:
    if kind == "key" and own.facts:
        odd = {node: each for node, each in others.items() if each.facts and "digest" in unlike(own, each)}
        # The running nodes agree, so a key that is older than its corosync is the right one.
        if odd and (own.facts["new"] or not any(each.facts["new"] for each in odd.values())):
            return Answer(BAD, f"{own.facts['path']} differs from that of {', '.join(sorted(odd))}")
    enabled: List[str] = sorted(node for node, each in others.items() if each.facts.get("enabled") == "enabled")
    if own.facts.get("enabled") == "disabled" and enabled:
        return Answer(BAD, f"pacemaker.service does not start at boot, as it does on {enabled[0]}")
    return own

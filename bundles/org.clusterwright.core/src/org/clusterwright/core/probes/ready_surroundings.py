"""The part of a node's inventory that belongs to one service: its names, routes, helpers, content and limits."""
import contextlib
import ipaddress
import itertools
import os
import re
import socket
import stat
from typing import Dict, Iterator, List, Set, Tuple
from ready_base import BAD, OK, UNASKED, Answer, NotChecked, differs, lacks, limited, once, read, some_of
from ready_cib import Cib
from ready_files import look_at
from ready_firewall import outgoing_obstacle
from ready_inquiry import HINT, Inquiry, answer_to, comparison, is_pending, on_path, question
from ready_network import is_loopback, listeners, output_of, overlap, own_addresses, plain_address
from ready_run import query
from ready_secrets import may_be_password, shown
from ready_servers import ANY_PATH, node_pattern, settings_digest
from ready_units import LIMITS, unit_of, units_of
from ready_unknown import SOURCE_SUFFIXES, processes

MOST_NAMES = 12
MOST_ENTRIES_READ = 2000
MOST_ENTRIES_LISTED = 60
LARGEST_COMPARED = 1 << 16
CLOSED = "closed"
ENDPOINT = re.compile(r"(?<![\w./@$%-])(?:([a-z][\w+]*)://(?:[^\s/]*@)?)?(\[[\da-f:]+]|\w[\w.-]*)"
                      r"(?::(\d{1,5})\b)?(/\d)?")
ABOUT_HOSTS = re.compile(r"(?i)host|server(?!_?(name|alias|admin))|addr|master|replicaof|backend|upstream|device")
MAY_NAME_HOST = re.compile(r"[\s=:]\W*\w")
NAMES_CLIENTS = re.compile(r"(?i)xmlns|^(allow|deny|require|acl|set_real_ip_from)\b")
USUAL_PORTS = {"http": "80", "https": "443", "ldap": "389", "ldaps": "636", "postgres": "5432", "postgresql": "5432",
               "mysql": "3306", "redis": "6379", "amqp": "5672"}
LEFT_BY_EDITORS = re.compile(r"^\.|^__pycache__|[~#]$|\.(bak|old|orig|save|swp|tmp|log|dpkg-\w+|rpm\w+)\b")
# The names that have got no answer. After the first, the resolver is not waited for again.
UNANSWERED_NAMES: List[str] = []

Facts = Dict[str, str]


@once
def names_in_hosts() -> Set[str]:
    return {name for line in read("/etc/hosts").splitlines() for name in line.split("#")[0].lower().split()[1:]}


def without_secrets(line: str) -> str:
    """A word that looks like a host is sent to the name server."""
    line = re.sub(r"(?<=://)[^\s/]*@", "", line)
    for name in re.finditer(r"[A-Za-z][\w.-]+", line):
        if may_be_password(name[0]) and not re.search("(?i)(proxy|cgi|grpc|memcached)_?pass", name[0]):
            line = line[:name.start()]
            break
    return shown(line)


def endpoints_in(inquiry: Inquiry) -> List[Tuple[str, str]]:
    """The first hosts that its settings may name, each with its port if that stands there."""
    found: Dict[Tuple[str, str], None] = {}
    lines = ((line, path.endswith(SOURCE_SUFFIXES)) for path, own in inquiry.settings().items() for line in own[:2000]
             if len(line) < 400 and MAY_NAME_HOST.search(line) and not NAMES_CLIENTS.search(line))
    for line, is_source in lines:
        if not any(hosts_in(line.lower(), is_source)):
            continue
        found.update(dict.fromkeys(hosts_in(without_secrets(line).lower(), is_source)))
        if len(found) >= MOST_NAMES:
            break
    return list(found)[:MOST_NAMES]


def hosts_in(line: str, is_source: bool) -> Iterator[Tuple[str, str]]:
    for each in ENDPOINT.finditer(line):
        scheme, host, port, prefix = each.groups("")
        # In a program, a word with a dot is mostly an object's member.
        is_likely = "." in host and not is_source and ABOUT_HOSTS.search(line, 0, each.start())
        is_name = re.fullmatch(r"([a-z\d-]+\.)*[a-z][a-z\d-]*", host) and (
            scheme or port and not is_source or host in names_in_hosts() or is_likely)
        is_address = re.fullmatch(r"\d+(\.\d+){3}|\[.*", host) and (port or not prefix) and plain_address(host)
        if is_name or is_address:
            yield host, port or USUAL_PORTS.get(scheme, "")


@question("name")
def ask_name(cib: Cib, name: str) -> Answer:
    addresses: Set[str] = set()
    if UNANSWERED_NAMES and name not in names_in_hosts():
        raise NotChecked(f"the lookup of {UNANSWERED_NAMES[0]} gave no answer")
    try:
        # Bytes spare the loading of a codec.
        found = limited(lambda: socket.getaddrinfo(name.encode(), None, 0, socket.SOCK_STREAM), 2, name)
        addresses = {str(each[4][0]) for each in found}
    except NotChecked:
        UNANSWERED_NAMES.append(name)
        raise NotChecked(f"the lookup of {UNANSWERED_NAMES[0]} gave no answer")
    except OSError:
        pass
    is_own = any(is_loopback(each) or each in own_addresses(cib) for each in addresses)
    return Answer(OK, "", {"addresses": " ".join(sorted(addresses)), "own": "yes" * is_own,
                           "hosts": "yes" * (name in names_in_hosts())})


@comparison("name")
def compare_names(subject: List[str], own: Facts, other: Facts, node: str) -> Answer:
    here, there = own["addresses"].split(), other["addresses"].split()
    if not here:
        return lacks(f"the name {subject[0]} does not resolve, and is {there[0]} on {node}")
    if set(here) & set(there) or own["own"] and other["own"]:
        return Answer(OK)
    words = f"the name {subject[0]} is {here[0]}{' in /etc/hosts' if own['hosts'] else ''}, and {there[0]} on {node}"
    # A name server may give each client other addresses.
    return lacks(words) if own["hosts"] or other["hosts"] else differs(words)


@question("way")
def ask_way(cib: Cib, address: str, port: str) -> Answer:
    """Nothing is sent there: some servers lock out a client that connects without logging in."""
    code, said = query(["ip", "route", "get", "fibmatch", address])
    words = said.split()
    if code and "RTNETLINK" not in said:
        raise NotChecked("ip: " + said)
    gateway = words[words.index("via") + 1] if "via" in words else ""
    return Answer(OK, "", {"route": "" if code else words[0], "gateway": gateway,
                           "closed": outgoing_obstacle(address, port) if port else ""})


@comparison("way")
def compare_ways(subject: List[str], own: Facts, other: Facts, node: str) -> Answer:
    address, port = subject
    if not other["route"] or own["route"] == "local":
        return Answer(OK)
    if not own["route"] or own["route"] == "default" and own["gateway"] != other["gateway"] \
            and other["route"] != "default":
        return lacks(f"there is no route to {address}{' but the default one' if own['route'] else ''}, and {node} has "
                     f"one for {other['route']}")
    if own["closed"] and not other["closed"]:
        return lacks(f"the firewall lets nothing out to {address} port {port}, in {own['closed']}, unlike on {node}")
    if own["gateway"] != other["gateway"] and own["route"] != "default":
        return differs(f"the route to {address} goes through {own['gateway'] or 'no gateway'}, and through "
                       f"{other['gateway'] or 'none'} on {node}")
    return Answer(OK)


@once
def cluster_processes(cib: Cib) -> Set[str]:
    owners = ["pacemaker.service"] + [name for each in cib.resources.values() for name in [each.id] + units_of(each)]
    return {pid for owner in owners for pid in processes().get(owner, ())}


@question("helper")
def ask_helper(cib: Cib, place: str) -> Answer:
    """Which program listens on a local port or socket. What the cluster starts, it also starts on the other node."""
    holders: Dict[str, str] = {}
    if place.isdigit():
        for each in listeners():
            if each.port == place and (overlap(each.address, "127.0.0.1") or is_loopback(each.address)):
                holders.update(each.holders)
    elif os.path.exists(place):
        for line in output_of("ss", "-lxp"):
            if os.path.realpath(place) in (os.path.realpath(word) for word in line.split() if word[0] == "/"):
                holders.update({pid: name for name, pid in re.findall(r'\("([^"]*)",pid=(\d+)', line)})
    return Answer(OK, "", {"holder": min(holders.values(), default=""),
                           "cluster": "yes" * bool(cluster_processes(cib) & set(holders))})


@comparison("helper")
def compare_helpers(subject: List[str], own: Facts, other: Facts, node: str) -> Answer:
    place = "port " + subject[0] if subject[0].isdigit() else subject[0]
    return Answer(OK) if own["holder"] else lacks(f"nothing listens on {place}, as {other['holder']} does on {node}")


def need_helper(inquiry: Inquiry, place: str) -> None:
    found = answer_to(inquiry.cib, "helper", place).facts
    if found.get("holder") and not found["cluster"]:
        inquiry.ask(HINT, "helper", place, share=True)


def need_hosts(inquiry: Inquiry) -> None:
    cib = inquiry.cib
    for host, port in endpoints_in(inquiry)[:MOST_NAMES]:
        addresses = [plain_address(host)]
        if not addresses[0]:
            answer = answer_to(cib, "name", host)
            addresses = answer.facts.get("addresses", "").split()
            if answer.state != OK:
                inquiry.note(HINT, "name", "", answer._replace(gap=UNASKED))
            if addresses and not re.fullmatch(node_pattern(cib) + ".*", host):
                inquiry.ask(HINT, "name", host, share=True)
        for address in addresses[:1]:
            if is_loopback(address) and port:
                need_helper(inquiry, port)
            elif is_remote(cib, address):
                inquiry.ask(HINT, "way", address, port, share=True)


def is_remote(cib: Cib, address: str) -> bool:
    parsed = ipaddress.ip_address(address.split("%")[0])
    is_special = parsed.is_loopback or parsed.is_unspecified or parsed.is_multicast or parsed.is_reserved
    return not is_special and address not in own_addresses(cib) and address not in cib.addresses


def need_sockets(inquiry: Inquiry) -> None:
    lines = [line for lines in inquiry.settings().values() for line in lines if "/run/" in line]
    for path in sorted(set(ANY_PATH.findall("\n".join(lines))))[:MOST_NAMES]:
        with contextlib.suppress(OSError):
            if path.startswith(("/run/", "/var/run/")) and stat.S_ISSOCK(os.stat(path).st_mode):
                need_helper(inquiry, path)


@question("content")
def ask_content(cib: Cib, folder: str, account: str) -> Answer:
    """The first entries of a directory that a server offers to its clients, or of an application."""
    def listed() -> Facts:
        with os.scandir(folder) as entries:
            names = [entry.name for entry in itertools.islice(entries, MOST_ENTRIES_READ + 1)]
        if len(names) > MOST_ENTRIES_READ:
            # Each node would see other ones first.
            names = [name for name in ("index.html", "index.php") if os.path.lexists(os.path.join(folder, name))]
        names = [name for name in names if not LEFT_BY_EDITORS.search(name)]
        names.sort(key=lambda name: (not name.startswith("index."), name))
        paths = [os.path.join(folder, name) for name in names[:MOST_ENTRIES_LISTED]]
        return {path: state_of(path) for path in paths if not is_pending(cib, path) and not cib.maker(path)}

    def state_of(path: str) -> str:
        if look_at(path, account, "r").state == BAD:
            return CLOSED
        # What the service may write to is data, and a large file takes too long.
        is_read = os.path.getsize(path) < LARGEST_COMPARED and (not account or look_at(path, account, "w").state == BAD)
        return settings_digest(cib, read(path)) if is_read else ""
    try:
        return Answer(OK, "", on_path(folder, lambda: listed() if os.path.isdir(folder) else {"": ""}))
    except PermissionError:
        # An NFS server may refuse root, and admit the service.
        return Answer(OK, "", {"": ""})


@comparison("content")
def compare_content(subject: List[str], own: Facts, other: Facts, node: str) -> Answer:
    # The question about its path tells of a directory that is missing.
    served = [path for path in other if other[path] != CLOSED and "" not in own and path]
    closed = [path for path in served if own.get(path) == CLOSED]
    if closed:
        return lacks(f"{subject[1].split(':')[0] or 'root'} may not read {some_of(closed)}, unlike on {node}")
    missing = [path for path in served if not os.path.lexists(path)]
    if not missing:
        odd = [path for path in served if own.get(path) and other[path]
               and not set(own[path].split()) & set(other[path].split())]
        return differs(f"{some_of(odd)} is not as on {node}") if odd else Answer(OK)
    words = f"{subject[0]} lacks {some_of([os.path.basename(path) for path in missing])}, unlike on {node}"
    return lacks(words) if missing == served or "/index." in missing[0] else differs(words)


def usage_of(pids: Set[str]) -> Facts:
    """What these processes use now of each thing that a unit can limit."""
    memory = tasks = files = 0
    for pid in sorted(pids, key=int)[:200]:
        with contextlib.suppress(OSError):
            status = dict(re.findall(r"(?m)^(RssAnon|Threads):\s+(\d+)", read(f"/proc/{pid}/status")))
            memory += int(status.get("RssAnon", 0)) << 10
            tasks += int(status.get("Threads", 0))
            files = max(files, len(os.listdir(f"/proc/{pid}/fd")))
    used = {"MemoryMax": memory, "MemoryHigh": memory, "LimitAS": memory, "TasksMax": tasks, "LimitNPROC": tasks,
            "LimitNOFILESoft": files}
    return {"used " + name: str(number) for name, number in used.items()}


@comparison("limits")
def compare_limits(subject: List[str], own: Facts, other: Facts, node: str) -> Answer:
    answer = Answer(OK)
    for name in LIMITS:
        here, there = (int(each[name]) if each[name].isdigit() else 1 << 64 for each in (own, other))
        # The defaults for these grow with a machine's memory.
        if here * 2 > there or name in ("TasksMax", "LimitNPROC", "LimitMEMLOCK") and here > 1 << 10:
            continue
        words = f"{subject[0]} has {name.replace('Soft', '')}={here}, and {other[name] or 'none'} on {node}"
        if here < 2 * int(other.get("used " + name, 0)):
            return lacks(f"{words}, where it uses {other['used ' + name]}")
        answer = differs(words)
    return answer


def note_surroundings(inquiry: Inquiry) -> None:
    """Only the node that runs a service can tell what it uses. The others are asked about that afterward."""
    resource = inquiry.resource
    # An agent's server inherits the limits of Pacemaker.
    unit = units_of(resource)[0] if resource.standard in ("systemd", "service") else "pacemaker.service"
    is_server = "server" in resource.facts("is") or not resource.facts("is")
    if inquiry.is_proof:
        if is_server:
            inquiry.pids = processes().get(resource.id if unit == "pacemaker.service" else unit, set())
        need_hosts(inquiry)
        need_sockets(inquiry)
        for folder, account in inquiry.served_folders:
            if not inquiry.is_on_storage(folder):
                inquiry.ask(HINT, "content", folder, account, share=True)
    if is_server:
        # The question about the unit tells if systemd is silent.
        with contextlib.suppress(NotChecked):
            limits = {name: unit_of(inquiry.cib, unit)[name] for name in LIMITS}
            inquiry.note(HINT, "limits", unit, Answer(OK, "", {**limits, **usage_of(inquiry.pids)}))

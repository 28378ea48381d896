"""Finds the TCP ports on which this node's services listen. It must run with Python 3.6."""
import contextlib
import glob
import ipaddress
import os
import re
from typing import Any, Dict, List, Set, Tuple

Json = Dict[str, Any]

# These listen on every node, whatever runs there.
NODE_PROGRAMS = re.compile(r"sshd.*|systemd|pcsd|rpcbind|libvirtd|virtproxyd|pacemaker.*|corosync.*|csync2|qemu.*")
WEB_SERVERS = re.compile(r"apache2|httpd.*|/usr/sbin/(apach|httpd).*|lighttpd|caddy|cache-main|varnishd")
PROXIES = re.compile(r"haproxy|nginx.*|traefik|envoy")
DLM_PORT = 21064
# Servers talk to their peers on these. A stray connection to the first would even end Galera's state transfer.
REPLICATION_PORTS = {4444: r"socat|rsync|stunnel.*|nc.*", 4567: r"mariadbd|mysqld|garbd", 4568: r"mariadbd|mysqld",
                     33061: r"mysqld", 4369: r"epmd", 25672: r"beam.*", 4379: r"ctdbd", 2380: r"etcd"}
REDIS_BUS_OFFSET = 10000
MOST_SITES = 4
LARGEST_SETTINGS = 4 << 20
OTHER_RESOURCE = "the resource "
# See served.sh.
BAD_ANSWERS = "/var/lib/clusterwright-apply/bad-answers/"


def read(path: str) -> str:
    try:
        with open(path, "rb") as file:
            return file.read().decode(errors="replace")
    except OSError:
        return ""


def plain_address(text: str) -> str:
    """Empty for a host name, and "*" for any address."""
    text = re.sub(r"[\[\]]|%.*|::ffff:(?=.*\.)", "", text)
    try:
        return "*" if text == "*" or ipaddress.ip_address(text).is_unspecified else str(ipaddress.ip_address(text))
    except ValueError:
        return ""


def backlogs() -> Dict[int, int]:
    """
    For each port that is listened on, how many connections its server has not accepted yet.
    Far cheaper than ss. The kernel lists the listeners first, so a busy server's connections are not read.
    """
    ports: Dict[int, int] = {}
    for path in filter(os.path.exists, ("/proc/net/tcp", "/proc/net/tcp6")):
        with open(path) as table:
            next(table)
            for fields in map(str.split, table):
                if fields[3] != "0A":
                    break
                port = int(fields[1].rpartition(":")[2], 16)
                ports[port] = ports.get(port, 0) + int(fields[4].partition(":")[2], 16)
    return ports


def listening_ports() -> Set[int]:
    return set(backlogs())


def unit_of(pid: str) -> str:
    return "".join(re.findall(r"([^/\n]+)\.service", read(f"/proc/{pid}/cgroup"))[-1:])


def uses_path(pid: str, paths: List[str]) -> bool:
    words = set(re.split("[\0 =]", read(f"/proc/{pid}/cmdline")))
    folder = os.path.realpath(f"/proc/{pid}/cwd")
    return any(path in words or (folder + "/").startswith(path + "/") for path in paths)


def owners(services: List[Json], address: str, pid: str) -> List[str]:
    """The services of which there is evidence that they have opened a socket."""
    if address != "*":
        return [each["name"] for each in services if address in map(plain_address, each["addresses"])]
    unit = unit_of(pid)
    instance = re.search("(?:^|\0)OCF_RESOURCE_INSTANCE=([^:\0]*)", read(f"/proc/{pid}/environ"))
    found = [each for each in services if unit in each["units"] or instance and instance[1] in each["ids"]]
    if not found and unit == "pacemaker":
        # An agent that starts its server with su leaves nothing in its environment.
        found = [each for each in services if uses_path(pid, each["paths"])]
    if not found and instance:
        # A clone's port goes away in a standby too, and would be taken for that of a service that has left.
        return [OTHER_RESOURCE + instance[1]]
    return [each["name"] for each in found]


def is_ephemeral(port: int) -> bool:
    """Such a port is usually chosen at random, as those of NFS locking are, and differs on the next node."""
    limits = read("/proc/sys/net/ipv4/ip_local_port_range").split() or ["32768", "60999"]
    return max(int(limits[0]), 32768) <= port <= int(limits[1])


def is_replication(listener: Json, listeners: List[Json]) -> bool:
    port, program = listener["port"], listener["program"]
    if re.fullmatch(r"(redis|valkey)-server", program):
        return any(each["program"] == program and each["port"] == port - REDIS_BUS_OFFSET for each in listeners)
    return bool(port in REPLICATION_PORTS and re.fullmatch(REPLICATION_PORTS[port], program))


def read_roots(path: str) -> str:
    """Any account can give a process a name and arguments. So a file counts only if root alone can change it."""
    with contextlib.suppress(OSError):
        real = place = os.path.realpath(path)
        while os.stat(place).st_uid == 0 and not os.stat(place).st_mode & 0o022:
            if place == "/":
                return read(real) if os.path.isfile(real) and 0 < os.path.getsize(real) < LARGEST_SETTINGS else ""
            place = os.path.dirname(place)
    return ""


def sites_of(pid: str, port: int) -> List[str]:
    """The host names for which HAProxy has servers at a port, if it has none for other names."""
    files = re.findall("\0-f\0(/[^\0]+)", read(f"/proc/{pid}/cmdline"))
    text = "\n".join(read_roots(each) for path in files[:MOST_SITES]
                     for each in (sorted(glob.glob(glob.escape(path) + "/*.cfg")) or [path]))
    sections = re.findall(r"(?ms)^[ \t]*(defaults|frontend|listen)\b(.*?)"
                          r"(?=^[ \t]*(?:defaults|frontend|listen|backend)\b|\Z)", re.sub("#.*", "", text))
    own = "".join(lines for kind, lines in sections
                  if kind == "defaults" or re.search(rf"(?m)^\s*bind\s+\S*:{port}\b", lines))
    if re.search(r"(?m)^\s*(default_backend|server)\s", own):
        return []
    # A rule that redirects or denies needs no server, and so shows nothing.
    choices = re.findall(r"(?m)^\s*use_backend\s(.*)", own)
    used = " ".join(choices).split()
    choices += [test for name, test in re.findall(r"(?m)^\s*acl\s+(\S+)(.*)", own) if name in used]
    rules = " ".join(re.findall(r"(?i)(?:hdr\w*\(host\)|ssl_fc_sni)([^\n}]*)", "\n".join(choices)))
    for path in re.findall(r"(?:-f\s+|map\w*\()(/[^\s,)]+)", rules):
        rules += " " + " ".join(re.findall(r"(?m)^[\w.-]+", read_roots(path)))
    return re.findall(r"(?<!\S)[\w-]+(?:\.[\w-]+)+(?!\S)", rules, re.ASCII)[:MOST_SITES]


def lost_ports(service: Json, marks: List[str]) -> Dict[Tuple[str, int], str]:
    """Those that took no connection at the last client check, unless the design has given them up since."""
    designed = service.get("designed", [])
    found = filter(None, (re.fullmatch(r"(closed|shut)/(.+)/(\d+)", mark) for mark in marks))
    return {(each[2], int(each[3])): each[1] for each in found if each[2] in map(plain_address, service["addresses"])
            and (not designed or int(each[3]) in designed + service["known"])}


def ports_of(service: Json, listeners: List[Json], elsewhere: List[int]) -> List[Json]:
    """A port "mayStay" if nothing shows whose it is. It counts only if it goes away with the service."""
    listeners = [each for each in listeners if not is_replication(each, listeners)]
    own = [each for each in listeners if service["name"] in each["owners"]
           or not each["owners"] and each["port"] in service["known"]]
    own = [each for each in own if not is_ephemeral(each["port"])] or own
    unowned = [each for each in listeners if each["address"] == "*" and not each["owners"]
               and not (is_ephemeral(each["port"]) or each["port"] == DLM_PORT or each["unit"] == "pcsd"
                        or NODE_PROGRAMS.fullmatch(each["program"]))]
    doubtful = [each for each in unowned if not own or not each["program"] or each["unit"] == "pacemaker"]
    if service["isOnlyAddresses"]:
        # It has no purpose but to lead clients to the servers that run on every node.
        servers = [each for each in unowned if each["program"] and each["unit"] != "pacemaker"]
        servers += [each for each in listeners if "".join(each["owners"]).startswith(OTHER_RESOURCE)
                    and each["port"] != DLM_PORT and not is_ephemeral(each["port"])]
        own += [each for each in servers
                if (each["port"] in elsewhere or WEB_SERVERS.fullmatch(each["program"])
                    or PROXIES.fullmatch(each["program"]))]
        doubtful = []
    ports: Dict[Tuple[str, int], Json] = {}
    for address in filter(None, map(plain_address, service["addresses"])):
        for each in own + doubtful:
            if each["address"] in ("*", address):
                ports.setdefault((address, each["port"]), {"address": address, "port": each["port"],
                                                           "program": each["program"], "mayStay": each not in own,
                                                           "sites": each.get("sites", [])})
    failed = read(BAD_ANSWERS + service.get("top", "")).split()
    for (address, port), how in lost_ports(service, failed).items():
        ports.setdefault((address, port), {"address": address, "port": port, "program": ""})
        ports[address, port].update(mayStay=False, lost=how)
    return [{"lost": "", "sites": [], **ports[key], "failed": failed} for key in sorted(ports)]


def find_ports(request: Json, sockets: List[Tuple[str, int, str, str]]) -> Json:
    """The request has all services of this node, so that no port is taken for that of another."""
    services = request["services"]
    listeners = [{"address": address, "port": port, "program": program, "unit": unit_of(pid) if pid else "",
                  "sites": sites_of(pid, port) if program == "haproxy" else [],
                  "owners": owners(services, address, pid) if pid or address != "*" else []}
                 for address, port, program, pid in sockets if address]
    return {"ports": {each["name"]: ports_of(each, listeners, request["elsewhere"]) for each in services}}

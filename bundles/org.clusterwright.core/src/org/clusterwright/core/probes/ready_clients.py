"""Asks this node's guests, and the services whose floating addresses it holds, as a client would."""
import contextlib
import os
import re
import threading
import time
from typing import Any, Callable, Dict, List, NamedTuple, Set, Tuple
from client_answers import judged
from client_ports import backlogs, find_ports
from client_replies import CONNECTED
from ready_base import OK, Answer, NotChecked, Session, limited, read, some_of
from ready_cib import Cib, Resource
from ready_firewall import Closure, closure_of, is_opened
from ready_inquiry import Inquiry, attempted, is_pending, on_path
from ready_network import is_loopback, listeners, output_of, plain_address

# ClientAnswer.State says what each means.
ANSWERS, PARTLY, STARTING, UNSERVED, UNCHECKED = "answers", "partly", "starting", "unserved", "unchecked"
UNREACHED, FILTERED = "unreached", "filtered"
# As long as a move waits for a server.
STARTING_SECONDS = 300
CLIENT_SECONDS = 18
# How long a server may leave a connection waiting.
ACCEPT_SECONDS = 3
# See served.sh.
SERVED_RECORDS = "/var/lib/clusterwright-apply/served/"
CONTAINER_PROXIES = re.compile("docker-proxy|conmon|rootlessport")
PATH_PARAMETERS = re.compile("config(file)?|pgdata|datadir|directory|pid(file)?|socket")

Endpoint = Tuple[str, int]


class Service(NamedTuple):
    """As ClientService. The check begins before status has read the CIB, so the node finds these by itself."""
    top: str
    members: List[Resource]
    addresses: List[str]


def addresses_of(members: List[Resource]) -> List[str]:
    given = (each.parameters.get("ip", each.parameters.get("ipv6addr", "")) for each in members
             if "address" in each.facts("is"))
    return sorted(set(map(plain_address, given)) - {"", "*"})


def parts_of(cib: Cib, leader: str) -> List[str]:
    """The resources at the top that have to run beside it. A guest has addresses of its own."""
    def is_clone(top: str) -> bool:
        return any(each.is_cloned for each in cib.members[top])

    parts = [leader]
    for part in parts:
        followers = {top for top, leaders in cib.leaders.items() if part in leaders and not is_clone(top)}
        for other in [] if is_clone(part) else sorted(cib.leaders.get(part, set()) | followers):
            is_guest = any(each.type in ("VirtualDomain", "Xen") for each in cib.members[other])
            if other not in parts and not is_guest and not addresses_of(cib.members[other]):
                parts.append(other)
    return parts


def services_here(cib: Cib) -> List[Service]:
    """Those without an address are listed too, so that their ports are not taken for another's."""
    found = []
    for top, own in cib.members.items():
        if own and cib.node in own[0].started and not own[0].is_cloned:
            addresses = addresses_of(own)
            parts = parts_of(cib, top) if addresses else [top]
            found.append(Service(top, [each for part in parts for each in cib.members[part]], addresses))
    return found


def is_settled(cib: Cib, service: Service) -> bool:
    members = [cib.resources.get(each.id) for each in service.members]
    return all(now and now.is_unchanged and cib.node not in now.changing and cib.node in now.started
               and now.started[cib.node] == then.started.get(cib.node) for now, then in zip(members, service.members))


def known_ports(service: Service) -> Set[int]:
    """As ClientService.knownPorts."""
    ports: List[str] = []
    for each in service.members:
        own = [each.value(fact[4:]) for fact in each.facts("clients") if fact.startswith("tcp/")]
        ports += own or each.facts("data-port")
    return set(map(int, filter(str.isdigit, ports)))


def described(service: Service, designed: List[int]) -> Dict[str, Any]:
    """For client_ports.py."""
    return {"name": service.top, "top": service.top, "addresses": service.addresses,
            "ids": [each.id for each in service.members],
            "units": [re.sub(r"\.service$", "", each.type) for each in service.members
                      if each.standard in ("systemd", "service")],
            "paths": [value.rstrip("/") for each in service.members for name, value in each.parameters.items()
                      if PATH_PARAMETERS.fullmatch(name) and value.rstrip("/").startswith("/")],
            "isOnlyAddresses": all("address" in each.facts("is") for each in service.members),
            "known": sorted(known_ports(service)) + designed, "designed": designed}


def guest_targets(service: Service, designed: Dict[str, List[int]]) -> List[Dict[str, Any]]:
    """Where the design says that a guest answers. See ReadinessCheck.expectPorts."""
    ids = {each.id for each in service.members}
    stated = {(key.split()[1], port) for key, ports in designed.items() if key.split()[0] in ids for port in ports}
    return [{"address": address, "port": port, "program": ""} for address, port in sorted(stated)]


def should_reach(top: str, address: str) -> bool:
    """A node needs no way into a guest's network. It has one if it is on that network, or has had an answer."""
    if recorded_at(top, "answers"):
        return True
    with contextlib.suppress(NotChecked):
        return any(" dev " in line and " via " not in line and not line.startswith("default")
                   for line in output_of("ip", "-6" if ":" in address else "-4", "route", "show", "match", address))
    return False


def recorded_at(top: str, outcome: str) -> int:
    """When a client check has last had this outcome on this node; 0 unless that is its latest."""
    record = re.match(rf"(\d+) {outcome} ", read(SERVED_RECORDS + top))
    return int(record[1]) if record else 0


def has_changed_since_failure(cib: Cib, top: str, paths: Dict[str, Set[str]]) -> bool:
    """Whether somebody has since worked on the service's files here. A deleted file shows in its directory."""
    def changed_at(path: str) -> float:
        return on_path(path, lambda: os.stat(path).st_ctime if os.path.exists(path) else 0)

    since = recorded_at(top, "fails")
    own = {path for part in (parts_of(cib, top) if since else []) for path in paths.get(part, ())
           if re.match(r"/(?!(dev|proc|sys|run|tmp|var(?!/www))(/|$))", path) and not is_pending(cib, path)}
    own |= {os.path.dirname(path) for path in own if not re.fullmatch(r"/\w+/[^/]+|/usr/(?!local/).*", path)}
    return any(changed_at(path) > since + 1 for path in own if path.count("/") > 1)


class Clients:
    """The ports that are listened on are asked in the background, while the node answers its other questions."""

    def __init__(self, cib: Cib, wanted: Set[str], designed: Dict[str, List[int]]) -> None:
        self.cib = cib
        self.residents = services_here(cib)
        # The request has the design's ports by their addresses.
        self.designed = {each.top: [port for address, ports in designed.items() for port in ports
                                    if plain_address(address) in each.addresses] for each in self.residents}
        self.guests = {each.top: guest_targets(each, designed) for each in self.residents}
        self.services = [each for each in self.residents if (each.addresses or self.guests[each.top])
                         and is_settled(cib, each) and any(member.id in wanted for member in each.members)]
        # By the resource at the top. A doubtful port may be another program's.
        self.own: Dict[str, List[Dict[str, Any]]] = {}
        self.doubtful: Set[str] = set()
        # The NIC of each address that the node has.
        self.nics: Dict[str, str] = {}
        self.results: Dict[Endpoint, Dict[str, Any]] = {}
        self.outcome = Answer(OK)
        self.thread = threading.Thread(target=self.ask_listeners, daemon=True)
        self.thread.start()

    def ask_listeners(self) -> None:
        if self.services:
            self.outcome = attempted(lambda: limited(self.find_and_ask, CLIENT_SECONDS, "the client check"))

    def find_and_ask(self) -> Answer:
        sockets = []
        for each in listeners():
            # systemd keeps a socket that it has handed to a server.
            pid = min(each.holders, key=lambda one: (one == "1", int(one)), default="")
            if each.protocol == "tcp":
                address = "*" if each.address in ("0.0.0.0", "::") else each.address
                sockets.append((address, int(each.port), each.holders.get(pid, ""), pid))
        services = [described(each, self.designed[each.top]) for each in self.residents]
        found = find_ports({"services": services, "elsewhere": []}, sockets)["ports"]
        self.nics = {line.split()[3].split("/")[0]: line.split()[1] for line in output_of("ip", "-o", "address")}
        # A cloud may deliver an address that the node itself cannot reach.
        for service in (each for each in self.services if set(each.addresses) <= set(self.nics)):
            ports = found[service.top]
            self.own[service.top] = self.guests[service.top] or [each for each in ports if not each["mayStay"]]
            self.doubtful.update(service.top for each in ports if each["mayStay"])
        self.ask([target for targets in self.own.values() for target in targets])
        self.note_hung_servers()
        return Answer(OK)

    def note_hung_servers(self) -> None:
        """The kernel takes connections for a server that has hung. Ours then stays in the server's backlog."""
        silent = {(each["address"], each["port"]) for top, targets in self.own.items() if not self.guests[top]
                  for each in targets}
        silent &= {key for key, each in self.results.items() if each["answer"]["depth"] == CONNECTED.depth}
        waiting = backlogs()
        end = time.monotonic() + ACCEPT_SECONDS * Session.patience
        while True:
            earlier, waiting = waiting, backlogs()
            silent = {key for key in silent if 0 < earlier.get(key[1], 0) <= waiting.get(key[1], 0)}
            if not silent or time.monotonic() > end:
                break
            time.sleep(0.05)
        for key in silent:
            self.results[key]["flaw"] = "leaves its connections waiting, so its server has hung"

    def ask(self, targets: List[Dict[str, Any]]) -> None:
        def ask_one(target: Dict[str, Any]) -> None:
            self.results[target["address"], target["port"]] = judged(target, request)

        request = {"connectSeconds": 2 * Session.patience, "nodes": []}
        threads = [threading.Thread(target=ask_one, args=(each,), daemon=True) for each in targets]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()

    def missing(self, service: Service, inquiries: List[Inquiry]) -> Set[int]:
        """The ports that its servers' settings, its agents or the design name, and on which it does not listen."""
        listened = {each["port"] for each in self.own[service.top]}
        named = [{port for address, port in each.client_ports
                  if address in ("", "*", "0.0.0.0", "::", *service.addresses)} for each in inquiries]
        if listened:
            # Settings that were not read may give a server another port than its agent's. One of its ports is enough.
            is_explained = listened <= {port for ports in named for port in ports}
            return {port for each, ports in zip(inquiries, named)
                    if (is_explained or each.is_understood) and not ports & listened for port in ports}
        ports = {port for each in named for port in each} | set(self.designed[service.top])
        servers = [each for each in service.members if each.facts("is") in ([], ["server"])]
        if not ports and len(servers) == 1 and service.top not in self.doubtful:
            # Its only server listens where no client of the address can reach it.
            return {port for each in inquiries for address, port in each.client_ports if is_loopback(address)}
        return ports

    def closures(self, service: Service, inquiries: List[Inquiry]) -> Dict[Endpoint, Closure]:
        """Why no other host can reach a port that answers this node. It may be meant if nothing has opened it."""
        ports = [] if self.guests[service.top] else self.own[service.top]
        reasons: Dict[Endpoint, Closure] = {}
        with contextlib.suppress(NotChecked, ValueError):
            # A container's clients are forwarded, and never meet the rules for the node itself.
            for each in (each for each in ports if not CONTAINER_PROXIES.fullmatch(each["program"])):
                reason = closure_of(str(each["port"]), each["address"], self.nics[each["address"]])
                reasons.update({(each["address"], each["port"]): reason} if reason else {})
        uses_udp = any(item.kind == "firewall" and item.subject[1] == "udp"
                       for each in inquiries for item in each.items.values())
        if len(reasons) == len(ports) and not uses_udp:
            return reasons
        return {(address, port): reason for (address, port), reason in reasons.items()
                if port in self.designed[service.top] or is_opened(str(port), address, self.nics[address])}

    def verdict(self, service: Service, inquiries: List[Inquiry]) -> List[str]:
        if service.top not in self.own:
            # That agent puts the address on a NIC itself, also on a practice cluster.
            is_lost = not self.outcome.words and all(
                each.type == "IPaddr2" and "network_namespace" not in each.parameters
                for each in service.members if "address" in each.facts("is"))
            return [UNSERVED if is_lost else UNCHECKED,
                    self.outcome.words or f"this node has no address {some_of(service.addresses)}"]
        named = self.missing(service, inquiries)
        missing = [{"address": address, "port": port, "program": ""}
                   for port in sorted(named) for address in service.addresses]
        # A packet filter may still pass them on, as for a container.
        with contextlib.suppress(NotChecked):
            limited(lambda: self.ask(missing), 4, "the client check")
        results = {key: self.results.get(key) for key in
                   ((each["address"], each["port"]) for each in self.own[service.top] + missing)}
        answers = {key: each for key, each in results.items() if each}
        if not results or len(answers) < len(results):
            return [UNCHECKED, "its check has not come to an end" if results else "no TCP port of its own is known"]
        # A server need not listen at each address of its service.
        reached = {port for (_, port), each in answers.items() if each["connects"]}
        guest = self.guests[service.top]
        if guest and not reached and not should_reach(service.top, guest[0]["address"]):
            return [UNCHECKED, f"this node may have no way to {guest[0]['address']}"]
        # Nor need it use each port that is named for it.
        reached |= named if named & reached else set()
        answers = {key: each for key, each in answers.items() if each["connects"] or key[1] not in reached}
        texts = {key: f"[{key[0]}]:{key[1]}" if ":" in key[0] else f"{key[0]}:{key[1]}" for key in answers}
        flaws = [f"{texts[key]} {each['flaw']}" for key, each in answers.items() if each["flaw"]]
        if not flaws:
            closed = self.closures(service, inquiries)
            certain = {key: each.reason for key, each in closed.items() if not each.has_other_way}
            if certain:
                return [PARTLY if answers.keys() - certain.keys() else UNSERVED, next(iter(certain.values()))]
            shut = [texts[each["address"], each["port"]] for each in self.own[service.top]
                    if each.get("lost") == "shut" and (each["address"], each["port"]) in texts]
            if closed and not shut:
                return [FILTERED, next(iter(closed.values())).reason]
            return [UNREACHED if shut else ANSWERS, some_of(shut or list(texts.values()))]
        start = max(each.started[self.cib.node] for each in service.members)
        is_starting = 0 <= time.time() - start < STARTING_SECONDS and recorded_at(service.top, "answers") < start
        return [PARTLY if len(flaws) < len(answers) else STARTING if is_starting else UNSERVED, "; ".join(flaws[:3])]

    def finish(self, inquiries: Dict[str, Inquiry], read_cib: Callable[[], Cib]) -> Dict[str, List[str]]:
        """The state and its words for each service. One that does not answer well is no model for other nodes."""
        self.thread.join()
        verdicts = {}
        for service in self.services:
            own = [inquiries[each.id] for each in service.members if each.id in inquiries]
            state, words = self.verdict(service, own)
            is_flawed = state not in (ANSWERS, FILTERED, UNCHECKED)
            if is_flawed or state == UNCHECKED and recorded_at(service.top, "fails"):
                for inquiry in own:
                    inquiry.is_proof = False
                    inquiry.is_unserved = True
            # The cluster may have begun to stop it meanwhile. A dead unit is reported as such.
            if not any(each.death for each in own) and (not is_flawed or is_settled(read_cib(), service)):
                verdicts[service.top] = [state, words]
        return verdicts

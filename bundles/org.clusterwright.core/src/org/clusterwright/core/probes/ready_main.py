"""The two rounds of the check: each node answers for itself, and is then judged with the others' answers."""
import binascii
import contextlib
import gc
import json
import os
import select
import signal
import sys
import threading
import time
import zlib
from typing import Any, Callable, Dict, List, Sequence, Set, Tuple
from xml.etree import ElementTree
from ready_agents import need_agent
from ready_base import BAD, LACKS, OK, PATH, SCRATCH, SILENT, UNASKED, UNKNOWN, Answer, NotChecked, Session, Unasked
from ready_base import DIFFERS, limited, mount_of, protect_node
from ready_boot import BOOT_QUESTIONS, running_corosync
from ready_certificates import OTHER_FILE, need_certificates
from ready_cib import Cib, Element
from ready_clients import ANSWERS, UNCHECKED, Clients, has_changed_since_failure
from ready_failure import failure_log
from ready_fencing import need_fence_device
from ready_inquiry import HINT, LIKELY, NOTE, SURE, Inquiry, Item, answer_to, attempted, key_of, resolved
from ready_machine import SECTIONS, compare_section, take_section
from ready_run import end_groups, query
from ready_saved import SAVED_QUESTIONS
from ready_secrets import shown
from ready_servers import ANY_PATH
from ready_surroundings import note_surroundings
from ready_units import need_unit, unit_name
from ready_unknown import need_contents
from ready_verdict import Active, ask_what_active_has, boot_verdict, port_rivals, weighed

USAGE = """usage: sh ready.sh [--cib FILE] [--node NAME] [--peer FILE]... [--describe]
Asks whether this node could start the cluster's resources, and would come back from a reboot. It changes nothing.
  --cib FILE    judge this configuration, and not the running one
  --node NAME   the cluster's name for this node, if Pacemaker does not run
  --describe    print what the resources that run here use
  --peer FILE   compare with that description from another node
The exit code is 1 if a resource is not ready."""
ROUND_SECONDS = 25
# More threads than a node has cores cost time, so the others start only while the first ones are held up.
FIRST_WORKERS, MOST_WORKERS = 2, 4
HELD_UP_SECONDS = 0.25
LARGEST_REPORT = 64 << 20

Json = Dict[str, Any]


def part(root: Element, tag: str) -> Element:
    return next(root.iter(tag), Element(tag))


def load_cib(request: Json) -> Cib:
    def told(*command: str) -> str:
        code, said = query(command)
        if code and not request.get("cib"):
            raise NotChecked(f"{command[0]}: {said}")
        return "" if code else said.strip()

    if "own" not in request or not Session.cib:
        Session.cib = told("cibadmin", "--query")
    root = ElementTree.fromstring(Session.cib[Session.cib.find("<cib"):] or "<cib/>")
    names = [each.get("uname") for each in root.iter("node")]
    host = os.uname().nodename
    node = request.get("node") or (host if host in names else told("crm_node", "--name")) or host
    cib = live = Cib(part(root, "configuration"), part(root, "status"), node)
    if request.get("cib"):
        cib = Cib(part(ElementTree.fromstring(request["cib"]), "configuration"), part(root, "status"), node)
        for each in cib.resources.values():
            old = live.resources.get(each.id)
            each.is_unchanged = bool(old and (old.type, old.parameters) == (each.type, each.parameters))
    return cib


def second_reading(cib: Cib) -> Callable[[], Cib]:
    """
    Return a function that reads the CIB again, or gives the first one if that fails. Pacemaker's programs need the
    node's /dev/shm, and only a thread from before protect_node still sees that.
    """
    def read_when_wanted() -> None:
        wanted.wait()
        with contextlib.suppress(NotChecked, ElementTree.ParseError):
            said = query(["cibadmin", "--query"])[1]
            root = ElementTree.fromstring(said[said.find("<cib"):])
            readings.append(Cib(part(root, "configuration"), part(root, "status"), cib.node))

    def latest() -> Cib:
        wanted.set()
        thread.join()
        return readings[-1]

    readings, wanted = [cib], threading.Event()
    thread = threading.Thread(target=read_when_wanted, daemon=True)
    thread.start()
    return latest


def inquire(inquiry: Inquiry, may_log_in: bool) -> Answer:
    resource = inquiry.resource
    script = "/etc/init.d/" + resource.type
    if resource.has_unread_rule:
        raise Unasked("its parameters depend on a rule that only the scheduler can judge")
    if resource.standard == "stonith":
        need_fence_device(inquiry, may_log_in)
        return Answer(OK)
    if resource.standard == "ocf":
        need_agent(inquiry)
    elif resource.standard == "lsb" or resource.standard == "service" and os.path.exists(script):
        if inquiry.ask(SURE, "program", os.path.join("/etc/init.d", resource.type)):
            need_contents(inquiry, script, "")
    elif resource.standard in ("systemd", "service"):
        need_unit(inquiry, unit_name(resource.type))
    else:
        raise Unasked(f"resources of the class {resource.standard} are not known")
    for folder in ("/run", "/var/lib/pacemaker", "/var/log"):
        inquiry.ask(LIKELY, "room", mount_of(resolved(folder)).point)
    # The service's own questions have been answered, so a failure here leaves only a gap in the comparison.
    return attempted(lambda: take_inventory(inquiry))._replace(gap=UNASKED)


def take_inventory(inquiry: Inquiry) -> Answer:
    need_certificates(inquiry)
    note_surroundings(inquiry)
    return Answer(OK)


def side_by_side(work: Callable[[str], Answer], names: Sequence[str]) -> Dict[str, Answer]:
    answers: Dict[str, Answer] = {}
    waiting = iter(names)

    def take() -> None:
        for name in waiting:
            answers[name] = attempted(lambda: limited(lambda: work(name), ROUND_SECONDS - 5, "the check of " + name))

    workers: List[threading.Thread] = []

    def add_worker() -> None:
        workers.append(threading.Thread(target=take))
        workers[-1].start()

    for _ in range(FIRST_WORKERS):
        add_worker()
    for worker in workers:
        while worker.is_alive():
            count = len(answers)
            worker.join(HELD_UP_SECONDS)
            if worker.is_alive() and len(answers) - count < len(workers) < MOST_WORKERS:
                add_worker()
    return answers


def masked(answer: Answer) -> Answer:
    return answer._replace(words=shown(answer.words)) if answer.words else answer


def look(cib: Cib, request: Json, cib_now: Callable[[], Cib]) -> Tuple[Json, Json]:
    """Return all answers, and the part of them that the other nodes need."""
    def work(name: str) -> Answer:
        return inquire(inquiries[name], "login" in request) if name in inquiries else BOOT_QUESTIONS[name[1:]](cib)

    def work_after(name: str) -> Answer:
        if name in SECTIONS:
            return take_section(name, cib, [each for each in inquiries.values() if each.is_proof])
        return SAVED_QUESTIONS[name[1:]](cib, list(inquiries.values()))

    only = request.get("only")
    inquiries = {each.id: Inquiry(cib, each) for each in cib.resources.values()
                 if cib.may_get(each) and (only is None or each.id in only)}
    clients = Clients(cib, set(inquiries), request.get("ports", {}))
    answers = side_by_side(work, list(inquiries) + [" " + kind for kind in BOOT_QUESTIONS])
    served = clients.finish(inquiries, cib_now)
    later = side_by_side(work_after, list(SECTIONS) + [" " + kind for kind in SAVED_QUESTIONS])
    resources = {}
    for name, inquiry in inquiries.items():
        items = list(inquiry.items.values()) + [Item("check", [], SURE, False, answers[name])]
        resources[name] = {"items": [item._replace(answer=masked(item.answer)) for item in items],
                           "understood": inquiry.is_understood, "log": failure_log(cib, inquiry.resource),
                           "death": inquiry.death}
    boot = {name[1:]: masked(answer) for name, answer in {**answers, **later}.items() if name.startswith(" ")}
    own = {"node": cib.node, "resources": resources, "boot": boot, "clients": served,
           "unserved": any(each.is_unserved for each in inquiries.values()),
           "machine": {name: masked(later[name]) for name in SECTIONS}}
    return own, {**own, "resources": {name: each for name, each in resources.items() if inquiries[name].is_proof}}


def items_in(report: Json, name: str) -> Dict[str, Item]:
    items = [Item(kind, subject, weight, is_shared, Answer(*answer))
             for kind, subject, weight, is_shared, answer in report["resources"][name]["items"]]
    return {key_of(item): item for item in items}


def code_for(answer: Answer) -> str:
    return BAD if answer.state == BAD else answer.gap


def judge_resource(inquiry: Inquiry, own: Json, peers: List[Json], is_planned: bool) -> List[List[str]]:
    name = inquiry.resource.id
    inquiry.items = items_in(own, name)
    running = [peer for peer in peers if name in peer["resources"]]
    # Where it runs, no other node can show what it needs.
    running.sort(key=lambda peer: bool(peer["node"] != own["node"]))
    active = Active(running[0]["node"], items_in(running[0], name)) if running else Active("", {})
    ask_what_active_has(inquiry, active)
    findings: Dict[str, List[str]] = {}
    for key, item in inquiry.items.items():
        if is_planned and item.kind == "port" and not active.node:
            # The change may stop the port's holder, or take that server over.
            item = item._replace(weight=NOTE)
        answer = weighed(inquiry, item, active.items.get(key), active.node)
        if answer.state != OK:
            findings.setdefault(answer.words, ["finding", name, code_for(answer), item.kind, shown(answer.words)])
    is_understood = own["resources"][name]["understood"]
    if not findings and not active.node and not is_understood and not own["resources"][name]["death"]:
        findings[""] = ["finding", name, UNASKED, "check", "no running copy shows what it needs"]
    for item in active.items.values() if active.node != own["node"] else ():
        if item.answer.state == UNKNOWN and (item.kind == "check" or item.answer.gap == SILENT) \
                and item.answer.words not in findings:
            # A server with a test of its own can be judged without the active node.
            gap = UNASKED if is_understood or item.weight in (HINT, NOTE) else item.answer.gap
            findings.setdefault("", ["finding", name, gap, "check", f"{item.answer.words} (on {active.node})"])
    answered = {item.kind for item in inquiry.items.values() if item.answer.state != UNKNOWN}
    kinds = sorted(answered - {"check", OTHER_FILE})
    role = "fence" if inquiry.resource.standard == "stonith" else "known" if is_understood else "untested"
    monitor = str(inquiry.resource.monitored.get(own["node"], ""))
    return [["resource", name, inquiry.resource.top, role, monitor, " ".join(kinds)]] + list(findings.values())


def judge_machine(cib: Cib, own: Json, peers: List[Json], told: Set[str]) -> List[List[str]]:
    """A node is compared with each that runs something which could come to it. told has the paths named already."""
    rows: Dict[str, List[str]] = {}
    for peer in peers:
        coming = [cib.resources[name] for name in peer["resources"] if name in own["resources"]]
        if all(each.standard == "stonith" or cib.node in each.started and not each.is_cloned for each in coming):
            continue
        for name in (name for name in SECTIONS if name in peer.get("machine", {}) and peer["node"] != cib.node):
            here, there = (Answer(*report["machine"][name]) for report in (own, peer))
            for answer in compare_section(name, here, there, peer["node"]):
                # What many nodes have is said once.
                same = answer.words.replace(peer["node"], "")
                if name not in ("plug-ins", "room") or not told & set(ANY_PATH.findall(same)):
                    # This difference may be just why a service fails there.
                    gap = DIFFERS if answer.gap == LACKS and peer.get("unserved") else answer.gap
                    rows.setdefault(same, ["machine", gap, name, shown(answer.words)])
    return list(rows.values())


def judge(cib: Cib, own: Json, peers: List[Json], is_planned: bool) -> List[List[str]]:
    rows = [["node", cib.node]] + [["clients", top, state, shown(words)]
                                   for top, (state, words) in own["clients"].items()]
    paths: Dict[str, Set[str]] = {}
    for name in own["resources"]:
        if name in cib.resources:
            inquiry = Inquiry(cib, cib.resources[name])
            rows += judge_resource(inquiry, own, peers, is_planned)
            paths.setdefault(inquiry.resource.top, set()).update(
                path for item in inquiry.items.values() for path in (*item.subject[:1], *item.answer.facts))
            log = own["resources"][name]["log"]
            if own["resources"][name]["death"]:
                rows.append(["dead", name, own["resources"][name]["death"]])
            if log is not None:
                rows += [["failed", name]] + [["log", name, *line] for line in log]
    for top in paths:
        with contextlib.suppress(NotChecked, OSError):
            rows += [["changed", top]] if has_changed_since_failure(cib, top, paths) else []
    for peer in peers:
        names = [name for name in peer["resources"] if name in own["resources"]]
        here, there = (port_rivals({name: items_in(report, name) for name in names}) for report in (own, peer))
        rows += [["finding", name, BAD, "port", words] for name, words in here.items() if name not in there]
    for kind in own["boot"]:
        others = {peer["node"]: Answer(*peer["boot"][kind]) for peer in peers if kind in peer["boot"]}
        answer = boot_verdict(kind, Answer(*own["boot"][kind]), others)
        if answer.state != OK:
            rows.append(["finding", "", code_for(answer), kind, answer.words])
    told = {path for row in rows if row[0] == "finding" for path in ANY_PATH.findall(row[4])}
    return rows + judge_machine(cib, own, peers, told)


def packed(report: Json) -> str:
    """Each report crosses SSH several times, and a JVM that has just started encrypts slowly."""
    return binascii.b2a_base64(zlib.compress(json.dumps(report).encode(), 3), newline=False).decode()


def unpacked(text: str) -> Json:
    return dict(json.loads(zlib.decompressobj().decompress(binascii.a2b_base64(text), LARGEST_REPORT).decode()))


def rows_for(request: Json) -> List[List[str]]:
    cib = load_cib(request)
    if "own" not in request:
        with contextlib.suppress(NotChecked):
            running_corosync()
    # These answers are kept, and the node's own /dev/shm is about to be covered.
    answer_to(cib, "path", SCRATCH, "", "w")
    answer_to(cib, "room", SCRATCH)
    cib_now = second_reading(cib)
    protect_node()
    for point in list(cib.made):
        # A mount point may lie behind a link.
        with contextlib.suppress(NotChecked, OSError):
            cib.made.setdefault(resolved(point), cib.made[point])
    if "own" in request:
        return judge(cib, unpacked(request["own"]), list(map(unpacked, request["peers"])), "cib" in request)
    own, shared = look(cib, request, cib_now)
    if "peers" in request:
        return judge(cib, own, request["peers"] + [shared], "cib" in request)
    if "describe" in request:
        return [["shared", json.dumps(shared)]]
    return [["own", packed(own)], ["shared", packed(shared)]]


def apart(request: Json) -> List[List[str]]:
    """Work in a child. One that is stuck in the kernel cannot end, and must not hold the connection open."""
    Session.patience = request.get("patience", 1)
    seconds = ROUND_SECONDS * Session.patience
    reader, writer = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            for stream in range(3):
                os.dup2(os.open(os.devnull, os.O_RDWR), stream)
            os.chdir("/")
            # The cluster's own monitors come first.
            os.nice(5)
            # This process ends soon, and a collection would copy all pages of its parent.
            gc.disable()
            # The C library reuses stacks of this size, and each question has a thread.
            threading.stack_size(1 << 20)
            os.environ["PATH"] = os.environ.get("PATH", PATH) + ":" + PATH
            Session.deadline = time.monotonic() + seconds
            answer = attempted(lambda: Answer(OK, json.dumps(rows_for(request))))
            end_groups(list(Session.children))
            with os.fdopen(writer, "w") as pipe:
                rows = answer.words if answer.state == OK else json.dumps([["problem", shown(answer.words)]])
                print(f"[{rows}, {json.dumps(Session.cib)}]", file=pipe)
        finally:
            os._exit(0)
    os.close(writer)
    line = os.fdopen(reader).readline() if select.select([reader], [], [], seconds + 3)[0] else ""
    os.kill(child, signal.SIGKILL)
    found, Session.cib = json.loads(line) if line else ([["problem", "the check has not come to an end"]], "")
    return list(found)


def await_child() -> None:
    """After the answer has gone out, because its namespace takes a while to end."""
    Session.deadline = time.monotonic() + Session.patience
    with contextlib.suppress(NotChecked):
        limited(os.wait, 1, "its end")


def write(line: str) -> None:
    sys.stdout.buffer.write(line.encode("utf-8", "replace") + b"\n")


def by_hand(words: List[str]) -> int:
    request: Json = {"describe": True} if "--describe" in words else {"peers": []}
    words = [word for word in words if word != "--describe"]
    for name, value in zip(words[::2], words[1::2] + [""]):
        if name not in ("--cib", "--node", "--peer") or not value:
            write(USAGE)
            return 0 if name == "--help" else 2
        try:
            if name == "--node":
                request["node"] = value
                continue
            with open(value, encoding="utf-8-sig") as file:
                if name == "--cib":
                    request["cib"] = file.read()
                else:
                    request.get("peers", []).append(json.load(file))
        except (OSError, ValueError) as failure:
            write(f"{value} cannot be read: {failure}")
            return 2
    rows = apart(request)
    await_child()
    found = {row[1] for row in rows if row[0] == "finding"}
    for row in rows:
        if row[0] in ("shared", "problem"):
            write(("not checked: " if row[0] == "problem" else "") + row[1])
        elif row[0] == "resource" and row[1] not in found:
            write(f"{row[1]}: ready")
        elif row[0] == "finding":
            write(f"{row[1] or 'a reboot'}: {'not ready' if row[2] == BAD else 'not checked'}: {row[4]}")
        elif row[0] == "machine":
            write(f"the machine: {'warning' if row[1] == LACKS else 'note'}: {row[3]}")
        elif row[0] == "clients" and row[2] not in (ANSWERS, UNCHECKED):
            write(f"{row[1]}: fails the client check: {row[3]}")
        elif row[0] == "dead":
            write(f"{row[1]}: dead: {row[2]}, although the cluster lists it as running")
    return int(any(row[0] == "finding" and row[1] and row[2] == BAD for row in rows))


def serve() -> None:
    """Clusterwright gives each request as a line of JSON, and reads rows with tabs."""
    for request in iter(sys.stdin.buffer.readline, b""):
        rows = apart(json.loads(request.decode())) + [["end"]]
        # A login may have printed something without a line break.
        write("".join("\n" + "\t".join(["readiness"] + row) for row in rows))
        sys.stdout.flush()
        await_child()

"""Answers one request of ClientProbe, which is the only argument, with one line of JSON."""
import contextlib
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time
from typing import Callable, Dict, List, Set, Tuple
from client_answers import judged
from client_ports import Json, find_ports, listening_ports, plain_address, read

WATCH_PREFIX = "clusterwright-clients."
# A move is given half an hour, and its services a few minutes more.
WATCH_SECONDS = 2400
WATCH_PAUSE = 0.2
# A unit that crashes once may only have been too early for something that it needs.
RESTARTS_OF_A_DEAD_UNIT = 3


def sockets() -> List[Tuple[str, int, str, str]]:
    """The address, port, program and process ID of each listener. The kernel's own have no process."""
    found = []
    for line in subprocess.check_output(["ss", "-lntp"], timeout=20).decode(errors="replace").splitlines()[1:]:
        address, _, port = line.split()[3].rpartition(":")
        # systemd keeps a socket that it has handed to a server.
        holders = sorted(re.findall(r'\("([^"]*)",pid=(\d+)', line), key=lambda one: (one[1] == "1", int(one[1])))
        program, pid = holders[0] if holders else ("", "")
        found.append((plain_address(address), int(port), program, pid))
    return found


def key_of(target: Json) -> str:
    return f"{target['address']} {target['port']}"


def is_here(address: str) -> bool:
    """Connecting a UDP socket sends nothing. Binding alone would not tell, because of ip_nonlocal_bind."""
    with contextlib.suppress(OSError):
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            # IPv4 would choose the NIC's primary address as the source. It refuses one that the node does not have.
            if ":" not in address:
                probe.bind((address, 0))
            probe.connect((address, 9))
            return bool(probe.getsockname()[0] == address)
    return False


def held_addresses(request: Json) -> Json:
    return {"addresses": list(filter(is_here, request["addresses"]))}


def await_answer(target: Json, request: Json, note: Callable[[str], None], has_left: Set[str]) -> None:
    """It stops at the first good answer, since MariaDB blocks a host after many aborted connections."""
    while target["address"] not in has_left or target["mayStay"] and str(target["port"]) not in has_left:
        time.sleep(WATCH_PAUSE / 2)
    while True:
        result = judged(target, request)
        if not result["fault"]:
            note("answers " + key_of(target))
            return
        time.sleep(5 * WATCH_PAUSE if result["connects"] else WATCH_PAUSE)


def watch(request: Json, path: str) -> None:
    """Notes when addresses and ports leave this node, and when they answer again, until the file is deleted."""
    log = os.open(path, os.O_WRONLY | os.O_APPEND)

    def note(event: str) -> None:
        os.write(log, f"{event} {time.monotonic():.2f}\n".encode())

    has_left: Set[str] = set()
    targets = request["targets"]
    for target in targets:
        if not target["isLocal"]:
            threading.Thread(target=await_answer, args=(target, request, note, has_left), daemon=True).start()
    deadline = time.monotonic() + WATCH_SECONDS
    while os.path.exists(path) and time.monotonic() < deadline:
        ports = listening_ports()
        gone = {str(each["port"]) for each in targets if each["port"] not in ports}
        gone |= {address for address in {each["address"] for each in targets} if not is_here(address)}
        for subject in gone - has_left:
            note("left " + subject)
        has_left |= gone
        time.sleep(WATCH_PAUSE)
    os.unlink(path)


def start_watch(request: Json) -> Json:
    """It has a process of its own, which needs neither the connection nor a second session."""
    descriptor, path = tempfile.mkstemp(prefix=WATCH_PREFIX, dir=request["folder"])
    os.close(descriptor)
    if os.fork() == 0:
        try:
            os.setsid()
            os.chdir("/")
            for stream in range(3):
                os.dup2(os.open(os.devnull, os.O_RDWR), stream)
            os.closerange(3, 256)
            watch(request, path)
        finally:
            os._exit(0)
    return {"watch": path}


def read_watch(path: str) -> Dict[str, float]:
    """How many seconds ago each event was."""
    events = [line.rpartition(" ") for line in read(path).split("\n")[:-1]]
    return {event: time.monotonic() - float(moment) for event, _, moment in events}


def dead_units(units: List[str]) -> List[str]:
    dead = []
    for unit in units:
        name = unit if unit.endswith((".socket", ".mount", ".timer", ".path", ".target")) else unit + ".service"
        said = subprocess.check_output(["systemctl", "show", "-p", "ActiveState", "-p", "NRestarts", "-p", "LoadState",
                                        "--", name], timeout=20).decode()
        state = dict(line.split("=", 1) for line in said.splitlines())
        is_down = state["ActiveState"] in ("failed", "inactive") and state["LoadState"] == "loaded"
        if is_down or int(state.get("NRestarts") or 0) >= RESTARTS_OF_A_DEAD_UNIT:
            dead.append(unit)
    return dead


def try_ports(request: Json) -> Json:
    targets = request["targets"]
    if request["watch"]:
        # A port that has stayed here is another service's, which should get no needless connection.
        events = read_watch(request["watch"])
        targets = [each for each in targets if not each["mayStay"] or f"left {each['port']}" in events]
    answers: Json = {}
    threads = [threading.Thread(target=lambda each: answers.update({key_of(each): judged(each, request)}), args=(one,))
               for one in targets]
    for thread in threads:
        thread.start()
    dead: List[str] = []
    # Whether the service answers matters more than what systemd says, which may hang.
    with contextlib.suppress(OSError, KeyError, subprocess.SubprocessError):
        dead = dead_units(request["units"])
    for thread in threads:
        thread.join()
    return {"answers": answers, "dead": dead, "events": read_watch(request["watch"]) if request["watch"] else {}}


def list_ports(request: Json) -> Json:
    return {"ports": sorted(listening_ports())}


def find_own_ports(request: Json) -> Json:
    return find_ports(request, sockets())


def answer_request() -> None:
    request = json.loads(sys.argv[1])
    work = {"list": list_ports, "find": find_own_ports, "held": held_addresses, "watch": start_watch,
            "try": try_ports}[request["work"]]
    print("\nclient-check " + json.dumps(work(request)))

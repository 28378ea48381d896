"""Connects to a port as a client. It sends nothing to a server that might take a request for data."""
import contextlib
import re
import socket
import struct
import zlib
from typing import Any, Iterator, List, Optional, Tuple
from client_certificates import certificate_fault, chain_length, describe_certificate, tls_context
from client_greetings import UNKNOWN_GREETING, await_late_greeting, judge_greeting
from client_ports import PROXIES, WEB_SERVERS, Json
from client_replies import CONNECTED, REFUSES_US, RESTRICTS, SERVES, SERVES_NOBODY, Reply
from client_requests import ask_iscsi, ask_nfs, ask_postgresql, ask_redis, ask_smb

TLS_PROGRAMS = re.compile(r"stunnel.*|hitch")
# Any server may be behind these. A port of the kernel or of a guest has no program.
FORWARDERS = re.compile(PROXIES.pattern + r"|stunnel.*|socat|docker-proxy|rootlessport|conmon|systemd-socket.*"
                        r"|maxscale|proxysql|mysqlrouter|")
# Each protocol has the programs that speak nothing else, the ports that give it away, and their other programs.
PROTOCOLS = {"MariaDB": (r"mariadbd|mysqld", {3306}, r""),
             "PostgreSQL": (r"postgres|postmaster|pgbouncer", {5432, 6432}, r"pgpool|odyssey|pgcat"),
             "Redis": (r"(redis|valkey|keydb)-(server|sentinel)", {6379}, r""),
             "NFS": (r"(?!)", {2049}, r"ganesha.*"),
             "iSCSI": (r"tgtd", {3260}, r"iscsi-scstd|ietd"),
             "SMB": (r"(?!)", {445}, r"smbd.*")}
REQUESTS = {"PostgreSQL": ask_postgresql, "Redis": ask_redis, "NFS": ask_nfs, "iSCSI": ask_iscsi, "SMB": ask_smb}
WEB_PORTS = {80, 443, 8000, 8008, 8080, 8443, 9443}
PROXIED_WEB_PORTS = {81, 8081, 8404, 8888}
TLS_PORTS = {465, 636, 853, 990, 993, 995, 5061, 5671, 6443, 8883}
GREETING_PORTS = {21, 22, 25, 110, 143, 587}
TLS_GREETING_PORTS = {465, 990, 993, 995}
POSTGRESQL_TLS_REQUEST = struct.pack("!II", 8, 80877103)
PAGE_SECONDS, PAGE_BYTES = 0.3, 2048
GREETING_SECONDS = 0.1
ANSWER_SECONDS = 8


def is_web(port: int, program: str) -> bool:
    """A proxy also passes other protocols on, and a log store or a printer would keep our request."""
    return bool(port in WEB_PORTS or WEB_SERVERS.fullmatch(program)
                or PROXIES.fullmatch(program) and port in PROXIED_WEB_PORTS)


def protocol_of(target: Json) -> str:
    """Empty unless the program tells, or the port does and the program does not contradict it."""
    program = target["program"]
    for name, (programs, ports, others) in PROTOCOLS.items():
        if re.fullmatch(programs, program) or target["port"] in ports and (
                FORWARDERS.fullmatch(program) or re.fullmatch(others, program)):
            return name
    return ""


def connect(target: Json, seconds: float) -> socket.socket:
    connection = socket.create_connection((target["address"], target["port"]), seconds)
    connection.settimeout(ANSWER_SECONDS)
    return connection


def hear_greeting(target: Json, connection: socket.socket, answer: Json, seconds: float) -> Optional[Reply]:
    """Notes what the server does unasked: it "greets", "closes" or "waits". Only the last gives no reply."""
    connection.settimeout(seconds)
    try:
        said = connection.recv(1024)
        connection.settimeout(ANSWER_SECONDS)
        if said:
            answer["greeting"] = "greets"
            return judge_greeting(connection, said, bool(PROXIES.fullmatch(target["program"])))
    except socket.timeout:
        if answer["greeting"] == "waits":
            connection.settimeout(ANSWER_SECONDS)
            return None
    except OSError as failure:
        # HAProxy resets a connection that its access list rejects, and closes one for which it has no server.
        if isinstance(failure, ConnectionResetError) and target["program"] == "haproxy":
            answer["greeting"] = "closes"
            return Reply(CONNECTED.depth, REFUSES_US, "resets each connection at once")
    if answer["greeting"] == "greets":
        return UNKNOWN_GREETING
    answer["greeting"] = "closes"
    return Reply(CONNECTED.depth, SERVES_NOBODY, "closes each connection at once")


def agrees_to_tls(target: Json, connection: socket.socket) -> bool:
    """Only PostgreSQL is asked first. Without TLS, its conversation goes on in the clear."""
    if protocol_of(target) != "PostgreSQL":
        return True
    connection.sendall(POSTGRESQL_TLS_REQUEST)
    # An error is left for ask_postgresql to read.
    return connection.recv(1, socket.MSG_PEEK) != b"E" and connection.recv(1) == b"S"


@contextlib.contextmanager
def secured(connection: socket.socket, answer: Json, verifies: bool = False) -> Iterator[socket.socket]:
    with tls_context(verifies).wrap_socket(connection, server_hostname=answer.get("site")) as secure:
        with contextlib.suppress(ValueError, IndexError):
            answer["certificate"] = describe_certificate(secure)
        yield secure
        # Servers log a connection that ends without close_notify.
        with contextlib.suppress(OSError, ValueError):
            secure.settimeout(GREETING_SECONDS / 2)
            secure.unwrap()


def examine_chain(target: Json, certificate: Json) -> None:
    """A server may take only one connection at a time, so the first has to be closed by now."""
    if certificate["isSelfSigned"]:
        return
    with contextlib.suppress(OSError), connect(target, ANSWER_SECONDS) as connection:
        if agrees_to_tls(target, connection):
            with secured(connection, {"site": target.get("site")}, True):
                certificate["isTrusted"] = True
    if not certificate["chain"]:
        with contextlib.suppress(OSError, ValueError, IndexError), connect(target, ANSWER_SECONDS) as connection:
            if agrees_to_tls(target, connection):
                certificate["chain"] = chain_length(connection)


def start_of(connection: socket.socket, reply: Any) -> str:
    """What follows the status line. A stream of events has no end, so this does not wait for one."""
    text = b""
    connection.settimeout(PAGE_SECONDS)
    with contextlib.suppress(OSError):
        while len(text) < PAGE_BYTES and reply.peek(1):
            text += reply.read1(PAGE_BYTES)
    return text.decode("latin-1")


def judge_page(status: int, text: str, origin: str) -> Reply:
    """Either may be meant: a server may set a cookie and redirect to itself, and a mirror lists its files."""
    location = re.search(r"(?im)^location: *(\S+)", text.partition("\r\n\r\n")[0])
    usual_origin = re.sub(r"^(http://.*):80$|^(https://.*):443$", lambda match: match[1] or match[2], origin)
    if 300 <= status < 400 and location and location[1].rstrip("/") in ("", origin, usual_origin):
        return Reply(f"HTTP {status}", RESTRICTS, "redirects to the very address that was asked")
    if status == 200 and "<title>Index of /</title>" in text:
        return Reply("HTTP 200", RESTRICTS, "lists a directory in place of its page")
    return Reply(f"HTTP {status}")


def ask_http(target: Json, connection: socket.socket, answer: Json) -> Reply:
    """A request for / changes nothing on a web server."""
    host = f"[{target['address']}]" if ":" in target["address"] else target["address"]
    host = target.get("site") or f"{host}:{target['port']}"
    try:
        connection.sendall(f"GET / HTTP/1.1\r\nHost: {host}\r\nUser-Agent: clusterwright\r\n"
                           "Connection: close\r\n\r\n".encode())
        with connection.makefile("rb") as reply:
            line = re.match(rb"HTTP/\S+ (\d\d\d)", reply.readline(200))
            if line:
                answer["status"] = int(line[1])
                scheme = "https" if answer["certificate"] else "http"
                return judge_page(answer["status"], start_of(connection, reply), f"{scheme}://{host}")
    except socket.timeout:
        if target["port"] in WEB_PORTS or WEB_SERVERS.fullmatch(target["program"]):
            return Reply(CONNECTED.depth, SERVES_NOBODY, "does not answer an HTTP request")
    except OSError:
        # A healthy server may hang up on a host name that it does not know.
        pass
    return CONNECTED


def send_request(target: Json, connection: socket.socket, answer: Json, protocol: str) -> Reply:
    if protocol == "PostgreSQL" and agrees_to_tls(target, connection):
        with secured(connection, answer) as secure:
            return ask_postgresql(secure)
    try:
        return REQUESTS[protocol](connection)
    except (ConnectionError, ValueError):
        if protocol != "Redis":
            raise
    # Nothing shows whether Redis wants TLS, except that it hangs up on anything else.
    with connect(target, ANSWER_SECONDS) as second, secured(second, answer) as secure:
        return ask_redis(secure)


def ask_in_protocol(target: Json, connection: socket.socket, answer: Json, protocol: str) -> Reply:
    try:
        return send_request(target, connection, answer, protocol)
    except (OSError, ValueError, struct.error) as failure:
        # With TLS 1.3, a server that wants a client's certificate hangs up only after the handshake.
        is_cut_off = answer["certificate"] and not isinstance(failure, socket.timeout)
        if "_ALERT_" in str(failure) or protocol == "Redis" and is_cut_off:
            return Reply(CONNECTED.depth, REFUSES_US, "refuses TLS, and may want a client's certificate")
        return Reply(CONNECTED.depth, SERVES_NOBODY, f"takes connections, but does not answer as {protocol}")


def converse(target: Json, connection: socket.socket, answer: Json, before: Optional[Json]) -> Reply:
    """With a server that has waited. A web server is asked only what it has answered before."""
    port, program, protocol = target["port"], target["program"], protocol_of(target)
    if protocol in REQUESTS:
        return ask_in_protocol(target, connection, answer, protocol)
    if before and before.get("grade") == SERVES_NOBODY:
        before = None
    asks_status = bool(before["status"]) if before else is_web(port, program) and not protocol
    may_have_tls = asks_status and port != 80 or port in TLS_PORTS or TLS_PROGRAMS.fullmatch(program)
    with contextlib.ExitStack() as stack:
        if before["certificate"] if before else may_have_tls:
            try:
                connection = stack.enter_context(secured(connection, answer))
            except OSError:
                if before or not asks_status:
                    return CONNECTED
                connection = stack.enter_context(connect(target, ANSWER_SECONDS))
            if not asks_status:
                greets = port in TLS_GREETING_PORTS or protocol or before and before["greeting"] == "greets"
                reply = hear_greeting(target, connection, answer, ANSWER_SECONDS if greets else GREETING_SECONDS)
                # With TLS 1.3, a server that wants a client's certificate hangs up only after the handshake.
                if answer["greeting"] == "closes":
                    answer["greeting"] = "waits"
                    return Reply(CONNECTED.depth, REFUSES_US, "closes each connection after the TLS handshake")
                return reply or CONNECTED
        if asks_status:
            return ask_http(target, connection, answer)
    if protocol or FORWARDERS.fullmatch(program):
        await_late_greeting(connection)
    if protocol and port in PROTOCOLS[protocol][1]:
        return Reply(CONNECTED.depth, SERVES_NOBODY, "takes connections, but does not greet them")
    return CONNECTED


def greeting_seconds(target: Json, before: Optional[Json]) -> float:
    protocol = protocol_of(target)
    if protocol in REQUESTS or target["port"] in TLS_PORTS or before and before["certificate"]:
        return GREETING_SECONDS / 2
    if TLS_PROGRAMS.fullmatch(target["program"]) and not (before and before["greeting"] == "greets"):
        return GREETING_SECONDS
    if protocol or (before["greeting"] == "greets" if before else target["port"] in GREETING_PORTS):
        return ANSWER_SECONDS
    # The first wait is the longer one, so that a greeting that was just too late is not taken for a new one.
    return GREETING_SECONDS if before or is_web(target["port"], target["program"]) else 2 * GREETING_SECONDS


def ask(target: Json, connect_seconds: float) -> Json:
    before = target.get("before")
    answer: Json = {"error": "", "greeting": "waits", "certificate": None, "site": target.get("site"),
                    "status": 0}
    reply = Reply("")
    try:
        with connect(target, connect_seconds) as connection:
            reply = (hear_greeting(target, connection, answer, greeting_seconds(target, before))
                     or converse(target, connection, answer, before))
    except ConnectionRefusedError:
        answer["error"] = "refuses connections"
    except socket.timeout:
        answer["error"] = "does not answer"
    except ConnectionResetError:
        # The reset has overtaken the end of our connect.
        answer["greeting"] = "closes"
        reply = Reply(CONNECTED.depth, REFUSES_US if target["program"] == "haproxy" else SERVES_NOBODY,
                      "resets each connection at once")
    except OSError as failure:
        answer["error"] = f"cannot be reached ({failure.strerror})"
    answer.update(reply._asdict())
    if answer["error"]:
        answer.update(depth="takes no connection", grade=SERVES_NOBODY, complaint=answer["error"])
    if answer["certificate"]:
        answer["depth"] += " over TLS"
        examine_chain(target, answer["certificate"])
    return answer


def status_rank(status: int) -> int:
    """A redirect serves a client as well as a page does."""
    return 0 if status == 0 else 1 if status >= 500 else 2 if status >= 400 else 3


def flaw_of(answer: Json) -> str:
    """What is wrong with an answer, whatever came before. No healthy server may have a flaw."""
    if answer["grade"] == SERVES_NOBODY:
        return str(answer["complaint"])
    if answer["certificate"] and answer["certificate"]["flaw"]:
        return str(answer["certificate"]["flaw"])
    return f"answers with HTTP status {answer['status']}" if answer["status"] >= 500 else ""


def fault_of(before: Json, now: Json, nodes: List[str]) -> Tuple[str, bool]:
    """How an answer is worse than the earlier one, and whether waiting would be of no use."""
    if now["error"]:
        return "" if before.get("error") else now["error"], False
    grade = before.get("grade", SERVES)
    if now["grade"] < grade:
        return now["complaint"], False
    if before["certificate"] and not now["certificate"] and now["grade"] != SERVES_NOBODY:
        return "no longer offers TLS", False
    if grade == SERVES and before["greeting"] == "greets" and now["greeting"] != "greets":
        return "takes connections, but no longer greets them", False
    # A greeting where there was none is no fault, since the server may have hung before.
    if before.get("depth", "").startswith("greets ") and now["depth"].startswith(UNKNOWN_GREETING.depth):
        return "no longer " + before["depth"], False
    if before["certificate"] and now["certificate"]:
        fault = certificate_fault(before["certificate"], now["certificate"], nodes)
        if fault:
            return fault, True
    if status_rank(now["status"]) < status_rank(before["status"]):
        said = f"answers with HTTP status {now['status']}" if now["status"] else "does not answer an HTTP request"
        return f"{said}, where it gave status {before['status']}", False
    return "", False


def mark_of(target: Json, answer: Json) -> str:
    """Tells a later check that an answer is still the one that has failed, when the good one is no longer known."""
    facts = [target["port"], answer["depth"], answer["grade"], sorted((answer["certificate"] or {}).items())]
    return f"{zlib.crc32(repr(facts).encode()):08x}"


def standing_marks(target: Json, answer: Json) -> List[str]:
    """Those of an earlier failure that still hold: it is the same answer, or worse than the last good one."""
    marks = []
    for mark in target.get("failed") or []:
        good = re.fullmatch(rf"was/{re.escape(target['address'])}/{target['port']}/(\d)/(\d)", mark)
        is_below = good and (answer["grade"] < int(good[1]) or status_rank(answer["status"]) < int(good[2]))
        if is_below or mark == mark_of(target, answer):
            marks.append(mark)
    return marks


def site_mark(target: Json) -> str:
    """The start of the mark that keeps the host name by which a port had answered before it failed."""
    return f"site/{target['address']}/{target['port']}/"


def known_site(target: Json) -> str:
    if target.get("before"):
        return target["before"].get("site") or ""
    start = site_mark(target)
    return next((mark[len(start):] for mark in target.get("failed") or [] if mark.startswith(start)), "")


def ask_by_name(target: Json, connect_seconds: float) -> Json:
    """A proxy that goes by the host name has no server for an address. Its settings or its certificate tell names."""
    # Two answers can be compared only if the question is the same, whatever the bare address gives by now.
    site = known_site(target)
    if site:
        return ask({**target, "site": site}, connect_seconds)
    answer = ask(target, connect_seconds)
    if answer["status"] != 503 or 0 < (target.get("before") or {}).get("status", 0) < 500:
        return answer
    certified = [name for name in (answer["certificate"] or {}).get("names", [])
                 if re.fullmatch(r"[\w.-]+", name, re.ASCII)]
    for name in target.get("sites", []) + certified[:1]:
        named = ask({**target, "site": name}, connect_seconds)
        if named["status"] != 503:
            return named
    return answer


def judged(target: Json, request: Json) -> Json:
    answer = ask_by_name(target, request["connectSeconds"])
    fault, is_final = fault_of(target["before"], answer, request["nodes"]) if target.get("before") else ("", False)
    flaw, marks = flaw_of(answer), standing_marks(target, answer)
    if marks and not flaw:
        flaw = f"answers no better than when it failed a client check ({answer['complaint'] or answer['depth']})"
    if fault:
        # Status asks from the service's own node, which an access list may treat worse.
        good = [each for each in (target["before"], target.get("inside")) if each]
        grade, rank = min(each.get("grade", SERVES) for each in good), min(status_rank(each["status"]) for each in good)
        marks += [mark_of(target, answer)] if not flaw else []
        marks.append(f"was/{target['address']}/{target['port']}/{grade}/{rank}")
    if marks and answer["site"]:
        marks.append(site_mark(target) + answer["site"])
    return {"answer": answer, "connects": not answer["error"], "flaw": flaw, "fault": fault, "isFinal": is_final,
            "marks": marks}

"""Connects to a port as a client. It sends nothing to a server that might take a request for data."""
import contextlib
import os
import re
import socket
import struct
from typing import List, Optional, Tuple
from client_certificates import certificate_fault, describe_certificate
from client_ports import PROXIES, WEB_SERVERS, Json

TLS_PROGRAMS = re.compile(r"stunnel.*|hitch")
WEB_PORTS = {80, 443, 8000, 8008, 8080, 8443, 9443}
PROXIED_WEB_PORTS = {81, 8081, 8404, 8888}
TLS_PORTS = {465, 636, 853, 990, 993, 995, 5061, 5671, 6443, 8883}
POSTGRESQL_TLS_REQUEST = struct.pack("!II", 8, 80877103)
GREETING_SECONDS = 0.1
ANSWER_SECONDS = 8


def is_web(port: int, program: str) -> bool:
    """A proxy also passes other protocols on, and a log store or a printer would keep our request."""
    return bool(port in WEB_PORTS or WEB_SERVERS.fullmatch(program)
                or PROXIES.fullmatch(program) and port in PROXIED_WEB_PORTS)


def connect(target: Json, seconds: float) -> socket.socket:
    connection = socket.create_connection((target["address"], target["port"]), seconds)
    connection.settimeout(ANSWER_SECONDS)
    return connection


def greeting(connection: socket.socket, seconds: float) -> str:
    """What the server does unasked: it "greets", "closes" or "waits"."""
    connection.settimeout(seconds)
    try:
        return "greets" if connection.recv(1024) else "closes"
    except socket.timeout:
        return "waits"
    except OSError:
        return "closes"
    finally:
        connection.settimeout(ANSWER_SECONDS)


def secured(target: Json, connection: socket.socket, verifies: bool) -> Tuple[socket.socket, bytes]:
    """The encrypted connection, and the server's certificate."""
    import ssl
    if target["program"] in ("postgres", "postmaster"):
        connection.sendall(POSTGRESQL_TLS_REQUEST)
        if connection.recv(1) != b"S":
            raise OSError("it offers no TLS")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    if not verifies:
        context.verify_mode = ssl.CERT_NONE
    elif os.path.isfile("/etc/ssl/certs/ca-certificates.crt"):
        # Debian's hashed folder is read only where it is needed, and its bundle would take 0.2 s.
        context.load_verify_locations(capath="/etc/ssl/certs")
    else:
        context.set_default_verify_paths()
    secure = context.wrap_socket(connection)
    return secure, secure.getpeercert(binary_form=True) or b""


def is_trusted(target: Json) -> bool:
    try:
        with connect(target, ANSWER_SECONDS) as connection:
            secured(target, connection, True)[0].close()
        return True
    except OSError:
        return False


def http_status(target: Json, connection: socket.socket) -> int:
    """0 if there is none. A request for / changes nothing on a web server."""
    host = f"[{target['address']}]" if ":" in target["address"] else target["address"]
    try:
        connection.sendall(f"GET / HTTP/1.1\r\nHost: {host}:{target['port']}\r\nUser-Agent: clusterwright\r\n"
                           "Connection: close\r\n\r\n".encode())
        with connection.makefile("rb") as reply:
            line = re.match(rb"HTTP/\S+ (\d\d\d)", reply.readline(200))
        return int(line[1]) if line else 0
    except OSError:
        return 0


def converse(target: Json, connection: socket.socket, answer: Json, before: Optional[Json]) -> None:
    """After the move, it asks only what the server has answered before."""
    port, program = target["port"], target["program"]
    asks_status = bool(before["status"]) if before else is_web(port, program)
    may_have_tls = (asks_status and port != 80 or port in TLS_PORTS or program in ("postgres", "postmaster")
                    or TLS_PROGRAMS.fullmatch(program))
    with contextlib.ExitStack() as stack:
        if before["certificate"] if before else may_have_tls:
            try:
                connection, der = secured(target, connection, False)
                stack.enter_context(connection)
                answer["certificate"] = describe_certificate(der)
            except (OSError, ValueError, IndexError):
                if before or not asks_status:
                    return
                connection = stack.enter_context(connect(target, ANSWER_SECONDS))
        if asks_status:
            answer["status"] = http_status(target, connection)


def ask(target: Json, connect_seconds: float) -> Json:
    before = target.get("before")
    answer: Json = {"error": "", "greeting": "waits", "certificate": None, "status": 0}
    try:
        with connect(target, connect_seconds) as connection:
            if not before or not (before["status"] or before["certificate"]):
                is_expected = before and before["greeting"] == "greets"
                answer["greeting"] = greeting(connection, ANSWER_SECONDS if is_expected else GREETING_SECONDS)
            if answer["greeting"] == "waits":
                converse(target, connection, answer, before)
    except ConnectionRefusedError:
        answer["error"] = "refuses connections"
    except socket.timeout:
        answer["error"] = "does not answer"
    except OSError as failure:
        answer["error"] = f"cannot be reached ({failure.strerror})"
    # A server may take only one connection at a time, so the first has to be closed by now.
    if answer["certificate"]:
        answer["certificate"]["isTrusted"] = not answer["certificate"]["isSelfSigned"] and is_trusted(target)
    return answer


def status_rank(status: int) -> int:
    """A redirect serves a client as well as a page does."""
    return 0 if status == 0 else 1 if status >= 500 else 2 if status >= 400 else 3


def flaw_of(answer: Json) -> str:
    """What is wrong with an answer, whatever came before."""
    if answer["error"]:
        return str(answer["error"])
    if answer["certificate"] and answer["certificate"]["flaw"]:
        return str(answer["certificate"]["flaw"])
    if answer["greeting"] == "closes":
        return "closes each connection at once"
    return f"answers with HTTP status {answer['status']}" if answer["status"] >= 500 else ""


def fault_of(before: Json, now: Json, nodes: List[str]) -> Tuple[str, bool]:
    """How an answer is worse than the earlier one, and whether waiting would be of no use."""
    if now["error"]:
        return now["error"], False
    if now["greeting"] == "closes" and before["greeting"] != "closes":
        return flaw_of(now), False
    if before["greeting"] == "greets" and now["greeting"] != "greets":
        return "takes connections, but no longer greets them", False
    if before["certificate"] and not now["certificate"]:
        return "no longer offers TLS", False
    fault = certificate_fault(before["certificate"], now["certificate"], nodes) if before["certificate"] else ""
    if fault:
        return fault, True
    if status_rank(now["status"]) < status_rank(before["status"]):
        said = f"answers with HTTP status {now['status']}" if now["status"] else "does not answer an HTTP request"
        return f"{said}, where it gave status {before['status']}", False
    return "", False


def judged(target: Json, request: Json) -> Json:
    answer = ask(target, request["connectSeconds"])
    fault, is_final = fault_of(target["before"], answer, request["nodes"]) if target.get("before") else ("", False)
    return {"answer": answer, "connects": not answer["error"], "flaw": flaw_of(answer), "fault": fault,
            "isFinal": is_final}

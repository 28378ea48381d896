"""Judges a server that speaks first, and takes leave so that the server holds nothing against the node."""
import contextlib
import os
import re
import socket
import struct
from client_replies import REFUSES_US, SERVES_NOBODY, Reply, error_reply, receive

MARIADB_HOST_IS_BLOCKED = 1129
MARIADB_HOST_IS_NOT_ALLOWED = 1130
# CLIENT_LONG_PASSWORD, CLIENT_PROTOCOL_41, CLIENT_SECURE_CONNECTION and CLIENT_PLUGIN_AUTH.
MARIADB_CAPABILITIES = 0x1 | 0x200 | 0x8000 | 0x80000
# What stands for no password, in each round of a plugin. A reply of another length is a handshake error.
MARIADB_NO_PASSWORD = {b"mysql_native_password": [b""], b"mysql_old_password": [b""], b"client_ed25519": [bytes(64)],
                       b"parsec": [b"", bytes(96)], b"caching_sha2_password": [b"\0"], b"sha256_password": [b"\0"]}
SSH_DISCONNECT_BY_APPLICATION = struct.pack("!IBBIII6x", 20, 6, 1, 11, 0, 0)
UNKNOWN_GREETING = Reply("sends a greeting")
ERROR_WORDS = re.compile(rb"(?i)\b(err(or)?|fatal|fail(ed|ure)|sorry|denied|refused|too many|(un|not )available)\b")
LEAVE_SECONDS = 1
LATE_GREETING_SECONDS = 15


def send_mariadb(connection: socket.socket, number: int, body: bytes) -> None:
    connection.sendall(len(body).to_bytes(3, "little") + bytes([number % 256]) + body)


def leave_mariadb(connection: socket.socket) -> None:
    """
    A client that hangs up on the greeting counts toward max_connect_errors, and one whose login is denied does not.
    Without a user name and a password, no account is locked, and fail2ban does not take it for a guess.
    """
    # The user's name and the password are the two empty strings at the end of the padding.
    send_mariadb(connection, 1, struct.pack("<IIB25x", MARIADB_CAPABILITIES, 1 << 24, 33) + b"mysql_native_password\0")
    rounds = []
    for _ in range(8):
        header = receive(connection, 4)
        body = receive(connection, int.from_bytes(header[:3], "little"))
        if body[:1] == b"\0":
            # The server has an anonymous account. This is COM_QUIT.
            send_mariadb(connection, 0, b"\1")
            return
        if body[:1] == b"\xfe":
            # For an unknown user, it plays the plugin of any of its accounts.
            rounds = list(MARIADB_NO_PASSWORD.get(body[1:].partition(b"\0")[0] or b"mysql_old_password", []))
        if body[:1] == b"\xff" or not rounds:
            return
        send_mariadb(connection, header[3] + 1, rounds.pop(0))


def judge_mariadb(connection: socket.socket, said: bytes, is_proxied: bool) -> Reply:
    body = said[4:] + receive(connection, int.from_bytes(said[:3], "little") + 4 - len(said))
    if body[0] == 0xff:
        code = int.from_bytes(body[1:3], "little")
        # All clients of a proxy come from the same host.
        is_ours = code == MARIADB_HOST_IS_NOT_ALLOWED or code == MARIADB_HOST_IS_BLOCKED and not is_proxied
        return error_reply(re.sub(rb"^#\w{5}", b"", body[3:]), REFUSES_US if is_ours else SERVES_NOBODY)
    with contextlib.suppress(OSError, ValueError):
        leave_mariadb(connection)
    return Reply("greets as MariaDB" if b"MariaDB" in body else "greets as MySQL")


def take_leave(connection: socket.socket, words: bytes) -> None:
    """It reads the server's last words, since closing with unread data would reset the connection."""
    with contextlib.suppress(OSError):
        connection.settimeout(LEAVE_SECONDS)
        connection.sendall(words)
        for _ in range(8):
            if not connection.recv(4096):
                return


def judge_status_line(connection: socket.socket, said: bytes) -> Reply:
    """SMTP and FTP. A mail server takes a client that speaks before the last line for a spammer."""
    with contextlib.suppress(OSError):
        while not re.search(rb"^\d\d\d( .*)?\r?\n", said, re.M) and len(said) < 65536:
            said += receive(connection, 1)
        take_leave(connection, b"QUIT\r\n")
    errors = re.findall(rb"\A[45]\d\d.*|^[45]21 .*", said, re.M)
    if errors:
        # Access lists answer with 421 as well as with 554, so no code shows that nobody is served.
        return error_reply(errors[0], REFUSES_US)
    return Reply("greets with status " + said[:3].decode())


def judge_greeting(connection: socket.socket, said: bytes, is_proxied: bool) -> Reply:
    """The first bytes tell the protocol, whatever the port, and whichever program listens there."""
    if re.fullmatch(rb"(?s).\0\0\0", said):
        # MariaDB's header has come by itself.
        with contextlib.suppress(OSError):
            connection.settimeout(LEAVE_SECONDS)
            said += connection.recv(1024)
    if re.match(rb"(?s).[\0\1]\0(\0\x0a\d+\.|[\0\1]\xff..[ -~]{4})", said):
        return judge_mariadb(connection, said, is_proxied)
    if said.startswith(b"SSH-"):
        take_leave(connection, b"SSH-2.0-clusterwright\r\n" + SSH_DISCONNECT_BY_APPLICATION)
        return Reply("greets as SSH")
    if re.match(rb"([12][02][01]|[45]\d\d)[ -]", said):
        return judge_status_line(connection, said)
    if said.startswith((b"* OK", b"* PREAUTH")):
        take_leave(connection, b"a LOGOUT\r\n")
        return Reply("greets as IMAP")
    if said.startswith(b"+OK"):
        take_leave(connection, b"QUIT\r\n")
        return Reply("greets as POP3")
    if re.match(rb"-(DENIED|LOADING|ERR max number of clients)|HTTP/\S+ 5", said):
        return error_reply(said, SERVES_NOBODY)
    if re.match(rb"-[A-Z]{3}|\* BYE|HTTP/\S+ 4|Not allowed at this time|Exceeded MaxStartups", said):
        return error_reply(said, REFUSES_US)
    if said.startswith(b"\x83\0\0\1"):
        # This is NetBIOS's negative session response, with which Samba enforces "hosts allow".
        return Reply("answers with an error", REFUSES_US, "refuses an SMB session")
    if ERROR_WORDS.search(said.strip().split(b"\n")[0]):
        return error_reply(said, REFUSES_US)
    return UNKNOWN_GREETING


def await_late_greeting(connection: socket.socket) -> None:
    """
    MariaDB greets late when it is busy or waits for DNS, and counts it as an error if the client has gone by then.
    So a process of its own keeps the connection for a while, and nobody has to wait for that.
    """
    child = os.fork()
    if child:
        os.waitpid(child, 0)
        return
    try:
        if os.fork() == 0:
            os.setsid()
            os.closerange(0, connection.fileno())
            os.closerange(connection.fileno() + 1, 1024)
            connection.settimeout(LATE_GREETING_SECONDS)
            judge_greeting(connection, connection.recv(1024), False)
    finally:
        os._exit(0)

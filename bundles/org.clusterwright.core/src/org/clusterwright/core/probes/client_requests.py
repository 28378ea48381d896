"""Asks a server that waits for its client. No request carries a password, or changes anything."""
import contextlib
import os
import re
import socket
import struct
from client_replies import REFUSES_US, RESTRICTS, SERVES_NOBODY, Reply, error_reply, receive

POSTGRESQL_PROTOCOL = 3 << 16
# The SQLSTATEs cannot_connect_now, which pg_isready looks for, and too_many_connections.
POSTGRESQL_OUTAGES = (b"57P03", b"53300")
NFS_PROGRAM = 100003
ISCSI_LOGIN, ISCSI_LOGOUT, ISCSI_LOGIN_RESPONSE = 0x43, 0x46, 0x23
# The Transit bit, from the operational stage to the full feature phase.
ISCSI_TO_FULL_FEATURE = 0x87
ISCSI_INITIATOR_ERROR = 2


def ask_postgresql(connection: socket.socket) -> Reply:
    """As pg_isready does, it hangs up when it is asked for a password."""
    names = b"user\0clusterwright\0database\0postgres\0\0"
    connection.sendall(struct.pack("!II", 8 + len(names), POSTGRESQL_PROTOCOL) + names)
    kind, length = struct.unpack("!cI", receive(connection, 5))
    if kind == b"E" and length > 65536:
        # A postmaster that cannot fork answers in plain text.
        return error_reply(length.to_bytes(4, "big") + connection.recv(200).rstrip(b"\0"), SERVES_NOBODY)
    body = receive(connection, length - 4)
    if kind == b"E":
        fields = {field[:1]: field[1:] for field in body.split(b"\0")}
        message = fields.get(b"M", b"")
        # PgBouncer has one SQLSTATE for all errors.
        if fields.get(b"C") in POSTGRESQL_OUTAGES or message.startswith(b"no more connections allowed"):
            return error_reply(message, SERVES_NOBODY)
        return error_reply(message, REFUSES_US)._replace(depth="answers as PostgreSQL")
    if kind != b"R":
        raise ValueError("it speaks another protocol")
    if body != bytes(4):
        return Reply("accepts PostgreSQL connections", RESTRICTS, "demands a password")
    with contextlib.suppress(OSError):
        connection.sendall(b"X\0\0\0\4")
    return Reply("accepts PostgreSQL connections")


def ask_redis(connection: socket.socket) -> Reply:
    connection.sendall(b"*1\r\n$4\r\nPING\r\n")
    with connection.makefile("rb") as replies:
        said = replies.readline(2000)
        if re.match(rb"-(DENIED|LOADING|MASTERDOWN|MISCONF|BUSY|CLUSTERDOWN|ERR max number of clients)", said):
            return error_reply(said, SERVES_NOBODY)
        if said.startswith(b"-"):
            return error_reply(said, REFUSES_US)._replace(depth="answers as Redis")
        if not said.startswith(b"+PONG"):
            raise ValueError("it speaks another protocol")
        # A proxy for Redis may hang up on a command that it does not know.
        with contextlib.suppress(OSError):
            connection.sendall(b"*1\r\n$4\r\nROLE\r\n")
            if re.match(rb"\*\d+\r\n\$\d+\r\n(slave|replica)\r", replies.read1(4096)):
                return Reply("answers PING as a replica", RESTRICTS, "is a replica")
    return Reply("answers PING")


def ask_nfs(connection: socket.socket) -> Reply:
    """The NULL procedure of each version (RFC 5531)."""
    versions = []
    for version in (3, 4):
        call = struct.pack("!6I16x", version, 0, 2, NFS_PROGRAM, version, 0)
        connection.sendall(struct.pack("!I", 1 << 31 | len(call)) + call)
        body = receive(connection, int.from_bytes(receive(connection, 4), "big") & ~(1 << 31))
        number, is_reply, is_denied, _, verifier_length = struct.unpack_from("!5I", body)
        if (number, is_reply) != (version, 1):
            raise ValueError("it speaks another protocol")
        if is_denied:
            return Reply("answers an RPC call", REFUSES_US, "denies an NFS call")
        state = struct.unpack_from("!I", body, 20 + verifier_length)[0]
        if state == 0:
            versions.append(version)
    if not versions:
        return Reply("answers an RPC call", SERVES_NOBODY, "serves neither NFS 3 nor NFS 4")
    if len(versions) == 1:
        return Reply(f"answers an NFS {versions[0]} call", RESTRICTS, f"serves only NFS {versions[0]}")
    return Reply("answers an NFS call")


def exchange_iscsi(connection: socket.socket, header: bytes, keys: bytes) -> bytes:
    connection.sendall(header + keys + bytes(-len(keys) % 4))
    reply = receive(connection, 48)
    length = int.from_bytes(reply[5:8], "big")
    receive(connection, 4 * reply[4] + length + -length % 4)
    return reply


def ask_iscsi(connection: socket.socket) -> Reply:
    """A discovery session reaches no LUN (RFC 7143). Its random ISID keeps it from replacing another."""
    keys = (b"InitiatorName=iqn.2026-01.org.clusterwright:check\0SessionType=Discovery\0"
            b"HeaderDigest=None\0DataDigest=None\0")
    login = struct.pack("!BB2xI6s2xI4xI20x", ISCSI_LOGIN, ISCSI_TO_FULL_FEATURE, len(keys),
                        b"\x80" + os.urandom(5), 1, 1)
    reply = exchange_iscsi(connection, login, keys)
    if reply[0] & 0x3f != ISCSI_LOGIN_RESPONSE:
        raise ValueError("it speaks another protocol")
    if reply[36] >= ISCSI_INITIATOR_ERROR:
        return Reply("answers as iSCSI", REFUSES_US if reply[36] == ISCSI_INITIATOR_ERROR else SERVES_NOBODY,
                     f"refuses an iSCSI discovery with status 0x{reply[36:38].hex()}")
    if reply[36] or reply[1] != ISCSI_TO_FULL_FEATURE:
        return Reply("answers as iSCSI")
    with contextlib.suppress(OSError):
        expected = (int.from_bytes(reply[24:28], "big") + 1) % (1 << 32)
        exchange_iscsi(connection, struct.pack("!BB14xI4xII16x", ISCSI_LOGOUT, 0x80, 2, 1, expected), b"")
    return Reply("accepts an iSCSI discovery")


def ask_smb(connection: socket.socket) -> Reply:
    """The NEGOTIATE with which Windows begins, and which a server of any version answers (MS-SMB2 3.3.5.3)."""
    dialects = b"\2NT LM 0.12\0\2SMB 2.002\0\2SMB 2.???\0"
    request = struct.pack("<4sB4xBH20xBH", b"\xffSMB", 0x72, 0x18, 0xc853, 0, len(dialects)) + dialects
    connection.sendall(struct.pack("!I", len(request)) + request)
    header = receive(connection, 4)
    if header[0] == 0x83:
        return Reply("answers with an error", REFUSES_US, "refuses an SMB session")
    body = receive(connection, int.from_bytes(header, "big"))
    if body[1:4] != b"SMB":
        raise ValueError("it speaks another protocol")
    status = int.from_bytes(body[8:12] if body[0] == 0xfe else body[5:9], "little")
    if status:
        return Reply("answers as SMB", REFUSES_US, f"refuses to negotiate SMB, with status 0x{status:08x}")
    return Reply("negotiates SMB")

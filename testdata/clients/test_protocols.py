"""How each kind of answer is judged. The bytes are those of Debian 12's servers, with long texts cut short."""
import contextlib
import socket
import struct
import threading
import time
import unittest
from unittest import mock

import client_answers
from client_answers import fault_of, judged, protocol_of

WAIT, CLOSE, RESET = object(), object(), object()


def packet(number, body):
    return len(body).to_bytes(3, "little") + bytes([number]) + body


def mariadb_error(code, text):
    return [packet(0, b"\xff" + struct.pack("<H", code) + text)]


def postgresql(kind, body):
    return [WAIT, b"N", WAIT, kind + struct.pack("!I", len(body) + 4) + body]


def postgresql_error(state, text):
    return postgresql(b"E", b"SFATAL\0C" + state + b"\0M" + text + b"\0\0")


def nfs(*states):
    return [step for version, state in zip((3, 4), states)
            for step in (WAIT, struct.pack("!7I", 0x80000018, version, 1, 0, 0, 0, state))]


def iscsi(flags, status):
    return [WAIT, bytes([0x23, flags]) + bytes(34) + status + bytes(10)]


HANDSHAKE = packet(0, b"\x0a5.5.5-10.11.19-MariaDB\0" + bytes(44) + b"mysql_native_password\0")
DENIED = b"\xff\x15\x04#28000Access denied"
MARIADB = [HANDSHAKE, WAIT, packet(2, DENIED)]
TRUST = postgresql(b"R", bytes(4))
PRIMARY = [WAIT, b"+PONG\r\n", WAIT, b"*3\r\n$6\r\nmaster\r\n:0\r\n*0\r\n"]
DISCOVERY = iscsi(0x87, b"\0\0") + [WAIT, b"\x26\x80" + bytes(46)]
SMB = [WAIT, b"\0\0\0\x40\xfeSMB" + bytes(60)]
SMTP = [b"220-mail\r\n", 0.05, b"220 ready\r\n", WAIT, b"221 Bye\r\n", CLOSE]
IMAP = [b"* OK ready\r\n", WAIT, CLOSE]
POP3 = [b"+OK ready\r\n", WAIT, CLOSE]
SSH = [b"SSH-2.0-OpenSSH_9.2p1\r\n", WAIT, CLOSE]

# The program and port, a good answer with its depth, a worse one, its fault, and whether that is a flaw too.
CASES = [
    ("mariadbd", 3306, MARIADB, "greets as MariaDB", mariadb_error(1130, b"not allowed"), "not allowed", False),
    ("haproxy", 7000, MARIADB, "greets as MariaDB", mariadb_error(1040, b"Too many"), "Too many", True),
    ("haproxy", 3306, MARIADB, "greets as MariaDB", [CLOSE], "closes each connection", True),
    ("haproxy", 3306, MARIADB, "greets as MariaDB", [0.05, RESET], "resets each connection", False),
    ("postgres", 5433, TRUST, "accepts PostgreSQL connections", postgresql_error(b"57P03", b"not accepting"),
     "not accepting", True),
    ("haproxy", 5432, TRUST, "accepts PostgreSQL connections", [WAIT, CLOSE], "not answer as PostgreSQL", True),
    ("pgbouncer", 6432, TRUST, "accepts PostgreSQL connections", postgresql(b"R", b"\0\0\0\5salt"), "password", False),
    ("", 5432, postgresql(b"R", b"\0\0\0\5salt"), "accepts PostgreSQL connections",
     postgresql_error(b"28000", b"no pg_hba.conf entry"), "no pg_hba.conf entry", False),
    ("redis-server", 7000, PRIMARY, "answers PING", [b"-DENIED Redis is running\r\n"], "DENIED", True),
    ("redis-server", 7000, PRIMARY, "answers PING", [WAIT, b"-LOADING Redis is loading\r\n"], "LOADING", True),
    ("haproxy", 6379, PRIMARY, "answers PING", [WAIT, b"-NOAUTH Authentication required.\r\n"], "NOAUTH", False),
    ("redis-server", 6379, PRIMARY, "answers PING", PRIMARY[:3] + [b"*5\r\n$5\r\nslave\r\n"], "is a replica", False),
    ("", 2049, nfs(0, 0), "answers an NFS call", nfs(1, 1), "neither NFS 3 nor NFS 4", True),
    ("ganesha.nfsd", 2049, nfs(0, 0), "answers an NFS call", nfs(2, 0), "only NFS 4", False),
    ("tgtd", 3260, DISCOVERY, "accepts an iSCSI discovery", iscsi(0, b"\2\1"), "status 0x0201", False),
    ("", 3260, DISCOVERY, "accepts an iSCSI discovery", iscsi(0, b"\3\1"), "status 0x0301", True),
    ("smbd", 445, SMB, "negotiates SMB", [b"\x83\0\0\1\x81"], "refuses an SMB session", False),
    ("smbd", 445, SMB, "negotiates SMB", [WAIT, CLOSE], "not answer as SMB", True),
    ("master", 25, SMTP, "greets with status 220", [b"554 No service\r\n", WAIT, CLOSE], "554 No service", False),
    ("vsftpd", 21, SMTP, "greets with status 220", [b"421 Not available", CLOSE], "421 Not available", False),
    ("dovecot", 143, IMAP, "greets as IMAP", [b"* BYE \x1b[2Jgone\r\n"], "* BYE ?[2Jgone", False),
    ("dovecot", 110, POP3, "greets as POP3", [b"-ERR no\r\n"], "-ERR no", False),
    ("sshd", 22, SSH, "greets as SSH", [b"Not allowed at this time\r\n"], "Not allowed", False),
    ("sshd", 22, SSH, "greets as SSH", [b"Hello\r\n"], "no longer greets as SSH", False),
    ("orders", 7000, [], "accepts a connection", [b"Sorry\r\n"], "Sorry", False),
    ("orders", 7000, [b"ok\n"], "sends a greeting", [b"ERROR: no database\n"], "no database", False),
]


def ask(program, port, steps, before=None):
    """Returns the result, and what the server has received. The server takes the steps, and a number is a pause."""
    received = []

    def serve():
        with listener.accept()[0] as client, contextlib.suppress(OSError):
            for step in steps:
                if step is RESET:
                    client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                if step is CLOSE or step is RESET:
                    return
                if step is WAIT:
                    received.append(client.recv(4096))
                elif isinstance(step, float):
                    time.sleep(step)
                else:
                    client.sendall(step)
            received.append(client.recv(4096))

    def connect(target, seconds):
        connection = socket.create_connection(listener.getsockname(), 20)
        # A busy machine must not make a prompt greeting late.
        if steps and steps[0] is not WAIT and not isinstance(steps[0], float):
            connection.recv(1, socket.MSG_PEEK)
        return connection

    with socket.create_server(("127.0.0.1", 0)) as listener, mock.patch.object(client_answers, "connect", connect):
        thread = threading.Thread(target=serve)
        thread.start()
        result = judged({"address": "127.0.0.1", "port": port, "program": program, "before": before},
                        {"connectSeconds": 20, "nodes": []})
        thread.join()
    return result, received


class Kinds(unittest.TestCase):
    def test_a_worse_answer_is_a_fault_and_only_an_outage_is_a_flaw(self):
        for program, port, good, depth, worse, fault, is_flaw in CASES:
            with self.subTest(program=program, fault=fault):
                before = ask(program, port, good)[0]
                self.assertEqual((depth, ""), (before["answer"]["depth"], before["flaw"]))
                after = ask(program, port, worse, before["answer"])[0]
                self.assertIn(fault, after["fault"])
                self.assertEqual(is_flaw, bool(after["flaw"]))
                for same in (before["answer"], after["answer"]):
                    self.assertEqual("", fault_of(same, same, [])[0])
                # Nobody can tell whether unknown words were an error.
                if after["answer"]["depth"] != "sends a greeting":
                    self.assertEqual("", fault_of(after["answer"], before["answer"], [])[0])

    def test_a_port_alone_names_no_protocol(self):
        for program, port in (("orders", 5432), ("haproxy", 5000), ("smbd", 139), ("ganesha.nfsd", 20048)):
            self.assertEqual("", protocol_of({"program": program, "port": port}))

    @mock.patch.object(client_answers, "ANSWER_SECONDS", 0.1)
    @mock.patch("client_greetings.LATE_GREETING_SECONDS", 0.1)
    def test_a_server_that_hangs_has_a_flaw(self):
        for program, port in (("mariadbd", 3306), ("postgres", 5432), ("", 2049), ("nginx", 80)):
            self.assertIn("does not", ask(program, port, [WAIT, WAIT])[0]["flaw"])


class Leave(unittest.TestCase):
    def test_each_conversation_is_ended(self):
        for steps, port, last in ((SMTP, 25, b"QUIT\r\n"), (IMAP, 143, b"a LOGOUT\r\n"), (POP3, 110, b"QUIT\r\n"),
                                  (SSH, 22, b"SSH-2.0-clusterwright\r\n\0\0\0\x14\6\1\0\0\0\x0b"),
                                  (TRUST, 5432, b"X\0\0\0\4"), (DISCOVERY[:-1] + [CLOSE], 3260, b"\x46\x80"),
                                  ([HANDSHAKE, WAIT, packet(2, bytes(7))], 3306, packet(0, b"\1"))):
            self.assertEqual(last, ask("", port, steps)[1][-1][:len(last)])

    def test_mariadb_gets_a_reply_that_fits_its_plugin(self):
        steps = [HANDSHAKE, WAIT, packet(2, b"\xfeclient_ed25519\0" + bytes(32)), WAIT, packet(4, DENIED)]
        self.assertEqual(packet(3, bytes(64)), ask("mariadbd", 3306, steps)[1][1])

    def test_a_late_greeting_is_answered_too_and_is_no_fault_next_time(self):
        result, received = ask("haproxy", 7000, [0.6] + MARIADB)
        self.assertTrue(received[0].endswith(b"mysql_native_password\0"))
        self.assertEqual("", ask("haproxy", 7000, MARIADB, result["answer"])[0]["fault"])

"""Runs in a machine and writes numbered records until its standard input ends. Prints what became of each.

    writer.py file PATH NAME [COMMON]   holds a lock on PATH all the time; also appends to COMMON, locking it each time
    writer.py postgresql DSN NAME       commits each record, and holds another transaction open
    writer.py mariadb HOST PASSWORD NAME    the same
    writer.py reopen PATH NAME          opens PATH for each record
    writer.py http URL NAME             sends each record as the query of a request
    writer.py redis HOST NAME           appends each record to a list

The lines are "ack RECORD" once the server has promised to keep it, "error TEXT", and what became of the lock or the
open transaction: "lock kept", "lock lost", or "uncommitted RECORD" for a record that must never appear. A client that
is expected to lose its connection in a failover prints "refused" in place of "error".
"""
import errno
import fcntl
import importlib
import itertools
import os
import select
import socket
import sys
from collections.abc import Callable, Iterator
from typing import Any

PAUSE_SECONDS = 0.2
RECORD_BYTES = 512


def tell(*words: object) -> None:
    print(" ".join(" ".join(map(str, words)).split()), flush=True)


def records(name: str, pause: float = PAUSE_SECONDS) -> Iterator[str]:
    for number in itertools.count(1):
        if select.select([sys.stdin], [], [], pause)[0]:
            return
        yield f"{name}-{number}"


def open_locked(path: str) -> int:
    file = os.open(path, os.O_WRONLY | os.O_CREAT, 0o666)
    fcntl.lockf(file, fcntl.LOCK_EX)
    return file


def append(file: int, record: str) -> None:
    os.pwrite(file, record.ljust(RECORD_BYTES - 1).encode() + b"\n", os.fstat(file).st_size)
    os.fsync(file)


def write_files(path: str, name: str, common: str = "") -> None:
    held: int | None = open_locked(path)
    kept = True
    for record in records(name):
        try:
            held = open_locked(path) if held is None else held
            append(held, record)
            tell("ack", record)
            if common:
                # If two nodes ever held this lock at once, one would overwrite the other's record.
                with os.fdopen(open_locked(common), "wb") as file:
                    append(file.fileno(), f"common-{record}")
                tell("ack", f"common-{record}")
        except OSError as error:
            tell("error", record, error)
            # Linux answers EIO to every write under an NFS lock that the server has forgotten.
            if error.errno in (errno.EIO, errno.ESTALE, errno.ENOLCK):
                kept, held = False, None
    tell("lock", "kept" if kept else "lost")


def write_each(name: str, store: Callable[[str], None]) -> None:
    # Each record costs the server a process or a handshake.
    for record in records(name, 1):
        try:
            store(record)
            tell("ack", record)
        except OSError as error:
            tell("refused", record, error)


def write_reopening(path: str, name: str) -> None:
    def store(record: str) -> None:
        with open(path, "ab") as file:
            append(file.fileno(), record)
    write_each(name, store)


def write_requests(url: str, name: str) -> None:
    request = importlib.import_module("urllib.request")

    def store(record: str) -> None:
        with request.urlopen(f"{url}?{record}", timeout=20) as answer:
            if answer.read() != b"stored":
                raise OSError("the answer is not the script's")
    write_each(name, store)


def write_redis(host: str, name: str) -> None:
    def store(record: str) -> None:
        with socket.create_connection((host, 6379), 20) as server:
            server.sendall(f"RPUSH records {record}\r\n".encode())
            if not (answer := server.recv(200)).startswith(b":"):
                raise OSError(repr(answer))
    write_each(name, store)


def write_postgresql(dsn: str, name: str) -> None:
    write_rows("psycopg2", name, dsn=dsn)


def write_mariadb(host: str, password: str, name: str) -> None:
    write_rows("pymysql", name, host=host, user="writer", password=password, database="writer", read_timeout=20)


def write_rows(module: str, name: str, **login: object) -> None:
    driver = importlib.import_module(module)

    def insert(connection: Any, record: str) -> None:
        connection.cursor().execute("INSERT INTO records VALUES (%s)", (record,))

    connections: list[Any] = []
    for record in records(name):
        try:
            if not connections:
                connections = [driver.connect(**login), driver.connect(**login)]
                tell("uncommitted", f"open-{record}")
                insert(connections[1], f"open-{record}")
            insert(connections[0], record)
            connections[0].commit()
            tell("ack", record)
        except driver.Error as error:
            tell("refused", record, error)
            while connections:
                connections.pop().close()


if __name__ == "__main__":
    WRITERS: dict[str, Callable[..., None]] = {"file": write_files, "reopen": write_reopening, "http": write_requests,
                                               "postgresql": write_postgresql, "mariadb": write_mariadb,
                                               "redis": write_redis}
    WRITERS[sys.argv[1]](*sys.argv[2:])

"""What a server has said, by its kind."""
import re
import socket
from typing import NamedTuple

# The grades of a reply, from the worst. Only the first is wrong in itself, since the others may be meant.
SERVES_NOBODY, REFUSES_US, RESTRICTS, SERVES = range(4)


class Reply(NamedTuple):
    """The depth says how far the test went. The complaint is a clause that says why the grade is not the best."""
    depth: str
    grade: int = SERVES
    complaint: str = ""


CONNECTED = Reply("accepts a connection")


def quoted(said: bytes) -> str:
    """A server's own words, made fit for a terminal and a report."""
    line = re.sub(r"[^ -~]", "?", said.strip().split(b"\n")[0].strip().decode(errors="replace"))
    return '"' + (line if len(line) <= 100 else line[:97] + "...") + '"'


def error_reply(said: bytes, grade: int) -> Reply:
    return Reply("answers with an error", grade, "answers " + quoted(said))


def receive(connection: socket.socket, size: int) -> bytes:
    """Exactly so many bytes. No reply that we ask for is long."""
    if size > 65536:
        raise ValueError("it speaks another protocol")
    data = b""
    while len(data) < size:
        more = connection.recv(size - len(data))
        if not more:
            raise ConnectionAbortedError("it has closed the connection")
        data += more
    return data

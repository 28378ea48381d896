"""Reads a server's certificate. Python only does that for one that it trusts, and ours may have a private issuer."""
import calendar
import time
from typing import List, Tuple
from client_ports import Json

COMMON_NAME = b"\x55\x04\x03"
ALTERNATIVE_NAMES = b"\x55\x1d\x11"
DNS_NAME = 0x82
EXTENSIONS = 0xa3
VERSION = 0xa0


def elements(data: bytes) -> List[Tuple[int, bytes]]:
    """The tags and contents of the DER elements that follow each other."""
    found = []
    at = 0
    while at < len(data):
        tag, length = data[at], data[at + 1]
        at += 2
        if length & 0x80:
            size = length & 0x7f
            length = int.from_bytes(data[at:at + size], "big")
            at += size
        found.append((tag, data[at:at + length]))
        at += length
    return found


def contents(data: bytes) -> List[bytes]:
    return [content for _, content in elements(data)]


def seconds_of(text: bytes) -> int:
    if len(text) == len("YYMMDDHHMMSSZ"):
        text = (b"20" if text[:2] < b"50" else b"19") + text
    fields = [int(text[:4])] + [int(text[at:at + 2]) for at in range(4, 14, 2)]
    return calendar.timegm((fields[0], fields[1], fields[2], fields[3], fields[4], fields[5]))


def names_in(subject: bytes, extensions: bytes) -> List[str]:
    names = []
    for extension in map(contents, contents(b"".join(contents(extensions)))):
        if extension[0] == ALTERNATIVE_NAMES:
            names += [name for tag, name in elements(contents(extension[-1])[0]) if tag == DNS_NAME]
    # Clients ignore the common name of a certificate that has alternative names.
    names = names or [pair[1] for part in contents(subject) for pair in map(contents, contents(part))
                      if pair[0] == COMMON_NAME]
    return [name.decode(errors="replace").lower() for name in names]


def describe_certificate(der: bytes) -> Json:
    fields = [each for each in elements(contents(contents(der)[0])[0]) if each[0] != VERSION]
    issuer, validity, subject = (content for _, content in fields[2:5])
    begin, end = map(seconds_of, contents(validity))
    flaw = ""
    if end < time.time():
        flaw = time.strftime("has a certificate that expired on %Y-%m-%d", time.gmtime(end))
    elif begin > time.time():
        flaw = time.strftime("has a certificate that is not valid before %Y-%m-%d %H:%M UTC", time.gmtime(begin))
    names = names_in(subject, dict(fields).get(EXTENSIONS, b""))
    return {"flaw": flaw, "isSelfSigned": issuer == subject, "names": names}


def covers(names: List[str], name: str) -> bool:
    return name in names or "*." + name.partition(".")[2] in names


def certificate_fault(before: Json, now: Json, nodes: List[str]) -> str:
    """How a certificate is worse than the earlier one. Each node may have one of its own, with its own name."""
    if now["flaw"] and not before["flaw"]:
        return str(now["flaw"])
    if before["isSelfSigned"]:
        return ""
    if now["isSelfSigned"]:
        return "has a self-signed certificate, unlike before"
    for name in before["names"]:
        if name.partition(".")[0] not in nodes and not covers(now["names"], name):
            return f"has a certificate that lacks the name {name}"
    if before["isTrusted"] and not now["isTrusted"]:
        return "has a certificate that is not trusted, unlike before; its chain may be incomplete"
    return ""

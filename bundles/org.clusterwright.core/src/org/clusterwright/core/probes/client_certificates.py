"""Reads a server's certificate. Python only does that for one that it trusts, and ours may have a private issuer."""
import calendar
import contextlib
import os
import socket
import time
from typing import Any, List, Tuple
from client_ports import Json
from client_replies import receive

COMMON_NAME = b"\x55\x04\x03"
ALTERNATIVE_NAMES = b"\x55\x1d\x11"
DNS_NAME = 0x82
EXTENSIONS = 0xa3
VERSION = 0xa0
TLS_HANDSHAKE_RECORD = 22
TLS_CERTIFICATE_MESSAGE = 11


def tls_context(verifies: bool) -> Any:
    """The module is slow to load, and most ports do not need it."""
    import ssl
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    if not verifies:
        context.verify_mode = ssl.CERT_NONE
    elif os.path.isfile("/etc/ssl/certs/ca-certificates.crt"):
        # Debian's hashed folder is read only where it is needed, and its bundle would take 0.2 s.
        context.load_verify_locations(capath="/etc/ssl/certs")
    else:
        context.set_default_verify_paths()
    return context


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


def fields_of(der: bytes) -> List[Tuple[int, bytes]]:
    """The serial number, algorithm, issuer, validity, subject, key and so on."""
    return [each for each in elements(contents(contents(der)[0])[0]) if each[0] != VERSION]


def count_links(chain: List[bytes]) -> int:
    """A root does not count, since a client has to have it anyway."""
    return sum(fields[2] != fields[4] for fields in map(fields_of, set(chain)))


def sent_chain(secure: Any) -> List[bytes]:
    """Empty before Python 3.10. The method became public in 3.13."""
    import ssl
    try:
        return [ssl.PEM_cert_to_DER_cert(each.public_bytes()) for each in secure._sslobj.get_unverified_chain()]
    except (AttributeError, TypeError):
        return []


def chain_length(connection: socket.socket) -> int:
    """For an older Python, it reads the chain off a handshake of TLS 1.2, which is in the clear. 0 if that fails."""
    import ssl
    context = tls_context(False)
    context.options |= ssl.OP_NO_TLSv1_3
    incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = context.wrap_bio(incoming, outgoing)
    messages = b""
    while True:
        try:
            client.do_handshake()
            break
        except ssl.SSLWantReadError:
            connection.sendall(outgoing.read())
            header = receive(connection, 5)
            record = receive(connection, int.from_bytes(header[3:], "big"))
            incoming.write(header + record)
            messages += record if header[0] == TLS_HANDSHAKE_RECORD else b""
        except ssl.SSLError:
            # The server may want a client's certificate, and has sent its own by then.
            break
    # Servers log a connection that ends without close_notify.
    with contextlib.suppress(ssl.SSLError):
        client.unwrap()
    with contextlib.suppress(OSError):
        connection.sendall(outgoing.read())
    while messages and messages[0] != TLS_CERTIFICATE_MESSAGE:
        messages = messages[4 + int.from_bytes(messages[1:4], "big"):]
    entries = messages[7:4 + int.from_bytes(messages[1:4], "big")]
    chain = []
    while entries:
        end = 3 + int.from_bytes(entries[:3], "big")
        chain.append(entries[3:end])
        entries = entries[end:]
    return count_links(chain)


def describe_certificate(secure: Any) -> Json:
    """Its chain has the length 0 as long as that is unknown."""
    fields = fields_of(secure.getpeercert(binary_form=True) or b"")
    issuer, validity, subject = (content for _, content in fields[2:5])
    begin, end = map(seconds_of, contents(validity))
    flaw = ""
    if end < time.time():
        flaw = time.strftime("has a certificate that expired on %Y-%m-%d", time.gmtime(end))
    elif begin > time.time():
        flaw = time.strftime("has a certificate that is not valid before %Y-%m-%d %H:%M UTC", time.gmtime(begin))
    names = names_in(subject, dict(fields).get(EXTENSIONS, b""))
    return {"flaw": flaw, "isSelfSigned": issuer == subject, "isTrusted": False, "names": names,
            "chain": count_links(sent_chain(secure))}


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
    if 0 < now["chain"] < before.get("chain", 0) and not (before["isTrusted"] and now["isTrusted"]):
        return f"sends a shorter certificate chain: {now['chain']}, where it sent {before['chain']}"
    return ""

"""Judges every certificate that a service's files name, whichever program the service is."""
import binascii
import os
import re
import time
from typing import Dict, Iterator, List, NamedTuple, Tuple
from ready_base import BAD, DIFFERS, ELSEWHERE, EXPIRES, OK, UNKNOWN, Answer, differs, digest, lacks, once, read
from ready_cib import Cib
from ready_inquiry import GUESS, HINT, NOTE, Inquiry, Item, comparison, is_pending, on_path, question
from ready_servers import is_plain_path, node_pattern

DAY = 86400
WARNING_DAYS = 14
MOST_CERTIFICATES = 40
# A file with more than these is the system's list, which changes with each update.
MOST_OWN_AUTHORITIES = 20
ABOUT_TLS = re.compile(r"(?i)ssl|tls|pki|cert|crt|\.(pem|cer|key)$")
ABOUT_AUTHORITIES = re.compile(r"(?i)(^|[^a-z])ca([^a-z]|$)|ca_?(cert|file|path|bundle|info)|trusted|client_cert|chain|"
                               r"rootcert")
# The kind of the item for a file that the settings name for TLS, and that has no certificate.
OTHER_FILE = "other-tls-file"
ALTERNATIVE_NAMES, COMMON_NAME = b"\x55\x1d\x11", b"\x55\x04\x03"


class Certificate(NamedTuple):
    # In seconds since 1970.
    begins: int
    ends: int
    is_self_signed: bool
    issuer: str
    names: List[str]


def der_parts(data: bytes) -> List[Tuple[int, bytes]]:
    """The tag and content of each value; see X.690. Python's ssl module decodes only the certificate of a peer."""
    parts, at = [], 0
    while at < len(data):
        tag, length, at = data[at], data[at + 1], at + 2
        if length & 0x80:
            length, at = int.from_bytes(data[at:at + (length & 0x7f)], "big"), at + (length & 0x7f)
        parts.append((tag, data[at:at + length]))
        at += length
    return parts


def der_seconds(written: bytes) -> int:
    # Few nodes need it, and it loads two other modules.
    import calendar
    text = written.decode()
    if len(text) == len("YYMMDDHHMMSSZ"):
        text = ("19" if text >= "50" else "20") + text
    return calendar.timegm((int(text[:4]), *(int(text[at:at + 2]) for at in range(4, 14, 2))))


def common_names(holder: bytes) -> List[bytes]:
    pairs = [der_parts(der_parts(attribute)[0][1]) for _, attribute in der_parts(holder)]
    return [value for (_, kind), (_, value) in pairs if kind == COMMON_NAME]


def decoded_certificate(pem: str) -> Certificate:
    """The fields are those of RFC 5280, section 4.1."""
    version, extensions, host_name = 0xa0, 0xa3, 0x82
    fields = [part for part in der_parts(der_parts(der_parts(binascii.a2b_base64(pem))[0][1])[0][1])
              if part[0] != version]
    issuer, validity, subject = (fields[at][1] for at in (2, 3, 4))
    names: List[bytes] = []
    listed = b"".join(der_parts(block)[0][1] for tag, block in fields if tag == extensions)
    for _, extension in der_parts(listed):
        parts = der_parts(extension)
        if parts[0][1] == ALTERNATIVE_NAMES:
            names = [name for tag, name in der_parts(der_parts(parts[-1][1])[0][1]) if tag == host_name]
    names = names or common_names(subject)
    begins, ends = (der_seconds(written) for _, written in der_parts(validity))
    return Certificate(begins, ends, issuer == subject, b"".join(common_names(issuer)).decode("utf-8", "replace"),
                       [name.decode("utf-8", "replace").lower() for name in names])


def certificates_in(path: str) -> List[str]:
    text = on_path(path, lambda: read(path))
    return ["".join(pem.split()) for pem in re.findall(r"-BEGIN CERTIFICATE-----([^-]+)-----END", text)]


def has_key(path: str) -> bool:
    return "PRIVATE KEY" in on_path(path, lambda: read(path))


def day_of(seconds: int) -> str:
    return time.strftime("%Y-%m-%d", time.gmtime(seconds))


def judged_dates(path: str, certificate: Certificate) -> Answer:
    """It is never "not ready", because the server starts, and may have other sites."""
    left = certificate.ends - time.time()
    if left < 0:
        return Answer(UNKNOWN, f"the certificate {path} expired on {day_of(certificate.ends)}", gap=EXPIRES)
    if certificate.begins > time.time():
        return Answer(UNKNOWN, f"the certificate {path} is not valid until {day_of(certificate.begins)}", gap=EXPIRES)
    # One that is issued for a week is renewed in its last days.
    if left < min(WARNING_DAYS * DAY, (certificate.ends - certificate.begins) / 5):
        return Answer(UNKNOWN, f"the certificate {path} expires on {day_of(certificate.ends)}", gap=EXPIRES)
    return Answer(OK)


@once
def key_complaint(path: str, key: str) -> str:
    text = on_path(key, lambda: read(key))
    if "ENCRYPTED" in text:
        return ""
    if "PRIVATE KEY" not in text:
        return f"{key} has no key that can be read"
    # Loading it takes longer than most questions do.
    import ssl
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(path, key, "")
        return ""
    except ssl.SSLError as failure:
        reason = failure.reason or "it is no PEM file"
        return f"{path} cannot be used with {'its key' if key == path else key}: {reason}"


@question("certificate")
def ask_certificate(cib: Cib, path: str, *keys: str) -> Answer:
    """One of the keys has to fit, since files name them in any order."""
    if any(is_pending(cib, each) for each in (path, *keys)):
        return Answer(ELSEWHERE, path)
    chain = certificates_in(path)
    try:
        decoded = list(map(decoded_certificate, chain[:MOST_OWN_AUTHORITIES]))
        own, last = decoded[0], decoded[-1]
    except (ValueError, LookupError):
        return Answer(BAD, f"{path} has no certificate that can be read")
    answer = judged_dates(path, own)
    fits = answer.state != OK or not keys or not all(key_complaint(path, key) for key in keys)
    names = " ".join(name for name in own.names if not re.search(node_pattern(cib), name))
    facts = {"names": names, "ends": str(own.ends), "root": last.issuer, "self": "yes" * own.is_self_signed,
             "issuers": "\n".join(each.issuer for each in decoded)}
    return answer._replace(facts=facts) if fits else Answer(BAD, key_complaint(path, keys[0]))


@comparison("certificate")
def compare_certificates(subject: List[str], own: Dict[str, str], other: Dict[str, str], node: str) -> Answer:
    path, names = subject[0], own["names"].split()
    for name in other["names"].split():
        if name not in names and "*." + name.partition(".")[2] not in names:
            return lacks(f"the certificate {path} is not for {name}, unlike on {node}")
    if own["self"] and not other["self"]:
        return lacks(f"the certificate {path} is self-signed, unlike on {node}")
    is_longer = own["root"] != other["root"] and other["root"] in own["issuers"].split("\n")
    if own["root"] != other["root"] and not other["self"] and not is_longer:
        return lacks(f"the chain in {path} ends at the issuer {own['root']}, and at {other['root']} on {node}")
    if int(own["ends"]) < int(other["ends"]) - WARNING_DAYS * DAY:
        is_soon = int(own["ends"]) < time.time() + WARNING_DAYS * DAY
        return Answer(UNKNOWN, f"the certificate {path} expires on {day_of(int(own['ends']))}, and that on {node} only "
                      f"on {day_of(int(other['ends']))}", gap=EXPIRES if is_soon else DIFFERS)
    if is_longer:
        return differs(f"the chain in {path} is shorter on {node}, where it ends at the issuer {other['root']}")
    return Answer(OK)


@question("authorities")
def ask_authorities(cib: Cib, path: str) -> Answer:
    """Such a list often keeps an old certificate beside its successor, so only the last to expire counts."""
    if is_pending(cib, path):
        return Answer(ELSEWHERE, path)
    found = certificates_in(path)
    if len(found) > MOST_OWN_AUTHORITIES:
        return Answer(OK, "", {"count": str(len(found))})
    last = max(map(decoded_certificate, found), key=lambda one: one.ends, default=None)
    answer = judged_dates(path, last) if last else Answer(OK)
    return answer._replace(facts={"count": str(len(found)), "digests": " ".join(map(digest, found))})


@comparison("authorities")
def compare_authorities(subject: List[str], own: Dict[str, str], other: Dict[str, str], node: str) -> Answer:
    if "digests" in own and set(other.get("digests", "").split()) - set(own["digests"].split()):
        return lacks(f"{subject[0]} lacks a certificate that it has on {node}")
    if int(own["count"]) < int(other["count"]):
        return differs(f"{subject[0]} has {own['count']} certificates, and {other['count']} on {node}")
    return Answer(OK)


def named_for_tls(inquiry: Inquiry) -> Iterator[Tuple[str, str]]:
    """Each path that may be of a certificate or key, after the word that stands before it."""
    for file, lines in inquiry.settings().items():
        folders = [os.path.dirname(file)]
        for line in filter(lambda one: re.search(r"(?i)ssl|tls|pki|cert|crt|\.(pem|cer|key)\b", one), lines):
            words = re.findall(r"""[^\s"'=;,()]+""", line)
            for before, word in zip([""] + words, words):
                if before.endswith("-base"):
                    folders.append(word)
                elif word.startswith("/") and (ABOUT_TLS.search(before) or ABOUT_TLS.search(word)):
                    yield before, word
                elif re.search(r"\.(pem|crt|cer|key)$", word):
                    yield from ((before, os.path.join(folder, word)) for folder in folders)
    # A server's own reader has replaced the variables in these.
    for item in list(inquiry.items.values()):
        if item.kind == "path" and ABOUT_TLS.search(item.subject[0]):
            yield "", item.subject[0]


def files_for_tls(inquiry: Inquiry) -> Dict[str, str]:
    """Those paths in their order, with HAProxy's directories and lists replaced by their files."""
    found: Dict[str, str] = {}
    for before, path in named_for_tls(inquiry):
        if not is_plain_path(path) or is_pending(inquiry.cib, path):
            continue
        paths = [path]
        if before == "crt" and on_path(path, lambda: os.path.isdir(path)):
            paths = [os.path.join(path, name) for name in sorted(on_path(path, lambda: os.listdir(path)))]
        elif before == "crt-list":
            paths = re.findall(r"(?m)^\s*(/\S+)", on_path(path, lambda: read(path)))
        for each in paths:
            found.setdefault(each, before)
    return found


def need_certificates(inquiry: Inquiry) -> None:
    named = files_for_tls(inquiry)
    paths = list(named)[:MOST_CERTIFICATES]
    keys = list(filter(has_key, paths))
    for at, path in enumerate(paths):
        if not certificates_in(path):
            # Only the active node can tell whether this is meant to be a certificate, a key or something else.
            if on_path(path, lambda: os.path.isfile(path)):
                inquiry.note(NOTE, OTHER_FILE, path, Answer(OK))
            continue
        near = [each for each in paths[at + 1:at + 3] + paths[max(0, at - 2):at] if each in keys
                and ("key" in named[each].lower() or not certificates_in(each))]
        own = [] if inquiry.tests_keys else [path] if path in keys else near
        if ABOUT_AUTHORITIES.search(named[path] or os.path.basename(path)) and path not in keys:
            inquiry.ask(HINT, "authorities", path, share=True)
        else:
            # Only a known server is certain to load it.
            weight = GUESS if inquiry.is_understood else HINT
            inquiry.ask(weight, "certificate", path, *own, share=inquiry.is_on_storage(path))


def is_damaged_here(inquiry: Inquiry, there: Item) -> bool:
    """Whether this node names a certificate or key of the active node's question, and has something else in it."""
    if there.kind not in ("certificate", "authorities"):
        return False
    others = {item.subject[0] for item in inquiry.items.values() if item.kind == OTHER_FILE}
    return there.subject[0] in others or any(key in others and not has_key(key) for key in there.subject[1:])

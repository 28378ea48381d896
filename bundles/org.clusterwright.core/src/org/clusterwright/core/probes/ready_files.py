"""Questions about files, programs, accounts and room. An account is USER, or USER:GROUP:GROUP."""
import glob
import grp
import itertools
import os
import pwd
import re
import stat
import time
from typing import Dict, List, Set, Tuple
from ready_base import BAD, ELSEWHERE, OK, Answer, Unasked, ancestors, differs, digest, ids_of, lacks, mount_of, once
from ready_base import opened, read
from ready_cib import Cib
from ready_inquiry import GUESS, LIKELY, Inquiry, answer_to, comparison, is_pending, on_path, question, resolved
from ready_run import Refused, run
from ready_trust import linkage

LEAST_FREE_BYTES = 1 << 20
VERBS = {"r": "read", "w": "write to", "x": "run or enter"}


@once
def identity(account: str) -> Tuple[int, Set[int]]:
    """Root's for an account that does not exist, since that has a question of its own."""
    try:
        uid, groups = ids_of(account)
        return uid, set(groups)
    except KeyError:
        return 0, set()


@once
def status_of(path: str) -> os.stat_result:
    return os.stat(path)


@once
def own_rights(path: str, account: str) -> str:
    uid, groups = identity(account)
    found = status_of(path)
    if uid == 0 or uid != found.st_uid and has_acl(path):
        return "rwx" if found.st_mode & 0o111 or stat.S_ISDIR(found.st_mode) else "rw"
    bits = found.st_mode >> (6 if uid == found.st_uid else 3 if found.st_gid in groups else 0)
    return "".join(right for right, bit in (("r", 4), ("w", 2), ("x", 1)) if bits & bit)


def attributes_of(path: str) -> List[str]:
    try:
        return os.listxattr(path)
    except OSError:
        return []


def has_acl(path: str) -> bool:
    return any("acl" in name for name in attributes_of(path))


def look_at(path: str, account: str, wanted: str) -> Answer:
    real = resolved(path)
    try:
        os.stat(path)
    except (FileNotFoundError, NotADirectoryError) as failure:
        return Answer(BAD, f"{path}{' -> ' + real if os.path.islink(path) else ''}: {failure.strerror}")
    for place, rights in [(each, "x") for each in ancestors(real)[:0:-1]] + [(real, wanted)]:
        for right in sorted(set(rights) - set(own_rights(place, account))):
            found = status_of(place)
            owner = "root" if found.st_uid == 0 else f"the user {found.st_uid}"
            return Answer(BAD, f"{account.split(':')[0] or 'root'} may not {VERBS[right]} {place}, which has the mode "
                          f"{found.st_mode & 0o7777:o} and belongs to {owner}")
    return Answer(OK, "", {"mount": mount_of(real).point, "type": mount_of(real).type,
                           "target": "" if real == os.path.normpath(path) else real})


@question("path")
def ask_path(cib: Cib, path: str, account: str = "", rights: str = "") -> Answer:
    if is_pending(cib, path):
        # The directories above the mount point are this node's own.
        above = next(each for each in ancestors(resolved(path)) if not cib.is_pending(each) and os.path.isdir(each))
        way = on_path(above, lambda: look_at(above, account, "x"))
        return way if way.state == BAD else Answer(ELSEWHERE, path)
    answer = on_path(resolved(path), lambda: look_at(path, account, rights))
    if answer.state == OK and "w" in rights and not path.startswith("/dev/"):
        room = answer_to(cib, "room", answer.facts["mount"])
        return answer if room.state == OK else room
    return answer


@question("output")
def ask_output(cib: Cib, path: str, account: str = "") -> Answer:
    """A file that is created if need be, but not its directory."""
    if re.search(r"[._](log|pid|sock|rdb)$", path) and on_path(path, lambda: os.path.isdir(path)):
        return Answer(BAD, f"{path}: Is a directory")
    if is_pending(cib, path) or on_path(path, lambda: os.path.exists(path)):
        return ask_path(cib, path, account, "w")
    return ask_path(cib, os.path.dirname(path), account, "wx")


@question("leftover")
def ask_leftover(cib: Cib, path: str, account: str, rights: str) -> Answer:
    """A file that need not exist, but is in the way if it is somebody else's."""
    if is_pending(cib, path) or not on_path(path, lambda: os.path.exists(path)):
        return Answer(OK)
    return Answer(BAD, f"{path}: Is a directory") if os.path.isdir(path) else ask_path(cib, path, account, rights)


@question("room")
def ask_room(cib: Cib, point: str) -> Answer:
    found = on_path(point, lambda: os.statvfs(point))
    if "ro" in mount_of(point).options:
        return Answer(BAD, f"the file system at {point} is mounted read-only")
    free = found.f_bavail * found.f_frsize
    if free < min(LEAST_FREE_BYTES, found.f_blocks * found.f_frsize // 20):
        return Answer(BAD, f"the file system at {point} is full")
    if found.f_files > 0 and found.f_favail < 8:
        return Answer(BAD, f"the file system at {point} has run out of inodes")
    return Answer(OK)


def located(*names: str) -> str:
    """The first of these programs that exists, or else the first name."""
    for name in names:
        for folder in [""] if "/" in name else os.environ["PATH"].split(":"):
            if os.path.isfile(os.path.join(folder, name)):
                return os.path.join(folder, name)
    return names[0]


def first_line(path: str) -> bytes:
    def head() -> bytes:
        if not os.path.isfile(path):
            return b""
        with opened(path) as file:
            return file.readline(256)
    return on_path(path, head)


def is_binary(path: str) -> bool:
    return first_line(path).startswith(b"\x7fELF")


def interpreter(path: str) -> str:
    """Empty unless it is a script."""
    line = os.fsdecode(first_line(path))
    words = line[2:].split() if line.startswith("#!") else []
    if len(words) > 1 and words[0].endswith("/env") and re.match(r"\w[^=]*$", words[1]):
        return words[1]
    return words[0] if words else ""


@question("program")
def ask_program(cib: Cib, names: str, account: str = "") -> Answer:
    """One of several names, with "|" between them, is enough."""
    path = located(*names.split("|"))
    if not path.startswith("/"):
        return Answer(BAD, names.replace("|", " or ") + ": command not found")
    answer = ask_path(cib, path, account, "x")
    if answer.state != OK:
        return answer
    if "noexec" in mount_of(resolved(path)).options:
        return Answer(BAD, f"{path} is on a file system that is mounted with noexec")
    if not first_line(path):
        return Answer(BAD, f"{path} is empty, or no file")
    shell = interpreter(path)
    if shell and first_line(path).endswith(b"\r\n"):
        return Answer(BAD, f"{path} has Windows line ends")
    if shell.startswith("/") and ask_path(cib, shell, account, "x").state == BAD:
        return Answer(BAD, f"{path}: bad interpreter {shell}")
    return answer._replace(facts={**answer.facts, **on_path(path, lambda: program_facts(resolved(path)))})


def program_facts(path: str) -> Dict[str, str]:
    """The version of its package stands for the content of a packaged program."""
    rights = ["the set-user-ID bit"] if status_of(path).st_mode & stat.S_ISUID else []
    rights += ["file capabilities"] if "security.capability" in attributes_of(path) else []
    is_own = not re.match(r"/(usr/)?(s?bin|lib\w*)/", path) and is_binary(path)
    content = digest(f"{status_of(path).st_size}{read(path)}") if is_own else ""
    return {"rights": " and ".join(rights), "digest": content}


@comparison("path")
@comparison("program")
def compare_files(subject: List[str], own: Dict[str, str], other: Dict[str, str], node: str) -> Answer:
    if other.get("rights") and not own.get("rights"):
        return lacks(f"{subject[0]} does not have {other['rights']}, as it does on {node}")
    is_shared = re.match("nfs|cifs|smb|ceph|fuse", other.get("type", ""))
    if is_shared and own.get("mount", "") in ancestors(other["mount"])[1:]:
        return lacks(f"nothing is mounted at {other['mount']}, where {node} has a file system of the type "
                     + other["type"])
    if own.get("target") and other.get("target", own["target"]) not in ("", own["target"]):
        return differs(f"{subject[0]} leads to {own['target']}, and to {other['target']} on {node}")
    if other.get("digest", "") not in ("", own.get("digest")):
        return differs(f"the program {subject[0]} is not as on {node}")
    return Answer(OK)


@question("libraries")
def ask_libraries(cib: Cib, names: str) -> Answer:
    """The system's loader lists them, as it does for ldd. A file can make even that run code."""
    path = located(*names.split("|"))
    loaders = re.findall(r"(?m)/\S*/ld(?:-|64)\S*$", read("/proc/self/maps"))
    if is_pending(cib, path) or not loaders or not is_binary(path) or not linkage(resolved(path)).is_dynamic:
        return Answer(OK)
    try:
        said = run([loaders[0], "--list", resolved(path)], loads=[glob.escape(resolved(path))])[1]
    except Refused as refusal:
        raise Unasked(f"the libraries of {path} were not listed, because {refusal.cause}")
    for line in said.splitlines():
        if re.search(r"not found|libraries: \S*\.so", line):
            return Answer(BAD, line)
    return Answer(OK)


@question("shell")
def ask_shell(cib: Cib, user: str) -> Answer:
    shell = pwd.getpwnam(user).pw_shell or "/bin/sh"
    if shell.endswith(("/nologin", "/false")):
        return Answer(BAD, f"its agent runs commands as {user}, whose shell is {shell}")
    return ask_program(cib, shell, user)


@question("account")
def ask_account(cib: Cib, name: str, table: str) -> Answer:
    try:
        number = name if name.isdigit() else pwd.getpwnam(name).pw_uid if table == "user" else grp.getgrnam(name).gr_gid
    except KeyError:
        return Answer(BAD, f"there is no {table} {name}")
    is_user = table == "user" and not name.isdigit()
    groups = sorted(filter(None, map(group_name, identity(name)[1]))) if is_user else []
    return Answer(OK, "", {"id": str(number), "groups": " ".join(groups), "expired": "yes" * has_expired(name)})


def has_expired(user: str) -> bool:
    """Its last day is the eighth field; see shadow(5)."""
    days = re.findall(f"(?m)^{re.escape(user)}:(?:[^:\n]*:){{6}}(\\d+):", read("/etc/shadow"))
    return any(int(day) * 86400 < time.time() for day in days)


def group_name(gid: int) -> str:
    try:
        return grp.getgrgid(gid).gr_name
    except KeyError:
        return ""


@comparison("account")
def compare_accounts(subject: List[str], own: Dict[str, str], other: Dict[str, str], node: str) -> Answer:
    if own["expired"] and not other.get("expired"):
        return lacks(f"the account {subject[0]} has expired, unlike on {node}")
    missing = sorted(set(other.get("groups", "").split()) - set(own["groups"].split()))
    return lacks(f"{subject[0]} is not in the group {missing[0]}, as it is on {node}") if missing else Answer(OK)


@question("owner")
def ask_owner(cib: Cib, name: str, table: str, number: str, point: str) -> Answer:
    own = ask_account(cib, name, table).facts.get("id", number)
    if own != number:
        return Answer(BAD, f"the {table} {name} has the ID {own}, but its files in {point} belong to {number}")
    return Answer(OK)


@once
def owners(point: str) -> Set[Tuple[int, int, bool]]:
    """Of a sample of the files: the user, the group, and whether the group has more rights than others."""
    def sample() -> Set[Tuple[int, int, bool]]:
        found, waiting = set(), [point]
        for path in itertools.islice(waiting, 300):
            try:
                each = os.lstat(path)
                found.add((each.st_uid, each.st_gid, bool(each.st_mode >> 3 & ~each.st_mode & 7)))
                if stat.S_ISDIR(each.st_mode):
                    with os.scandir(path) as entries:
                        waiting.extend(entry.path for entry in itertools.islice(entries, 40))
            except FileNotFoundError:
                pass
        return found
    return on_path(point, sample)


@once
def uses_login_shell(script: str) -> bool:
    return any(re.match(r"[^#]*(\$SU|\bsu|\brunuser) (?!.*(-s|-u|--shell)\b)", line)
               for line in script.splitlines() if " -c " in line)


def need_account(inquiry: Inquiry, account: str, weight: str = LIKELY, share: bool = False) -> bool:
    """It must exist, with the IDs that its files on the cluster's storage have."""
    user, *groups = account.split(":")
    for group in groups:
        inquiry.ask(weight, "account", group, "group", share=share)
    if user in ("", "root") or not inquiry.ask(weight, "account", user, "user", share=share):
        return user in ("", "root")
    if any(map(uses_login_shell, inquiry.scripts)):
        inquiry.ask(GUESS, "shell", user, share=share)
    uid, gids = identity(account)
    for storage in inquiry.cib.before(inquiry.resource) if inquiry.runs_here and uid else []:
        for point in storage.makes():
            for owner, gid, counts in owners(point):
                if owner == uid:
                    inquiry.ask(GUESS, "owner", user, "user", str(uid), point, share=True)
                elif gid in gids and counts:
                    inquiry.ask(GUESS, "owner", grp.getgrgid(gid).gr_name, "group", str(gid), point, share=True)
    return True


@question("module")
def ask_module(cib: Cib, name: str) -> Answer:
    if os.path.exists("/sys/module/" + name):
        return Answer(OK)
    code, said = run(["modprobe", "--dry-run", "--", name])
    return Answer(BAD, said) if code else Answer(OK)

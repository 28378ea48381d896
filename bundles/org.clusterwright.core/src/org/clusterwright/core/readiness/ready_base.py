"""Answers, time limits, and the read-only view of the node. All modules keep to Python 3.6, which EL8 has."""
import ctypes
import functools
import grp
import os
import pwd
import re
import signal
import subprocess
import threading
import time
import zlib
from typing import Any, Callable, Dict, List, NamedTuple, Optional, Sequence, Set, Tuple, TypeVar, cast

OK, BAD, UNKNOWN = "ready", "not-ready", "not-checked"
# It lies on storage that the cluster has not brought up on this node.
ELSEWHERE = "elsewhere"

FILE_SECONDS = 3
PROGRAM_SECONDS = 10
SCRATCH = "/dev/shm"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
SECRET_NAME = re.compile(r"(?i)pass|pwd|secret|token|community|auth\b|authoriz|bearer|api.?key|credential")
RANDOM_WORD = re.compile(r"(?<![^\s=:'\"])(?=[\w!@#%+-]{0,99}\d)(?:(?=\w{0,99}[A-Z])[\w!@#%+-]{7,}|[a-z0-9]{14,})")
MOST_BYTES = 1 << 20

Result = TypeVar("Result")
Function = TypeVar("Function", bound=Callable[..., Any])


class Answer(NamedTuple):
    state: str
    words: str = ""
    # For the comparison with the active node.
    facts: Dict[str, str] = {}


class Mount(NamedTuple):
    point: str
    options: List[str]
    type: str


class NotChecked(Exception):
    """A question has got no answer. Its text says why."""


class Session:
    """The state of this one run."""
    deadline = 0.0
    # The factor for all time limits.
    patience = 1
    # Why no server or agent may be run; empty once the node's files are out of their reach.
    unprotected = "that needs root"
    secrets: Set[str] = set()
    children: Set[int] = set()


def once(function: Function) -> Function:
    """Keep the outcome for each list of arguments, so that many resources share one question."""
    locks: Dict[Any, Any] = {}
    outcomes: Dict[Any, Any] = {}

    def kept(*arguments: Any) -> Any:
        with locks.setdefault(arguments, threading.Lock()):
            if arguments not in outcomes:
                try:
                    outcomes[arguments] = function(*arguments)
                except (NotChecked, OSError) as failure:
                    outcomes[arguments] = failure
        if isinstance(outcomes[arguments], Exception):
            raise outcomes[arguments]
        return outcomes[arguments]
    return cast(Function, kept)


def limited(work: Callable[[], Result], seconds: float, subject: str) -> Result:
    """A call on a hung mount cannot be interrupted, so its thread is left behind."""
    results: List[Result] = []
    failures: List[Exception] = []

    def attempt() -> None:
        try:
            results.append(work())
        except Exception as failure:
            failures.append(failure)

    seconds *= Session.patience
    left = Session.deadline - time.monotonic()
    if left > 0:
        thread = threading.Thread(target=attempt, daemon=True)
        thread.start()
        thread.join(min(seconds, left))
    if failures:
        raise failures[0]
    if not results:
        raise NotChecked(f"{subject} gave no answer in {seconds} s" if seconds < left else "the check ran out of time")
    return results[0]


def query(command: Sequence[str], variables: Optional[Dict[str, str]] = None, given: str = "", user: str = "",
          seconds: int = PROGRAM_SECONDS) -> Tuple[int, str]:
    """Run a program that only reads, without a shell. Return its exit code and all that it has printed."""
    environment = {"PATH": os.environ["PATH"], **(variables or {}), "LC_ALL": "C", "TMPDIR": SCRATCH}
    started: List[int] = []

    def communicate() -> Tuple[int, str]:
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                   env=environment, start_new_session=True, preexec_fn=becoming(user) if user else None)
        started.append(process.pid)
        Session.children.add(process.pid)
        output = process.communicate(given.encode("utf-8", "surrogateescape"))[0]
        return process.returncode, output.decode("utf-8", "surrogateescape")

    try:
        return limited(communicate, seconds, os.path.basename(command[0]))
    except OSError as failure:
        raise NotChecked(f"{command[0]}: {failure.strerror}")
    finally:
        end_groups(started)


def ids_of(account: str) -> Tuple[int, List[int]]:
    """The user's ID and the groups' of USER or USER:GROUP:GROUP. A name that does not exist is a KeyError."""
    user, *groups = account.split(":")
    entry = pwd.getpwuid(int(user)) if user.isdigit() else pwd.getpwnam(user or "root")
    more = [int(name) if name.isdigit() else grp.getgrnam(name).gr_gid for name in groups]
    return entry.pw_uid, more + [entry.pw_gid] + os.getgrouplist(entry.pw_name, entry.pw_gid)


def becoming(account: str) -> Callable[[], None]:
    """Whoever may edit a service's files must not get root's rights through its test."""
    try:
        uid, groups = ids_of(account)
    except KeyError:
        raise NotChecked(f"nothing can be run as {account}")

    def become() -> None:
        os.setgroups(groups)
        os.setgid(groups[0])
        os.setuid(uid)
    return become


def end_groups(leaders: Sequence[int]) -> None:
    for leader in leaders:
        Session.children.discard(leader)
        try:
            os.killpg(leader, signal.SIGKILL)
        except OSError:
            pass


def run(command: Sequence[str], variables: Optional[Dict[str, str]] = None, given: str = "", user: str = "",
        seconds: int = PROGRAM_SECONDS) -> Tuple[int, str]:
    """Like query, for a program that would write if it could."""
    if Session.unprotected:
        raise NotChecked("no agent or server was asked, because " + Session.unprotected)
    return query(command, variables, given, user, seconds)


def read(path: str) -> str:
    """The start of a regular file, or nothing. Opening a device, such as a watchdog, could change the node."""
    try:
        if os.path.isfile(path):
            with open(path, "rb") as file:
                return file.read(MOST_BYTES).decode("utf-8", "surrogateescape")
    except OSError:
        pass
    return ""


def unescaped(field: str) -> str:
    return re.sub(r"\\([0-7]{3})", lambda code: chr(int(code.group(1), 8)), field)


@once
def mounts() -> Dict[str, Mount]:
    """As they were before protect_node."""
    found = {}
    for fields in map(str.split, read("/proc/self/mounts").splitlines()):
        found[unescaped(fields[1])] = Mount(unescaped(fields[1]), fields[3].split(","), fields[2])
    return found


def protect_node() -> None:
    """Make every file system read-only for this process and its children. Servers' tests create logs and folders."""
    new_namespace, recursive_slave, bind, mount_setattr, at_recursive = 0x20000, 0x84000, 0x1000, 442, 0x8000
    mounts()
    if os.geteuid() != 0:
        return
    Session.unprotected = "the node's files could not be made read-only for it"
    libc = ctypes.CDLL(None)

    def mount(source: Optional[bytes], point: str, flags: int) -> bool:
        return bool(libc.mount(source, os.fsencode(point), source, ctypes.c_ulong(flags), None) == 0)

    # Unmounts still arrive in a slave, so it keeps no device busy.
    if libc.unshare(new_namespace) != 0 or not mount(None, "/", recursive_slave):
        return
    read_only = (ctypes.c_uint64 * 4)(1, 0, 0, 0)
    if libc.syscall(mount_setattr, -1, b"/", at_recursive, read_only, ctypes.c_size_t(32)) != 0:
        # Before Linux 5.12. A remount must repeat the flags, and is refused for a mount that is covered.
        for each in mounts().values():
            flags = sum(flag for name, flag in (("nosuid", 2), ("nodev", 4), ("noexec", 8)) if name in each.options)
            if each.type != "autofs" and not mount(None, each.point, bind | 0x21 | flags) and each.point == "/":
                return
    # What a test says does not belong in the node's log.
    mount(b"/dev/null", "/dev/log", bind)
    if mount(b"tmpfs", SCRATCH, 0):
        Session.unprotected = ""


def digest(text: str) -> str:
    """Short enough to give no secret away."""
    return str(zlib.crc32(text.encode("utf-8", "surrogateescape")) & 0xffff)


def learn_secrets(text: str) -> None:
    """Remember what follows a name such as "password" in a file or command line, and any word that looks like one."""
    Session.secrets.update(RANDOM_WORD.findall(text))
    for line in text.splitlines():
        name = SECRET_NAME.search(line)
        if name and not re.match(r"(?i)\s*(#|ProxyPass|(proxy|fastcgi|uwsgi|grpc)_pass\b|server_?tokens)", line):
            rest = re.sub(r"^[\w-]*\W*?[\s=:]+", "", line[name.end():])
            Session.secrets.update(word for word in re.split(r"[\s'\";:]+", rest) if len(word) > 3 and word[0] != "/")


def shown(words: str) -> str:
    """One line of limited length, without secrets."""
    for secret in sorted(Session.secrets.copy(), key=len, reverse=True):
        if secret and secret in words:
            words = re.sub(r"(?<![A-Za-z0-9])" + re.escape(secret) + r"(?![A-Za-z0-9])", "(hidden)", words)
    words = re.sub(r"(://[^/\s:]*:)[^@\s]+@", r"\1(hidden)@", words)
    return " ".join(words.split())[:400].rstrip(".")


@functools.lru_cache(maxsize=None)
def ancestors(path: str) -> List[str]:
    """The path itself, and each directory above it."""
    found = [os.path.normpath("/" + path.lstrip("/"))]
    while found[-1] != "/":
        found.append(os.path.dirname(found[-1]))
    return found


@functools.lru_cache(maxsize=None)
def mount_of(path: str) -> Mount:
    return next((mounts()[each] for each in ancestors(path) if each in mounts()), Mount("/", [], ""))

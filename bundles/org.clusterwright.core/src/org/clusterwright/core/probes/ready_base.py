"""Answers, time limits, and the read-only view of the node. All modules keep to Python 3.6, which EL8 has."""
import ctypes
import functools
import grp
import io
import os
import pwd
import re
import stat
import threading
import time
import zlib
from typing import Any, BinaryIO, Callable, Dict, List, NamedTuple, Optional, Set, Tuple, TypeVar, cast

OK, BAD, UNKNOWN = "ready", "not-ready", "not-checked"
# It lies on storage that the cluster has not brought up on this node.
ELSEWHERE = "elsewhere"
# Why an answer is "not checked". Readiness.Gap says what each means.
SILENT, LACKS, EXPIRES, STAYS, UNASKED, DIFFERS = "silent", "lacks", "expires", "stays", "unasked", "differs"

FILE_SECONDS = 3
PROGRAM_SECONDS = 10
SCRATCH = "/dev/shm"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
MOST_BYTES = 1 << 20

# What a node reports of itself, by names that are the same on each node.
Inventory = Dict[str, str]
Result = TypeVar("Result")
Function = TypeVar("Function", bound=Callable[..., Any])


class Answer(NamedTuple):
    state: str
    words: str = ""
    # For the comparison with the active node.
    facts: Dict[str, str] = {}
    gap: str = UNASKED


def lacks(words: str) -> Answer:
    return Answer(UNKNOWN, words, gap=LACKS)


def differs(words: str) -> Answer:
    return Answer(UNKNOWN, words, gap=DIFFERS)


def some_of(names: List[str]) -> str:
    return ", ".join(names[:4]) + (f" and {len(names) - 4} more" if len(names) > 4 else "")


class Mount(NamedTuple):
    point: str
    options: List[str]
    type: str


class NotChecked(Exception):
    """A question has got no answer. Its text says why."""


class Unasked(NotChecked):
    """A question cannot be asked here, or not safely. That says nothing about the node's health."""


class Session:
    """The state of this one run."""
    deadline = 0.0
    # The factor for all time limits.
    patience = 1
    # Why no server or agent may be run; empty once the node's files are out of their reach.
    unprotected = "that needs root"
    # The live CIB as the first round has read it. The second round judges the same one.
    cib = ""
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


def ids_of(account: str) -> Tuple[int, List[int]]:
    """The user's ID and the groups' of USER or USER:GROUP:GROUP. A name that does not exist is a KeyError."""
    user, *groups = account.split(":")
    entry = pwd.getpwuid(int(user)) if user.isdigit() else pwd.getpwnam(user or "root")
    more = [int(name) if name.isdigit() else grp.getgrnam(name).gr_gid for name in groups]
    return entry.pw_uid, more + [entry.pw_gid] + os.getgrouplist(entry.pw_name, entry.pw_gid)


def opened(path: str) -> BinaryIO:
    """Only a regular file, even if it is being swapped. Opening a device, such as a watchdog, could change the node."""
    handle = os.open(path, os.O_PATH)
    try:
        is_regular = stat.S_ISREG(os.fstat(handle).st_mode)
        return open(f"/proc/self/fd/{handle}", "rb") if is_regular else io.BytesIO()
    except OSError as failure:
        raise OSError(failure.errno, failure.strerror, path)
    finally:
        os.close(handle)


def read(path: str) -> str:
    """The start of a regular file, or nothing."""
    try:
        with opened(path) as file:
            return file.read(MOST_BYTES).decode("utf-8", "surrogateescape")
    except (OSError, ValueError):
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
    no_programs = 2 | 4 | 8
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
    if mount(b"tmpfs", SCRATCH, no_programs):
        Session.unprotected = ""


def digest(text: str) -> str:
    """Short enough to give no secret away."""
    return str(zlib.crc32(text.encode("utf-8", "surrogateescape")) & 0xffff)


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

"""Tells whether root alone can change a file. Then no other account can swap it between this look and its use."""
import glob
import os
import re
import stat
import struct
from typing import List, NamedTuple
from ready_base import Unasked, ancestors, mount_of, once, opened

MOST_LINKS = 40
MOST_ENTRIES_BELOW = 3000
# The owners and modes that these show do not tell who can write to them.
FOREIGN_FILE_SYSTEMS = re.compile(r"nfs|cifs|smb|9p|afs|proc|fuse")
SYSTEM_LIBRARIES = re.compile(r"(/usr)?/lib(64)?(/\w+-linux-\w+)?")


class Untrusted(Unasked):
    """Another account could change the file at this path, or what the path leads to."""

    def __init__(self, path: str, why: str) -> None:
        super().__init__(f"{path} {why}")
        self.path = path


class Linkage(NamedTuple):
    is_dynamic: bool
    # Its loader, and the libraries and directories that it names by their paths.
    paths: List[str]


def require_entry(path: str, found: os.stat_result, may_be_sticky: bool = False) -> None:
    mount = mount_of(path)
    if FOREIGN_FILE_SYSTEMS.match(mount.type) and "user_id=0" not in mount.options:
        raise Untrusted(path, f"is on a file system of the type {mount.type}, where others may be able to change it")
    # Without root, the check has only the rights of its own account to lose.
    if found.st_uid not in (0, os.geteuid()):
        raise Untrusted(path, f"belongs to the user {found.st_uid}, and not to root")
    # If an ACL lets anybody else write, the group's bits show that.
    if found.st_mode & 0o022 and not stat.S_ISLNK(found.st_mode) and not (
            may_be_sticky and found.st_mode & stat.S_ISVTX):
        raise Untrusted(path, f"has the mode {found.st_mode & 0o7777:o}, so others than root can change it")


@once
def real_root_path(path: str) -> str:
    """Follow the path as the kernel does. If its end is missing, only root must be able to create that."""
    at, waiting, links = "/", path.split("/"), 0
    while waiting:
        name = waiting.pop(0)
        following = os.path.normpath(os.path.join(at, name))
        # In a directory such as /tmp, others cannot replace a directory of root's, but can add links to root's files.
        require_entry(at, os.lstat(at), os.path.isdir(following) and not os.path.islink(following))
        if not os.path.lexists(following):
            return following
        if os.path.islink(following):
            require_entry(following, os.lstat(following))
            links += 1
            if links > MOST_LINKS:
                raise Untrusted(following, "is a loop of links")
            target = os.readlink(following)
            waiting = target.split("/") + waiting
            following = "/" if target.startswith("/") else at
        at = following
    require_entry(at, os.lstat(at))
    return at


def is_root_only(path: str) -> bool:
    try:
        real_root_path(path)
        return True
    except (Untrusted, OSError):
        return False


@once
def require_root_only(pattern: str) -> None:
    """For all that matches, that could come to match, that lies below it, and that is linked with it."""
    waiting = [pattern]
    for part in filter(glob.has_magic, ancestors(pattern)):
        for folder in [os.path.dirname(part)] + glob.glob(os.path.dirname(part)):
            real_root_path(folder)
    waiting += glob.glob(pattern)
    seen = set()
    for path in waiting:
        real = real_root_path(path)
        if real in seen:
            continue
        seen.add(real)
        if len(seen) > MOST_ENTRIES_BELOW:
            raise Untrusted(pattern, "has too many files to tell their owners")
        if os.path.isdir(real):
            waiting += [os.path.join(real, name) for name in os.listdir(real)]
        elif os.path.isfile(real):
            require_libraries(real)


@once
def require_libraries(binary: str) -> None:
    """The loader finds the others among the system's, as it does for every program of root's."""
    waiting = [binary]
    for path in waiting:
        named = glob.glob(glob.escape(path) + "/*.so*") if os.path.isdir(path) else linkage(path).paths
        for real in map(real_root_path, named):
            if real not in waiting and os.path.exists(real) and not SYSTEM_LIBRARIES.fullmatch(real):
                waiting.append(real)


@once
def linkage(path: str) -> Linkage:
    """From the headers of an ELF file; see elf(5)."""
    load, dynamic, interpreter_name, string_table = 1, 2, 3, 5
    # DT_NEEDED, DT_RPATH, DT_RUNPATH, DT_DEPAUDIT, DT_AUDIT, DT_AUXILIARY and DT_FILTER.
    needed, naming_tags = 1, (1, 15, 29, 0x6ffffefb, 0x6ffffefc, 0x7ffffffd, 0x7fffffff)
    with opened(path) as file:
        def part(offset: int, size: int) -> bytes:
            file.seek(offset)
            return file.read(min(size, 1 << 16))

        def text(offset: int) -> str:
            return os.fsdecode(part(offset, 4096).split(b"\0")[0])

        head = part(0, 64)
        if not head.startswith(b"\x7fELF") or len(head) < 64:
            return Linkage(False, [])
        order, is_wide = "<" if head[5] == 1 else ">", head[4] == 2
        start, size, count = struct.unpack_from(order + ("32xQ14xHH" if is_wide else "28xI10xHH"), head)
        form = order + ("I4xQQ8xQ" if is_wide else "III4xI")
        entry_form = order + ("qQ" if is_wide else "iI")
        segments = [struct.unpack_from(form, part(start + size * number, size)) for number in range(count)]
        paths = [text(offset) for kind, offset, _, _ in segments if kind == interpreter_name]
        entries = [(tag, value) for kind, offset, _, length in segments if kind == dynamic
                   for tag, value in struct.iter_unpack(entry_form, part(offset, length))]
        table = dict(entries).get(string_table, 0)
        table += sum(offset - address for kind, offset, address, length in segments
                     if kind == load and address <= table < address + length)
        for tag, value in entries:
            names = text(table + value).split(":") if tag in naming_tags else []
            paths += [re.sub(r"\$\{?ORIGIN}?", lambda _: os.path.dirname(path), name)
                      for name in names if "/" in name or "$" in name]
    return Linkage(needed in dict(entries), paths)

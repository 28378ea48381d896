"""The packages and plug-ins that the running services use, and what another node has of them."""
import os
import re
from typing import Dict, List, Set
from ready_base import OK, Answer, NotChecked, differs, lacks, once, read, some_of
from ready_cib import Cib
from ready_files import located
from ready_inquiry import Inquiry
from ready_run import query
from ready_trust import SYSTEM_LIBRARIES

MOST_PROCESSES_READ = 4
RELEASE = " release"


@once
def mapped_code(pid: str) -> Set[str]:
    """A library that an update has replaced is marked as deleted."""
    return set(re.findall(r"(?m)^\S+ r-xp \S+ \S+ \S+ +(/(?:usr|opt|lib|lib64|s?bin)/\S+)$", read(f"/proc/{pid}/maps")))


def code_of(inquiry: Inquiry) -> Set[str]:
    pids = sorted(inquiry.pids, key=int)
    # A server's first process starts the others, and its last ones do the work.
    paths = {path for pid in {*pids[:MOST_PROCESSES_READ - 1], *pids[-1:]} for path in mapped_code(pid)}
    for item in inquiry.items.values():
        if item.kind == "program":
            paths.add(item.answer.facts.get("target") or located(*item.subject[0].split("|")))
        elif item.kind == "path" and item.answer.state == OK and os.path.isfile(item.subject[0]):
            paths.add(item.subject[0])
        elif item.kind == "imports":
            paths.update(item.answer.facts)
    return {path for path in paths if path.startswith("/") and not inquiry.cib.maker(path)}


def is_debian() -> bool:
    return os.path.exists("/var/lib/dpkg/status")


def owners_of(paths: List[str]) -> Dict[str, str]:
    """The package of each file that has one."""
    if not is_debian():
        # rpm does not tell for which argument it answers. So after each comes a file that no package owns.
        said = query(["rpm", "--query", "--queryformat", "%{NAME}\\n", "--file",
                      *(word for path in paths for word in (path, "/dev/null"))])[1]
        blocks = [re.findall(r"(?m)^[\w.+-]+$", block) for block in re.split(r"(?m)^file /dev/null .*", said)]
        if len(blocks) != len(paths) + 1:
            raise NotChecked("rpm: " + said)
        return {path: names[0] for path, names in zip(paths, blocks) if names}
    # Before Debian 13, packages know some files by their paths outside /usr.
    said = query(["dpkg-query", "--search", *paths, *(path[4:] for path in paths if path.startswith("/usr/"))])[1]
    pairs = re.findall(r"(?m)^([\w.+-]+)(?::\w+)?(?:, \S+)*: (/\S+)$", said)
    return {name: package for package, path in pairs for name in (path, "/usr" + path)}


def versions_of(packages: List[str]) -> Dict[str, str]:
    """Of those that are installed. One whose installation has not finished has that after its version."""
    if not is_debian():
        said = query(["rpm", "--query", "--queryformat", "%{NAME}\\t%{VERSION}-%{RELEASE}\\tinstalled\\n",
                      *packages])[1]
    else:
        said = query(["dpkg-query", "--show", "--showformat", "${Package}\\t${Version}\\t${db:Status-Status}\\n",
                      *packages])[1]
    if not re.search(r"\t|not installed|no packages found", said):
        raise NotChecked(said)
    return {name: version + ("" if state == "installed" else f" ({state})")
            for name, version, state in re.findall(r"(?m)^(\S+)\t(\S+)\t(\S+)$", said) if state != "config-files"}


def system_release() -> str:
    values = dict(re.findall(r'(?m)^(ID|VERSION_ID)="?([\w-]*)', read("/etc/os-release")))
    return f"{values.get('ID', '')} {values.get('VERSION_ID', '')}"


def used_packages(cib: Cib, running: List[Inquiry]) -> Dict[str, str]:
    """Each value has the version, a tab, and the resources that use the package."""
    code = {each.resource.id: code_of(each) for each in running if each.resource.standard != "stonith"}
    paths = sorted({path for each in code.values() for path in each})
    owners = owners_of(paths) if paths else {}
    users: Dict[str, List[str]] = {}
    for name in code:
        for package in {owners[path] for path in code[name] if path in owners}:
            users.setdefault(package, []).append(name)
    versions = versions_of(sorted(users)) if users else {}
    return {RELEASE: system_release(),
            **{name: f"{version}\t{some_of(users[name])}" for name, version in versions.items() if name in users}}


def upstream_numbers(version: str) -> List[int]:
    return list(map(int, re.findall(r"\d+", re.split("[-+~]", version.split(":")[-1])[0])))


def compare_packages(own: Dict[str, str], other: Dict[str, str], node: str) -> List[Answer]:
    if own[RELEASE] != other[RELEASE]:
        # Many libraries have other names then.
        return [differs(f"it runs {own[RELEASE]}, and {node} runs {other[RELEASE]}")]
    wanted = {name: value.split("\t") for name, value in other.items() if re.fullmatch(r"\w[\w.+-]*", name)}
    versions = versions_of(sorted(wanted)) if wanted else {}
    answers = []
    # What few services use says more than the C library.
    for name, (there, users) in sorted(wanted.items(), key=lambda pair: (len(pair[1][1].split()), pair[0])):
        here = versions.get(name, "")
        if not here:
            answers.append(lacks(f"the package {name} is not installed, which is used on {node} by {users}"))
        elif upstream_numbers(here)[:1] < upstream_numbers(there)[:1] < [1000] or "(" in here and "(" not in there:
            answers.append(lacks(f"the package {name} is {here}, and {there} on {node}, where it is used by {users}"))
        elif here != there:
            answers.append(differs(f"the package {name} is {here}, and {there} on {node}"))
    return answers


def used_plug_ins(cib: Cib, running: List[Inquiry]) -> Dict[str, str]:
    """What a program loads while it runs. The question about its libraries does not see those."""
    found = {}
    for each in running:
        for path in code_of(each):
            is_linked = SYSTEM_LIBRARIES.fullmatch(os.path.dirname(path)) and "/libnss_" not in path
            # A directory with a whole version in its name changes with each update. A container has its own files.
            is_lasting = not re.search(r"\d+\.\d+\.\d+", path) and os.path.exists(path)
            if re.search(r"\.so(\.\d+)?$", path) and not is_linked and is_lasting:
                found[path] = each.resource.id
    return {RELEASE: system_release(), **found}


def compare_plug_ins(own: Dict[str, str], other: Dict[str, str], node: str) -> List[Answer]:
    missing: Dict[str, List[str]] = {}
    for path in sorted(other) if own[RELEASE] == other[RELEASE] else []:
        if path != RELEASE and not os.path.exists(path):
            missing.setdefault(other[path], []).append(path)
    return [lacks(f"there is no {some_of(paths)}, which {user} has loaded on {node}")
            for user, paths in missing.items()]

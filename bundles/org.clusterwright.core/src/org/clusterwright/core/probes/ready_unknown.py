"""For programs without a test of their own: learns from the active node what they use."""
import glob
import os
import pwd
import re
import sys
from typing import Dict, List, Set
from ready_base import BAD, FILE_SECONDS, OK, Answer, ancestors, differs, digest, limited, once, read, some_of
from ready_cib import Cib
from ready_files import first_line, interpreter, is_binary, located, look_at, need_account, own_rights
from ready_inquiry import GUESS, HINT, NOTE, Inquiry, comparison, is_pending, on_path, question, resolved
from ready_network import listeners, need_port
from ready_run import run, script_lines, sourced_files
from ready_secrets import learn_secrets
from ready_servers import ANY_PATH, complaint, settings_by_name, settings_digest

VOLATILE = re.compile(r"/(proc|sys|dev|run|tmp|var/(run|tmp|lock))(/|$)|.*\.(pid|lock|sock|socket|state)$")
CREATES = re.compile(r"\b(mkdir|makedirs|install|chown|mount|ln|cp|rsync|systemd-tmpfiles)\b")
COMMAND = re.compile(r"(?m)(?:^|[;|&`(){])\s*(?:(?:exec|if|then|else|do|while|nohup|setsid|env|check_binary|ocf_run|!|"
                     r"\w+=[\w/.:-]*) +)*([a-z][\w.+-]+)(?=[\s;`]|$)")
SOURCE_SUFFIXES = (".py", ".sh", ".pl", ".rb", ".js", ".php", ".lua")
ASSIGNED = r"""(export +)?"?[\w.-]+"? *(=|: ) *[^\s=]"""
MOST_MENTIONS = 60
FIRST_EPHEMERAL_PORT = 32768


def need_mentioned(inquiry: Inquiry, path: str, account: str, weight: str = GUESS, depth: int = 0) -> None:
    """For a path of unknown purpose. The other nodes must have what the active one has there."""
    for folder in re.findall(r"^(?:/var)?/run/[^/]+", path) if inquiry.is_proof and account else []:
        # Only root can create it, and has to after each boot.
        if os.path.isdir(folder) and "w" in own_rights(resolved(folder), account):
            need_folder(inquiry, folder, account, weight)
    if VOLATILE.match(path) or is_pending(inquiry.cib, path) or len(inquiry.items) > 4 * MOST_MENTIONS:
        return
    is_file, is_folder = on_path(path, lambda: (os.path.isfile(path), os.path.isdir(path)))
    rights = own_rights(resolved(path), account) if is_file or is_folder else ""
    is_output = "w" in rights and "x" not in rights and (path.startswith("/var/") or not path.startswith("/etc/") and (
        inquiry.has_changed(path) or not first_line(path)))
    parent = os.path.dirname(path)
    if inquiry.is_proof and not is_file and not is_folder and len(ancestors(parent)) > 2 and os.path.isdir(parent):
        # The service may create it there.
        if account and "w" in own_rights(resolved(parent), account):
            need_folder(inquiry, parent, account, HINT)
    elif inquiry.is_proof and (is_folder or is_file and is_output):
        need_folder(inquiry, path if is_folder else os.path.dirname(path), account, weight)
        if is_file:
            inquiry.ask(weight, "leftover", path, account, "w", share=True)
    elif inquiry.is_proof and is_file:
        is_program = "x" in rights and (is_binary(path) or interpreter(path))
        # A start may have written it, also that of an earlier resource.
        has_writer = may_create(inquiry) or not all(each.facts("is") for each in inquiry.cib.before(inquiry.resource))
        inquiry.ask(NOTE if has_writer and inquiry.has_changed(path) else weight, "path", path, account,
                    "x" if is_program and depth else "r" * ("r" in rights), share=True)
    if is_file and depth < 2 and not path.startswith("/var/") and not (is_output and inquiry.is_proof):
        need_contents(inquiry, path, account, depth + 1)


def may_create(inquiry: Inquiry) -> bool:
    return any(CREATES.search(text) for text in inquiry.texts.values())


def need_folder(inquiry: Inquiry, path: str, account: str, weight: str) -> None:
    is_root = account.split(":")[0] in ("", "root")
    is_written = "w" in own_rights(resolved(path), account)
    can_create = "w" in own_rights(os.path.dirname(resolved(path)), account)
    # Scripts that prepare a start may have root's rights.
    if may_create(inquiry) and (can_create or len(inquiry.scripts) > 1) or can_create and not inquiry.scripts:
        weight = NOTE
    inquiry.ask(weight, "path", path, account, "wx" if is_written and not is_root else "x", share=True)


def need_own_folder(inquiry: Inquiry, folder: str, account: str) -> None:
    """An application keeps its modules and templates beside its program."""
    if re.match(r"/(opt|srv|home|var/www|usr/local/(share|lib|src))/.", folder):
        inquiry.served_folders.append((folder, account))


def need_contents(inquiry: Inquiry, path: str, account: str, depth: int = 0) -> None:
    """Look into a program or a file of settings."""
    if is_binary(path):
        inquiry.ask(GUESS, "libraries", path)
        return
    # The system's own scripts and tables provide for many kinds of machine.
    if re.match(r"/(usr/)?(s?bin|lib(?!/ocf/resource.d/)|share)|/etc/(hosts|hostname|passwd|fstab)", path):
        return
    text = inquiry.text(path)
    if text is None or "\0" in text:
        return
    shell = interpreter(path)
    learn_secrets(text, is_source=bool(shell) or path.endswith(SOURCE_SUFFIXES))
    lines = [line.strip() for line in text.splitlines() if line.strip() and not line.lstrip().startswith("#")]
    is_settings = not shell and not path.endswith(SOURCE_SUFFIXES) and "-----BEGIN " not in text
    # Certificates are judged by what they say.
    facts = {} if "-----BEGIN " in text else {"digest": settings_digest(inquiry.cib, text)}
    facts.update(settings_by_name(inquiry.cib, [line for line in lines if is_settings and re.match(ASSIGNED, line)]))
    inquiry.note(HINT, "contents", path, Answer(OK, "", facts))
    inquiry.scripts += [text] if shell else []
    if depth < 2 and (shell or path.endswith(SOURCE_SUFFIXES)):
        need_own_folder(inquiry, os.path.dirname(path), account)
    if shell and not shell.startswith("/"):
        inquiry.ask(GUESS, "program", shell)
    if re.search(r"\b(ba|da)?sh$", shell):
        inquiry.ask(GUESS, "syntax", path, "bash" if shell.endswith("bash") else "sh")
        for library in (each for line in script_lines(text) if line.startswith((". ", "source "))
                        for each in sourced_files(line)):
            if ANY_PATH.fullmatch(library):
                inquiry.ask(GUESS, "path", library)
    if re.search(r"\bpython3[\d.]*$", shell) or path.endswith(".py"):
        inquiry.ask(GUESS, "imports", path, located(shell if "python" in shell else "python3"), account)
    # What a script tests for without giving up, it can do without.
    optional = " ".join(line for line in lines if re.search(r"(\[|test) +(! +)?-[a-z] |command -v|which |have_binary|"
                        r"exists\(|^for ", line) and not re.search(r"\b(exit|return|die)\b", line))
    for each in sorted(set(ANY_PATH.findall("\n".join(lines))))[:MOST_MENTIONS]:
        need_mentioned(inquiry, each, account, HINT if each in optional else GUESS, depth)
    commands = COMMAND.findall("\n".join(lines)) if shell.endswith("sh") and inquiry.is_proof else []
    for name in sorted(name for name in set(commands) if "/" in located(name))[:MOST_MENTIONS]:
        inquiry.ask(HINT if name in optional else GUESS, "program", name, share=True)


@question("syntax")
def ask_syntax(cib: Cib, path: str, dialect: str) -> Answer:
    """The system's shell only parses it. The one that its first line names could be any program."""
    if is_pending(cib, path):
        return Answer(OK)
    shell = "/bin/bash" if dialect == "bash" else "/bin/sh"
    # The later lines quote the script.
    said = complaint(run([shell, "-n"], given=read(path), user="nobody"), "(?i)syntax error|unexpected")
    return Answer(BAD if said else OK, said.replace(shell + ":", path + ":"))


def module_folders(python: str, account: str) -> List[str]:
    """Where a Python of the system, or of a virtual environment, may have modules."""
    own = os.path.dirname(os.path.dirname(python))
    version = "".join(re.findall(r"python3\.\d+", resolved(python))[-1:]) or "python3*"
    base = os.path.dirname(os.path.dirname(resolved(python)))
    # In the order in which Python looks.
    prefixes = [own] if own not in (base, "/") else []
    if not re.search(r"system-site-packages *= *false", read(own + "/pyvenv.cfg")):
        prefixes += [os.path.expanduser(f"~{account.split(':')[0] or 'root'}/.local"), base + "/local", base]
    patterns = [f"{glob.escape(base)}/lib*/{version}{below}" for below in ("", "/lib-dynload")]
    patterns += [f"{glob.escape(prefix)}/lib*/{name}/*-packages" for prefix in prefixes
                 for name in (version, "python3")]
    folders = [folder for pattern in patterns for folder in glob.glob(pattern)]
    return folders + [os.path.join(folder, line) for folder in folders
                      for file in glob.glob(glob.escape(folder) + "/*.pth") for line in read(file).splitlines()]


@question("imports")
def ask_imports(cib: Cib, path: str, python: str, account: str) -> Answer:
    """By the names of files, because a Python that starts runs whatever its .pth files say."""
    if is_pending(cib, path) or is_pending(cib, python):
        return Answer(OK)
    text = re.sub(r"(?s)('{3}|\"{3}).*?\1", "", read(path))
    lists = re.findall(r"(?m)^(?:import +([\w., ]+)|from +(\w[\w.]*) +import\b)", text)
    names = {name for each in lists for name in re.findall(r"(?:^|,) *(\w+)", "".join(each))}
    folders = [os.path.dirname(resolved(path))] + module_folders(python, account)
    files = [(file, folder) for folder in folders if os.path.isdir(folder) for file in os.listdir(folder)]
    found = {}
    for name in sorted(names - set(sys.builtin_module_names)):
        module = next((os.path.join(folder, file) for file, folder in files if file.partition(".")[0] == name
                       or file.startswith("__editable__") and name in file), "")
        if not module:
            return Answer(BAD, f"{path}: No module named {name}")
        module += "/__init__.py" if os.path.isfile(module + "/__init__.py") else ""
        readable = look_at(module, account, "r")
        if readable.state != OK:
            return readable
        # The standard library changes with Python's package.
        found[module] = digest(read(module)) if "-packages/" in module or module.startswith(folders[0]) else ""
    return Answer(OK, "", found)


@comparison("imports")
def compare_imports(subject: List[str], own: Dict[str, str], other: Dict[str, str], node: str) -> Answer:
    odd = [path for path in own if own[path] and own[path] not in other.values()] if other else []
    return differs(f"the module {some_of(odd)} is not as on {node}") if odd else Answer(OK)


@once
def processes() -> Dict[str, Set[str]]:
    """Their IDs, by their unit and by the resource whose agent has started them."""
    def scan() -> Dict[str, Set[str]]:
        found: Dict[str, Set[str]] = {}
        for pid in filter(str.isdigit, os.listdir("/proc")):
            owners: List[str] = re.findall(r"([^/\n]+\.(?:service|scope))", read(f"/proc/{pid}/cgroup"))[-1:]
            if owners == ["pacemaker.service"] or "".join(owners).startswith("session"):
                variables = "\0" + read(f"/proc/{pid}/environ")
                if "\0OCF_RESKEY_CRM_meta_name=monitor" not in variables:
                    owners = re.findall("\0OCF_RESOURCE_INSTANCE=([^:\0]+)", variables)
            for owner in owners:
                found.setdefault(owner, set()).add(pid)
        return found
    return limited(scan, FILE_SECONDS, "the list of processes")


def need_as_running(inquiry: Inquiry, owner: str, account: str) -> None:
    """The ports, accounts and folders of its processes."""
    pids = processes().get(owner, set()) if inquiry.is_proof else set()
    for each in listeners() if pids else []:
        if pids & set(each.holders) and "1" not in each.holders and (
                int(each.port) < FIRST_EPHEMERAL_PORT or any(each.port in text for text in inquiry.texts.values())):
            need_port(inquiry, each.port, each.address, each.protocol, is_seen=True)
    for pid in sorted(pids, key=int)[:3]:
        try:
            user = pwd.getpwuid(int(re.findall(r"Uid:\s+(\d+)", read(f"/proc/{pid}/status"))[0])).pw_name
            files = [os.readlink(f"/proc/{pid}/fd/{number}") for number in os.listdir(f"/proc/{pid}/fd")[:20]]
        except (OSError, LookupError):
            continue
        # systemd invents the account of a unit with DynamicUser.
        if re.search(f"(?m)^{re.escape(user)}:", read("/etc/passwd")):
            need_account(inquiry, user, GUESS, share=True)
        for folder in {os.path.dirname(file) for file in files if file.startswith(("/var/", "/srv/", "/opt/"))}:
            need_mentioned(inquiry, folder, account)

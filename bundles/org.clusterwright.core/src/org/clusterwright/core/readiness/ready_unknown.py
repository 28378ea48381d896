"""For programs without a test of their own: learns from the active node what they use."""
import os
import pwd
import re
from typing import Dict, List, Set
from ready_base import BAD, FILE_SECONDS, OK, Answer, learn_secrets, limited, once, read, run
from ready_cib import Cib
from ready_files import first_line, interpreter, is_binary, located, need_account, own_rights
from ready_inquiry import GUESS, HINT, Inquiry, is_pending, on_path, question, resolved
from ready_network import listeners, need_port
from ready_servers import ANY_PATH, complaint, settings_digest

VOLATILE = re.compile(r"/(proc|sys|dev|run|tmp|var/(run|tmp|lock))(/|$)|.*\.(pid|lock|sock|socket|state)$")
CREATES = re.compile(r"\b(mkdir|makedirs|install|chown|mount|ln|cp|rsync|systemd-tmpfiles)\b")
COMMAND = re.compile(r"(?m)(?:^|[;|&`(){])\s*(?:(?:exec|if|then|else|do|while|nohup|setsid|env|check_binary|ocf_run|!|"
                     r"\w+=[\w/.:-]*) +)*([a-z][\w.+-]+)(?=[\s;`]|$)")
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
    if inquiry.is_proof and (is_folder or is_file and is_output):
        need_folder(inquiry, path if is_folder else os.path.dirname(path), account, weight)
        if is_file:
            inquiry.ask(weight, "leftover", path, account, "w", share=True)
    elif inquiry.is_proof and is_file:
        is_program = "x" in rights and (is_binary(path) or interpreter(path))
        # A start may have written it, also that of an earlier resource.
        has_writer = may_create(inquiry) or not all(each.facts("is") for each in inquiry.cib.before(inquiry.resource))
        inquiry.ask(HINT if has_writer and inquiry.has_changed(path) else weight, "path", path, account,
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
        weight = HINT
    inquiry.ask(weight, "path", path, account, "wx" if is_written and not is_root else "x", share=True)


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
    learn_secrets(text)
    lines = [line.strip() for line in text.splitlines() if line.strip() and not line.lstrip().startswith("#")]
    inquiry.note(HINT, "contents", path, Answer(OK, "", {"digest": settings_digest(inquiry.cib, text)}))
    shell = interpreter(path)
    inquiry.scripts += [text] if shell else []
    if shell and not shell.startswith("/"):
        inquiry.ask(GUESS, "program", shell)
    # The first line of somebody else's file may name any program.
    runner = account if account.split(":")[0] else str(os.stat(path).st_uid)
    if re.search(r"\b(ba|da)?sh$", shell):
        inquiry.ask(GUESS, "syntax", path, located(shell), runner)
    if re.search(r"\bpython3[\d.]*$", shell) or path.endswith(".py"):
        inquiry.ask(GUESS, "imports", path, located(shell if "python" in shell else "python3"), runner)
    # What a script tests for without giving up, it can do without.
    optional = " ".join(line for line in lines if re.search(r"(\[|test) +(! +)?-[a-z] |command -v|which |have_binary|"
                        r"exists\(|^for ", line) and not re.search(r"\b(exit|return|die)\b", line))
    for each in sorted(set(ANY_PATH.findall("\n".join(lines))))[:MOST_MENTIONS]:
        need_mentioned(inquiry, each, account, HINT if each in optional else GUESS, depth)
    commands = COMMAND.findall("\n".join(lines)) if shell.endswith("sh") and inquiry.is_proof else []
    for name in sorted(name for name in set(commands) if "/" in located(name))[:MOST_MENTIONS]:
        inquiry.ask(HINT if name in optional else GUESS, "program", name, share=True)


@question("syntax")
def ask_syntax(cib: Cib, path: str, shell: str, account: str) -> Answer:
    if is_pending(cib, path):
        return Answer(OK)
    # The later lines quote the script.
    said = complaint(run([shell, "-n", path], user=account), "(?i)syntax error|unexpected")
    return Answer(BAD if said else OK, said)


@question("imports")
def ask_imports(cib: Cib, path: str, python: str, account: str) -> Answer:
    """It finds the modules that a script imports first, and runs neither."""
    finder = """
import ast, importlib.util, os, sys
sys.path[0] = os.path.dirname(os.path.realpath(sys.argv[1]))
for part in ast.parse(open(sys.argv[1], "rb").read()).body:
    names = [each.name for each in part.names] if isinstance(part, ast.Import) else [getattr(part, "module", None)]
    for name in filter(None, names):
        if not importlib.util.find_spec(name.split(".")[0]):
            sys.exit("No module named " + name)
"""
    code, said = (0, "") if is_pending(cib, path) else run([python, "-c", finder, path], user=account)
    return Answer(BAD, path + ": " + said.splitlines()[-1]) if code else Answer(OK)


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

"""What a systemd unit needs, by what systemd has loaded."""
import glob
import os
import re
from typing import Dict, Iterable, List, Tuple
from ready_base import BAD, ELSEWHERE, OK, UNKNOWN, Answer, NotChecked, Unasked, ancestors, digest, once, read
from ready_cib import Cib, Resource, path_of_unit
from ready_files import located, need_account
from ready_inquiry import GUESS, HINT, LIKELY, NOTE, SURE, Inquiry, Item, is_pending, question, resolved, words_of
from ready_run import approved, query, run
from ready_secrets import learn_secrets
from ready_servers import ANY_PATH, SERVERS, Launch, passwords_by_name, settings_digest
from ready_unknown import CREATES, need_as_running, need_contents, need_mentioned, need_own_folder

LIMITS = ("LimitNOFILESoft", "LimitNPROC", "LimitAS", "LimitFSIZE", "LimitMEMLOCK", "TasksMax", "MemoryMax",
          "MemoryHigh")
PROPERTIES = """Id LoadState LoadError ActiveState UnitFileState FragmentPath DropInPaths NeedDaemonReload Requires
Requisite BindsTo RefuseManualStart User Group SupplementaryGroups DynamicUser Environment EnvironmentFiles ExecStart
ExecStartPre ExecStartPost ExecCondition WorkingDirectory RootDirectory RootImage ReadWritePaths ReadOnlyPaths BindPaths
BindReadOnlyPaths RuntimeDirectory StateDirectory LogsDirectory CacheDirectory ProtectSystem Wants SubState
""" + " ".join(LIMITS)
OWN_DIRECTORIES = {"RuntimeDirectory": ("/run/", "/var/run/"), "StateDirectory": ("/var/lib/", "/var/lib/private/"),
                   "LogsDirectory": ("/var/log/", "/var/log/private/"), "CacheDirectory": ("/var/cache/",)}
# Those of a server that its agent starts without systemd, where the table of agents has none.
RIVAL_UNITS = {"apache": ["apache2", "httpd"], "nginx": ["nginx"], "nfsserver": ["nfs-server"], "drbd": ["drbd"]}
# These do not decide whether it starts. The environment and the limits are compared as they apply.
UNCOMPARED = re.compile(r"Description|Documentation|WantedBy|After|Before|Environment(File)?|Nice|OOMScoreAdjust|"
                        r"SyslogIdentifier|(CPU|IO)Weight|\w+Accounting|Limit(NOFILE|NPROC|CORE)|TasksMax|Memory\w+")

Unit = Dict[str, str]


def unit_name(name: str) -> str:
    return name if re.search(r"\.(service|socket|mount|timer|path|target|automount)$", name) else name + ".service"


def units_of(resource: Resource) -> List[str]:
    is_unit = resource.standard in ("systemd", "service", "lsb")
    return list(map(unit_name, [resource.type] if is_unit else RIVAL_UNITS.get(resource.type, resource.facts("unit"))))


@once
def asked_systemd(*names: str) -> Tuple[int, str]:
    return query(["systemctl", "show", "--property", ",".join(PROPERTIES.split()), "--", *names])


@once
def shown_units(*names: str) -> Dict[str, Unit]:
    code, said = asked_systemd(*names)
    blocks = said.strip().split("\n\n")
    if code or len(blocks) != len(names) or "LoadState=" not in said:
        raise NotChecked("systemctl: " + "".join(line for line in said.splitlines() if "=" not in line))
    units = {name: dict.fromkeys(PROPERTIES.split(), "") for name in names}
    for name, block in zip(names, blocks):
        for key, value in re.findall(r"(?m)^(\w+)=(.*)", block):
            units[name][key] = (units[name].get(key, "") + "\n" + value).strip()
    return units


@once
def cluster_units(cib: Cib) -> Dict[str, Unit]:
    """One call for all is much faster. It fails if a single name is invalid."""
    names = ["corosync.service", "pacemaker.service"]
    names += sorted({name for each in cib.resources.values() for name in units_of(each)})
    # If systemd is silent, nobody waits for it a second time.
    asked_systemd(*names)
    try:
        return shown_units(*names)
    except NotChecked:
        return {}


def unit_of(cib: Cib, name: str) -> Unit:
    return cluster_units(cib).get(name) or shown_units(name)[name]


@question("unit")
def ask_unit(cib: Cib, name: str) -> Answer:
    unit = unit_of(cib, name)
    if unit["LoadState"] != "loaded":
        return Answer(BAD, "".join(re.findall('"(.+)"', unit["LoadError"])) or f"{name} is {unit['LoadState']}")
    # Pacemaker has systemd read its files again before each start.
    if unit["NeedDaemonReload"] == "yes" and unit["FragmentPath"] and not os.path.exists(unit["FragmentPath"]):
        return Answer(BAD, unit["FragmentPath"] + ": No such file or directory")
    return Answer(OK)


def need_unit(inquiry: Inquiry, name: str, depth: int = 0) -> None:
    if not inquiry.ask(SURE, "unit", name):
        return
    unit = unit_of(inquiry.cib, name)
    if not depth:
        note_death(inquiry, unit)
    if depth and unit["ActiveState"] == "active" and not inquiry.runs_here:
        return
    if unit["RefuseManualStart"] == "yes" and not depth:
        inquiry.note(SURE, "unit", "start", Answer(BAD, f"{name} has RefuseManualStart"))
    for other in (unit["Requires"] + " " + unit["BindsTo"] + " " + unit["Requisite"]).split():
        if other.endswith((".service", ".socket")) and not other.startswith(("systemd-", "dbus")) and depth < 2:
            need_unit(inquiry, other, depth + 1)
    for other in unit["Requisite"].split():
        if unit_of(inquiry.cib, other)["ActiveState"] != "active" and not comes_first(inquiry, other):
            inquiry.note(LIKELY, "unit", "active " + other, Answer(BAD, f"{name} needs {other} to be running"))
    if unit["RootDirectory"] or unit["RootImage"]:
        inquiry.note(SURE, "unit", "root", Answer(UNKNOWN, f"{name} has its own root directory"))
        return
    known = set(inquiry.items)
    need_service(inquiry, name, unit, depth)
    for key in set(inquiry.items) - known:
        inquiry.items[key] = as_started(inquiry.cib, unit, inquiry.items[key])


def note_death(inquiry: Inquiry, unit: Unit) -> None:
    """Pacemaker finds out only at its next monitor. Until then, this node shows nothing about what the unit needs."""
    is_dead = unit["ActiveState"] in ("inactive", "failed") or unit["SubState"] == "auto-restart"
    if is_dead and inquiry.is_proof and inquiry.cib.node not in inquiry.resource.changing:
        state = "about to be restarted" if unit["SubState"] == "auto-restart" else unit["ActiveState"]
        inquiry.death = f"{unit['Id']} is {state}"
        inquiry.is_proof = inquiry.runs_here = False


def comes_first(inquiry: Inquiry, name: str) -> bool:
    """Whether the cluster itself may bring up that unit before it starts this resource."""
    if name.endswith((".mount", ".automount")) and is_pending(inquiry.cib, path_of_unit(name)):
        return True
    if name.endswith(".device") and inquiry.may_appear("device", path_of_unit(name)):
        return True
    for each in inquiry.waiting:
        for unit in (unit_of(inquiry.cib, own) for own in units_of(each)):
            if name in " ".join(unit[key] for key in ("Id", "Requires", "Wants", "BindsTo")).split():
                return True
    return False


def as_started(cib: Cib, unit: Unit, item: Item) -> Item:
    """Allow for what systemd and the unit's own commands do before the server starts."""
    def is_below(paths: Iterable[str], folders: Iterable[str]) -> bool:
        return bool({each for path in paths for each in ancestors(resolved(path))} & set(map(resolved, folders)))

    own = {base + each for key, bases in OWN_DIRECTORIES.items() for base in bases for each in unit[key].split()}
    bound = re.findall(r"(\S+?):(/[^:\s]*)", unit["BindPaths"] + " " + unit["BindReadOnlyPaths"])
    own.update(inside for outside, inside in bound if inside != outside)
    own.update(ANY_PATH.findall(" ".join(filter(CREATES.search, unit["ExecStartPre"].splitlines()))))
    if item.kind in ("path", "output", "program") and is_below(item.subject[:1], own):
        return item._replace(is_shared=False, answer=Answer(OK))
    if is_outside_sandbox(unit, item):
        words = f"{unit['Id']} has ProtectSystem=strict, and {item.subject[0]} is not in its ReadWritePaths"
        return item._replace(answer=Answer(BAD, words))
    if item.answer.state != BAD or item.kind not in ("path", "output", "configuration"):
        return item
    named = ANY_PATH.findall(item.answer.words)
    if is_below(named, own) or set(map(resolved, named)) & set(map(resolved, prepared_paths(cib, unit))):
        return item._replace(weight=NOTE)
    return item


def prepared_paths(cib: Cib, unit: Unit) -> List[str]:
    """Those that a script or another unit may create first, as for a first certificate."""
    scripts = [read(path) for path in re.findall(r"path=(\S+)", unit["ExecStartPre"])]
    others = [unit_of(cib, name) for name in (unit["Wants"] + " " + unit["Requires"]).split() if ".service" in name]
    texts = [text for text in scripts if text.startswith("#!") and CREATES.search(text)]
    texts += [read(other["FragmentPath"]) for other in others if other["ActiveState"] == "inactive"]
    return ANY_PATH.findall("\n".join(texts))


def is_outside_sandbox(unit: Unit, item: Item) -> bool:
    is_written = item.kind == "path" and "w" in "".join(item.subject[2:])
    if unit["ProtectSystem"] != "strict" or not is_written or item.weight != LIKELY or item.answer.state != OK:
        return False
    allowed = {resolved(path.lstrip("-+")) for path in unit["ReadWritePaths"].split() + ["/tmp", "/var/tmp", "/dev"]}
    return not allowed & set(ancestors(resolved(item.subject[0])))


def need_service(inquiry: Inquiry, name: str, unit: Unit, depth: int) -> None:
    account = ":".join([unit["User"]] + (unit["Group"] + " " + unit["SupplementaryGroups"]).split())
    account = "" if unit["DynamicUser"] == "yes" else account
    need_account(inquiry, account, SURE)
    need_written_settings(inquiry, name, unit, depth)
    for path in [unit["WorkingDirectory"]] + (unit["ReadWritePaths"] + " " + unit["ReadOnlyPaths"]).split():
        if path.startswith("/"):
            inquiry.ask(LIKELY, "path", path, *((account, "x") if path == unit["WorkingDirectory"] else ()))
    need_own_folder(inquiry, unit["WorkingDirectory"], account)
    variables = unit_variables(inquiry, unit)
    for key in ("ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost"):
        for program, line, ignores in re.findall(r"path=(.*?) ; argv\[]=(.*?) ; ignore_errors=(\w+)", unit[key]):
            line = re.sub(r"\${(\w+)}|(?<= )\$(\w+)", lambda use: variables.get(use.group(1) or use.group(2), ""), line)
            learn_secrets(line.replace(" -", "\n-"))
            if key == "ExecStart" or ignores == "no":
                # A command beside the main one may have root's rights.
                launch = Launch(located(program), line.split()[1:], variables, account if key == "ExecStart" else "")
                is_there = inquiry.ask(HINT if depth else SURE if key == "ExecStart" and not unit["ExecStartPre"]
                                       else LIKELY, "program", program, launch.account)
                if is_there and not depth:
                    need_command(inquiry, launch, key == "ExecStart", account)
    if not inquiry.is_understood and not depth:
        for value in variables.values():
            if ANY_PATH.fullmatch(value):
                need_mentioned(inquiry, value, account)
        need_as_running(inquiry, unit["Id"], account)
    if not depth:
        inquiry.texts[" environment"] = "\n".join(f"{key}={value}" for key, value in variables.items())
        facts = {" " + key: settings_digest(inquiry.cib, value) for key, value in variables.items() if value}
        facts.update(passwords_by_name(inquiry.cib, {key: f"{key}={value}" for key, value in variables.items()}))
        ports = [key for key, value in variables.items() if value.rpartition(":")[2] in inquiry.offered_ports]
        inquiry.note(HINT, "contents", name + "'s environment", Answer(OK, "", {**facts, "ports": " ".join(ports)}))


def need_command(inquiry: Inquiry, launch: Launch, is_main: bool, account: str) -> None:
    name = os.path.basename(launch.program)
    if name == "false":
        inquiry.note(LIKELY, "unit", name, Answer(BAD, f"its unit runs {launch.program}"))
    elif name in ("sh", "bash") and is_main and "exec" in launch.arguments[:-1]:
        program, *rest = launch.arguments[launch.arguments.index("exec") + 1:]
        if ANY_PATH.fullmatch(program) and inquiry.ask(GUESS, "program", program, launch.account):
            need_command(inquiry, launch._replace(program=program, arguments=rest), is_main, account)
    elif name in SERVERS and is_main:
        SERVERS[name](inquiry, launch)
    if name in SERVERS or inquiry.is_understood:
        return
    inquiry.texts[" " + launch.program] = " ".join(launch.arguments)
    if is_main or not launch.program.startswith(("/usr/bin/", "/bin/")):
        need_contents(inquiry, launch.program, launch.account)
    for path in ANY_PATH.findall(" ".join(launch.arguments)):
        if is_main or name == "test":
            need_mentioned(inquiry, path, launch.account)
        elif name != "rm":
            need_mentioned(inquiry, path, account, HINT, depth=2)


def unit_variables(inquiry: Inquiry, unit: Unit) -> Dict[str, str]:
    pairs = words_of(unit["Environment"])
    for path, ignores in re.findall(r"(.+) \(ignore_errors=(\w+)\)", unit["EnvironmentFiles"]):
        if ignores == "no" and "*" not in path:
            inquiry.ask(LIKELY, "path", path)
        pairs += [" ".join(words_of(line)) for line in inquiry.lines(path)]
    learn_secrets("\n".join(pairs))
    return dict(pair.split("=", 1) for pair in pairs if re.match(r"\w+=", pair))


def need_written_settings(inquiry: Inquiry, name: str, unit: Unit, depth: int) -> None:
    """systemctl shows neither conditions nor the files for output."""
    settings: Dict[str, List[str]] = {}
    for path in [unit["FragmentPath"]] + unit["DropInPaths"].split():
        inquiry.patterns += [glob.escape(path)] if path else []
        # Pacemaker adds a file of its own while the unit runs.
        text = "" if path.endswith("-pacemaker.conf") else read(path).replace("\\\n", " ")
        for key, value in re.findall(r"(?m)^[ \t]*(\w+)[ \t]*=[ \t]*(.*?)[ \t\r]*$", text):
            settings[key] = settings.get(key, []) + [value] if value else []
    for key, values in settings.items() if not depth else ():
        for value in values if key.startswith(("Condition", "Assert", "LoadCredential")) else values[-1:]:
            path = value.split(":", 1)[-1]
            if "%" in value or value.startswith("|"):
                continue
            if key.startswith(("Condition", "Assert")):
                inquiry.ask(LIKELY, "condition", value.lstrip("!"), f"{key}={value}")
            elif key in ("StandardOutput", "StandardError", "LoadCredential") and path.startswith("/"):
                inquiry.ask(LIKELY, "path" if key == "LoadCredential" else "output", path)
    if not depth:
        inquiry.note(HINT, "contents", name, Answer(OK, "", {
            " " + key: digest(str(values)) for key, values in settings.items()
            if values and not UNCOMPARED.fullmatch(key)}))


@question("condition")
def ask_condition(cib: Cib, subject: str, line: str) -> Answer:
    if is_pending(cib, subject):
        return Answer(ELSEWHERE, subject)
    if "PathIsReadWrite=" in line or subject.startswith("/tmp/"):
        raise Unasked(f"its unit's {line} cannot be judged without a start")
    # That program needs a /tmp that it can write to.
    with_tmp = '"$0" -t tmpfs tmpfs /tmp && exec "$1" condition "$2"'
    code, said = run(["unshare", "--mount", approved("/bin/sh"), "-c", with_tmp, approved("mount"),
                      approved("systemd-analyze"), line])
    if code == 0:
        return Answer(OK)
    return Answer(BAD, f"its unit's {line} is not met") if " failed." in said else Answer(UNKNOWN, said)

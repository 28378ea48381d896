"""The one place that starts programs. It starts only those that root alone can change; see SECURITY.md."""
import os
import re
import signal
import subprocess
from typing import Callable, Dict, List, Optional, Sequence, Tuple
from ready_base import PROGRAM_SECONDS, SCRATCH, NotChecked, Session, Unasked, ids_of, limited, once, read
from ready_trust import Untrusted, is_root_only, real_root_path, require_libraries, require_root_only

# Where the programs that we start find theirs. Other accounts often have files in /usr/local.
SYSTEM_FOLDERS = ("/usr/sbin", "/usr/bin", "/sbin", "/bin")
# These make a program, or one of its libraries, load code or settings from elsewhere.
LOADING_VARIABLE = re.compile(r"(LD|GCONV|GLIBC|MALLOC|OPENSSL|GNUTLS|KRB5|GSS|SASL|LUA|BASH|LIBMYSQL)_|"
                              r"PERL|PYTHON|RUBY|((LOC|NLS|CLASS)?PATH|ENV|IFS|SHELLOPTS|(MYSQL|MARIADB)_HOME)$")
OCF_ROOT = os.environ.get("OCF_ROOT", "/usr/lib/ocf")
SOURCED = re.compile(r"(?m)(?:^|[;&|{]|\b(?:then|else|do))[ \t]*(?:\.|source)[ \t]+([\"']?[$/][^\s;&|]*)")
VARIABLE_USE = re.compile(r"\$(?:{(\w+)}|(\w+))")
PLAIN_ASSIGNMENT = re.compile(r"""\s*(?:export |: "?\${)?(\w+):?=["']?([\w./+@-]{1,300})["'}]*(?:;|$)""")


class Refused(Unasked):
    """A program was not started, because another account could choose what it does."""

    def __init__(self, program: str, cause: Untrusted) -> None:
        super().__init__(f"{os.path.basename(program)} was not run, because {cause}")
        self.cause = cause


def root_program(name: str, folders: Sequence[str]) -> str:
    """For a name without a slash, the first file in these directories that root alone can change."""
    if "/" in name:
        return os.path.join("/", name)
    found = list(filter(os.path.isfile, (folder + "/" + name for folder in folders if folder.startswith("/"))))
    if not found:
        raise Unasked(f"{name}: No such file or directory")
    return next(filter(is_root_only, found), found[0])


def expanded(line: str, values: Dict[str, str], unset: Optional[str] = None) -> str:
    """With values for $NAME and ${NAME}. A variable without one becomes unset, or else stays as it is."""
    return VARIABLE_USE.sub(lambda use: values.get(
        str(use[1] or use[2]), use[0] if unset is None else unset), line) if "$" in line else line


def script_lines(text: str) -> List[str]:
    """Those that may name a file, with their values in place of the variables that have plainly been set."""
    given = {"OCF_ROOT": OCF_ROOT, "OCF_FUNCTIONS_DIR": OCF_ROOT + "/lib/heartbeat"}
    values = dict(given)
    lines = []
    for line in text.splitlines():
        if ("$" in line or "/" in line or "=" in line) and not line.lstrip().startswith("#"):
            lines.append(expanded(line, values))
            plain = PLAIN_ASSIGNMENT.match(lines[-1]) if "=" in line else None
            if plain and plain[1] not in given:
                values[plain[1]] = plain[2]
    return lines


def sourced_files(line: str) -> List[str]:
    return [re.sub("[\"']", "", word) for word in SOURCED.findall(line)]


@once
def require_named(script: str) -> List[str]:
    """Each program or script that it names by its path. Return those that it sources."""
    libraries = []
    for line in script_lines(read(script)):
        for library in sourced_files(line) if "." in line or "source" in line else []:
            if not re.search("[$`]", library):
                libraries.append(real_root_path(library))
            # An indented line belongs to a function, such as that for a start.
            elif not line[0].isspace():
                raise Untrusted(script, "reads a script whose name it computes")
        for named in re.findall(r"(?<![\w/.$})*-])/[\w./+@-]+", line) if "/" in line else []:
            if os.path.isfile(named) and (os.access(named, os.X_OK) or named.endswith((".sh", ".py", ".pl"))):
                real_root_path(named)
    return libraries


def require_program(path: str, depth: int = 0) -> None:
    real = real_root_path(path)
    if not os.path.isfile(real):
        raise Unasked(f"{path}: No such file or directory")
    with open(real, "rb") as file:
        line = os.fsdecode(file.readline(256))
    if line.startswith("\x7fELF"):
        require_libraries(real)
        return
    words = line[2:].split() if line.startswith("#!") and depth < 4 else []
    is_env = words and os.path.basename(words[0]) == "env"
    if not words or is_env and (len(words) != 2 or not re.fullmatch(r"\w[\w.+-]*", words[1])):
        raise Untrusted(path, "does not plainly name its interpreter")
    require_program(os.path.join("/", words[0]), depth + 1)
    if is_env:
        # It takes the first that it finds.
        found = [folder + "/" + words[1] for folder in SYSTEM_FOLDERS if os.path.isfile(folder + "/" + words[1])]
        require_program((found or ["/usr/bin/" + words[1]])[0], depth + 1)
    scripts = [real]
    for script in scripts:
        scripts += [library for library in require_named(script) if library not in scripts]


def approved(name: str, loads: Sequence[str] = ()) -> str:
    """The path of a program that may be run. loads has the patterns of the files that decide what code it runs."""
    try:
        path = root_program(name, os.environ["PATH"].split(":"))
        require_program(path)
        for pattern in loads:
            require_root_only(os.path.join("/", pattern))
        return path
    except Untrusted as cause:
        raise Refused(name, cause)


def query(command: Sequence[str], variables: Optional[Dict[str, str]] = None, given: str = "", user: str = "",
          seconds: int = PROGRAM_SECONDS, loads: Sequence[str] = ()) -> Tuple[int, str]:
    """Run a program that only reads, without a shell. Return its exit code and all that it has printed."""
    started: List[int] = []

    def communicate() -> Tuple[int, str]:
        environment = {name: value for name, value in (variables or {}).items() if not LOADING_VARIABLE.match(name)}
        environment.update(PATH=":".join(filter(is_root_only, SYSTEM_FOLDERS)) or "/", LC_ALL="C", TMPDIR=SCRATCH,
                           PYTHONWARNINGS="ignore", PYTHONNOUSERSITE="1")
        process = subprocess.Popen([approved(command[0], loads), *command[1:]], stdin=subprocess.PIPE,
                                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT, cwd="/", env=environment,
                                   start_new_session=True, preexec_fn=becoming(user) if user else None)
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


def run(command: Sequence[str], variables: Optional[Dict[str, str]] = None, given: str = "", user: str = "",
        seconds: int = PROGRAM_SECONDS, loads: Sequence[str] = ()) -> Tuple[int, str]:
    """Like query, for a program that would write if it could."""
    if Session.unprotected:
        raise NotChecked("no agent or server was asked, because " + Session.unprotected)
    return query(command, variables, given, user, seconds, loads)


def becoming(account: str) -> Callable[[], None]:
    """A server's test gets no more rights than the server."""
    try:
        uid, groups = ids_of(account)
    except KeyError:
        raise Unasked(f"nothing can be run as {account}")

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

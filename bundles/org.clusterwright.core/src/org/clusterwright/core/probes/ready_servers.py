"""Has nginx, HAProxy and Samba test their own configuration, and asks for what those tests leave out."""
import contextlib
import os
import re
from typing import Callable, Dict, List, NamedTuple, Sequence, Set, Tuple
from ready_base import BAD, ELSEWHERE, OK, UNKNOWN, Answer, Session, Unasked, differs, digest, lacks, once, read
from ready_cib import Cib
from ready_files import is_binary, located, need_account
from ready_inquiry import GUESS, HINT, LIKELY, SURE, Inquiry, attempted, comparison, is_pending, on_path, option
from ready_inquiry import question, words_of
from ready_network import need_endpoint, need_port, own_addresses
from ready_run import LOADING_VARIABLE, Refused, run
from ready_secrets import passwords_in, shown

ANY_PATH = re.compile(r"(?<![\w/.$})*-])/[\w.+@-][\w./+@-]*")
SETTING = re.compile(r"^(?:export +)?\"?([A-Za-z_][\w.-]*)\"?(?:[\s=:]|$)")
# The conditions of Apache and nginx that ask for a file, each with its path.
FILE_TESTS = [re.compile(pattern.replace("PATH", r"""["']?!?([^\s)"'>]+)["']?"""), re.IGNORECASE) for pattern in (
    r"""^RewriteCond\s+PATH\s+"?!?-[dfsx]\b""", r"^<IfFile\s+PATH", r"^<(?:Else)?If\s.*?-[defs]\s+PATH",
    r"^[^#]*\bif\s*\(\s*!?-[defx]\s+PATH")]
DOCUMENT_ROOT = re.compile(r"%{DOCUMENT_ROOT}|\$document_root")
# Before a setting's name, for the fact that has only its passwords.
PASSWORD = "password "
# The fact that names the setting for which Redis, MariaDB or PostgreSQL takes no write.
READ_ONLY = "read-only"
READ_ONLY_SETTING = re.compile(r"(?im)^\s*(?:(replicaof|slaveof)\s+(?!no one)\S|"
                               r"((?:super_|default_transaction_)?read[_-]only)\s*(?:=\s*'?(?:1|on|true)\b|$))")
# The files of MariaDB also have the options of its clients.
CLIENT_GROUP = re.compile(r"\[(client(?!-server)|mysql(?!d\b|d_)|mariadb-[a-z]|\w+backup|\w+chk)")


class Launch(NamedTuple):
    """How an agent or unit starts a server."""
    program: str
    arguments: List[str]
    variables: Dict[str, str]
    account: str

    def only(self, *names: str) -> List[str]:
        """These options with their values. Any other could make the test do something else."""
        kept = []
        for word, following in zip(self.arguments, self.arguments[1:] + [""]):
            if word[:2] in names:
                kept += [word[:2], word[2:] or following]
        return kept

    def run(self, *command: str, given: str = "") -> Tuple[int, str]:
        """With the server's account. It gets no variables, since another account may have chosen them."""
        return run(command, given=given, user=self.account)

    def test(self, inquiry: Inquiry, *command: str, loads: Sequence[str] = ()) -> Tuple[int, str]:
        """For a server whose configuration can make it load code. Root alone must be able to change all of that."""
        for name in filter(LOADING_VARIABLE.match, self.variables):
            if name != "PATH":
                inquiry.unlike_start = f"its test was run without {name}"
        # MariaDB would read a file there.
        variables = {name: value for name, value in self.variables.items() if name != "HOME"}
        return run(command, variables, user=self.account, loads=[*inquiry.patterns, *loads])


Server = Callable[[Inquiry, Launch], None]
SERVERS: Dict[str, Server] = {}


def server(*programs: str) -> Callable[[Server], Server]:
    """Register what to ask when an agent or unit starts a program with one of these names."""
    def register(function: Server) -> Server:
        SERVERS.update({name: function for name in programs})
        return function
    return register


def test_configuration(inquiry: Inquiry, program: str, test: Callable[[], str]) -> None:
    """The test returns the server's complaint, or nothing. Read the server's files before this."""
    def judged() -> Answer:
        if not is_binary(program):
            raise Unasked(f"{program} is a script, which could start the server")
        try:
            said = test()
        except Refused as refusal:
            if is_pending(inquiry.cib, refusal.cause.path):
                return Answer(ELSEWHERE, refusal.cause.path)
            raise
        hidden = [path for path in ANY_PATH.findall(said) if is_pending(inquiry.cib, path.rstrip("."))]
        if hidden or said and inquiry.lacks_files:
            return Answer(ELSEWHERE, hidden[0] if hidden else "a part of its configuration")
        if said and inquiry.unlike_start:
            return Answer(UNKNOWN, f"{said}; but {inquiry.unlike_start}")
        return Answer(OK if not said else UNKNOWN if "Read-only file system" in said else BAD, said)

    inquiry.is_understood = True
    if not inquiry.ask(LIKELY, "program", program):
        return
    answer = attempted(judged)
    own_files = sorted(path for path, text in inquiry.texts.items() if text and not inquiry.is_on_storage(path))
    facts = {path: settings_digest(inquiry.cib, inquiry.texts[path]) for path in own_files}
    lines = [line.strip() for path in own_files for line in inquiry.texts[path].splitlines()]
    tested = note_tested_files(inquiry, lines)
    for line in filter(SETTING.match, lines) if inquiry.is_proof else ():
        # A test does not open every file that a start does.
        for path in filter(is_plain_path, sorted(set(ANY_PATH.findall(line)) - tested)):
            if path.startswith(("/etc/", "/usr/", "/opt/")) and path not in inquiry.texts and os.path.isfile(path):
                inquiry.ask(HINT, "path", path, share=True)
                if not re.match("/usr/(?!local)", path) and not inquiry.is_on_storage(path):
                    inquiry.ask(HINT, "copy", path, share=True)
    facts.update(settings_by_name(inquiry.cib, lines))
    facts.update({} if inquiry.lacks_files else {"ports": " ".join(sorted(inquiry.offered_ports))})
    # Otherwise a server that runs in spite of the complaint shows that the test is not like its start.
    is_news = answer.state == BAD and (any(map(inquiry.has_changed, inquiry.texts)) or bool(
        re.search("No such file|does not exist|annot open|nable to stat", answer.words)))
    inquiry.note(SURE if is_news else LIKELY, "configuration", "its configuration", answer._replace(facts=facts))


def note_tested_files(inquiry: Inquiry, lines: List[str]) -> Set[str]:
    """A server acts on whether these exist, as on a flag for maintenance. So one too many is a fault as well."""
    roots = [folder.rstrip("/") for folder, _ in inquiry.served_folders] or ["$"]
    written = [path for line in lines if line[:1] != "#" for test in FILE_TESTS for path in test.findall(line)]
    paths = (root.join(DOCUMENT_ROOT.split(path)) for path in written for root in roots)
    found = {path for path in paths if re.fullmatch("/[^$%*?]+", path)}
    for path in sorted(found):
        if not is_pending(inquiry.cib, path) and not inquiry.is_on_storage(path):
            exists = on_path(path, lambda: os.path.exists(path))
            inquiry.note(HINT, "tested-file", path, Answer(OK, "", {"exists": "yes" * exists}))
    return found


@comparison("tested-file")
def compare_tested_files(subject: List[str], own: Dict[str, str], other: Dict[str, str], node: str) -> Answer:
    state = "exists" if own["exists"] else "does not exist"
    return lacks(f"its configuration tests for {subject[0]}, which {state}, unlike on {node}")


@once
def node_pattern(cib: Cib) -> str:
    names = {node.split(".")[0] for node in cib.online + [cib.node]}
    return r"\b(" + "|".join(map(re.escape, sorted(own_addresses(cib) | names))) + r")\b"


def settings_digest(cib: Cib, text: str) -> str:
    """Two digests: one without comments and the lines that name a node, and one of all. Either may show a match."""
    is_local = re.compile(node_pattern(cib)).search
    lines = ["".join(line.split(" #")[0].split()) for line in map(str.strip, text.splitlines())
             if line[:1] not in "#;" and not is_local(line)]
    return digest("".join(lines)) + " " + digest("".join(text.split())) if lines else ""


@question("copy")
def ask_copy(cib: Cib, path: str) -> Answer:
    """For a file that a server's settings name, such as a map or a list of users. A key is each node's own."""
    text = on_path(path, lambda: read(path))
    is_compared = os.path.isfile(path) and "-----BEGIN " not in text
    return Answer(OK, "", {"digests": settings_digest(cib, text)} if is_compared else {})


@comparison("copy")
def compare_copies(subject: List[str], own: Dict[str, str], other: Dict[str, str], node: str) -> Answer:
    if not own or not other or set(own["digests"].split(" ")) & set(other["digests"].split(" ")):
        return Answer(OK)
    if not own["digests"]:
        return lacks(f"{subject[0]} is empty, unlike on {node}")
    if re.search("passw|htdigest", os.path.basename(subject[0])):
        return lacks(f"{subject[0]} has another password than on {node}")
    return differs(f"{subject[0]} is not as on {node}")


def settings_by_name(cib: Cib, lines: List[str]) -> Dict[str, str]:
    """The digests of each setting's lines. Its name follows a space."""
    settings: Dict[str, str] = {}
    is_for_clients = False
    for line in lines:
        if line.startswith("["):
            is_for_clients = bool(CLIENT_GROUP.match(line))
        for name in [] if is_for_clients else SETTING.findall(line):
            settings[name] = settings.get(name, "") + line + "\n"
    facts = {" " + shown(name): settings_digest(cib, text) for name, text in settings.items()}
    read_only = READ_ONLY_SETTING.search("".join(settings.values()))
    if read_only:
        facts[READ_ONLY] = read_only[1] or read_only[2]
    return {**facts, **passwords_by_name(cib, settings)}


def passwords_by_name(cib: Cib, settings: Dict[str, str]) -> Dict[str, str]:
    """The digest of the passwords in each setting's lines. A line that names a node may have that node's own."""
    facts = {}
    secrets = Session.secrets.copy()
    for name, text in settings.items():
        # The search takes long, and few settings have anything that was learned as a secret.
        lines = [line for line in text.splitlines() if any(secret in line for secret in secrets)]
        found = [each for line in lines if not re.search(node_pattern(cib), line) for each in passwords_in(line)]
        if found:
            facts[PASSWORD + shown(name)] = digest(" ".join(sorted(found)))
    return facts


def complaint(result: Tuple[int, str], wanted: str = ".", unwanted: str = "^$") -> str:
    code, said = result
    if code == 0:
        return ""
    lines = [line for line in said.splitlines() if re.search(wanted, line) and not re.search(unwanted, line)]
    return " ".join(lines[:3] or said.splitlines()[-2:]) or f"its test ends with the code {code}"


def is_plain_path(word: str) -> bool:
    return word.startswith("/") and not re.search(r"[$%*?]|^/(dev|proc|run|var/run)/", word)


def need_runtime_file(inquiry: Inquiry, path: str, account: str) -> None:
    """A socket or PID file. Agents create their directories in /run, and a unit says if it does."""
    if is_plain_path(path) or path.startswith(("/run/", "/var/run/")) and inquiry.resource.standard != "ocf":
        inquiry.ask(LIKELY, "path", os.path.dirname(path), account, "wx")
        inquiry.ask(GUESS, "leftover", path, account, "")


def refuse_interpreted(name: str, statements: List[List[str]], keywords: str) -> None:
    """These load scripts or engines, and nobody can tell what those load in turn."""
    for words in statements:
        if words and re.fullmatch(keywords, words[0]):
            raise Unasked(f"{name}'s test was not run, because it would run the code of {words[0]}")


@server("nginx", "openresty")
def nginx(inquiry: Inquiry, launch: Launch) -> None:
    def test() -> str:
        statements = [words_of(line) for text in inquiry.texts.values() for line in nginx_statements(text)]
        refuse_interpreted("nginx", statements, r"perl\w*|init_by_lua\w*|js_(import|include)|ssl_engine")
        modules = [os.path.join(prefix, words[1]) for words in statements if words[:1] == ["load_module"] and words[1:]]
        result = launch.test(inquiry, launch.program, "-t", *launch.only("-p"), "-c", main, loads=modules)
        # After those words it creates its files, which it cannot do here.
        if "syntax is ok" in result[1] and re.search(r"\[emerg].*\(30: ", result[1]):
            return ""
        return re.sub(r"[\d/]+ [\d:]+ (\[emerg]) \d+#\d+:", r"nginx: \1", complaint(result, r"\[emerg]"))

    inquiry.tests_keys = True
    is_there = inquiry.ask(LIKELY, "program", launch.program) and is_binary(launch.program)
    built: List[str] = []
    # The test tells of a refusal.
    with contextlib.suppress(Refused):
        built = launch.run(launch.program, "-V")[1].split() if is_there else []
    prefix = option(launch.arguments, "-p", option(built, "--prefix", "/usr/local/nginx"))
    main = os.path.join("/", prefix, option(launch.arguments, "-c", option(built, "--conf-path", "conf/nginx.conf")))
    read_nginx(inquiry, main, os.path.dirname(main), [launch.account] * 2)
    inquiry.ask(GUESS, "output", option(built, "--http-client-body-temp-path", "/tmp"), launch.account)
    test_configuration(inquiry, launch.program, test)


def nginx_statements(text: str) -> List[str]:
    text = re.sub(r"""("[^"]*"|'[^']*')|(?<![^\s;{}])#.*""",
                  lambda part: re.sub("[;{}]", "$", part.group(1) or ""), text)
    return re.split("[;{}]", text)


def read_nginx(inquiry: Inquiry, pattern: str, folder: str, accounts: List[str]) -> None:
    """accounts has that of the master, and that of the workers."""
    for words in map(words_of, nginx_statements("\n".join(inquiry.lines(pattern)))):
        key, value = (words + ["", ""])[:2]
        if key == "include":
            read_nginx(inquiry, os.path.join(folder, value), folder, accounts)
        elif key == "listen" and not {"udp", "quic"} & set(words):
            need_endpoint(inquiry, value if re.search(r"(^|:)\d+$", value) else value + ":80", "0.0.0.0")
        elif key == "user" and not accounts[0]:
            accounts[1] = ":".join(words[1:3])
            need_account(inquiry, accounts[1], GUESS)
        elif key == "pid":
            need_runtime_file(inquiry, value, accounts[0])
        elif not is_plain_path(value):
            continue
        elif key in ("access_log", "error_log"):
            inquiry.ask(LIKELY, "output", value, accounts[0])
        elif key.endswith(("_temp_path", "_cache_path")):
            inquiry.ask(LIKELY, "output", value.rstrip("/"), accounts[0])
        elif key in ("root", "alias", "auth_basic_user_file"):
            inquiry.ask(GUESS, "path", value, accounts[1], "x" if key == "root" else "")
            inquiry.served_folders += [(value, accounts[1])] if key != "auth_basic_user_file" else []
        elif key.startswith("ssl_") and inquiry.shares:
            inquiry.ask(LIKELY, "path", value, accounts[0], "r")


@server("haproxy")
def haproxy(inquiry: Inquiry, launch: Launch) -> None:
    def test() -> str:
        refuse_interpreted("HAProxy", statements, r"lua-load.*|module-load|ssl-engine|ssl-provider-path")
        said = complaint(launch.test(inquiry, launch.program, "-c", *launch.only("-f", "-L", "-C")),
                         "ALERT", "rror.*found in")
        return re.sub(r"\[ALERT] +[\d/ ]*\(\d+\) :", "haproxy:", said)

    inquiry.tests_keys = True
    section = ""
    statements: List[List[str]] = []
    for path in (os.path.join("/", option(launch.arguments, "-C"), each) for each in launch.only("-f")[1::2]):
        is_folder = on_path(path, lambda: os.path.isdir(path))
        for words in map(words_of, inquiry.lines(path + "/*.cfg" if is_folder else path)):
            statements.append(words)
            key, value = (words + ["", ""])[:2]
            if key in ("global", "frontend", "listen", "peers", "userlist", ".if"):
                section = key
            elif key == "bind" and section in ("frontend", "listen") and not {"transparent", "namespace"} & set(words):
                for endpoint in value.split(","):
                    need_endpoint(inquiry, endpoint, "0.0.0.0")
            elif key == "chroot" and is_plain_path(value):
                inquiry.ask(LIKELY, "path", value)
            elif words[:2] == ["stats", "socket"] and "".join(words[2:3]).startswith("/"):
                need_runtime_file(inquiry, words[2], launch.account)
            for name, file in zip(words, words[1:]):
                if name in ("crt", "ca-file") and inquiry.shares and is_plain_path(file):
                    inquiry.ask(GUESS, "path", file)
    test_configuration(inquiry, launch.program, test)


@server("smbd")
def samba(inquiry: Inquiry, launch: Launch) -> None:
    def test() -> str:
        result = launch.run(program, "-s", main)
        settings = re.findall(r"(?m)^\s+([^=\n]+) = (.*)", result[1])
        for key, value in settings:
            if key == "include" and is_plain_path(value):
                inquiry.lines(value)
            if key in ("path", "private dir", "include") and is_plain_path(value):
                inquiry.ask(GUESS, "path", value)
            elif key in ("force user", "guest account", "valid users"):
                for name in re.findall(r"(?<![^ ,])[@+]?[a-z_][\w.-]*(?![^ ,])", value):
                    need_account(inquiry, re.sub("^[@+]", ":", name), HINT if key == "valid users" else GUESS)
        for port in dict(settings).get("smb ports", "445").replace(",", " ").split():
            need_port(inquiry, port, "some" if dict(settings).get("bind interfaces only") == "Yes" else "*")
        # smbd creates its directories in /run.
        errors = [line for line in result[1].splitlines() if re.search("(?i)^error|invalid", line)]
        left = [line for line in errors if not re.search("directory /(var/)?run/.* does not exist", line)]
        return "" if errors and not left else complaint((result[0], "\n".join(left) or result[1]))

    program = located("testparm")
    main = option(launch.arguments, "--configfile", option(launch.arguments, "-s", "/etc/samba/smb.conf"))
    inquiry.lines(main)
    test_configuration(inquiry, program, test)

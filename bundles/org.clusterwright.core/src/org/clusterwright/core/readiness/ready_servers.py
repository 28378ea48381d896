"""Has web and file servers test their own configuration, and asks for what those tests leave out."""
import os
import re
from typing import Callable, Dict, List, NamedTuple, Tuple
from ready_base import BAD, ELSEWHERE, OK, SCRATCH, UNKNOWN, Answer, NotChecked, digest, once, run, shown
from ready_cib import Cib
from ready_files import is_binary, located, need_account
from ready_inquiry import GUESS, HINT, LIKELY, SURE, Inquiry, attempted, is_pending, option, words_of
from ready_network import need_endpoint, need_port, own_addresses

ANY_PATH = re.compile(r"(?<![\w/.$})*-])/[\w.+@-][\w./+@-]*")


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
        """With the server's account and variables."""
        return run(command, self.variables, given, self.account)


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
            raise NotChecked(f"{program} is a script, which could start the server")
        said = test()
        hidden = [path for path in ANY_PATH.findall(said) if is_pending(inquiry.cib, path.rstrip("."))]
        if hidden or said and inquiry.lacks_files:
            return Answer(ELSEWHERE, hidden[0] if hidden else "a part of its configuration")
        return Answer(OK if not said else UNKNOWN if "Read-only file system" in said else BAD, said)

    inquiry.is_understood = True
    if not inquiry.ask(LIKELY, "program", program):
        return
    answer = attempted(judged)
    own_files = sorted(path for path, text in inquiry.texts.items() if text and not inquiry.is_on_storage(path))
    facts = {path: settings_digest(inquiry.cib, inquiry.texts[path]) for path in own_files}
    settings: Dict[str, str] = {}
    for line in (line.strip() for path in own_files for line in inquiry.texts[path].splitlines()):
        for name in re.findall(r"^([A-Za-z_-]+)[\s=]", line):
            settings[name] = settings.get(name, "") + line + "\n"
            # A test does not open every file that a start does.
            for path in filter(is_plain_path, ANY_PATH.findall(line) if inquiry.is_proof else []):
                if path.startswith(("/etc/", "/usr/", "/opt/")) and path not in inquiry.texts and os.path.isfile(path):
                    inquiry.ask(HINT, "path", path, share=True)
    facts.update({" " + shown(name): settings_digest(inquiry.cib, lines) for name, lines in settings.items()})
    facts.update({} if inquiry.lacks_files else {"ports": " ".join(sorted(inquiry.offered_ports))})
    # Otherwise a server that runs in spite of the complaint shows that the test is not like its start.
    is_news = answer.state == BAD and (any(map(inquiry.has_changed, inquiry.texts)) or bool(
        re.search("No such file|does not exist|annot open|nable to stat", answer.words)))
    inquiry.note(SURE if is_news else LIKELY, "configuration", "its configuration", answer._replace(facts=facts))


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


def sourced(inquiry: Inquiry, files: List[str], launch: Launch) -> Dict[str, str]:
    """The variables after a shell has read these files."""
    there = [path for path in files if inquiry.lines(path)]
    script = 'for file; do . "$file" > /dev/null 2>&1; done; exec env -0'
    said = launch.run("sh", "-c", script, "sh", *there)[1] if there else ""
    return {**launch.variables, **dict(pair.split("=", 1) for pair in said.split("\0") if "=" in pair)}


@server("apache2", "httpd", "httpd2", "apachectl", "apache2ctl")
def apache(inquiry: Inquiry, launch: Launch) -> None:
    program, variables, options = launch.program, dict(launch.variables), launch.only("-f", "-d", "-D", "-C", "-c")
    if program.endswith("ctl"):
        program = located(*(os.path.join(os.path.dirname(program), name) for name in ("apache2", "httpd")))
        if program.endswith("apache2"):
            folder = variables.get("APACHE_CONFDIR", "/etc/apache2")
            variables = sourced(inquiry, [folder + "/envvars"], launch)
            options += ["-d", folder] + launch._replace(
                arguments=words_of(variables.get("APACHE_ARGUMENTS", ""))).only("-f", "-D")
    # Debian creates these at each start.
    variables.update(APACHE_RUN_DIR=SCRATCH, APACHE_LOCK_DIR=SCRATCH)
    is_debian = program.endswith("apache2")
    root = option(options, "-d", "/etc/apache2" if is_debian else "/etc/httpd")
    main = option(options, "-f", "apache2.conf" if is_debian else "conf/httpd.conf")
    read_apache(inquiry, os.path.join(root, main), {**variables, " root": root}, [])
    test_configuration(inquiry, program, lambda: complaint(
        run([program, "-t"] + (["-T"] if inquiry.waiting else []) + options, variables, user=launch.account),
        unwanted="AH0055[78]|AH00112|:warn]"))


def read_apache(inquiry: Inquiry, pattern: str, names: Dict[str, str], sections: List[bool]) -> None:
    """sections tells for each open <If...> whether it is known to apply."""
    for line in inquiry.lines(pattern + "*" if pattern.endswith("/") else pattern):
        line = re.sub(r"\${(\w+)}", lambda name: names.get(name.group(1), "$"), line)
        key, value, more = (words_of(line) + ["", ""])[:3]
        key, path = key.lower(), os.path.join(names[" root"], value)
        if key.startswith(("<if", "<macro")):
            sections.append(key == "<ifmodule" and re.sub(r"mod_(\w+)\.c", r"\1_module", value[:-1]) in names)
        elif key.startswith(("</if", "</macro")):
            del sections[-1:]
        elif not all(sections):
            continue
        elif key in ("define", "loadmodule"):
            names[value] = more
        elif key == "serverroot":
            names[" root"] = value
        elif key in ("include", "includeoptional"):
            read_apache(inquiry, path, names, sections)
        elif key == "listen":
            need_endpoint(inquiry, value, "*")
        elif key == "user" and value[:1].isalpha():
            names[" user"] = value
            need_account(inquiry, value)
        elif key in ("errorlog", "customlog") and is_plain_path(path) and not re.match(r"\||syslog|journald", value):
            inquiry.ask(LIKELY, "output", path)
        elif key == "documentroot" and is_plain_path(path):
            inquiry.ask(GUESS, "path", path, names.get(" user", ""), "x")
        elif re.fullmatch("sslcertificate.*file|auth.*file|typesconfig|mimemagicfile", key) and is_plain_path(value):
            inquiry.ask(GUESS, "path", path)
            names[key] = path
        elif key == "</virtualhost>" and "sslcertificatefile" in names:
            certificate = names.pop("sslcertificatefile")
            inquiry.ask(GUESS, "certificate", certificate, names.pop("sslcertificatekeyfile", certificate))
        elif key == "pidfile" and is_plain_path(value) and not value.startswith(SCRATCH):
            inquiry.ask(GUESS, "output", value)
        if key == "loadmodule" and inquiry.shares and is_plain_path(more):
            inquiry.ask(GUESS, "path", more)


@server("nginx", "openresty")
def nginx(inquiry: Inquiry, launch: Launch) -> None:
    def test() -> str:
        result = launch.run(launch.program, "-t", *launch.only("-c", "-p"))
        # After those words it creates its files, which it cannot do here.
        if "syntax is ok" in result[1] and re.search(r"\[emerg].*\(30: ", result[1]):
            return ""
        return re.sub(r"[\d/]+ [\d:]+ (\[emerg]) \d+#\d+:", r"nginx: \1", complaint(result, r"\[emerg]"))

    is_there = inquiry.ask(LIKELY, "program", launch.program) and is_binary(launch.program)
    built = launch.run(launch.program, "-V")[1].split() if is_there else []
    main = os.path.join(option(launch.arguments, "-p", option(built, "--prefix", "/usr/local/nginx")),
                        option(launch.arguments, "-c", option(built, "--conf-path", "conf/nginx.conf")))
    read_nginx(inquiry, main, os.path.dirname(main), [launch.account] * 2)
    inquiry.ask(GUESS, "output", option(built, "--http-client-body-temp-path", "/tmp"), launch.account)
    test_configuration(inquiry, launch.program, test)


def read_nginx(inquiry: Inquiry, pattern: str, folder: str, accounts: List[str]) -> None:
    """accounts has that of the master, and that of the workers."""
    text = re.sub(r"""("[^"]*"|'[^']*')|(?<![^\s;{}])#.*""",
                  lambda part: re.sub("[;{}]", "$", part.group(1) or ""), "\n".join(inquiry.lines(pattern)))
    for words in map(words_of, re.split("[;{}]", text)):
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
        elif key.startswith("ssl_") and inquiry.shares:
            inquiry.ask(LIKELY, "path", value, accounts[0], "r")


@server("haproxy")
def haproxy(inquiry: Inquiry, launch: Launch) -> None:
    section = ""
    for path in launch.only("-f")[1::2]:
        for words in map(words_of, inquiry.lines(path) + inquiry.lines(path + "/*.cfg")):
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
    test_configuration(inquiry, launch.program, lambda: re.sub(r"\[ALERT] +[\d/ ]*\(\d+\) :", "haproxy:", complaint(
        launch.run(launch.program, "-c", *launch.only("-f", "-L", "-C")), "ALERT", "rror.*found in")))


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

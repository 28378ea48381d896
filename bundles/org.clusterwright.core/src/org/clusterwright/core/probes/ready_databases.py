"""Has database servers test their own configuration. None of the tests opens the cluster's data."""
import glob
import os
import re
from typing import Dict, List
from ready_base import BAD, ELSEWHERE, OK, SCRATCH, Answer, Unasked
from ready_cib import Cib
from ready_files import ask_leftover, is_binary, located, need_account
from ready_inquiry import GUESS, LIKELY, Inquiry, answer_to, is_pending, on_path, option, question, resolved, words_of
from ready_network import need_port
from ready_run import run
from ready_servers import Launch, complaint, is_plain_path, need_runtime_file, server, test_configuration

LARGEST_DUMP = 64 << 20


def note_data(inquiry: Inquiry, directory: str, format_setting: str = "") -> None:
    """A node that names a directory of its own would start on other data."""
    storage = "yes" if inquiry.is_on_storage(directory) else ""
    facts = {"directory": directory, "storage": storage, "format": format_setting}
    inquiry.note(GUESS, "data", "its data", Answer(OK, "", facts))


def read_postgres(inquiry: Inquiry, pattern: str, settings: Dict[str, str]) -> None:
    for line in inquiry.lines(pattern):
        for name, quoted, bare in re.findall(r"^([\w.]+)\s*=?\s*(?:'([^']*)'|([^\s#]+))", line):
            if name.startswith("include"):
                path = os.path.join(os.path.dirname(pattern), quoted or bare)
                read_postgres(inquiry, path + "/*.conf" if name == "include_dir" else path, settings)
            else:
                settings[name.lower()] = quoted or bare


def postgres_complaint(program: str, user: str, options: List[str]) -> str:
    """With -C it loads no library, so the files may be those of its own account."""
    said = complaint(run([program, "-C", "port"] + options, user=user), unwanted="skipping missing")
    return re.sub(r"\d{4}-\S+ \S+ \S+ \[\d+] ", "", said)


@question("settings")
def ask_postgres_settings(cib: Cib, program: str, user: str, version: str, *settings: str) -> Answer:
    """Whether this node's PostgreSQL suits the data, and has its locales and time zones."""
    if is_pending(cib, program) or not is_binary(program):
        return Answer(ELSEWHERE, program)
    own = "".join(re.findall(r"\) (\S+)", run([program, "--version"], user=user)[1])[:1])
    if own and version and not re.match(re.escape(version) + r"\D", own + "."):
        return Answer(BAD, f"{program} has version {own}, but the data is of version {version}")
    said = postgres_complaint(program, user, ["-D", "/", "--config_file=/dev/null"] + ["--" + one for one in settings])
    return Answer(BAD if said else OK, said)


@server("pg_ctlcluster")
def debian_postgres(inquiry: Inquiry, launch: Launch) -> None:
    version, name = re.split("[-/ ]", " ".join(word for word in launch.arguments[:-1] if word[0] != "-"), maxsplit=1)
    postgres(inquiry, Launch(f"/usr/lib/postgresql/{version}/bin/postgres",
                             ["-D", f"/etc/postgresql/{version}/{name}"], {}, "postgres"))


@server("postgres", "postmaster", "pg_ctl")
def postgres(inquiry: Inquiry, launch: Launch) -> None:
    def test() -> str:
        # The folder has to exist, even if only the file is read.
        start = os.path.dirname(main) if is_pending(inquiry.cib, folder) else folder
        return main if is_pending(inquiry.cib, main) else postgres_complaint(
            program, user, ["-D", start, "--config_file=" + main])

    program = os.path.join(os.path.dirname(resolved(launch.program)), "postgres")
    user = launch.account.split(":")[0] or "postgres"
    folder = option(launch.arguments, "-D", launch.variables.get("PGDATA", ""))
    given = {name.replace("-", "_"): value
             for name, value in re.findall(r"(?:-c ?|--)([\w-]+)=(\S+)", " ".join(launch.arguments))}
    main: str = given.get("config_file", folder + "/postgresql.conf")
    settings: Dict[str, str] = {}
    read_postgres(inquiry, main, settings)
    data = settings.get("data_directory", folder)
    if not need_account(inquiry, user):
        return
    inquiry.ask(LIKELY, "path", data, user, "rwx")
    if not inquiry.lacks_files:
        note_data(inquiry, data)
    # Each node answers for its own files, even though ALTER SYSTEM's file lies with the data.
    shares = inquiry.shares
    read_postgres(inquiry, data + "/postgresql.auto.conf", settings)
    version = (inquiry.text(data + "/PG_VERSION") or "").strip()
    inquiry.shares, inquiry.lacks_files = shares, is_pending(inquiry.cib, main)
    settings.update(given)
    settings["port"] = option(launch.arguments, "-p", settings.get("port", launch.variables.get("PGPORT", "5432")))
    if not inquiry.lacks_files:
        need_postgres_settings(inquiry, program, user, settings)
    if version and inquiry.is_on_storage(data):
        wanted = [f"{name}={value}" for name, value in settings.items() if re.match("lc_|(log_)?timezone$", name)]
        inquiry.ask(LIKELY, "settings", program, user, version, *wanted, share=True)
    test_configuration(inquiry, program, test)


def need_postgres_settings(inquiry: Inquiry, program: str, user: str, settings: Dict[str, str]) -> None:
    def listed(name: str, usual: str = "") -> List[str]:
        return re.findall(r'[^\s,"]+', settings.get(name, usual))

    hosts = listed("listen_addresses", "localhost")
    if hosts:
        # It starts if it can listen on one of them.
        need_port(inquiry, settings["port"], hosts[0] if len(hosts) == 1 else "some")
    has_ssl = settings.get("ssl") in ("on", "true")
    for name in ["hba_file"] + (["ssl_cert_file", "ssl_key_file", "ssl_ca_file"] if has_ssl else []):
        if is_plain_path(settings.get(name, "")):
            inquiry.ask(LIKELY, "path", settings[name], user, "r")
    inquiry.ask(GUESS, "path", SCRATCH, user, "wx")
    inquiry.ask(GUESS, "room", SCRATCH)
    if settings.get("logging_collector") in ("on", "true") and is_plain_path(settings.get("log_directory", "")):
        inquiry.ask(LIKELY, "output", settings["log_directory"].rstrip("/"), user)
    # The agent creates its socketdir, and Debian's wrapper the usual one.
    if "socketdir" not in inquiry.resource.parameters and not inquiry.resource.type.startswith("postgresql@"):
        for path in listed("unix_socket_directories", "/var/run/postgresql" if program.startswith("/usr/") else "/tmp"):
            inquiry.ask(GUESS, "path", path, user, "wx")
            inquiry.ask(GUESS, "leftover", f"{path}/.s.PGSQL.{settings['port']}.lock", user, "r")
    folder = "/usr/lib64/pgsql" if program == "/usr/bin/postgres" else os.path.normpath(program + "/../../lib")
    for name in listed("shared_preload_libraries"):
        weight = GUESS if "dynamic_library_path" in settings or not os.path.exists(folder + "/plpgsql.so") else LIKELY
        inquiry.ask(weight, "path", os.path.join(folder, re.sub(r"^\$libdir/|\.so$", "", name) + ".so"))


def read_mysql(inquiry: Inquiry, pattern: str) -> None:
    for words in map(str.split, inquiry.lines(pattern)):
        if words[0] in ("!include", "!includedir"):
            read_mysql(inquiry, words[-1] if words[0] == "!include" else os.path.join(words[-1], "*.cnf"))


@server("mariadbd", "mysqld", "mysqld_safe", "mariadbd-safe", "safe_mysqld")
def mariadb(inquiry: Inquiry, launch: Launch) -> None:
    def test() -> str:
        if is_pending(inquiry.cib, main):
            return main
        defaults = launch.run(program, *files, "--print-defaults")[1]
        words = defaults.split() + launch.arguments
        settings = {name.replace("_", "-"): value for name, _, value in (word.partition("=") for word in words)}
        need_mysql_settings(inquiry, launch.account or option(words, "--user"), settings)
        # Even this loads its plugins.
        result = launch.test(inquiry, program, *files, "--help", "--verbose", "--datadir=" + SCRATCH,
                             loads=mysql_code(program, settings))
        said = complaint(result, r"\[ERROR]|^error: |^Could not open req|^\S+: ", "Aborting|^Usage")
        # The server knows a plugin's variables only with the data, which lists its plugins.
        for folder in re.findall(r"(?m)^plugin-dir +(\S+)", result[1]):
            plugins = {re.sub(r"^ha_|\.so$", "", os.path.basename(path)) for path in glob.glob(folder + "/*.so")}
            for name in re.findall(r"unknown \w+ '-*([\w-]+)", said)[:1]:
                if name.replace("-", "_").startswith(tuple(plugins)):
                    raise Unasked(f"{name} belongs to a plugin, which only the running server loads")
        return re.sub(r"[\d-]+ +[\d:]+ \d+ \[ERROR] ", "", re.sub(r"(unknown variable '[^=']*)=\S*", r"\1'", said))

    program = launch.program
    if "safe" in os.path.basename(program):
        base = os.path.dirname(os.path.dirname(program))
        program = located(*(f"{base}/{folder}/{name}" for folder in ("sbin", "libexec", "bin")
                            for name in ("mariadbd", "mysqld")))
    files = [word for word in launch.arguments if word.startswith(("--defaults-", "--no-defaults"))]
    main = option(files, "--defaults-file")
    usual = ["/etc/my.cnf", "/etc/mysql/my.cnf", os.path.dirname(os.path.dirname(program)) + "/etc/my.cnf"]
    for path in filter(None, ([main] if main else usual) + [option(files, "--defaults-extra-file")]):
        read_mysql(inquiry, path)
    if need_account(inquiry, launch.account):
        test_configuration(inquiry, program, test)


def mysql_code(program: str, settings: Dict[str, str]) -> List[str]:
    """The directories and files that its plugins may come from."""
    def values(pattern: str) -> List[str]:
        return [value for name, value in settings.items() if re.fullmatch("--(loose-)?" + pattern, name)]

    bases = values("basedir") + [os.path.dirname(os.path.dirname(resolved(program)))]
    usual = [f"{glob.escape(base)}/{folder}/plugin" for base in bases
             for folder in ("lib", "lib64", "lib/mysql", "lib64/mysql", "lib/mariadb", "lib64/mariadb")]
    # The directory of PAM's helper belongs to the server's account, but has no plugin.
    folders = [os.path.join(bases[0], folder) for folder in values("plugin-dir")] or usual
    return [folder + "/*.so" for folder in folders] + list(filter(is_plain_path, values("wsrep-provider")))


def mysql_bytes(size: str) -> int:
    found = re.match(r"(\d+)([KMGT]?)", size.upper())
    return int(found[1]) << 10 * " KMGT".index(found[2] or " ") if found else 0


def need_mysql_settings(inquiry: Inquiry, account: str, settings: Dict[str, str]) -> None:
    need_account(inquiry, account)
    data = settings.get("--datadir", "/var/lib/mysql").rstrip("/")
    inquiry.ask(LIKELY, "path", data, account, "rwx")
    note_data(inquiry, data, f"innodb_page_size {mysql_bytes(settings.get('--innodb-page-size', '16k'))}")
    for path in settings.get("--tmpdir", "/tmp").split(":") + [settings.get("--secure-file-priv", "")]:
        if is_plain_path(path):
            inquiry.ask(LIKELY, "path", path, account, "" if path == settings.get("--secure-file-priv") else "wx")
    for name, path in settings.items():
        if name in ("--ssl-cert", "--ssl-key", "--ssl-ca", "--init-file", "--wsrep-provider") and is_plain_path(path):
            inquiry.ask(LIKELY, "path", path, account, "r")
        elif name in ("--socket", "--pid-file"):
            need_runtime_file(inquiry, path, account)
        elif name in ("--log-bin", "--innodb-log-group-home-dir") and is_plain_path(path):
            inquiry.ask(LIKELY, "output", path, account)
        elif name == "--log-error" and is_plain_path(path):
            inquiry.ask(GUESS, "output", path, account)
    inquiry.ask(LIKELY, "memory", str(mysql_bytes(settings.get("--innodb-buffer-pool-size", "0"))))
    if settings.get("--skip-networking", "0").lower() in ("0", "off", "false"):
        for host in settings.get("--bind-address", "*").split(","):
            need_port(inquiry, settings.get("--port", "3306"), host)


@question("dump")
def ask_redis_dump(cib: Cib, path: str, checker: str, account: str) -> Answer:
    """A standby with a directory of its own loads what it has left there."""
    readable = ask_leftover(cib, path, account, "r")
    if readable.state != OK or is_pending(cib, path) or not os.path.exists(path):
        return readable
    if os.path.getsize(path) > LARGEST_DUMP:
        raise Unasked(f"{path} is too large to be read for this check")
    result = run([checker, path], user=account)
    reason = result[1].partition("ERROR DETECTED ---")[2].strip().partition("\n")[0]
    return Answer(BAD, f"{path} is damaged: {reason}") if result[0] else Answer(OK)


def read_redis(inquiry: Inquiry, pattern: str, account: str) -> List[str]:
    if "*" not in pattern:
        inquiry.ask(LIKELY, "path", pattern, account, "r")
    # Its test runs with that account, and must not be handed what only root may read.
    if any(answer_to(inquiry.cib, "path", path, account, "r").state == BAD for path in on_path(
            pattern, lambda: glob.glob(pattern))):
        return []
    return [each for line in inquiry.lines(pattern) for each in (
        read_redis(inquiry, words_of(line)[-1], account) if line.startswith("include ") else [line])]


@server("redis-server", "valkey-server")
def redis(inquiry: Inquiry, launch: Launch) -> None:
    def test() -> str:
        # It has no test, but stops at the first bad line. It would open its log and directory while it reads.
        # It gets the lines as they were read, so no other account can slip in a module.
        given = [line for line in lines if not re.match(r"(?i)\W*(dir|logfile|loadmodule|include)\b(?!-)", line)]
        given.append("port end-of-test")
        result = launch.run(launch.program, "-", "--port", "end-of-test", given="\n".join(given) + "\n")
        said = complaint(result, unwanted="FATAL CONFIG|^Reading|config from stdin")
        return "" if "end-of-test" in result[1] else main + ": " + re.sub(r">>> '(\S+).*'", r"\1:", said)

    main = "".join(word for word in launch.arguments[:1] if word.startswith("/"))
    lines = read_redis(inquiry, main, launch.account) if main else []
    given = re.split("(?:^| )--", " ".join(launch.arguments))[1:]
    settings = {words[0].lower(): words[1:] for words in map(words_of, lines + given) if len(words) > 1}
    need_account(inquiry, launch.account)
    for name, values in settings.items():
        if name == "logfile" and is_plain_path(values[0]):
            inquiry.ask(LIKELY, "output", values[0], launch.account)
        elif name in ("dir", "aclfile", "loadmodule", "tls-cert-file", "tls-key-file") and is_plain_path(values[0]):
            inquiry.ask(LIKELY, "path", values[0], launch.account, "wx" if name == "dir" else "r")
    if "dir" in settings and not inquiry.lacks_files:
        note_data(inquiry, settings["dir"][0])
        dump = os.path.join(settings["dir"][0], settings.get("dbfilename", ["dump.rdb"])[0])
        if not inquiry.runs_here and settings.get("appendonly") != ["yes"] and dump.startswith("/"):
            inquiry.ask(LIKELY, "dump", dump, launch.program.replace("-server", "-check-rdb"), launch.account)
    need_runtime_file(inquiry, settings.get("unixsocket", [""])[0], launch.account)
    for host in [] if inquiry.lacks_files else settings.get("bind", ["*"]):
        if not host.startswith("-"):
            need_port(inquiry, settings.get("port", ["6379"])[0], host)
    test_configuration(inquiry, launch.program, test)

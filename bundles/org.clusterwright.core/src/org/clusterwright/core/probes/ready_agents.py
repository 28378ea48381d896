"""What an OCF agent needs, by its metadata, its source and the table of agents."""
import os
import re
from typing import Callable, Dict, List
from xml.etree import ElementTree
from ready_apache import apache, sourced
from ready_base import BAD, OK, STAYS, UNKNOWN, Answer, Unasked, Session, once, read
from ready_cib import Cib, is_on_for_agent
from ready_databases import mariadb, postgres, redis
from ready_files import located, need_account
from ready_guests import need_container, need_guest
from ready_inquiry import GUESS, HINT, LIKELY, NOTE, SURE, Inquiry, Item, answer_to, question, words_of
from ready_network import need_floating_address, need_port
from ready_run import OCF_ROOT, run
from ready_servers import ANY_PATH, SERVERS, Launch, complaint, nginx
from ready_storage import need_drbd, need_file_system, need_volume_group
from ready_units import unit_of
from ready_unknown import need_as_running, need_contents, need_mentioned

STAND_IN = "/etc/practice/stand-in.sh"
LINK_CHECK = "check_link_status"
DEFAULTS: Dict[str, Dict[str, str]] = {}
Values = Dict[str, str]


@question("agent")
def ask_agent(cib: Cib, path: str) -> Answer:
    """An agent that cannot describe itself has lost a library, or is broken."""
    result = run([path, "meta-data"], {"OCF_ROOT": OCF_ROOT, "OCF_RESOURCE_INSTANCE": "RESOURCE_ID"},
                 loads=[OCF_ROOT + "/lib/heartbeat"])
    found = re.search(r"(?s)<resource-agent.*</resource-agent>", result[1])
    if not found:
        return Answer(BAD, complaint(result) or f"{path} prints no metadata")
    DEFAULTS[path] = {each.get("name", ""): content.get("default", "") for each in ElementTree.fromstring(
        found.group()).iter("parameter") for content in each.iterfind("content") if content.get("default")}
    return Answer(OK)


@once
def agent_source(path: str) -> str:
    return read(path)


def written_defaults(path: str) -> Values:
    """Those that an agent's source spells out, also by way of a variable."""
    source = agent_source(path)
    variables = dict(re.findall(r"""(?m)^(\w+)=["']?([^\s"'$`]+)["']?$""", source))
    pairs = re.findall(r'(?s)<parameter name="(\w+)"(?:(?!</parameter>).)*?default="([^"]*)"', source)
    values = {name: variables.get(value.strip("${}"), value) if "$" in value else value for name, value in pairs}
    return {name: value for name, value in values.items() if value and not re.search("[$`]", value)}


@once
def agent_programs(path: str) -> List[str]:
    """Those that it passes to check_binary. A call that is indented further has conditions."""
    source = agent_source(path)
    names = dict(re.findall(r'(?m)^(?:: "?\${)?(\w+):?="?([\w/.-]+)"?}?"?$',
                            agent_source(OCF_ROOT + "/lib/heartbeat/ocf-binaries") + source))
    calls = re.findall(r'(?m)^(?:\t| {0,4})check_binary "?(\$?){?([\w/.-]+)}?"?$', source)
    return [names[word] if sign else word for sign, word in calls if not sign or word in names]


def need_agent(inquiry: Inquiry) -> None:
    resource = inquiry.resource
    path = f"{OCF_ROOT}/resource.d/{resource.provider}/{resource.type}"
    if not inquiry.ask(SURE, "program", path):
        return
    if agent_source(path) and agent_source(path) == agent_source(STAND_IN):
        # A practice node's stand-in needs nothing of what the real agent would.
        inquiry.is_understood = True
        return
    inquiry.scripts.append(agent_source(path))
    is_known = resource.provider in ("heartbeat", "pacemaker", "linbit") and bool(resource.facts("is"))
    # Nobody can tell whose programs a site's own agent calls, even for its metadata.
    if is_known and resource.type in AGENTS and inquiry.is_proof:
        # Its monitor has shown that the agent works here, and nobody needs its defaults.
        inquiry.note(GUESS, "agent", path, Answer(OK))
    elif is_known:
        inquiry.ask(GUESS, "agent", path)
    defaults = DEFAULTS.get(path, {}) if is_known else written_defaults(path)
    values = {name: value for name, value in {**defaults, **resource.parameters}.items() if value != "lrm://"}
    for name in agent_programs(path):
        inquiry.ask(GUESS, "program", name)
    if is_known and resource.type in AGENTS:
        inquiry.is_understood = resource.type not in ("podman", "docker")
        if LINK_CHECK in agent_source(path):
            need_return_with_link(inquiry, path)
        AGENTS[resource.type](inquiry)
    elif is_known and resource.type in SERVER_AGENTS:
        if answer_to(inquiry.cib, "agent", path).state == OK:
            SERVER_AGENTS[resource.type](inquiry, values)
    else:
        if is_known:
            inquiry.texts[path] = agent_source(path)
            inquiry.is_understood = "server" not in resource.facts("is") or resource.facts("clients") == ["none"]
            need_by_table(inquiry)
        else:
            need_contents(inquiry, path, "")
        need_by_parameters(inquiry, values)


def need_return_with_link(inquiry: Inquiry, path: str) -> None:
    """Whether this agent checks the link unasked depends on its version and on the system, so only it can tell."""
    cib, resource = inquiry.cib, inquiry.resource
    primitive = cib.by_id[resource.id]
    owners = [owner for owner in cib.by_id[resource.top].iter() if primitive in owner.iter()]
    metas = [pair for owner in owners + cib.configuration.findall("rsc_defaults")
             for pair in owner.iterfind("meta_attributes/nvpair")]
    if re.search("[1-9]", cib.pairs(metas[::-1]).get("failure-timeout", "")):
        return
    given = {**resource.parameters, **cib.pairs(
        primitive.findall("operations/op[@name='monitor']/instance_attributes/nvpair"))}
    if LINK_CHECK not in given:
        inquiry.keep(Item("agent", [LINK_CHECK], GUESS, False, answer_to(cib, "agent", path)))
    if is_on_for_agent(given.get(LINK_CHECK, DEFAULTS.get(path, {}).get(LINK_CHECK, ""))):
        inquiry.note(HINT, "nic", LINK_CHECK, Answer(UNKNOWN, f"its agent has {LINK_CHECK} on", gap=STAYS))


def need_by_table(inquiry: Inquiry) -> None:
    resource = inquiry.resource
    for name in filter(None, map(resource.value, resource.facts("program") + resource.facts("bring"))):
        inquiry.ask(GUESS, "program", name.split()[0])
    for fact in resource.facts("config") + resource.facts("reads"):
        for path in filter(ANY_PATH.fullmatch, [resource.parameters.get(fact.split(":")[0], "")]):
            inquiry.ask(LIKELY, "path", path)
    for device in re.findall(r"/[^\s,]+", " ".join(resource.parameters.get(key, "") for key in resource.facts("uses"))):
        inquiry.ask(LIKELY, "device", device)
    for protocol, _, port in (fact.partition("/") for fact in resource.facts("clients")):
        need_port(inquiry, resource.value(port), "some", protocol)


def need_by_parameters(inquiry: Inquiry, values: Values) -> None:
    given = inquiry.resource.parameters
    inquiry.texts[" parameters"] = " ".join(given.values())
    for name, value in values.items():
        if value in Session.secrets:
            continue
        if re.fullmatch(r"((run|os|service|daemon)_?(as_?)?)?user|owner|runas", name):
            need_account(inquiry, value, GUESS)
        elif re.fullmatch(r"(vlan_)?interface|nic|iface", name):
            inquiry.ask(NOTE if inquiry.runs_here else GUESS, "nic", value)
        elif re.fullmatch(r"/dev/\S+", value):
            if not inquiry.resource.facts("makes"):
                inquiry.ask(GUESS, "device", value)
        elif name not in ("link", "state", "outfile", "rpcpipefs_dir"):
            for path in ANY_PATH.findall(value):
                need_mentioned(inquiry, path, "", depth=int(bool(re.search("bin|cmd|command|exe|script", name))))
    program = given.get("binfile", "")
    if os.path.basename(program) in SERVERS:
        SERVERS[os.path.basename(program)](inquiry, Launch(
            located(program), words_of(given.get("cmdline_options", "")), {}, given.get("user", "")))
    elif not inquiry.is_understood:
        need_as_running(inquiry, inquiry.resource.id, "")


def apache_agent(inquiry: Inquiry, values: Values) -> None:
    given = inquiry.resource.parameters
    # The agent falls back on these, whatever its metadata says.
    program = located(*filter(None, [given.get("httpd"), "/usr/sbin/apache2", "/usr/sbin/httpd2", "/usr/sbin/httpd"]))
    usual = located("/etc/apache2/httpd.conf", "/etc/apache2/apache2.conf", "/etc/httpd/conf/httpd.conf")
    main = given.get("configfile", usual)
    if main == "/etc/apache2/httpd.conf":
        raise Unasked("on SUSE, the agent generates a part of Apache's configuration at the start")
    inquiry.ask(LIKELY, "program", "|".join(filter(None, [given.get("client"), "wget", "curl"])))
    arguments = ["-DSTATUS"] + words_of(given.get("options", "")) + ["-f", main]
    apache(inquiry, Launch(program, arguments, sourced(inquiry, values.get("envfiles", "").split(), {}), ""))


def nginx_agent(inquiry: Inquiry, values: Values) -> None:
    given = inquiry.resource.parameters
    program = located(*filter(None, [given.get("httpd"), "/usr/sbin/nginx", "/usr/local/sbin/nginx"]))
    main = ["-c", given["configfile"]] if "configfile" in given else []
    nginx(inquiry, Launch(program, words_of(given.get("options", "")) + main, {}, ""))


def postgres_agent(inquiry: Inquiry, values: Values) -> None:
    given = inquiry.resource.parameters
    user = values.get("pgdba", values.get("system_user", "postgres"))
    if inquiry.resource.type == "pgsqlms":
        programs = [values["bindir"] + "/" + name for name in ("pg_ctl", "psql", "pg_controldata", "pg_isready")]
        programs.append("{0}/pg_waldump|{0}/pg_xlogdump".format(values["bindir"]))
    else:
        programs = [values["pgctl"], values["psql"]]
        inquiry.ask(LIKELY, "output", values["logfile"], user if os.path.exists(values["logfile"]) else "")
    for program in programs:
        inquiry.ask(SURE, "program", program, user)
    arguments = ["-D", values["pgdata"]] + words_of(given.get("start_opt", given.get("start_opts", "")))
    arguments += ["--config_file=" + given["config"]] if "config" in given else []
    arguments += ["-p", given["pgport"]] if "pgport" in given else []
    if os.path.basename(programs[0]) == "pg_ctl":
        postgres(inquiry, Launch(located(programs[0]), arguments, {}, user))


def mysql_agent(inquiry: Inquiry, values: Values) -> None:
    inquiry.ask(LIKELY, "program", values["binary"])
    inquiry.ask(LIKELY, "program", values["client_binary"])
    inquiry.ask(GUESS, "output", values["log"])
    arguments = ["--defaults-file=" + values["config"], "--datadir=" + values["datadir"], "--socket=", "--pid-file="]
    mariadb(inquiry, Launch(located(values["binary"]), arguments + words_of(values.get("additional_parameters", "")),
                            {}, values["user"] + ":" + values["group"]))


def galera_agent(inquiry: Inquiry, values: Values) -> None:
    """Its metadata lacks the defaults that it shares with the agent mysql."""
    sibling = f"{OCF_ROOT}/resource.d/heartbeat/mysql"
    answer_to(inquiry.cib, "agent", sibling)
    mysql_agent(inquiry, {**DEFAULTS.get(sibling, {}), **values})


def redis_agent(inquiry: Inquiry, values: Values) -> None:
    inquiry.ask(LIKELY, "program", values["client_bin"])
    redis(inquiry, Launch(values["bin"], [values["config"]], {}, values["user"]))


def need_nfs_server(inquiry: Inquiry) -> None:
    inquiry.ask(LIKELY, "program", "exportfs")
    inquiry.ask(GUESS, "file-system", "nfsd")
    if inquiry.ask(GUESS, "unit", "nfs-server.service"):
        for other in unit_of(inquiry.cib, "nfs-server.service")["Requires"].split():
            inquiry.ask(GUESS, "unit", other)
    need_port(inquiry, "2049")


def need_export(inquiry: Inquiry) -> None:
    inquiry.ask(LIKELY, "program", "exportfs")
    for path in inquiry.resource.parameters.get("directory", "").split():
        inquiry.ask(GUESS, "path", path)


AGENTS: Dict[str, Callable[[Inquiry], None]] = {
    "IPaddr": need_floating_address, "IPaddr2": need_floating_address, "IPv6addr": need_floating_address,
    "Filesystem": need_file_system, "LVM": need_volume_group, "LVM-activate": need_volume_group, "drbd": need_drbd,
    "VirtualDomain": need_guest, "podman": need_container, "docker": need_container, "nfsserver": need_nfs_server,
    "exportfs": need_export}
SERVER_AGENTS: Dict[str, Callable[[Inquiry, Values], None]] = {
    "apache": apache_agent, "nginx": nginx_agent, "pgsql": postgres_agent, "pgsqlms": postgres_agent,
    "mysql": mysql_agent, "mariadb": mysql_agent, "galera": galera_agent, "redis": redis_agent}

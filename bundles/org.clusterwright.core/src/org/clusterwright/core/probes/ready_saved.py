"""Whether a reboot would bring back what runs now: the firewall, kernel settings, addresses, routes and mounts."""
import glob
import os
import re
from typing import Callable, Dict, List, Set, Tuple
from xml.etree import ElementTree
from ready_base import BAD, OK, Answer, Unasked, ancestors, mount_of, once, read, unescaped
from ready_boot import written_corosync
from ready_cib import Cib
from ready_firewall import Table, all_loopholes, firewall_tables, iptables_table, judge_port, nft_tables
from ready_inquiry import NOTE, Inquiry
from ready_kernel import running_setting, saved_settings
from ready_machine import enabled_units
from ready_network import output_of
from ready_routes import added_routes, set_routes
from ready_run import approved, run
from ready_trust import FOREIGN_FILE_SYSTEMS, require_root_only

NFT_FILES = ("/etc/nftables.conf", "/etc/sysconfig/nftables.conf")
IPTABLES_FILES = {"/etc/iptables/rules.v4": "netfilter-persistent.service",
                  "/etc/sysconfig/iptables": "iptables.service"}
NETWORK_FILES = ("/etc/network/interfaces", "/etc/network/interfaces.d/*", "/etc/netplan/*.yaml",
                 "/etc/NetworkManager/system-connections/*", "/etc/systemd/network/*.network",
                 "/etc/systemd/network/*.d/*", "/etc/sysconfig/network-scripts/*-*", "/etc/sysconfig/network/*")
BOOT_SCRIPTS = ("/etc/rc.local", "/etc/rc.d/rc.local", "/etc/network/if-up.d/*", "/etc/NetworkManager/dispatcher.d/*",
                "/etc/networkd-dispatcher/*/*", "/etc/systemd/system/*.service", "/etc/tuned/*/tuned.conf")
# These are off after a boot, and somebody turns them on because a service needs them.
SWITCHES = ("net.ipv4.ip_nonlocal_bind", "net.ipv6.ip_nonlocal_bind", "vm.overcommit_memory")
# The shell goes on only in another network namespace than that of the check, which is its first argument.
LOAD_APART = '[ -e "$1" ] && [ ! /proc/self/ns/net -ef "$1" ] && "$0" -f /dev/stdin && exec "$0" --json list ruleset'

Port = Tuple[str, str, str]


def needed_ports(inquiries: List[Inquiry]) -> Dict[Port, str]:
    """The number, protocol and address of each, with who needs it."""
    ports = [value for key, value in written_corosync().items() if key.endswith(".mcastport")]
    found = {(port, "udp", ""): "corosync" for port in ports or ["5405"]}
    for path in glob.glob("/etc/drbd.d/*.res"):
        found.update({(port, "tcp", ""): "DRBD" for port in re.findall(r"(?m)^[^#\n]*\baddress\b.*:(\d+)", read(path))})
    for each in inquiries:
        for port, protocol, address in (item.subject for item in each.items.values() if item.kind == "firewall"):
            found[port, protocol, address] = each.resource.id
    return found


def with_included(path: str, depth: int = 0) -> str:
    def included(line: str) -> str:
        pattern = os.path.join("/etc", line.split('"')[1])
        require_root_only(pattern)
        return "\n".join(with_included(each, depth + 1) for each in sorted(glob.glob(pattern)) if depth < 8)
    return "\n".join(included(line) if re.match(r'\s*include\s+".*"', line) else line
                     for line in read(path).splitlines() if not line.lstrip().startswith("#"))


def saved_nft_tables(path: str) -> List[Table]:
    """Only nft can read its language, so it loads the rules in an empty network namespace, and lists them there."""
    text = with_included(path)
    names = {f"{family or 'ip'} {name}" for family, name in re.findall(r"\btable +(?:(inet|ip6?) +)?([\w-]+)", text)}
    # Something else may load the file. But iptables has its own tables of these names.
    running = {table.name for table in firewall_tables()} - {"ip filter", "ip6 filter", "ip nat", "ip6 nat"}
    is_loaded = "nftables.service" in enabled_units() or names & running
    if not is_loaded or not re.search(r"\b(drop|reject)\b", text):
        return []
    require_root_only(path)
    # That namespace has no NICs, and only their names can be used without them.
    text = re.sub(r"\bflush +ruleset\b", "", text)
    text = re.sub(r"\bfib\b[^;\n]*|\b([io]if)\b", lambda word: word[0] + "name" * bool(word[1]), text)
    code, said = run(["unshare", "--net", approved("/bin/sh"), "-c", LOAD_APART, approved("nft"),
                      f"/proc/{os.getpid()}/ns/net"], given=text + "\n")
    if code:
        raise Unasked(f"{path} could not be tried: " + re.sub(r"^\S*stdin\S* ", "", said.split("\n")[0]))
    return nft_tables(said)


def saved_in_firewalld(port: str, protocol: str) -> bool:
    """By its files, because firewall-cmd takes longer than the whole check. Any zone that may open the port counts."""
    def opens(element: ElementTree.Element, depth: int) -> bool:
        for each in element.iter():
            ends = each.get("port", "").split("-")
            if each.tag == "port" and each.get("protocol") == protocol and ends[0].isdigit():
                if int(ends[0]) <= int(port) <= int(ends[-1]):
                    return True
            name = each.get("name" if each.tag == "service" else "service", "")
            if name and depth < 3 and opens(firewalld_file(f"services/{name}.xml"), depth + 1):
                return True
        return False

    usual = re.findall(r"(?m)^DefaultZone=(\S+)", read("/etc/firewalld/firewalld.conf")) or ["public"]
    names = [path[len("/etc/firewalld/"):] for path in glob.glob("/etc/firewalld/*/*.xml") if "/services/" not in path]
    zones = map(firewalld_file, names + [f"zones/{usual[-1]}.xml"])
    return any(zone.get("target") == "ACCEPT" or opens(zone, 0) for zone in zones)


def firewalld_file(name: str) -> ElementTree.Element:
    return ElementTree.fromstring(read("/etc/firewalld/" + name) or read("/usr/lib/firewalld/" + name) or "<none/>")


def saved_firewall(cib: Cib, inquiries: List[Inquiry]) -> Answer:
    saved = {path: saved_nft_tables(path) for path in NFT_FILES if read(path)}
    for path, unit in IPTABLES_FILES.items():
        if unit in enabled_units():
            saved[path] = [iptables_table(read(path).partition("*filter")[2].partition("COMMIT")[0], "ip")]
    firewalld = [table for table in firewall_tables() if table.name == "inet firewalld"] \
        if "firewalld.service" in enabled_units() else []
    for (port, protocol, address), user in needed_ports(inquiries).items() if any(saved.values()) or firewalld else ():
        if judge_port(firewall_tables(), port, protocol, address).state != OK:
            continue
        words = f"{protocol} port {port} of {user} is open now, but "
        for path, tables in saved.items():
            answer = judge_port(tables, port, protocol, address)
            loopholes = set(answer.facts.get("loopholes", "").split())
            if answer.state == BAD and loopholes <= set(all_loopholes(protocol, address).split()):
                return Answer(BAD, words + f"the rules saved in {path} close it")
        is_named = any(port in match.values for table in firewalld for rules in table.chains.values() for rule in rules
                       for match in rule.matches if match.field == "dport" and rule.verdict == "accept")
        if is_named and not saved_in_firewalld(port, protocol):
            return Answer(BAD, words + "not in firewalld's permanent configuration")
    return Answer(OK)


@once
def texts_of(patterns: Tuple[str, ...]) -> str:
    text = "\n".join(read(path) for pattern in patterns for path in glob.glob(pattern))
    return re.sub(r"(?m)^\s*#.*", "", text)


@once
def boot_scripts() -> str:
    """With the site's own programs that they name."""
    text = texts_of(BOOT_SCRIPTS)
    own = set(re.findall(r"/(?:usr/local|opt|root|etc)/[\w./-]+", text))
    # A file system of another host may hang.
    scripts = [read(path) for path in sorted(own) if not FOREIGN_FILE_SYSTEMS.match(mount_of(path).type)]
    return "\n".join([text] + [script for script in scripts if script.startswith("#!")])


def saved_kernel_settings(cib: Cib, inquiries: List[Inquiry]) -> Answer:
    for name in SWITCHES:
        value, path = saved_settings().get(name, ["0", ""])
        now = running_setting(name)
        if now not in (None, "0", value) and name.split(".")[-1] not in boot_scripts():
            return Answer(BAD, f"{name} is {now} now, but " + (f"{value} in {path}" if path else "no file sets it"))
    return Answer(OK)


def saved_network(cib: Cib, inquiries: List[Inquiry]) -> Answer:
    """Many programs can set up a network, so this only looks for the addresses in their files."""
    def is_saved(address: str) -> bool:
        pattern = r"(?<![\d.])" + re.escape(address) + r"(?!\.?\d)"
        return bool(re.search(pattern, texts_of(NETWORK_FILES)) or re.search(pattern, boot_scripts()))

    rings = {value for key, value in written_corosync().items() if re.search(r"\.ring\d_addr$", key)}
    for words in map(str.split, output_of("ip", "-o", "address")):
        address = words[3].split("/")[0]
        if address in rings and "dynamic" not in words and words[2] == "inet" and not is_saved(address):
            # Without any address in those files, something else sets up the network.
            if re.search(r"(?i)(address|ipaddr)\w*\W+\d+\.\d+", texts_of(NETWORK_FILES)):
                return Answer(BAD, f"corosync uses {address} on {words[1]}, which no file of the network's setup has")
    for address in filter(None, cib.addresses):
        if re.search(r"(?im)^\W*(address|ipaddr)\w*\W+" + re.escape(address) + r"\b", texts_of(NETWORK_FILES)):
            return Answer(BAD, f"the network's setup has the address {address}, which only the cluster may add")
    used: Set[str] = {item.answer.facts.get("route", "") for each in inquiries for item in each.items.values()
                      if item.kind == "way"} - {"default"}
    for words in set_routes():
        # That is the protocol of a route that has been typed.
        is_typed = "via" in words and words[-1] == "boot"
        if is_typed and words[0] in used - added_routes(cib) and not is_saved(words[0].split("/")[0]):
            return Answer(BAD, f"a service uses the route to {words[0]}, which no file of the network's setup has")
    return Answer(OK)


def saved_folders(cib: Cib, inquiries: List[Inquiry]) -> Answer:
    """A boot empties /run, and mounts only what is saved."""
    fstab = {ancestors(unescaped(point))[0] for point in re.findall(r"(?m)^\s*[^#\s]+\s+(/\S*)", read("/etc/fstab"))}
    for inquiry in inquiries:
        for item in (each for each in inquiry.items.values() if each.kind in ("path", "output") and each.answer.facts):
            point, name = item.answer.facts["mount"], inquiry.resource.id
            # Without the root in /etc/fstab, something else mounts this node's file systems.
            is_automatic = any(mount_of(each).type == "autofs" for each in ancestors(point))
            if "/" in fstab and point not in fstab and not cib.maker(point) and not is_automatic \
                    and re.match(r"ext\d|xfs|nfs|cifs", item.answer.facts["type"]) and not is_made_at_boot(point):
                return Answer(BAD, f"{name} uses the file system at {point}, which /etc/fstab does not have")
            for folder in re.findall(r"^(?:/var)?(/run/[^/]+)", item.subject[0]) if item.weight != NOTE else ():
                is_own = folder in "".join([*inquiry.scripts, *inquiry.resource.parameters.values()])
                if os.path.isdir(folder) and not is_own and not is_made_at_boot(folder):
                    return Answer(BAD, f"{name} uses {folder}, which nothing creates at boot")
    return Answer(OK)


@once
def is_made_at_boot(path: str) -> bool:
    """The texts that take longest to read come last."""
    pattern = re.escape(path) + r"\b|RuntimeDirectory=.*\b" + re.escape(os.path.basename(path))
    units = ("/etc/systemd/system/*.*mount", "/etc/systemd/system/*.d/*", "/etc/auto*", "/etc/init.d/*",
             "/usr/lib/systemd/system/*.*")
    return bool(re.search(pattern, texts_of(("/usr/lib/tmpfiles.d/*.conf", "/etc/tmpfiles.d/*.conf")))
                or re.search(pattern, boot_scripts()) or re.search(pattern, texts_of(units)))


SAVED_QUESTIONS: Dict[str, Callable[[Cib, List[Inquiry]], Answer]] = {
    "firewall": saved_firewall, "settings": saved_kernel_settings, "network": saved_network, "folders": saved_folders}

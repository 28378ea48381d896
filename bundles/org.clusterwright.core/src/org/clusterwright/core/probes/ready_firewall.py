"""Follows a client's first packet through the rules that the kernel has loaded."""
import fnmatch
import glob
import ipaddress
import json
import os
import re
from typing import Any, Dict, List, NamedTuple, Optional, Set, Tuple
from ready_base import BAD, OK, Answer, Unasked, digest, lacks, once, read
from ready_cib import Cib
from ready_files import located
from ready_inquiry import comparison, question, words_of
from ready_run import query


class Match(NamedTuple):
    field: str
    # Names, numbers, subnets, and ranges as FIRST-LAST.
    values: List[str]
    is_negated: bool


class Rule(NamedTuple):
    matches: List[Match]
    verdict: str
    chain: str


class Table(NamedTuple):
    name: str
    family: str
    chains: Dict[str, List[Rule]]
    # The policy of each chain that incoming packets enter.
    inputs: Dict[str, str]
    outputs: Dict[str, str]
    # The ports that its first chains of address translation send elsewhere.
    redirected: Set[str]


def nft_values(value: Any, sets: Dict[str, Any]) -> List[str]:
    if isinstance(value, list):
        return [each for part in value for each in nft_values(part, sets)]
    if not isinstance(value, dict):
        return nft_values(sets[value], sets) if value in sets else [str(value)]
    if "prefix" in value:
        return ["{addr}/{len}".format(**value["prefix"])]
    if "range" in value:
        return ["{}-{}".format(*value["range"])]
    return nft_values(value.get("set", value.get("elem", value.get("val", "?"))), sets)


def nft_matches(left: Any, operator: str, values: List[str]) -> List[Match]:
    source = next(iter(left.values())) if isinstance(left, dict) else {}
    if not isinstance(source, dict) or operator not in ("==", "!=", "in") or "?" in values:
        return [Match("other", [json.dumps(left)] + values, False)]
    field = source.get("field", source.get("key", "other"))
    field = {"l4proto": "protocol", "nexthdr": "protocol", "iifname": "iif"}.get(field, field)
    header = source.get("protocol", "th")
    implied = Match("family" if header in ("ip", "ip6") else "protocol", [header], False)
    return [Match(field, values, operator == "!=")] + ([] if header in ("th", "ether") else [implied])


def nft_rules(statements: List[Any], sets: Dict[str, Any], matches: List[Match]) -> List[Rule]:
    for statement in statements:
        name, value = next(iter(statement.items())) if isinstance(statement, dict) else ("xt", statement)
        if name == "match":
            matches = matches + nft_matches(value["left"], value["op"], nft_values(value["right"], sets))
        elif name == "vmap":
            pairs = sets.get(value["data"], []) if isinstance(value["data"], str) else value["data"]["set"]
            return [rule for key, verdict in pairs for rule in nft_rules(
                [verdict], sets, matches + nft_matches(value["key"], "==", nft_values(key, sets)))]
        elif name in ("accept", "drop", "reject", "return", "jump", "goto"):
            return [Rule(matches, name, value["target"] if name in ("jump", "goto") else "")]
        elif name not in ("counter", "log"):
            matches = matches + [Match("other", [name], False)]
    return []


def is_redirection(rule: Dict[str, Any]) -> bool:
    """A container engine has chains of its own, and fills them when it starts a container."""
    is_engines = re.search("(?i)docker|cni|netavark|kube|libvirt", rule["table"] + rule["chain"])
    return not is_engines and bool(re.search(r'(?i){"(dnat|redirect)":|"name": "(dnat|redirect)"', json.dumps(rule)))


def nft_tables(listing: str) -> List[Table]:
    tables: Dict[str, Table] = {}
    sets: Dict[str, Dict[str, Any]] = {}
    for entry in json.JSONDecoder().raw_decode(listing[listing.index("{"):])[0]["nftables"]:
        kind, item = next(iter(entry.items()))
        name = "{} {}".format(item.get("family"), item.get("table"))
        table = tables.setdefault(name, Table(name, item.get("family"), {}, {}, {}, set()))
        if kind in ("set", "map"):
            sets.setdefault(name, {})["@" + item["name"]] = item.get("elem", [])
        elif kind == "chain" and item.get("hook") in ("input", "prerouting") and item.get("type") == "filter":
            table.inputs[item["name"]] = item.get("policy", "accept")
        elif kind == "chain" and item.get("hook") == "output" and item.get("type") == "filter":
            table.outputs[item["name"]] = item.get("policy", "accept")
        elif kind == "rule" and is_redirection(item):
            matches = nft_rules([each for each in item["expr"] if "match" in each] + [{"accept": None}],
                                sets.get(name, {}), [])[0].matches
            table.redirected.update(port for match in matches if match.field == "dport" for port in match.values)
        elif kind == "rule":
            table.chains.setdefault(item["chain"], []).extend(nft_rules(item["expr"], sets.get(name, {}), []))
    return list(tables.values())


def iptables_table(listing: str, family: str) -> Table:
    fields = {"-p": "protocol", "--dport": "dport", "--dports": "dport", "-d": "daddr", "-s": "saddr", "-i": "iif",
              "--state": "state", "--ctstate": "state"}
    table = Table(family + " filter", family, {}, {}, {}, set())
    for words in map(words_of, listing.splitlines()):
        if words[:1] == [":INPUT"]:
            table.inputs["INPUT"] = words[1].lower()
        elif words[:1] == [":OUTPUT"]:
            table.outputs["OUTPUT"] = words[1].lower()
        matches: List[Match] = []
        for before, name, value in zip(words[1:], words[2:], words[3:]) if words[:1] == ["-A"] else ():
            if name in ("-j", "-g"):
                is_final = value in ("ACCEPT", "DROP", "REJECT", "RETURN")
                verdict = value.lower() if is_final else "jump" if name == "-j" else "goto"
                table.chains.setdefault(words[1], []).append(Rule(matches, verdict, value))
                break
            if name.startswith("-") and name not in ("-m", "--comment"):
                values = (value.replace(":", "-") if "port" in name else value).lower().split(",")
                matches.append(Match(fields.get(name, name), values, before == "!"))
    return table


def listed(*command: str) -> str:
    code, said = query(command)
    if code:
        raise Unasked("the firewall's rules cannot be read: " + said)
    return said


@once
def firewall_tables() -> List[Table]:
    """Asking for the rules of a kernel module that is not loaded would load it."""
    tables: List[Table] = []
    is_module = glob.glob(f"/lib/modules/{os.uname().release}/kernel/net/netfilter/nf_tables.ko*")
    has_nft = os.path.exists("/sys/module/nf_tables") or not is_module
    if has_nft and "/" in located("nft"):
        tables = nft_tables(listed("nft", "--json", "list", "ruleset"))
    for family in ("ip", "ip6"):
        own = [table for table in tables if table.name == family + " filter" and (
            "INPUT" in table.inputs or "OUTPUT" in table.outputs)]
        save = located(family + "tables-nft-save", family + "tables-save")
        # nft does not show what the rules of iptables match.
        if has_nft and "/" in save and (own or "/" not in located("nft")):
            tables = [table for table in tables if table not in own]
            tables.append(iptables_table(listed(save, "-t", "filter"), family))
        if "filter" in read(f"/proc/net/{family}_tables_names"):
            save = located(family + "tables-legacy-save", family + "tables-save")
            tables.append(iptables_table(listed(save, "-t", "filter"), family))
    return tables


class Packet:
    """Its sender is not known, so a rule may apply for sure, or only perhaps."""

    def __init__(self, protocol: str, port: str, address: str) -> None:
        self.fields = {"protocol": protocol, "dport": port, "daddr": address, "state": "new",
                       "family": "ip6" if ":" in address else "ip"}
        # Rules that may let it in without naming its port, and rules that may stop it by its port.
        self.loopholes: Set[str] = set()
        self.hurdles: Set[str] = set()

    def meets(self, match: Match) -> Optional[bool]:
        own = self.fields.get(match.field, "")
        if match.field in ("iif", "oif", "oifname") and match.values == ["lo"]:
            return match.is_negated
        if not own or match.field == "state" and "dnat" in match.values and "new" not in match.values:
            return None
        return any(self.is_among(match.field, own, value) for value in match.values) != match.is_negated

    @staticmethod
    def is_among(field: str, own: str, value: str) -> bool:
        first, last = value.split("-")[0], value.split("-")[-1]
        if field == "dport":
            return int(first) <= int(own) <= int(last)
        if field == "daddr":
            low, high = (ipaddress.ip_network(end, strict=False) for end in (first, last))
            return int(low[0]) <= int(ipaddress.ip_address(own)) <= int(high[-1])
        if field == "iif":
            return fnmatch.fnmatchcase(own.lower(), value.lower().replace("+", "*"))
        return own == {"6": "tcp", "17": "udp"}.get(value, value)

    def follow(self, table: Table, chain: str, doubts: Tuple[Match, ...] = (), is_named: bool = False) -> str:
        """Return "accept" if it is meant to get in, "drop" if not, and nothing if the chain leaves that open."""
        for rule in table.chains.get(chain, []):
            outcomes = [self.meets(match) for match in rule.matches]
            if False in outcomes:
                continue
            unsure = tuple(match for match, outcome in zip(rule.matches, outcomes) if outcome is None)
            names_port = is_named or any(match.field == "dport" for match in rule.matches)
            # Each node has its own names for NICs, and admits other single peers.
            mark = digest(re.sub(r"'[\d.]+(/32)?'", "", str([each for each in doubts + unsure if each.field != "iif"])))
            verdict = rule.verdict
            if verdict in ("jump", "goto"):
                verdict = self.follow(table, rule.chain, doubts + unsure, names_port)
                if verdict == "accept":
                    return verdict
            elif verdict == "accept" and (names_port or not doubts + unsure):
                return verdict
            if verdict in ("drop", "reject") and not unsure:
                return "drop"
            if verdict in ("drop", "reject") and names_port:
                self.hurdles.add(mark)
            elif verdict == "accept" or unsure and (verdict == "return" or rule.verdict == "goto" and not verdict):
                self.loopholes.add(mark)
            if not unsure and rule.verdict != "jump":
                break
        return ""


def judge_port(tables: List[Table], port: str, protocol: str, address: str) -> Answer:
    return judge_packet(tables, Packet(protocol, port, address))


class Closure(NamedTuple):
    reason: str
    # Whether a rule admits the port on another NIC, such as a VPN's, by which the clients may come in.
    has_other_way: bool


def closure_of(port: str, address: str, nic: str) -> Optional[Closure]:
    """Why no other host can connect to a TCP port at an address of this node; None unless that is certain."""
    if port in redirected_ports():
        return None
    closures = []
    for table in firewall_tables():
        for chain, policy in table.inputs.items():
            alone = table._replace(inputs={chain: policy})
            answer = judge_packet([alone], client_packet(port, address, nic))
            if answer.state == BAD and not answer.facts["loopholes"]:
                ways = [name for name in named_nics(table) if admits(table, chain, client_packet(port, address, name))]
                closures.append(Closure(f"{answer.words}, except on {ways[0]}" if ways else answer.words, bool(ways)))
    return min(closures, key=lambda each: each.has_other_way) if closures else None


def named_nics(table: Table) -> List[str]:
    """Those for which a table has rules that may let a packet in."""
    matches = [match for rules in table.chains.values() for rule in rules if rule.verdict not in ("drop", "reject")
               for match in rule.matches if match.field == "iif"]
    return sorted({"other NICs" if match.is_negated else name for match in matches for name in match.values} - {"lo"})


def admits(table: Table, chain: str, packet: Packet) -> bool:
    """The chain's policy does not count, since it tells nothing of where clients are expected."""
    return packet.follow(table, chain) == "accept" or bool(packet.loopholes)


def client_packet(port: str, address: str, nic: str) -> Packet:
    packet = Packet("tcp", port, address)
    # firewalld admits what has been translated, and ufw goes on with what is meant for this node.
    packet.fields.update({"status": "" if redirected_ports() else "plain", "--dst-type": "local"})
    # Clients come in by the NIC that has the address, unless that is a virtual one to which they are routed.
    packet.fields["iif"] = "" if re.match("lo$|dummy|tunl", nic) else nic
    return packet


def is_opened(port: str, address: str, nic: str) -> bool:
    """Whether a table that closes all other ports lets this one in, so that it is meant to have clients."""
    return any(judge_packet([table], client_packet("0", address, nic)).state == BAD
               and judge_packet([table], client_packet(port, address, nic)).state == OK for table in firewall_tables())


def judge_packet(tables: List[Table], packet: Packet) -> Answer:
    protocol, port = packet.fields["protocol"], packet.fields["dport"]
    for table in tables:
        for chain, policy in table.inputs.items() if table.family in ("inet", packet.fields["family"]) else ():
            packet.loopholes.clear()
            if (packet.follow(table, chain) or policy) == "drop":
                return Answer(BAD, f"the firewall closes {protocol} port {port}, in the chain {chain} of the table "
                              + table.name, {"loopholes": " ".join(packet.loopholes)})
    return Answer(OK, "", {"hurdles": " ".join(sorted(packet.hurdles))})


@question("firewall")
def ask_firewall(cib: Cib, port: str, protocol: str, address: str) -> Answer:
    answer = judge_port(firewall_tables(), port, protocol, address)
    if answer.state == OK:
        answer.facts["loopholes"] = all_loopholes(protocol, address)
    return answer


@comparison("firewall")
def compare_firewalls(subject: List[str], own: Dict[str, str], other: Dict[str, str], node: str) -> Answer:
    if set(own["hurdles"].split()) - set(other.get("hurdles", "").split()):
        return lacks(f"the firewall closes port {subject[0]} to some clients, unlike on {node}")
    return Answer(OK)


def outgoing_obstacle(address: str, port: str) -> str:
    """The chain that may stop a connection from this node, or nothing."""
    packet = Packet("tcp", port, address)
    for table in firewall_tables():
        for chain, policy in table.outputs.items() if table.family in ("inet", packet.fields["family"]) else ():
            if (packet.follow(table, chain) or policy) == "drop" or packet.hurdles:
                return f"the chain {chain} of the table {table.name}"
    return ""


def redirected_ports() -> List[str]:
    return sorted({port for table in firewall_tables() for port in table.redirected})


@once
def all_loopholes(protocol: str, address: str) -> str:
    """No rule opens port 0, so such a packet meets them all."""
    packet = Packet(protocol, "0", address)
    for table in firewall_tables():
        for chain in table.inputs:
            packet.follow(table, chain)
    return " ".join(packet.loopholes)

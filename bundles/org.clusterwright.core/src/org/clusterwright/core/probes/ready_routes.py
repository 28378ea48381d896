"""The routes, links and redirected ports in a node's inventory."""
import bisect
import ipaddress
import re
import struct
from typing import List, Set
from ready_base import Answer, Inventory, NotChecked, differs, lacks, once, read
from ready_cib import Cib
from ready_firewall import redirected_ports
from ready_inquiry import Inquiry
from ready_network import output_of, own_addresses

MOST_ROUTES = 500
# Container engines and libvirt make these when they need them.
PASSING_NICS = re.compile(r"docker|br-|podman|cni|virbr|veth|vnet|lo$")


@once
def connected_addresses() -> List[int]:
    """Those of IPv4, as sorted numbers."""
    established = re.findall(r" (?:0{16}FFFF0000)?([\dA-F]{8}):\w+ 01 ", read("/proc/net/tcp") + read("/proc/net/tcp6"))
    return sorted(int.from_bytes(struct.pack("=I", int(each, 16)), "big") for each in set(established))


def has_connection(subnet: str) -> bool:
    network = ipaddress.ip_network(subnet, strict=False)
    at = bisect.bisect_left(connected_addresses(), int(network[0]))
    return network.version == 4 and any(each <= int(network[-1]) for each in connected_addresses()[at:at + 1])


@once
def set_routes() -> List[List[str]]:
    """The words of each. A routing daemon may have a million others, and brings those when they are needed."""
    listings = {kind: output_of("ip", "-o", "route", "show", "table", "all", "proto", kind)
                for kind in ("boot", "static", "dhcp")}
    return [line.split() + ["proto", kind] for kind, lines in listings.items() for line in lines[:MOST_ROUTES]]


def added_routes(cib: Cib) -> Set[str]:
    """The destinations of the cluster's own, as ip prints them."""
    written = (each.parameters.get("destination", "") for each in cib.resources.values() if each.type == "Route")
    return {"default" if each.endswith("/0") else re.sub(r"(\.\d+)/32$|/128$", lambda end: end[1] or "", each)
            for each in written}


def word_after(words: List[str], name: str) -> str:
    return words[words.index(name) + 1] if name in words[:-1] else ""


def is_within(addresses: Set[str], subnet: str) -> bool:
    try:
        network = ipaddress.ip_network(subnet, strict=False)
        return any(ipaddress.ip_address(each) in network for each in addresses)
    except ValueError:
        return False


def take_routes(cib: Cib, running: List[Inquiry]) -> Inventory:
    """A value ends with " used" if something is known to depend on it. What the cluster adds itself is left out."""
    added = added_routes(cib)
    found = {}
    for words in set_routes():
        is_closed = words[0] in ("blackhole", "unreachable", "prohibit")
        subnet, table = words[is_closed], word_after(words, "table")
        if (is_closed or "via" in words) and subnet not in added and ("lo" not in words or subnet != "default"):
            is_used = subnet == "default" or has_connection(subnet)
            name = "IPv6 " * (subnet == "default" and "pref" in words) + "route to " + subnet
            found[name + (" in the table " + table if table else "")] = (
                words[0] if is_closed else "via " + word_after(words, "via") + " used" * is_used)
    for words in map(str.split, output_of("ip", "rule")):
        if words[0] not in ("0:", "32766:", "32767:") and word_after(words, "from") not in own_addresses(cib):
            is_used = is_within(set(cib.addresses) - {""}, word_after(words, "from"))
            found["routing rule " + " ".join(words[1:])] = "set" + " used" * is_used
    return found


def compare_routes(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    answers = []
    for name in sorted({*own, *other}):
        here, there = (each.get(name, "").replace(" used", "") for each in (own, other))
        label = name.replace("route to default", "default route")
        if here == there:
            continue
        if re.search("blackhole|unreachable|prohibit", f"{name} {here}") and here:
            answers.append(lacks(f"the {label} is {here.replace('blackhole', 'a blackhole')}, unlike on {node}"))
        elif not here and not re.search("blackhole|unreachable|prohibit", f"{name} {there}"):
            words = f"there is no {label}, unlike on {node}"
            answers.append(lacks(words) if other[name].endswith(" used") else differs(words))
        elif here and not there and (name.startswith("routing rule") or own[name].endswith(" used")):
            words = f"there is a {label}, unlike on {node}"
            answers.append(lacks(words) if own[name] == "set used" else differs(words))
        elif here and there:
            answers.append(differs(f"the {label} is {here}, and {there} on {node}"))
    return answers


def take_links(cib: Cib, running: List[Inquiry]) -> Inventory:
    """NICs have other names on each node, so they go by their subnets."""
    sizes = {re.split("[:@]", line)[1].strip(): word_after(line.split(), "mtu")
             for line in output_of("ip", "-o", "link")}
    found = {}
    for words in map(str.split, output_of("ip", "-o", "address")):
        address = words[3].split("/")[0]
        if address in cib.addresses:
            owner = cib.addresses[address]
            # A load balancer's real servers have it on lo.
            if owner.started and cib.node not in {*owner.started, *owner.changing} and words[1] != "lo":
                found["floating " + address] = words[1]
        elif word_after(words, "scope") == "global" and "/" in words[3] and not PASSING_NICS.match(words[1]):
            network = ipaddress.ip_interface(words[3]).network
            found.update({f"subnet {network}": sizes.get(words[1], "")} if network.num_addresses > 1 else {})
    for address, hardware in re.findall(r"(?m)^(\S+) +0x1 +0x6 +(\S+)", read("/proc/net/arp")):
        found["neighbor " + address] = hardware
    return found


def compare_links(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    answers = []
    for name in sorted({*own, *other}):
        kind, subject = name.split()
        if kind == "floating" and name in own:
            answers.append(lacks(f"the floating address {subject} is on {own[name]}, though it runs on another node"))
        elif kind == "neighbor" and name in own and own[name] != other.get(name):
            answers.append(differs(f"a fixed ARP entry has {subject} at {own[name]}, unlike on {node}"))
        elif kind == "subnet" and name not in own:
            answers.append(differs(f"no NIC is on {subject}, unlike on {node}"))
        elif kind == "subnet" and other.get(name, own[name]) != own[name]:
            answers.append(differs(f"the MTU on {subject} is {own[name]}, and {other[name]} on {node}"))
    return answers


def take_redirections(cib: Cib, running: List[Inquiry]) -> Inventory:
    try:
        return dict.fromkeys(redirected_ports(), "")
    except NotChecked:
        # The question about each service's port tells of that.
        return {"": ""}


def compare_redirections(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    if "" in own or "" in other:
        return []
    return [lacks(f"the firewall does not redirect port {port}, as it does on {node}")
            for port in sorted(other) if port not in own] + [
        differs(f"the firewall redirects port {port}, unlike on {node}") for port in sorted(own) if port not in other]

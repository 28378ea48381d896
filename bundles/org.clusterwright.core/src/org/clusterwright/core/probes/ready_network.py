"""Questions about NICs, addresses and ports. An address of "*" is any, of either family."""
import ipaddress
import re
from typing import Dict, List, NamedTuple, Set
from ready_base import BAD, OK, UNKNOWN, Answer, NotChecked, Unasked, once, read
from ready_cib import Cib
from ready_inquiry import GUESS, LIKELY, SURE, Inquiry, answer_to, question
from ready_run import query


class Listener(NamedTuple):
    protocol: str
    address: str
    port: str
    # Its processes' names, by their IDs.
    holders: Dict[str, str]


@once
def output_of(*command: str) -> List[str]:
    code, said = query(command)
    if code:
        raise NotChecked(f"{command[0]}: {said}")
    return said.splitlines()


@once
def listeners() -> List[Listener]:
    found = []
    for line in output_of("ss", "-lntup"):
        fields = line.split()
        if fields[0] in ("tcp", "udp"):
            address, _, port = fields[4].rpartition(":")
            holders = {pid: name for name, pid in re.findall(r'\("([^"]*)",pid=(\d+)', line)}
            found.append(Listener(fields[0], plain_address(address), port, holders))
    return found


def plain_address(text: str) -> str:
    """Empty for a host name."""
    text = re.sub(r"[\[\]]|%.*|::ffff:(?=.*\.)", "", text)
    try:
        return {"": "*", "*": "*", "localhost": "127.0.0.1"}.get(text) or str(ipaddress.ip_address(text))
    except ValueError:
        return ""


def is_loopback(address: str) -> bool:
    return address == "::1" or address.startswith("127.")


def overlap(one: str, other: str) -> bool:
    is_same_family = (":" in one) == (":" in other)
    return one == other or "*" in (one, other) or is_same_family and bool({one, other} & {"0.0.0.0", "::"})


@question("port")
def ask_port(cib: Cib, port: str, protocol: str, address: str) -> Answer:
    for each in listeners():
        if (each.protocol, each.port) == (protocol, port) and overlap(each.address, address):
            pid = min(each.holders, key=int, default="")
            unit = "".join(re.findall(r"([^/\n]+\.service)", read(f"/proc/{pid}/cgroup"))[-1:])
            holder = f" by {each.holders[pid]} (process {pid}{' of ' + unit if unit else ''})" if pid else ""
            # What the cluster has started, it may stop first. systemd hands its sockets on.
            is_clusters = pid in ("", "1") or unit == "pacemaker.service" or any(
                unit in (other.type, other.type + ".service") for other in cib.resources.values()
                if other.standard != "ocf")
            return Answer(UNKNOWN if is_clusters else BAD, f"{protocol} port {port} is taken on {each.address}{holder}")
    return Answer(OK)


@once
def own_addresses(cib: Cib) -> Set[str]:
    found = {line.split()[3].split("/")[0] for line in output_of("ip", "-o", "address")}
    return found - set(map(plain_address, cib.addresses)) - {"127.0.0.1", "::1"}


@question("address")
def ask_address(cib: Cib, address: str) -> Answer:
    binds_any = read(f"/proc/sys/net/ipv{6 if ':' in address else 4}/ip_nonlocal_bind") == "1\n"
    if binds_any or address in own_addresses(cib) or address in map(plain_address, cib.addresses):
        return Answer(OK)
    return Answer(BAD, f"it is to listen on {address}, which is neither this node's address nor the cluster's")


def need_port(inquiry: Inquiry, port: str, host: str = "*", protocol: str = "tcp", is_seen: bool = False) -> None:
    """is_seen tells that the active node's process has it open, where no configuration was read."""
    address = plain_address(host)
    if not port.isdigit() or port == "0":
        return
    if protocol == "tcp" and not is_seen and (address or host == "some"):
        inquiry.client_ports.add((address, int(port)))
    if address:
        inquiry.ask(GUESS if is_seen else LIKELY, "port", port, protocol, address, share=is_seen)
    if is_loopback(address):
        return
    if address in ("", "*", "0.0.0.0", "::") or address in inquiry.cib.addresses:
        inquiry.offered_ports.add(port)
    elif not is_seen:
        # An agent of unknown purpose may add it.
        inquiry.ask(LIKELY if all(each.facts("is") for each in inquiry.waiting) else GUESS, "address", address)
    # That agent closes the port on purpose, until the service has started.
    if not has_portblock(inquiry.cib):
        floating = [each.parameters.get("ip", "") for each in inquiry.cib.members[inquiry.resource.top]
                    if "address" in each.facts("is")]
        target = address if address in inquiry.cib.addresses else "".join(floating[:1])
        inquiry.ask(GUESS, "firewall", port, protocol, target, share=is_seen)


@once
def has_portblock(cib: Cib) -> bool:
    return any(each.type == "portblock" for each in cib.resources.values())


def need_endpoint(inquiry: Inquiry, endpoint: str, usual_host: str) -> None:
    """For HOST:PORT, or only a port."""
    host, _, port = endpoint.rpartition(":")
    need_port(inquiry, port, usual_host if host in ("", "*") else host)


@question("nic")
def ask_nic(cib: Cib, name: str) -> Answer:
    for line in output_of("ip", "-o", "link"):
        if re.split("[:@]", line)[1].strip() == name or f" altname {name} " in line.replace("\\", " ") + " ":
            # A bridge gets its carrier from the first guest.
            is_bridge = bool(read(f"/sys/class/net/{name}/bridge/stp_state"))
            if "LOWER_UP" not in line and not is_bridge or not re.search("[<,]UP[,>]", line):
                return Answer(BAD, f"{name} has no link")
            return Answer(OK)
    return Answer(BAD, f"there is no NIC {name}")


@question("subnet")
def ask_subnet(cib: Cib, address: str, nic: str) -> Answer:
    """As findif of the resource agents chooses the NIC."""
    wanted = ipaddress.ip_interface(address).network
    best = []
    for line in output_of("ip", "-o", f"-{wanted.version}", "route"):
        words = line.split()
        if "/" in words[0] and "dev" in words and "via" not in words:
            subnet, device = ipaddress.ip_network(words[0]), words[words.index("dev") + 1]
            if wanted[0] in subnet and subnet.prefixlen <= wanted.prefixlen and nic in ("", device):
                best.append((subnet.prefixlen, "linkdown" not in words, device))
    if not best:
        return Answer(BAD, f"{nic + ' is not' if nic else 'no NIC is'} on the subnet of {address}")
    return ask_nic(cib, max(best)[2])._replace(facts={"nic": max(best)[2]})


def need_floating_address(inquiry: Inquiry) -> None:
    values = inquiry.resource.parameters
    address, mask = values.get("ip", values.get("ipv6addr", "")), values.get("cidr_netmask", "")
    nic = values.get("nic", "").split(":")[0]
    if "network_namespace" in values or plain_address(address) in ("", "*"):
        raise Unasked(f"the address {address} is a name, or in another network namespace")
    if nic and not inquiry.ask(LIKELY, "nic", nic):
        return
    if not (nic and mask) and not is_loopback(address):
        subject = (address + "/" + mask if mask else address, nic)
        inquiry.ask(LIKELY, "subnet", *subject)
        nic = answer_to(inquiry.cib, "subnet", *subject).facts.get("nic", "")
    if "iflabel" in values and len(nic + ":" + values["iflabel"]) > 15:
        inquiry.note(SURE, "nic", "label", Answer(BAD, f"the label {nic}:{values['iflabel']} exceeds 15 characters"))
    if ":" in address and read(f"/proc/sys/net/ipv6/conf/{nic}/disable_ipv6") == "1\n":
        inquiry.note(SURE, "nic", "IPv6", Answer(BAD, f"IPv6 is disabled on {nic}"))

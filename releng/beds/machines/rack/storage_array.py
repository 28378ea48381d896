"""The storage array: one more machine, whose kernel serves the design's iSCSI targets with LIO."""
import re
import shlex
from pathlib import Path

from console import Console
from design import PASSWORD, Design, Nic, Node
from host import Failure

ARRAY = "array"
SCRIPT = Path(__file__).with_name("storage-array.sh")
# LIO makes a LUN's WWID of its maker's number and the first 25 digits of the serial number.
WWID = re.compile("36001405([0-9a-f]{25})")


def array_node(design: Design) -> Node:
    """It has a NIC on each network with a portal."""
    portals = {portal.network: portal.address for target in design.targets for portal in target.portals}
    networks = [network for network in design.networks if network.name in portals]
    if "" in portals or any(network.vlan for network in networks):
        raise Failure("each iSCSI portal needs an address on a network of the nodes, without a VLAN")
    return Node(ARRAY, f"{ARRAY}.example.com", [portals.get(network.name, "") for network in design.networks],
                [Nic(network.name, f"52:54:00:ff:fe:{number:02x}", network.link, 0, "")
                 for number, network in enumerate(networks, 1)], [], [], [])


def provide(console: Console, design: Design) -> None:
    """Does the work of the storage's administrator. It adds what is missing, and enlarges LUNs."""
    macs = {nic.name: nic.mac for nic in console.machine.hardware.nics}
    prefixes = {network.name: network.subnet.partition("/")[2] for network in design.networks}
    calls = []
    for target in design.targets:
        calls.append(["target", target.iqn])
        calls += [["portal", macs[portal.network], portal.address, prefixes[portal.network], portal.name]
                  for portal in target.portals]
        calls += [["initiator", name, target.user, PASSWORD] for name in target.initiators]
        for lun in target.luns:
            if not (serial := WWID.fullmatch(lun.wwid)) or not lun.sectors:
                raise Failure(f"the disk {lun.name} needs a size, and a WWID of 36001405 and 25 hexadecimal digits")
            calls.append(["lun", serial[1], str(lun.sectors * lun.sector_size)])
    script = SCRIPT.read_text() + "".join(shlex.join(call) + "\n" for call in calls)
    console.run("sh -e", 300, stdin=script.encode())


def registered(console: Console) -> set[str]:
    """The initiators that have a key on any LUN."""
    listed = console.run("cat /sys/kernel/config/target/core/iblock_*/*/pr/res_pr_registered_i_pts")
    return set(re.findall(r"Node: ([^\s,]+)", listed))

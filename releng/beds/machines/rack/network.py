"""The rack's switches: a bridge for each group of networks that share their cables."""
import ctypes
import ipaddress
import os

from design import Design, Device, Network, Nic
from host import Failure, run
from machine import tap

CLONE_NEWNET = 0x40000000


def enter_empty_network() -> None:
    """Takes this thread, and all threads and programs that it starts from now on, off the host's network."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET):
        raise Failure(f"cannot create a network namespace: {os.strerror(ctypes.get_errno())}")


class Switches:
    def __init__(self, design: Design) -> None:
        # The design's addresses must never reach a real network.
        enter_empty_network()
        self.networks = {network.name: network for network in design.networks}
        self.bridges: dict[str, str] = {}
        self.vlans: set[str] = set()
        run("ip", "link", "set", "lo", "up")
        for network in design.networks:
            if network.gateway:
                self.set_address(network, network.gateway, True)

    def bridge(self, link: str) -> str:
        if link not in self.bridges:
            number = len(self.bridges)
            self.bridges[link] = f"switch{number}"
            # Without an address of its own, a bridge takes that of a port, and changes it when the port goes down.
            run("ip", "link", "add", "name", self.bridges[link], "address", f"02:00:00:00:00:{number:02x}", "up",
                "type", "bridge", "mcast_snooping", "0")
        return self.bridges[link]

    def interface(self, network: Network) -> str:
        bridge = self.bridge(network.link)
        name = f"{bridge}.{network.vlan}" if network.vlan else bridge
        if network.vlan and name not in self.vlans:
            self.vlans.add(name)
            run("ip", "link", "add", "link", bridge, "name", name, "up", "type", "vlan", "id", network.vlan)
        return name

    def plug_in(self, nic: Nic) -> None:
        run("ip", "tuntap", "add", "dev", tap(nic), "mode", "tap")
        run("ip", "link", "set", tap(nic), "mtu", 9000, "master", self.bridge(nic.link), "up")

    def set_address(self, network: Network, address: str, present: bool) -> None:
        device = self.interface(network)
        # A host address with a route of its own does not take its neighbors with it when it is removed.
        if present:
            run("ip", "address", "replace", ipaddress.ip_interface(address), "dev", device)
            run("ip", "route", "replace", network.subnet, "dev", device)
        elif f" {address}/" in run("ip", "-brief", "address", "show", "dev", device):
            run("ip", "address", "delete", ipaddress.ip_interface(address), "dev", device)

    def set_reachable(self, device: Device, reachable: bool) -> None:
        if device.network not in self.networks:
            raise Failure(f"the nodes have no route to {device.address}")
        self.set_address(self.networks[device.network], device.address, reachable)

"""The machines, switches, BMCs and PDUs of a design, wired together, and snapshots of it all."""
import ipaddress
import json
import re
import threading
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TypeVar

import disks
import storage_array
from clock import Clock
from console import Console
from design import Design, Network, Nic, Node
from fence_devices import IPMI_AGENTS, PDU_AGENTS, Bmc, Pdu
from host import Failure, run, say
from image import Image
from machine import Hardware, Machine
from network import Switches
from storage_array import ARRAY

CLIENT = "client"
NODE_MIB = 1536
CLIENT_MIB = 512
# The client has the nodes' image, but no use for their daemons.
CLIENT_OPTIONS = [f"systemd.mask={unit}.service"
                  for unit in ("corosync", "pacemaker", "pcsd", "pcsd-ruby", "nfs-server", "postgresql", "firewalld")]
# Under emulation, pcsd's ten workers take four minutes of each boot, and its polling never ends.
FRUGAL_PCSD = ["systemd.setenv=PCSD_WORKER_COUNT=1", "systemd.setenv=PCSD_CHECK_INTERVAL_MS=1000"]
# The NIC appears before the installer has written its stanza for ifupdown.
START_NIC = "[ ! -d /etc/network ] || ifup --all --allow hotplug"
T = TypeVar("T")


def in_parallel(work: Callable[[T], object], items: Iterable[T]) -> None:
    pool = ThreadPoolExecutor(32)
    try:
        list(pool.map(work, items))
    finally:
        # After a failure, the others must not be waited for.
        pool.shutdown(wait=False)


class Rack:
    def __init__(self, design: Design, image: Image, clock: Clock, work: Path, logs: Path,
                 clients: Network | None) -> None:
        self.design = self.first_design = design
        self.logs = logs
        self.image = image
        self.clock = clock
        self.work = work
        self.events: list[str] = []
        self.fenced: list[str] = []
        self.unplugged: set[str] = set()
        self.fed: set[str] = set()
        self.dead_switches: set[str] = set()
        self.log_starts: dict[str, int] = {}
        self.lock = threading.RLock()
        self.switches = Switches(design)
        self.nodes = [node.name for node in design.nodes]
        (work / "disks").mkdir()
        self.machines: dict[str, Machine] = {}
        self.consoles: dict[str, Console] = {}
        self.bmcs: dict[str, Bmc] = {}
        for node in design.nodes + ([client_node(design, clients)] if clients or design.arbiters else []):
            self.mount(node)
        if design.targets:
            self.mount(storage_array.array_node(design))
        self.pdus: dict[str, Pdu] = {}
        for pdu in design.pdus:
            self.switches.set_reachable(pdu, True)
            used = {outlet for node in design.nodes for name, outlet in node.outlets if name == pdu.name and outlet}
            self.pdus[pdu.name] = Pdu(pdu, design.logins(PDU_AGENTS), used, self.outlet_switched)

    def mount(self, node: Node) -> None:
        machine = Machine(self.hardware(node, len(self.machines)), self.image, self.clock, self.logs, self.note)
        self.machines[node.name] = machine
        self.consoles[node.name] = Console(machine, self.work)
        for nic in node.nics:
            self.switches.plug_in(nic)
        for bmc in node.bmcs:
            self.bmcs[bmc.name] = Bmc(bmc, self.design.logins(IPMI_AGENTS), self.work / f"{bmc.name}.bmc",
                                      partial(self.chassis, bmc.name))

    def add(self, node: Node, bases: Path) -> None:
        """Boots one more blank machine, which stays until the next restore."""
        self.design = replace(self.design, nodes=[*self.design.nodes, node])
        self.nodes.append(node.name)
        self.mount(node)
        for drive in self.machines[node.name].hardware.drives:
            disks.create(drive, self.image, bases)
        for pdu, outlet in node.outlets:
            self.pdus[pdu].outlets[outlet] = True
        self.update_power()
        self.consoles[node.name].wait_until_booted()
        self.consoles[node.name].run(START_NIC)

    def hang(self, name: str) -> None:
        """A paused machine's watchdog stands still too, so the rack acts for one that the machine has armed."""
        watchdog = self.consoles[name].attempt("cd /sys/class/watchdog/watchdog0 && cat state timeout")[1].split()
        machine = self.machines[name]
        self.note(f"{name} hangs")
        machine.pause()
        if watchdog[0] == "active":
            self.clock.sleep(int(watchdog[1]))
            with self.lock:
                if name not in self.fenced:
                    self.fenced.append(name)
                    self.note(f"the watchdog of {name} resets it")
                    machine.power_off()
                    machine.power_on()

    def node_options(self) -> list[str]:
        # Under a stretched clock, only the kernel's own watchdog keeps the machine's time.
        options = ["modules_load=softdog"] if "sbd" in self.design.packages and self.clock.stretch > 1 else []
        options += FRUGAL_PCSD if self.clock.stretch > 1 else []
        return options + (["systemd.mask=corosync-qnetd.service"] if self.design.arbiters else [])

    def hardware(self, node: Node, number: int) -> Hardware:
        if not node.nics or not all(nic.mac for nic in node.nics):
            raise Failure(f"every NIC of {node.name} needs a MAC address")
        network, address = installer_network(self.design, node)
        nic = next(nic for nic in node.nics if nic.link == network.link)
        installer = f"{node.host_name} {address}/{network.subnet.partition('/')[2]} {nic.mac.lower()}"
        is_client = node.name in (CLIENT, ARRAY)
        return Hardware(node.name, CLIENT_MIB if is_client else NODE_MIB, node.nics,
                        disks.drives(node, self.work / "disks"), installer, 2201 + number,
                        CLIENT_OPTIONS if is_client else self.node_options(), self.work, bool(self.design.guests))

    def note(self, text: str) -> None:
        self.events.append(f"{self.clock.text()} {text}")
        say(text)

    def panics(self) -> dict[str, str]:
        """Why kernels have crashed since the last restore. Only the serial consoles have that."""
        logs = {name: machine.log.read_bytes()[self.log_starts.get(name, 0):].decode(errors="replace")
                for name, machine in self.machines.items() if machine.log.exists()}
        return {name: panic[1].strip() for name, log in logs.items()
                if (panic := re.search(r"(?:PANIC|Kernel panic - not syncing): (.*)", log))}

    def install(self, bases: Path) -> None:
        """Boots machines on which only the operating system is installed."""
        for number, machine in enumerate(self.machines.values()):
            machine.disks_reversed = number % 2 == 0
            for drive in machine.hardware.drives:
                disks.create(drive, self.image, bases)
        self.update_power()
        for name in self.machines.keys() & {CLIENT, ARRAY}:
            self.machines[name].power_on()
        in_parallel(Console.wait_until_booted, self.consoles.values())
        in_parallel(lambda console: console.run(START_NIC), self.consoles.values())
        if ARRAY in self.machines:
            storage_array.provide(self.consoles[ARRAY], self.design)

    def chassis(self, name: str, request: str) -> str:
        machine = self.machines[name]
        with self.lock:
            if request in ("set power 0", "set shutdown 1", "set reset 1") and machine.is_on:
                self.fenced.append(name)
                self.note(f"the BMC of {name} cuts its power")
                machine.power_off()
            if request in ("set power 1", "set reset 1") and name in self.fed:
                machine.power_on()
        return f"power:{int(machine.is_on)}\n" if request == "get power" else ""

    def outlet_switched(self, pdu: Pdu, outlet: str) -> None:
        with self.lock:
            self.note(f"{pdu.device.name} switches {'on' if pdu.outlets[outlet] else 'off'} outlet {outlet}")
            self.fenced += [node.name for node in self.design.nodes
                            if (pdu.device.name, outlet) in node.outlets and not self.has_live_outlet(node)]
            self.update_power()

    def has_live_outlet(self, node: Node) -> bool:
        return not node.outlets or any(pdu not in self.pdus or self.pdus[pdu].outlets.get(outlet, True)
                                       for pdu, outlet in node.outlets)

    def set_plugged(self, names: list[str], plugged: bool) -> None:
        with self.lock:
            (self.unplugged.difference_update if plugged else self.unplugged.update)(names)
            self.update_power()

    def update_power(self) -> None:
        """A machine and its BMC start when power returns, as the runbook has the BIOS set."""
        for node in self.design.nodes:
            fed = node.name not in self.unplugged and self.has_live_outlet(node)
            if bmc := self.bmcs.get(node.name):
                # The simulator can only bind an address that is there.
                self.switches.set_reachable(bmc.device, True)
                bmc.set_powered(fed)
                if not fed or bmc.device.via in self.dead_switches:
                    self.switches.set_reachable(bmc.device, False)
            if not fed:
                self.fed.discard(node.name)
                self.machines[node.name].power_off()
            elif node.name not in self.fed:
                self.fed.add(node.name)
                self.machines[node.name].power_on()

    def set_cables(self, chosen: Callable[[str, Nic], bool], up: bool) -> None:
        for name in self.nodes:
            for nic in self.machines[name].hardware.nics:
                if chosen(name, nic):
                    self.machines[name].set_carrier(nic, up)

    def set_switch(self, name: str, up: bool) -> None:
        with self.lock:
            (self.dead_switches.discard if up else self.dead_switches.add)(name)
            self.set_cables(lambda _, nic: nic.via == name, up)
            for pdu in self.design.pdus:
                self.switches.set_reachable(pdu, pdu.via not in self.dead_switches)
            self.update_power()

    def save(self, folder: Path) -> None:
        """Ends the machines."""
        for machine in self.machines.values():
            machine.pause()
        state = {"time": self.clock.now(), "kilohertz": self.clock.kilohertz,
                 "reversed": {name: m.disks_reversed for name, m in self.machines.items()}}
        in_parallel(lambda machine: machine.save(folder / f"{machine.name}.memory"), self.machines.values())
        self.switch_off()
        run("cp", "-r", "--sparse=always", "--reflink=auto", self.work / "disks", folder)
        # Written last: a snapshot without it is incomplete.
        (folder / "state.json").write_text(json.dumps(state))

    def restore(self, folder: Path) -> None:
        self.switch_off()
        self.design = self.first_design
        for name in self.nodes[len(self.design.nodes):]:
            self.nodes.remove(name)
            del self.machines[name], self.consoles[name]
        state = json.loads((folder / "state.json").read_text())
        run("cp", "-r", "--remove-destination", "--sparse=always", "--reflink=auto", folder / "disks", self.work)
        self.unplugged.clear()
        for bmc in self.bmcs.values():
            bmc.set_logins(self.design.logins(IPMI_AGENTS))
        self.fed = set(self.nodes)
        for pdu in self.pdus.values():
            pdu.outlets = dict.fromkeys(pdu.outlets, True)
        for name, machine in self.machines.items():
            machine.without_carrier.clear()
            machine.disks_reversed = state["reversed"][name]
        self.clock.kilohertz = state["kilohertz"]
        in_parallel(lambda machine: machine.restore(folder / f"{machine.name}.memory"), self.machines.values())
        for name in list(self.dead_switches):
            self.set_switch(name, True)
        self.update_power()
        self.clock.set(state["time"])
        self.events.clear()
        self.fenced.clear()
        self.log_starts = {name: machine.log.stat().st_size for name, machine in self.machines.items()}
        for machine in self.machines.values():
            machine.resume()

    def replace(self, name: str, folder: Path) -> None:
        """Puts the machine of another snapshot in the place of one that is unplugged."""
        machine = self.machines[name]
        for drive in (drive for drive in machine.hardware.drives if not drive.disk.shared):
            run("cp", "--remove-destination", "--sparse=always", folder / "disks" / drive.file.name, drive.file)
        machine.disks_reversed = json.loads((folder / "state.json").read_text())["reversed"][name]
        machine.restore(folder / f"{name}.memory")
        machine.resume()
        self.set_plugged([name], True)
        self.consoles[name].run(f"date --set @{int(self.clock.now())}")
        self.note(f"a blank machine has taken the place of {name}")

    def reinstall(self, names: list[str], bases: Path) -> None:
        """Cuts the power, and installs the system anew. The other disks stay as they are."""
        self.set_plugged(names, False)
        for name in names:
            disks.create(self.machines[name].hardware.drives[0], self.image, bases)
        self.set_plugged(names, True)
        in_parallel(lambda name: self.consoles[name].wait_until_booted(), names)
        in_parallel(lambda name: self.consoles[name].run(START_NIC), names)
        self.note(f"{' and '.join(names)} have a new system")

    def switch_off(self) -> None:
        for machine in self.machines.values():
            machine.power_off()


def installer_network(design: Design, node: Node) -> tuple[Network, str]:
    """Where the operating system's installer has given the node an address, and which."""
    return next((network, address) for network, address in zip(design.networks, node.addresses)
                if address and any(nic.link == network.link for nic in node.nics))


def client_node(design: Design, clients: Network | None) -> Node:
    """This machine is also the qnetd host."""
    network = next((n for n in design.networks for host in design.arbiters if n.name == host.network), clients)
    if not network or clients not in (network, None) or any(not host.network for host in design.arbiters):
        raise Failure("the qnetd host needs an address on the network of the clients")
    if network.vlan:
        raise Failure(f"the client cannot be on a VLAN, as the network {network.name} is")
    devices = design.pdus + [bmc for node in design.nodes for bmc in node.bmcs]
    taken = {network.gateway, *(address for node in design.nodes for address in node.addresses),
             *(device.address for device in devices), *(r.parameters.get("ip") for r in design.resources)}
    subnet = ipaddress.ip_network(network.subnet)
    address = next(str(subnet[-index]) for index in range(2, subnet.num_addresses) if str(subnet[-index]) not in taken)
    address = next((host.address for host in design.arbiters), address)
    return Node(CLIENT, f"{CLIENT}.example.com", [address if other == network else "" for other in design.networks],
                [Nic("eth0", "52:54:00:ff:ff:01", network.link, 0, "")], [], [], [])

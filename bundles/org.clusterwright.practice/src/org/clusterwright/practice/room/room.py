"""The room: process 1 of a practice cluster. It builds what plan.json describes and then takes requests on a socket, one line of JSON each.

It prints "ready" when the socket is open. It ends when standard input does, unless "keep" was read there; the kernel then ends everything else.
"""
import json
import os
import sys
import threading

import devices
import journal
import network
import virtual
from devices import Bmc, Host, Pdu, address_of
from node import LAB, Node, key_pair, ssh_port
from system import Refused, leave_host, lock, run, serve, unix_listener

# Counting those that changes have removed.
MOST_NODES = 8
MOST_DEVICES = 256


def devices_in(plan):
    return [(kind, each) for kind, key in ((Pdu, "pdus"), (Bmc, "bmcs"), (Host, "hosts")) for each in plan[key]]


class Room:
    def __init__(self, plan):
        # Ports for nodes that a change may add can be had only while the host's network is in reach.
        self.ssh_ports = [ssh_port() for _ in range(MOST_NODES)]
        self.nodes = {node["name"]: Node(node, self.ssh_ports.pop()) for node in plan["nodes"]}
        leave_host()
        self.client_key, public_key = key_pair(LAB / "client_key")
        self.files = [(f"/etc/practice/{script.name}", 0o755, script.read_bytes())
                      for script in (LAB / "node").iterdir()]
        self.files.append(("/etc/practice/authorized_keys", 0o600, public_key.encode()))
        keys = [(key["path"], 0o400, os.urandom(key["bytes"])) for key in plan["keys"]]
        self.hypervisors = virtual.Hypervisors(self, plan["machines"])
        self.watchdog_seconds = plan["watchdogSeconds"]
        if self.watchdog_seconds:
            virtual.make_disks()
        for node in self.nodes.values():
            self.install(node, self.files + keys)
        self.pdus = {}
        self.devices = [kind(each, self, added=False) for kind, each in devices_in(plan)]
        self.devices_made = len(self.devices)
        self.failed = {}
        self.segments = {}
        self.dead_supplies = []

    def install(self, node, files):
        node.install(files)
        self.hypervisors.connect(node)
        if self.watchdog_seconds:
            virtual.Watchdog(node, self.watchdog_seconds)

    def ports(self):
        return [*(port for node in self.nodes.values() for port in node.ports), *(each.port for each in self.devices)]

    def device_for(self, kind, plan):
        return next((each for each in self.devices
                     if address_of(each.plan) == address_of(plan) and each.can_become(kind, plan)), None)

    def keep_devices(self, kept):
        for each in self.devices:
            if each not in kept:
                each.remove()
        self.devices = kept

    def extend_nodes(self, plans):
        """Returns the new ones."""
        if sum(plan["name"] not in self.nodes for plan in plans) > len(self.ssh_ports):
            raise Refused(f"a practice cluster has room for {MOST_NODES} nodes, counting removed ones; restart it")
        added = []
        for plan in plans:
            if plan["name"] in self.nodes:
                self.nodes[plan["name"]].extend(plan)
                continue
            node = Node(plan, self.ssh_ports.pop(), added=True)
            self.install(node, self.files)
            # Other threads read it without the lock.
            self.nodes = {**self.nodes, node.name: node}
            added.append(node)
        return added

    def extend_devices(self, plans):
        fitting = [self.device_for(kind, plan) for kind, plan in plans]
        self.devices_made += fitting.count(None)
        if None in fitting and self.devices_made > MOST_DEVICES:
            raise Refused("the practice cluster has had too many devices; restart it")
        taken = [address_of(plan) for _, plan in plans]
        self.keep_devices([each for each in self.devices if each in fitting or address_of(each.plan) not in taken])
        for each, (kind, plan) in zip(fitting, plans):
            if each:
                each.extend(plan)
            else:
                self.devices.append(kind(plan, self, added=True))

    def node_at(self, address):
        return next((node.name for node in self.nodes.values() for port in node.ports
                     if any(own.startswith(address + "/") for own in port.plan["addresses"])), "")

    def has_power(self, supply):
        pdu = self.pdus.get(supply["pdu"])
        return supply["name"] not in self.dead_supplies and (pdu is None or pdu.outlets.get(supply["outlet"], True))

    def update(self, device="", cause="", by=""):
        """Lets power and links follow the outlets and the failed parts. A node goes dark with its last supply."""
        for node in self.nodes.values():
            node.feed(any(map(self.has_power, node.plan["supplies"])), device, cause, by)
            node.update_ports()
        for each in self.devices:
            each.update_port()

    # The requests. Room.java is their only caller.

    def do_access(self):
        return {"key": self.client_key, "nodes": [
            {"name": node.name, "port": node.ssh.getsockname()[1], "key": node.host_key} for node in self.nodes.values()]}

    def do_state(self):
        return {"nodes": {name: node.state for name, node in self.nodes.items()}, "guests": journal.guests, "ranTwice": list(journal.ran_twice),
                "failed": [*self.failed, *(name for name, node in self.nodes.items() if node.state == "HUNG")]}

    def do_journal(self, last):
        return {"events": list(journal.events)[-last:]}

    def do_wire(self, failed, segments, blocked, deadSupplies):
        """failed has a sentence for each part that is broken now; the rest is what follows from that."""
        network.block_corosync([port.id for port in self.ports() if port.key in blocked])
        for part in failed.keys() - self.failed.keys():
            journal.note("FAILED", failed[part], subject=part)
        for part in self.failed.keys() - failed.keys():
            journal.note("HEALED", f"{part} was repaired", subject=part)
        self.failed, self.segments, self.dead_supplies = failed, segments, deadSupplies
        network.connect(self.ports(), segments)
        self.update(cause=" at its power supply")

    def do_extend(self, plan, secrets):
        devices.secrets.update(secrets)
        added = self.extend_nodes(plan["nodes"])
        self.extend_devices(devices_in(plan))
        self.hypervisors.machines = self.hypervisors.machines + plan["machines"]
        ports = [port for node in plan["nodes"] for port in node["ports"]]
        ports += [each["port"] for _, each in devices_in(plan)]
        for name in self.nodes.keys() - {node["name"] for node in plan["nodes"]}:
            self.nodes[name].give_up([address.partition("/")[0] for port in ports for address in port["addresses"]])
        network.connect(self.ports(), self.segments)
        self.update(cause=" at its power supply")
        for node in added:
            self.do_boot(node.name, True)

    def do_adopt(self, plan, faults):
        """It follows an "extend" with the same plan."""
        for port in self.ports():
            port.key = None
        for node in plan["nodes"]:
            self.nodes[node["name"]].adopt(node)
        kept = []
        for kind, wanted in devices_in(plan):
            kept.append(self.device_for(kind, wanted))
            kept[-1].port.key = wanted["port"]["id"]
            kept[-1].port.change(wanted["port"])
        members = [node["name"] for node in plan["nodes"]]
        kept += [each for each in self.devices if isinstance(each, Bmc) and each.node.name not in members]
        self.keep_devices(kept)
        self.hypervisors.machines = plan["machines"]
        self.pdus = {each.name: each for each in kept if isinstance(each, Pdu)}
        self.do_wire(**faults)

    def do_crash(self, node):
        self.nodes[node].hang()

    def do_off(self, node):
        self.nodes[node].power_off(cause=" by hand")

    def do_hold(self, hold):
        Node.firmware_seconds = None if hold else 15

    def do_boot(self, node, cluster):
        node = self.nodes[node]
        for supply in node.plan["supplies"]:
            if supply["pdu"] in self.pdus and supply["outlet"]:
                self.pdus[supply["pdu"]].switch(supply["outlet"], True)
        if not node.fed:
            raise Refused(f"{node.name} has no power")
        node.power_on()
        if node.state == "FIRMWARE":
            node.boot(cluster)

    def do_log(self, node):
        return {"log": self.nodes[node].log(), "console": self.nodes[node].console()}

    def answer(self, connection):
        line = connection.makefile(encoding="utf-8").readline()
        if not line:
            return
        request = json.loads(line)
        name = request.pop("do")
        try:
            if name == "run":
                reply = json.dumps(self.nodes[request["node"]].execute(request["command"], request["seconds"]))
            else:
                with lock:
                    reply = json.dumps(getattr(self, "do_" + name)(**request) or {})
        except (Refused, OSError) as error:
            reply = json.dumps({"error": str(error)})
        connection.sendall(reply.encode())


def main():
    room = Room(json.loads((LAB / "plan.json").read_text(encoding="utf-8")))
    listener = unix_listener("/run/shared/socket")
    # Only the user can enter the directory above it.
    os.chmod("/run/shared/socket", 0o666)
    run("umount", "--lazy", "/run/shared")
    serve(listener, room.answer)
    print("ready", flush=True)
    with open(LAB / "log", "w") as log:
        os.dup2(log.fileno(), sys.stdout.fileno())
        os.dup2(log.fileno(), sys.stderr.fileno())
    if sys.stdin.readline() == "keep\n":
        threading.Event().wait()


try:
    main()
except (Refused, OSError) as failure:
    print(failure, flush=True)
finally:
    if sys.exc_info()[0]:
        sys.excepthook(*sys.exc_info())
    # Without waiting for any thread.
    os._exit(0)

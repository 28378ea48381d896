"""The room: process 1 of a practice cluster. It builds what plan.json describes and then takes requests on a socket, one line of JSON each.

It prints "ready" when the socket is open. It ends when standard input does, unless "keep" was read there; the kernel then ends everything else.
"""
import json
import os
import sys
import threading

import journal
import network
from devices import Bmc, Host, Pdu
from node import LAB, Node, key_pair
from system import Refused, leave_host, lock, run, serve, unix_listener


class Room:
    def __init__(self, plan):
        self.nodes = {node["name"]: Node(node) for node in plan["nodes"]}
        leave_host()
        self.client_key, public_key = key_pair(LAB / "client_key")
        files = [(f"/etc/practice/{script.name}", 0o755, script.read_bytes()) for script in (LAB / "node").iterdir()]
        files.append(("/etc/practice/authorized_keys", 0o600, public_key.encode()))
        files += [(key["path"], 0o400, os.urandom(key["bytes"])) for key in plan["keys"]]
        for node in self.nodes.values():
            node.install(files)
        self.pdus = {pdu["name"]: Pdu(pdu, self) for pdu in plan["pdus"]}
        self.devices = [*self.pdus.values(), *(Bmc(bmc, self) for bmc in plan["bmcs"]), *map(Host, plan["hosts"])]
        self.failed = {}
        self.dead_supplies = []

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
        network.block_corosync(blocked)
        for part in failed.keys() - self.failed.keys():
            journal.note("FAILED", failed[part], subject=part)
        for part in self.failed.keys() - failed.keys():
            journal.note("HEALED", f"{part} was repaired", subject=part)
        self.failed, network.segments, self.dead_supplies = failed, segments, deadSupplies
        self.update(cause=" at its power supply")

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

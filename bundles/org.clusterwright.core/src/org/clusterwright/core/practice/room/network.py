"""Cables and switches. Each port is a veth pair; ports that can reach each other hang on the same bridge, called a segment."""
import subprocess

from system import run

# Which segment each port belongs on, as Cabling.java worked it out. A port without one has no link.
segments = {}
bridges = set()
blocked = []


class Port:
    def __init__(self, plan):
        self.id = plan["id"]
        self.plan = plan
        self.exists = False
        self.segment = None

    def create(self, namespace):
        """Puts the far end into a network namespace, with its addresses and routes."""
        device = self.plan["device"]
        run("ip", "link", "add", self.id, "mtu", "65535", "type", "veth", "peer", "name", device, "address", self.plan["mac"], "netns", namespace)
        self.exists = True
        self.segment = None
        commands = ["link set dev lo up", f"link set dev {device} mtu {self.plan['mtu']}", f"link set dev {device} up"]
        commands += [f"address add {address} dev {device}" + (" nodad" if ":" in address else "") for address in self.plan["addresses"]]
        commands += [f"route add {route} dev {device}" for route in self.plan["routes"]]
        # As on a server, an address or route that the kernel refuses does not keep the others from working.
        subprocess.run(["nsenter", f"--net={namespace}", "ip", "-force", "-batch", "-"], input="\n".join(commands), text=True, capture_output=True)

    def remove(self):
        if self.exists:
            self.exists = False
            subprocess.run(["ip", "link", "delete", self.id], capture_output=True)

    def update(self, alive):
        """Brings the link in line with the cabling. Whatever has no power or hangs is silent."""
        segment = segments.get(self.id) if alive else None
        if not self.exists or segment == self.segment:
            return
        if segment and segment not in bridges:
            run("ip", "link", "add", segment, "up", "type", "bridge", "mcast_snooping", "0")
            bridges.add(segment)
        # It fails if the node's root has deleted the interface, which then stays gone until the next boot.
        subprocess.run(["ip", "link", "set", self.id, *(["master", segment, "up"] if segment else ["nomaster", "down"])], capture_output=True)
        self.segment = segment


def block_corosync(ports):
    """Drops corosync's packets to and from these ports, as a wrong firewall rule would."""
    global blocked
    if ports != blocked:
        rules = "".join(f'{side} "{port}" udp dport 5404-5412 drop\n' for port in ports for side in ("iifname", "oifname"))
        run("nft", "-f", "-", stdin=f"flush ruleset\ntable bridge room {{\nchain forward {{\ntype filter hook forward priority 0\n{rules}}}\n}}\n")
        blocked = ports

"""Cables and switches. Each port is a veth pair; ports that can reach each other hang on the same bridge, called a segment."""
import itertools
import subprocess

from system import run

# Which segment each port belongs on. A port without one has no link.
segments = {}
bridges = set()
blocked = []
additions = itertools.count(1)


class Port:
    def __init__(self, plan, added=False):
        """A changed design numbers its ports anew, so one that is added later gets a name and MAC of its own."""
        self.id, self.mac = plan["id"], plan["mac"]
        # Its ID in the design that the nodes have; None if that design does not have it.
        self.key = self.id
        if added:
            number = next(additions)
            self.id, self.mac, self.key = f"added{number}", "02:00:01:" + number.to_bytes(3, "big").hex(":"), None
        self.plan = plan
        self.namespace = None
        self.exists = False
        self.segment = None

    def create(self, namespace):
        """Puts the far end into a network namespace, with its addresses and routes."""
        run("ip", "link", "add", self.id, "mtu", "65535", "type", "veth",
            "peer", "name", self.plan["device"], "address", self.mac, "netns", namespace)
        self.namespace = namespace
        self.exists = True
        self.segment = None
        self.configure(["link set dev lo up"])

    def configure(self, first):
        device = self.plan["device"]
        commands = [*first, f"link set dev {device} mtu {self.plan['mtu']}", f"link set dev {device} up"]
        commands += [f"address add {address} dev {device}" + (" nodad" if ":" in address else "") for address in self.plan["addresses"]]
        commands += [f"route add {route} dev {device}" for route in self.plan["routes"]]
        # As on a server, an address or route that the kernel refuses does not keep the others from working.
        subprocess.run(["nsenter", f"--net={self.namespace}", "ip", "-force", "-batch", "-"],
                       input="\n".join(commands), text=True, capture_output=True)

    def extend(self, plan):
        """Gives it the addresses and routes of another design as well."""
        both = {kind: list(dict.fromkeys(self.plan[kind] + plan[kind])) for kind in ("addresses", "routes")}
        self.change({**plan, **both})

    def change(self, plan):
        old, self.plan = self.plan, plan
        if not self.exists or all(old[kind] == plan[kind] for kind in ("addresses", "routes", "mtu")):
            return
        device = plan["device"]
        # Otherwise the other addresses of a subnet would go with its first.
        subprocess.run(["nsenter", f"--net={self.namespace}", "sysctl", "net.ipv4.conf.all.promote_secondaries=1"],
                       capture_output=True)
        self.configure([f"{word} delete {each} dev {device}"
                        for word, kind in (("route", "routes"), ("address", "addresses"))
                        for each in old[kind] if each not in plan[kind]])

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


def connect(ports, planned):
    """planned is what Cabling.java worked out for the design that the nodes have.

    A port of an earlier or a coming design joins the first one on its network that has a link.
    """
    global segments
    segments = {port.id: planned[port.key] for port in ports if port.key in planned}
    networks = {}
    for port in ports:
        if port.id in segments:
            networks.setdefault(port.plan["network"], segments[port.id])
    for port in ports:
        if port.key is None:
            segments[port.id] = networks.setdefault(port.plan["network"], "x" + port.id)


def block_corosync(ports):
    """Drops corosync's packets to and from these ports, as a wrong firewall rule would."""
    global blocked
    if ports != blocked:
        rules = "".join(f'{side} "{port}" udp dport 5404-5412 drop\n' for port in ports for side in ("iifname", "oifname"))
        run("nft", "-f", "-", stdin=f"flush ruleset\ntable bridge room {{\nchain forward {{\ntype filter hook forward priority 0\n{rules}}}\n}}\n")
        blocked = ports

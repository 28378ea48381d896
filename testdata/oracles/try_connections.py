"""Tries each connection that generated files configure, through the generated firewall.

usage: unshare --net python3 try_connections.py UNPACKED CASE...

A case is a directory with the tree of each node. UNPACKED holds the packages of nftables and firewalld. Each node gets
a network namespace, and all are joined by a bridge in ours. The output has a line for each connection:
"CASE passes ..." or "CASE FAILS ...".
"""
import ctypes
import importlib
import os
import re
import select
import shutil
import socket
import struct
import subprocess
import sys
import traceback
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Iterator

from configured_connections import QUORUM_HOST, Connection, Tree

CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)
UNPACKED = Path(sys.argv[1]).resolve()
UNUSED_PORT = 9
WAIT_SECONDS = 5


class Namespace:
    def __init__(self, opened: ExitStack) -> None:
        with self.returning():
            if LIBC.unshare(CLONE_NEWNET):
                raise OSError(ctypes.get_errno(), "unshare")
            self.handle = os.open("/proc/self/ns/net", os.O_RDONLY)
        opened.callback(os.close, self.handle)
        self.path = f"/proc/{os.getpid()}/fd/{self.handle}"

    @staticmethod
    def switch(handle: int) -> None:
        if LIBC.setns(handle, CLONE_NEWNET):
            raise OSError(ctypes.get_errno(), "setns")

    @contextmanager
    def returning(self) -> Iterator[None]:
        home = os.open("/proc/self/ns/net", os.O_RDONLY)
        try:
            yield
        finally:
            self.switch(home)
            os.close(home)

    @contextmanager
    def entered(self) -> Iterator[None]:
        with self.returning():
            self.switch(self.handle)
            yield


def run(*command: str, text: str) -> None:
    subprocess.run(command, input=text, text=True, check=True)


def load_firewalld(tree: Tree) -> None:
    """Runs the daemon's own code without D-Bus. It leaves its rules in nftables."""
    config = importlib.import_module("firewall.config")
    firewall = importlib.import_module("firewall.core.fw")
    shutil.copy(UNPACKED / "etc/firewalld/firewalld.conf", tree.root / "etc/firewalld")
    config.set_system_config_paths(str(tree.root / "etc/firewalld"))
    config.set_default_config_paths(str(UNPACKED / "usr/lib/firewalld"))
    child = os.fork()
    if child == 0:
        try:
            firewall.Firewall()._start()
        except Exception:
            traceback.print_exc()
            os._exit(1)
        os._exit(0)
    if os.waitpid(child, 0)[1]:
        raise RuntimeError(f"firewalld refuses {tree.root}")


def iptables_as_nft(tree: Tree) -> str:
    """The rules that the patches add, inside those that EL6 installs. Multicast and IGMP are not tried."""
    rules = ["ct state established,related accept", "meta l4proto { icmp, ipv6-icmp } accept", "tcp dport 22 accept"]
    for family, name in ("ip", "iptables"), ("ip6", "ip6tables"):
        patch = tree.read(f"**/*{name}*")
        for source, protocol, ports in re.findall(r"-A INPUT -s (\S+) -p (\w+) -m \w+ --dport (\S+)", patch):
            rules.append(f"{family} saddr {source} {protocol} dport {ports.replace(':', '-')} accept")
    return "table inet el6 {\nchain input {\ntype filter hook input priority 0; policy drop\n%s\n}\n}\n" \
        % "\n".join(rules)


def load_firewall(tree: Tree) -> None:
    if (tree.root / "etc/firewalld").is_dir():
        load_firewalld(tree)
    else:
        run(str(UNPACKED / "usr/sbin/nft"), "-f", "-", text=tree.read("etc/nftables.conf") or iptables_as_nft(tree))


def connect_hosts(addresses: dict[str, list[str]], opened: ExitStack) -> dict[str, Namespace]:
    switch = Namespace(opened)
    hosts = {name: Namespace(opened) for name in addresses}
    cables = "".join(f"link add name port{i} up master switch type veth peer name wire netns {host.path}\n"
                     for i, host in enumerate(hosts.values()))
    with switch.entered():
        run("ip", "-batch", "-", text="link add name switch up type bridge mcast_snooping 0\n" + cables)
    for name, host in hosts.items():
        own = "".join(f"address add {a} dev wire{' nodad' if ':' in a else ''}\n" for a in addresses[name])
        with host.entered():
            run("ip", "-batch", "-", text="link set wire up\n" + own + "route add default dev wire\n")
    return hosts


def sctp_init(port: int) -> bytes:
    """The first packet of an association. It is sent raw, so that the kernel needs no SCTP."""
    head = struct.pack("!HHI", 40000, port, 0)
    chunk = struct.pack("!BBHIIHHI", 1, 0, 20, 1, 65535, 1, 1, 1)
    crc = 0xFFFFFFFF
    for byte in head + bytes(4) + chunk:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return head + struct.pack("<I", crc ^ 0xFFFFFFFF) + chunk


def arrives(connection: Connection, hosts: dict[str, Namespace], seconds: float) -> bool:
    """TCP must finish its handshake. Each call comes from a new port, so that none counts as a reply to another."""
    family = socket.AF_INET6 if ":" in connection.address else socket.AF_INET
    kind, protocol = {"tcp": (socket.SOCK_STREAM, 0), "udp": (socket.SOCK_DGRAM, 0),
                      "sctp": (socket.SOCK_RAW, socket.IPPROTO_SCTP)}[connection.protocol]
    target = (connection.address, 0 if kind == socket.SOCK_RAW else connection.port)
    with hosts[connection.listener].entered():
        listener = socket.socket(family, kind, protocol)
    with hosts[connection.caller].entered():
        caller = socket.socket(family, kind, protocol)
    with listener, caller:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind(target)
        caller.bind((connection.source, 0))
        caller.setblocking(False)
        if kind == socket.SOCK_STREAM:
            listener.listen()
            caller.connect_ex(target)
        else:
            caller.sendto(sctp_init(connection.port) if kind == socket.SOCK_RAW else b"?", target)
        return bool(select.select([listener], [], [], seconds)[0])


def try_case(case: Path) -> None:
    trees = {path.name: Tree(path) for path in sorted(case.iterdir())}
    connections = sorted({connection for tree in trees.values() for connection in tree.connections()})
    addresses = {name: tree.addresses() for name, tree in trees.items()}
    # The quorum host has no files, and a node may have an address that its network files do not list.
    for connection in connections:
        own = addresses.setdefault(connection.listener, [])
        if connection.address not in [address.split("/")[0] for address in own]:
            own.append(connection.address)
    with ExitStack() as opened:
        hosts = connect_hosts(addresses, opened)
        for name, tree in trees.items():
            with hosts[name].entered():
                load_firewall(tree)
        seconds: float = WAIT_SECONDS
        for connection in connections:
            passes = arrives(connection, hosts, seconds)
            print(case.name, "passes" if passes else "FAILS", *connection)
            if not passes:
                seconds = 0.05
        # A firewall that was not loaded would let everything pass.
        for connection in {one.listener: one for one in connections if one.listener != QUORUM_HOST}.values():
            if arrives(connection._replace(protocol="tcp", port=UNUSED_PORT), hosts, 0.02):
                print(case.name, "FAILS to close an unused port of", connection.listener)


if __name__ == "__main__":
    sys.path.insert(0, str(UNPACKED / "usr/lib/python3/dist-packages"))
    for argument in sys.argv[2:]:
        try_case(Path(argument).resolve())

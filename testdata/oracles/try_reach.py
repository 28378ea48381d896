"""Finds out who reaches which port of the first node, through its generated firewall.

usage: unshare --net python3 try_reach.py UNPACKED TREE

TREE holds the node's files, and the file "probes". Its three lines are the node's addresses, the callers' addresses,
and the ports, as in "tcp/80". The output has a line "CALLER ADDRESS PORT" for each packet that arrives.
"""
import select
import socket
import sys
import time
from contextlib import ExitStack
from pathlib import Path

from configured_connections import Tree
from try_connections import UNPACKED, WAIT_SECONDS, Namespace, connect_hosts, load_firewall, run

KINDS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}
# The protocol, the head of a request, and the offset and value of a reply's type.
PINGS = {socket.AF_INET: (socket.IPPROTO_ICMP, b"\x08\x00\xf7\xff", 20, 0),
         socket.AF_INET6: (socket.IPPROTO_ICMPV6, b"\x80\x00\x00\x00", 0, 129)}
QUIET_SECONDS = 0.01


def family(address: str) -> socket.AddressFamily:
    return socket.AF_INET6 if ":" in address else socket.AF_INET


def listen(port: str, opened: ExitStack) -> socket.socket:
    protocol, number = port.split("/")
    listener = opened.enter_context(socket.socket(socket.AF_INET6, KINDS[protocol]))
    listener.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
    listener.bind(("", int(number)))
    if protocol == "tcp":
        listener.listen()
    return listener


def call(caller: str, address: str, port: str, opened: ExitStack) -> None:
    protocol, number = port.split("/")
    sender = opened.enter_context(socket.socket(family(caller), KINDS[protocol]))
    sender.setblocking(False)
    sender.bind((caller, 0))
    if protocol == "tcp":
        sender.connect_ex((address, int(number)))
    else:
        sender.sendto(b"?", (address, int(number)))


def next_caller(listener: socket.socket) -> str:
    if listener.type == socket.SOCK_STREAM:
        connection, origin = listener.accept()
        connection.close()
    else:
        origin = listener.recvfrom(1)[1]
    return str(origin[0]).removeprefix("::ffff:")


def await_route(world: Namespace, caller: str, address: str) -> None:
    """Each generated firewall answers ping. Once it has, neither side has to hold packets back for ARP."""
    protocol, request, offset, reply = PINGS[family(caller)]
    with world.entered(), socket.socket(family(caller), socket.SOCK_RAW, protocol) as ping:
        ping.bind((caller, 0))
        deadline = time.monotonic() + WAIT_SECONDS
        while time.monotonic() < deadline:
            ping.sendto(request + bytes(4), (address, 0))
            while select.select([ping], [], [], QUIET_SECONDS)[0]:
                if ping.recv(100)[offset] == reply:
                    return
    raise TimeoutError(f"{address} does not answer {caller}")


def try_tree(root: Path) -> None:
    addresses, callers, ports = [line.split() for line in (root / "probes").read_text().splitlines()]
    with ExitStack() as opened:
        hosts = connect_hosts({"node": addresses, "world": callers}, opened)
        for host in hosts.values():
            with host.entered():
                run("ip", "-6", "-batch", "-", text="route add ::/0 dev wire\n")
        with hosts["node"].entered():
            load_firewall(Tree(root))
            listeners = {listen(port, opened): port for port in ports}
        for caller in callers:
            for address in [one for one in addresses if family(one) == family(caller)]:
                await_route(hosts["world"], caller, address)
                with ExitStack() as calls:
                    with hosts["world"].entered():
                        for port in ports:
                            call(caller, address, port, calls)
                    # The answer to this ping follows those to the calls.
                    await_route(hosts["world"], caller, address)
                    while ready := select.select(list(listeners), [], [], QUIET_SECONDS)[0]:
                        for listener in ready:
                            print(next_caller(listener), address, listeners[listener])


if __name__ == "__main__":
    sys.path.insert(0, str(UNPACKED / "usr/lib/python3/dist-packages"))
    try_tree(Path(sys.argv[2]).resolve())

"""Compares the kernel's devices and routes with testdata/machines/el9.cluster.

The expected values are written here, not derived by the product, so that a fault in the product cannot hide.
"""
import json
import socket
import struct
import time
from typing import Any

from el9_checks import Checks, answers
from host import wait_until

MAC = "00:00:5e:00:53:"
# The keys are those of `ip -details -json address`. A NIC is listed by its MAC address, and has an ifname only if the
# bundle names it. Whatever is not stated is as in PLAIN.
PLAIN: dict[str, object] = {"mtu": 1500, "master": None, "addresses": []}
DEVICES: dict[str, dict[str, object]] = {
    MAC + "10": {"ifname": "lan_link1", "master": "bond0"},
    MAC + "11": {"ifname": "lan_link2", "master": "bond0"},
    MAC + "12": {"master": "bond1", "mtu": 4000},
    MAC + "13": {"master": "bond1", "mtu": 4000},
    MAC + "14": {"ifname": "storage0", "mtu": 9000, "addresses": ["10.10.0.11/24"]},
    MAC + "15": {"master": "bond2", "mtu": 9000},
    MAC + "16": {"master": "bond2", "mtu": 9000},
    MAC + "17": {"ifname": "second0", "addresses": ["10.30.0.11/24"]},
    MAC + "18": {},
    "bond0": {"info_kind": "bond", "master": "vbr0", "mode": "active-backup", "miimon": 100, "updelay": 0,
              "downdelay": 200, "primary": "lan_link2", "primary_reselect": "better", "num_peer_notif": 3},
    "bond1": {"info_kind": "bond", "mode": "active-backup", "miimon": 100, "updelay": 120000, "mtu": 4000,
              "addresses": ["10.20.0.11/24"]},
    "bond2": {"info_kind": "bond", "master": "vbr2", "mode": "802.3ad", "miimon": 50, "ad_lacp_rate": "fast",
              "xmit_hash_policy": "layer3+4", "mtu": 9000},
    "bond0.30": {"info_kind": "vlan", "link": "bond0", "id": 30, "master": "vbr30"},
    "bond1.40": {"info_kind": "vlan", "link": "bond1", "id": 40, "mtu": 1400, "addresses": ["10.40.0.11/24"]},
    "vbr0": {"info_kind": "bridge", "stp_state": 0, "addresses": ["192.168.10.11/24", "2001:db8:10::11/64"]},
    "vbr2": {"info_kind": "bridge", "stp_state": 0, "mtu": 9000, "addresses": ["10.50.0.11/24"]},
    "vbr30": {"info_kind": "bridge", "stp_state": 0},
}
ROUTES = {
    "-4": ["10.41.0.0/16 via 10.40.0.254 dev bond1.40", "192.168.70.0/24 via 192.168.10.254 dev vbr0",
           "default via 192.168.10.1 dev vbr0"],
    "-6": ["2001:db8:70::/48 via 2001:db8:10::fe dev vbr0", "default via 2001:db8:10::1 dev vbr0"],
}
ETH_P_ALL = 3


def check(checks: Checks) -> None:
    """NIC names, bonds, bridges, VLANs, MTU, addresses and routes are as designed, and a bond fails over."""
    checks.expect("exit code of nm-online", 0, checks.attempt("nm-online --wait-for-startup --quiet")[0])
    checks.attempt("nmcli device; cat /proc/net/bonding/*")
    check_devices(checks)
    profiles = [line.split(":") for line in checks.run("nmcli -t -f NAME,STATE connection").splitlines()]
    checks.expect("profiles that are not activated", ["eth7"], [n for n, state in profiles if state != "activated"])
    check_routes(checks)
    checks.expect("name servers", ["192.168.10.2", "192.168.10.3"],
                  checks.run("sed -n 's/^nameserver //p' /run/NetworkManager/resolv.conf").split())
    checks.expect("host name", "node1.example.com", checks.run("uname -n").strip())
    check_traffic(checks)


def check_routes(checks: Checks) -> None:
    for version, expected in ROUTES.items():
        routes = json.loads(checks.run(f"ip {version} -json route"))
        found = sorted(f"{r['dst']} via {r['gateway']} dev {r['dev']}" for r in routes if "gateway" in r)
        checks.expect(f"IPv{version[1]} routes", expected, found)


def check_traffic(checks: Checks) -> None:
    switch = checks.switches.bridge("bond1")
    checks.expect("10.40.0.11 answers in VLAN 40", True, answers_in_vlan(switch, 40, "10.40.0.11"))
    checks.expect("10.40.0.11 answers in VLAN 41", False, answers_in_vlan(switch, 41, "10.40.0.11"))
    check_failover(checks)


def read_devices(checks: Checks) -> dict[str, dict[str, Any]]:
    devices = {}
    for device in json.loads(checks.run("ip -details -json address")):
        details = device.get("linkinfo", {})
        addresses = [f"{a['local']}/{a['prefixlen']}" for a in device["addr_info"] if a["scope"] == "global"]
        name = device["ifname"] if "info_kind" in details else device.get("permaddr", device["address"])
        if device["ifname"] != "lo":
            devices[name] = device | details | details.get("info_data", {}) | {"addresses": addresses}
    return devices


def check_devices(checks: Checks) -> None:
    devices = read_devices(checks)
    checks.expect("devices", sorted(DEVICES), sorted(devices))
    for name, settings in DEVICES.items():
        for key, value in (PLAIN | settings).items():
            checks.expect(f"{key} of {name}", value, devices.get(name, {}).get(key))
        if settings:
            checks.expect(f"state of {name}", "UP", devices.get(name, {}).get("operstate"))


def answers_in_vlan(switch: str, vlan: int, address: str) -> bool:
    """Sends a tagged ARP request. This needs no VLAN support in the kernel of the host."""
    with socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ALL)) as wire:
        wire.bind((switch, ETH_P_ALL))
        own, target = wire.getsockname()[4], socket.inet_aton(address)
        request = struct.pack("!HHHBBH", 0x0806, 1, 0x0800, 6, 4, 1) + own + target[:3] + b"\x63" + bytes(6) + target
        wire.send(b"\xff" * 6 + own + struct.pack("!HH", 0x8100, vlan) + request)
        deadline = time.monotonic() + 3
        while (left := deadline - time.monotonic()) > 0:
            wire.settimeout(left)
            try:
                frame = wire.recv(2048)
            except TimeoutError:
                break
            arp = frame[16:] if frame[12:14] == b"\x81\x00" else frame[12:]
            if arp[:2] == b"\x08\x06" and arp[8:10] == b"\x00\x02" and arp[16:20] == target:
                return True
    return False


def check_failover(checks: Checks) -> None:
    def active() -> str:
        return checks.run("cat /sys/class/net/bond0/bonding/active_slave").strip()

    machine = checks.console.machine
    first = active()
    cable = next(nic for nic in machine.hardware.nics if DEVICES[nic.mac.lower()].get("ifname") == first)
    checks.add_neighbor("lan", "192.168.10.99")
    machine.set_carrier(cable, False)
    try:
        wait_until(lambda: active() not in (first, ""), 30, "bond0 uses its other link")
        checks.expect(f"vbr0 answers without the cable of {first}", True,
                      answers("192.168.10.99", "192.168.10.11", "tcp", 22, seconds=20))
    finally:
        machine.set_carrier(cable, True)

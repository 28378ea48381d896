"""The parts of releng/bed netplan-machine. The devices and routes must be the same as under NetworkManager."""
import time

from el9_checks import Checks, answers
from el9_network import MAC, check_devices, check_routes, check_traffic, read_devices
from host import wait_until

WAIT_ONLINE = "/usr/lib/systemd/systemd-networkd-wait-online --timeout 50"
FLOATING = ["192.168.10.50/24", "2001:db8:10::50/64"]
# On a network without floating addresses, and so without "critical: true".
UNPROTECTED = "10.50.0.50/24"


def check(checks: Checks) -> None:
    """NIC names, bonds, bridges, VLANs, MTU, addresses and routes are as designed, and a bond fails over."""
    checks.expect("exit code of networkd-wait-online", 0, checks.attempt(WAIT_ONLINE)[0])
    checks.attempt("networkctl; netplan get; cat /proc/net/bonding/*")
    checks.expect("netplan's files", "600 /etc/netplan/90-el9.yaml",
                  checks.run("stat -c '%a %n' /etc/netplan/*").strip())
    checks.expect("output of netplan generate", "", checks.run("netplan generate 2>&1"))
    check_devices(checks)
    check_routes(checks)
    checks.expect("name servers", ["192.168.10.2", "192.168.10.3"],
                  checks.run("sed -n 's/^nameserver //p' /run/systemd/resolve/resolv.conf").split())
    checks.expect("multicast snooping of vbr30 and vbr0", ["0", "1"],
                  checks.run("cd /sys/class/net; cat vbr30/bridge/multicast_snooping vbr0/bridge/multicast_snooping")
                  .split())
    checks.expect("speed and duplex of storage0", ["1000", "full"],
                  checks.run("cd /sys/class/net/storage0; cat speed duplex").split())
    checks.expect("addresses of the unnumbered vbr30", "", checks.run("ip -o address show dev vbr30"))
    check_traffic(checks)


def check_restart(checks: Checks) -> None:
    """Floating addresses survive a restart of systemd-networkd, and one on a network without any does not."""
    checks.run("; ".join([*(f"ip address replace {address} dev vbr0" for address in FLOATING),
                          f"ip address replace {UNPROTECTED} dev vbr2"]))
    checks.run("systemctl restart systemd-networkd")
    checks.attempt(WAIT_ONLINE)
    wait_until(lambda: UNPROTECTED not in read_devices(checks)["vbr2"]["addresses"], 60,
               "systemd-networkd has removed the address from the bridge that is not critical")
    addresses = read_devices(checks)["vbr0"]["addresses"]
    checks.expect("floating addresses after the restart", FLOATING, [a for a in FLOATING if a in addresses])
    checks.add_neighbor("lan", "192.168.10.99")
    checks.expect("192.168.10.50 answers", True, answers("192.168.10.99", "192.168.10.50", "tcp", 22, seconds=20))
    checks.run("; ".join(f"ip address delete {address} dev vbr0" for address in FLOATING))
    check_devices(checks)
    check_routes(checks)


def check_external(checks: Checks) -> None:
    """The drop-in for networks that others configure keeps an address on a device without `critical`."""
    units = "/etc/systemd/system/systemd-networkd.service.d"
    checks.run(f"cp -r /root/external/node1{units} /etc/systemd/system && systemctl daemon-reload")
    checks.run(f"ip address replace {UNPROTECTED} dev vbr2 && systemctl restart systemd-networkd")
    checks.expect("exit code of networkd-wait-online", 0, checks.attempt(WAIT_ONLINE)[0])
    checks.expect("addresses of vbr2 after the restart", ["10.50.0.11/24", UNPROTECTED],
                  sorted(read_devices(checks)["vbr2"]["addresses"]))
    checks.expect("output of netplan generate", "", checks.run("netplan generate 2>&1"))
    checks.run(f"rm -r {units} /run/systemd/network/*.network.d && systemctl daemon-reload")
    checks.run(f"ip address delete {UNPROTECTED} dev vbr2")


def check_carrier(checks: Checks) -> None:
    """A NIC keeps its address without a cable, as it must when the peer on a direct link reboots."""
    machine = checks.console.machine
    cable = next(nic for nic in machine.hardware.nics if nic.mac.lower() == MAC + "14")
    machine.set_carrier(cable, False)
    try:
        wait_until(lambda: "NO-CARRIER" in read_devices(checks)[MAC + "14"]["flags"], 30, "storage0 has no carrier")
        # Without ignore-carrier, systemd-networkd waits up to 5 s of the machine's slower clock.
        time.sleep(20)
        checks.expect("addresses of storage0 without a cable", ["10.10.0.11/24"],
                      read_devices(checks)[MAC + "14"]["addresses"])
    finally:
        machine.set_carrier(cable, True)

"""The part of selinux-machine that reloads firewalld under a container. It has nothing to do with SELinux."""
import shlex

from el9_checks import Checks, answers
from offline_site import MAKE_IMAGE
from selinux_labels import BUNDLE, run_twice

CLIENT = "192.168.10.1"
NODE = "192.168.10.11"
IMAGE = "localhost/front:1"
UNIT = "netavark-firewalld-reload"
# The machine's policy has no module for containers. firewalld 2.3 flushes iptables only if it has a direct rule.
SETUP = f"""
set -e
setenforce 0
nic=$(grep -l 00:00:5e:00:53:10 /sys/class/net/*/address | cut -d / -f 5)
ip address replace {NODE}/24 dev $nic
ip link set $nic up
echo '<direct><chain ipv="ipv4" table="filter" chain="site"/></direct>' > /etc/firewalld/direct.xml
systemctl start firewalld
"""


def is_reachable() -> bool:
    return answers(CLIENT, NODE, "tcp", 8080)


def is_trusted(checks: Checks) -> bool:
    return "10.88.0.0/16" in checks.run("nft list table inet firewalld")


def expect_restored(checks: Checks, when: str) -> None:
    """The unit works in the background."""
    checks.console.machine.clock.wait_until(lambda: is_reachable() and is_trusted(checks), 40,
                                            f"podman's rules are back {when}")
    checks.expect(f"the port answers {when}", True, is_reachable())


def check(checks: Checks) -> None:
    """a container's published port outlasts a reload of firewalld (permissive)"""
    checks.run(SETUP)
    for driver in ("iptables", "nftables"):
        settings = f'[containers]\nlabel = false\n[network]\nfirewall_driver = "{driver}"\n'
        checks.run("cat > /etc/containers/containers.conf", settings.encode())
        checks.run(f"podman image exists {IMAGE} || " + shlex.join(["sh", "-ec", MAKE_IMAGE, "-", "/tmp/front", IMAGE]))
        checks.run(f"podman run -d --replace --pull never --name front -p 8080:8080 {IMAGE}")
        check_driver(checks, driver)
        checks.run("podman rm -f front")
        checks.expect(f"{driver}: a rule outlasts the container", False,
                      "8080" in checks.run("nft list ruleset; iptables-save"))
        checks.run(f"systemctl disable --now {UNIT}")


def check_driver(checks: Checks, driver: str) -> None:
    expect_restored(checks, f"with {driver}")
    checks.run("firewall-cmd --reload")
    checks.expect(f"{driver}: after a bare reload, the port answers", driver == "nftables", is_reachable())
    checks.expect(f"{driver}: and firewalld trusts the containers", False, is_trusted(checks))

    checks.run(f"mv /usr/lib/systemd/system/{UNIT}.service /root")
    checks.run(f"sh {BUNDLE}/steps/16-container-ports.sh && sh -e /root/reload.sh")
    expect_restored(checks, "after a change on a node without the unit")
    checks.run(f"mv /root/{UNIT}.service /usr/lib/systemd/system")

    run_twice(checks, "container-ports")
    # podman would print the container's ID.
    checks.expect("a change leaves the work to the unit", "success", checks.run("sh -e /root/reload.sh").strip())
    expect_restored(checks, "after a change")
    for command in ("firewall-cmd --reload", "systemctl restart firewalld"):
        checks.run(command)
        expect_restored(checks, f"after {command}")

"""Stock machines: what the installer leaves on them, and the name server and repository of their site."""
import subprocess
import sys
from pathlib import Path

from design import PASSWORD, Design, Network
from el_packages import INSTALLED, SERVER_NAME, repository_section, write
from el_repository import PATCH
from host import Failure, run
from image import EL_FILES, is_el
from rack import CLIENT, Rack, in_parallel, installer_network

USER = "admin"
# Behind the gateway, so a node that loses its default route or its name server gets no more packages.
SERVER_ADDRESS = "198.18.0.1"

ACCOUNT = f"""
useradd --create-home --shell /bin/bash --user-group {USER}
echo '{USER}:{PASSWORD}' | chpasswd
install -d -m 700 -o {USER} -g {USER} ~{USER}/.ssh
install -m 600 -o {USER} -g {USER} /root/.ssh/authorized_keys ~{USER}/.ssh
"""
DEBIAN_INSTALLER = f"""
usermod --groups sudo {USER}
printf '    gateway %s\\n    dns-nameservers %s\\n' "$1" {SERVER_ADDRESS} >> /etc/network/interfaces
ip route replace default via "$1"
echo 'nameserver {SERVER_ADDRESS}' > /etc/resolv.conf
echo 'deb [trusted=yes] http://{SERVER_NAME}/ ./' > /etc/apt/sources.list
apt-get update --error-on=any
"""
EL_INSTALLER = f"""
usermod --groups wheel {USER}
nic=$(ip -o route get "$1" | cut -d ' ' -f 3)
nmcli connection modify $nic ipv4.gateway "$1" ipv4.dns {SERVER_ADDRESS}
nmcli connection up $nic
dnf -qy install {" ".join(INSTALLED)} {PATCH}
"""
EL_VERSIONS = {"el9": "9.6", "el10": "10.1"}
# Whether each is enabled.
EL_REPOSITORIES = {"baseos": True, "appstream": True, "extras": True, "highavailability": False, "crb": False,
                   "updates": False}
# Only the console still lets root in.
LOCK_ROOT = """
mv /root/.ssh/authorized_keys /etc/ssh/rack-console-keys
sed -i '/^ExecStart=/ s|$| -f /dev/null -o AuthorizedKeysFile=/etc/ssh/rack-console-keys|' \
    /etc/systemd/system/rack-console@.service
systemctl daemon-reload
"""


def el_release(stack: str) -> str:
    """Writes the files of almalinux-release."""
    version = EL_VERSIONS[stack]
    return (write("/usr/lib/os-release", f'NAME="AlmaLinux"\nID="almalinux"\nID_LIKE="rhel centos fedora"\n'
                  f'VERSION_ID="{version}"\nPLATFORM_ID="platform:{stack}"\nPRETTY_NAME="AlmaLinux {version}"\n')
            + write("/etc/redhat-release", f"AlmaLinux release {version}\n")
            + write("/etc/dnf/vars/releasever", f"{stack[2:]}\n")
            + "".join(write(f"/etc/yum.repos.d/almalinux-{name}.repo", repository_section(name, is_enabled))
                      for name, is_enabled in EL_REPOSITORIES.items()))


def login_network(design: Design) -> Network:
    """The only network on which the machines have an address before the design is applied."""
    network, *others = {installer_network(design, node)[0] for node in design.nodes}
    if others or not network.gateway or network.vlan:
        raise Failure("for --stock, the design's first network needs all nodes, a gateway and no VLAN")
    return network


class Site:
    """Its servers run in the rack's network namespace, and end with the rack's PID namespace."""

    def __init__(self, rack: Rack, repository: Path, logs: Path, is_hardened: bool) -> None:
        self.rack = rack
        self.repository = repository
        self.network = login_network(rack.design)
        stack = rack.design.stack
        self.installer = ACCOUNT + (el_release(stack) + EL_INSTALLER if is_el(stack) else DEBIAN_INSTALLER) + LOCK_ROOT
        self.hardening = (EL_FILES / "harden.sh").read_text() if is_hardened else ""
        run("ip", "address", "add", SERVER_ADDRESS, "dev", "lo")
        web = [sys.executable, "-m", "http.server", "--protocol", "HTTP/1.1", "--bind", SERVER_ADDRESS, "80"]
        names = ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--address=/#/",
                 f"--host-record={SERVER_NAME},{SERVER_ADDRESS}", f"--listen-address={SERVER_ADDRESS}",
                 "--bind-interfaces"]
        with (logs / "site.log").open("w") as log:
            for command in (web, names):
                subprocess.Popen(command, cwd=repository, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                 start_new_session=True)

    def finish_installation(self, client_packages: list[str]) -> None:
        def finish(name: str) -> None:
            console = self.rack.consoles[name]
            console.run(f"sh -es {self.network.gateway}", 300, self.installer.encode())
            if name != CLIENT:
                console.run("sh -e", 300, self.hardening.encode())
            elif is_el(self.rack.design.stack):
                console.run("dnf -qy install " + " ".join(client_packages).replace("nfs-common", "nfs-utils"), 900)
            else:
                console.run("DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends "
                            + " ".join(client_packages), 900)
        in_parallel(finish, self.rack.consoles)

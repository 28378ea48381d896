"""Stock machines: what Debian's installer leaves on them, and the name server and repository of their site."""
import subprocess
import sys
from pathlib import Path

from design import PASSWORD, Design, Network
from host import Failure, run
from rack import CLIENT, Rack, in_parallel, installer_network

USER = "admin"
# Behind the gateway, so a node that loses its default route or its name server gets no more packages.
SERVER_ADDRESS = "198.18.0.1"
SERVER_NAME = "packages.test"

INSTALLER = f"""
useradd --create-home --shell /bin/bash --user-group --groups sudo {USER}
echo '{USER}:{PASSWORD}' | chpasswd
install -d -m 700 -o {USER} -g {USER} ~{USER}/.ssh
install -m 600 -o {USER} -g {USER} /root/.ssh/authorized_keys ~{USER}/.ssh
printf '    gateway %s\\n    dns-nameservers %s\\n' "$1" {SERVER_ADDRESS} >> /etc/network/interfaces
ip route replace default via "$1"
echo 'nameserver {SERVER_ADDRESS}' > /etc/resolv.conf
echo 'deb [trusted=yes] http://{SERVER_NAME}/ ./' > /etc/apt/sources.list
apt-get update --error-on=any
"""
# Only the console still lets root in.
LOCK_ROOT = """
mv /root/.ssh/authorized_keys /etc/ssh/rack-console-keys
sed -i '/^ExecStart=/ s|$| -o AuthorizedKeysFile=/etc/ssh/rack-console-keys|' /etc/systemd/system/rack-console@.service
systemctl daemon-reload
"""


def login_network(design: Design) -> Network:
    """The only network on which the machines have an address before the design is applied."""
    network, *others = {installer_network(design, node)[0] for node in design.nodes}
    if others or not network.gateway or network.vlan:
        raise Failure("for --stock, the design's first network needs all nodes, a gateway and no VLAN")
    return network


class Site:
    """Its servers run in the rack's network namespace, and end with the rack's PID namespace."""

    def __init__(self, rack: Rack, repository: Path, logs: Path) -> None:
        self.rack = rack
        self.repository = repository
        self.network = login_network(rack.design)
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
            console.run(f"sh -es {self.network.gateway}", 300, (INSTALLER + LOCK_ROOT).encode())
            if name == CLIENT:
                console.run("DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends "
                            + " ".join(client_packages), 900)
        in_parallel(finish, self.rack.consoles)

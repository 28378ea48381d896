"""Runs a bundle's SELinux steps on one virtual machine that enforces Debian 13's policy. This is no test of EL."""
import sys
from pathlib import Path

from design import PASSWORD, Design, java, load
from disks import Drive
from single_machine import System, main, run_in_chroot

DESIGN = Path(__file__).parents[4] / "testdata/machines/selinux.cluster"
PACKAGES = ("--no-install-recommends selinux-policy-default policycoreutils-python-utils gawk xfsprogs nginx "
            "firewalld podman crun nftables iptables busybox").split()
PARTS = {
    "install": ("selinux_labels", "check_install"),
    "server": ("selinux_labels", "check_server"),
    "copy": ("selinux_labels", "check_copy"),
    "modules": ("selinux_labels", "check_modules"),
    "ports": ("selinux_ports", "check"),
}
# Every step rebuilds the policy, which is slow under emulation. The last five are required by the others.
MODULES = "base|unconfined|ssh|apache|samba|drbd|staff|unprivuser|xserver|xdg|getty"
# Runs in the system. The policy knows nothing of the rack's console, so sshd is exempt and the boot is permissive.
SETUP = f"""
touch /etc/rack-installed
hostname > /etc/hostname
(umask 077; echo bmc={PASSWORD} > /root/secrets)
echo kernel.printk_ratelimit=0 > /etc/sysctl.d/denials.conf
find /etc/systemd/system -regex '.*wants/\\(nginx\\|firewalld\\|netavark\\|ssh\\)[^/]*' -delete
mkdir -p /srv/site.d/sub /root/kit/supplied/etc/httpd
echo page | tee /srv/site.d/sub/page > /srv/site.d/by-hand
echo A=1 > /root/kit/supplied/etc/httpd/front.env
echo '(typepermissive sshd_t)' > /root/console.cil
semodule -N -X 100 -i /root/console.cil -r $(semodule -l | grep -vxE '{MODULES}')
setfiles -m -F -e /proc /etc/selinux/default/contexts/files/file_contexts /
dpkg-query -W selinux-policy-default policycoreutils nginx firewalld podman netavark 'linux-image-[0-9]*'
"""


def export(work: Path) -> Design:
    """Also takes the commands that reload the firewall from the procedure for one more port."""
    changed = work / "changed.cluster"
    changed.write_text(DESIGN.read_text().replace("stack el10", "stack el10  firewall { allow-tcp 9100 }"))
    procedure = java("org.clusterwright.cli.Main", "runbook", changed, "--since", DESIGN)
    (work / "reload.sh").write_text(procedure[procedure.index("firewall-cmd --reload"):].partition("```")[0])
    return load(DESIGN, None, work / "bundles")


def unpack(design: Design, system: Drive, work: Path) -> str:
    """The bundle is installed later, under the policy."""
    commands = "tar -xzf bundles/node1.tar.gz -C root/root; cp reload.sh root/root"
    return run_in_chroot(design, system, work, commands, SETUP)


if __name__ == "__main__":
    sys.exit(main(System("selinux", __doc__, PACKAGES, export, unpack, PARTS, ("security=selinux",))))

"""Boots the netplan file of an ubuntu2404 bundle on one Debian 13 virtual machine, and reads back."""
import sys
from pathlib import Path

from design import PASSWORD, Design, java, load
from disks import Drive
from el9_system import DESIGN
from host import Failure
from single_machine import System, main, run_in_chroot

PACKAGES = ["--no-install-recommends", "netplan.io", "systemd-resolved", "nftables", "lvm2", "drbd-utils", "parted"]
PARTS = {
    "network": ("netplan_network", "check"),
    "restart": ("netplan_network", "check_restart"),
    "external": ("netplan_network", "check_external"),
    "carrier": ("netplan_network", "check_carrier"),
}
# Its networks are left to DHCP. Its files are copied to /root/external, but not installed.
EXTERNAL_DESIGN = DESIGN.parents[1] / "virtual/sbd.cluster"
# How the design differs from EL9's: it also has the parameters that need a drop-in.
CHANGES = {
    "stack el9": "stack ubuntu2404",
    "bond0 bridge vbr30": "bond0 bridge vbr30 { bridge { multicast-snooping no } }",
    "53:14\n": '53:14 { ethtool "speed 1000 duplex full autoneg off" }\n',
}
# Runs in the system. It starts with a file like cloud-init's, which the runbook's command must set aside.
SETUP = f"""
touch /etc/rack-installed
(umask 077; echo bmc={PASSWORD} > /root/secrets; mkdir -p /etc/netplan
 echo 'network: {{ethernets: {{all: {{match: {{name: "e*"}}, dhcp4: true}}}}}}' > /etc/netplan/50-cloud-init.yaml)
cd /root/node1
# In a chroot, drbdadm looks for the module of the host's kernel.
export DRBD_DRIVER_VERSION_OVERRIDE=$(modinfo -F version /lib/modules/*/kernel/drivers/block/drbd/drbd.ko*)
sh install.sh --yes --force-os --force-host --secrets /root/secrets
dpkg-query -W netplan.io systemd 'linux-image-[0-9]*'
"""


def export(work: Path) -> Design:
    text = DESIGN.read_text()
    for old, new in CHANGES.items():
        if old not in text:
            raise Failure(f"{DESIGN} no longer has {old!r}")
        text = text.replace(old, new)
    (work / "netplan.cluster").write_text(text)
    return load(work / "netplan.cluster", None, work / "bundles")


def install(design: Design, system: Drive, work: Path) -> str:
    commands = [line for section in design.runbook for step in section.steps for line in step.lines]
    set_aside = next(line for line in commands if "netplan.before-cluster" in line)
    java("org.clusterwright.cli.Main", "generate", "--stack", "ubuntu2404", EXTERNAL_DESIGN,
         "-o", work / "external")
    unpack = "tar -xzf bundles/node1.tar.gz -C root/root; cp -r external root/root"
    return run_in_chroot(design, system, work, unpack, SETUP + set_aside)


if __name__ == "__main__":
    sys.exit(main(System("netplan", __doc__, PACKAGES, export, install, PARTS)))

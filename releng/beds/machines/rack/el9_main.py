"""Boots the network, firewall and LVM files of an el9 bundle on one Debian 13 virtual machine, and reads back."""
import sys

import design
import el9_system
from single_machine import System, main

PARTS = {
    "network": ("el9_network", "check"),
    "firewall": ("el9_firewall", "check"),
    "lvm": ("el9_lvm", "check"),
    "reboot": ("el9_lvm", "check_boot"),
}

if __name__ == "__main__":
    sys.exit(main(System("el9", __doc__, el9_system.PACKAGES,
                         lambda work: design.load(el9_system.DESIGN, None, work / "bundles"), el9_system.install,
                         PARTS)))

"""Gives a Debian 13 system EL9's defaults, and installs an el9 bundle on it before its first boot."""
from pathlib import Path

from design import PASSWORD, Design, java
from disks import Drive
from single_machine import run_in_chroot

DESIGN = Path(__file__).parents[4] / "testdata/machines/el9.cluster"
PACKAGES = ["--no-install-recommends", "network-manager", "firewalld", "lvm2", "drbd-utils", "parted"]
BUNDLE = "/root/node1"
# The same design with `lvm { use-devicesfile yes }`. It is unpacked, but not installed.
DEVICES_FILE_BUNDLE = "/root/devices-file/node1"
EL9_LVM_CONF = "/root/lvm.conf.el9"

# Runs in the system. The defaults are those of EL9's NetworkManager-config-server (00-server.conf), and of its
# lvm2.spec (--with-default-use-devices-file=1). The bundle takes the place of the rack's installer.
SETUP = f"""
touch /etc/rack-installed
printf '%s\\n' '[main]' 'no-auto-default=*' 'ignore-carrier=*' > /usr/lib/NetworkManager/conf.d/00-server.conf
sed -i 's/# use_devicesfile = 0/use_devicesfile = 1/' /etc/lvm/lvm.conf
lvmconfig devices/use_devicesfile | grep -x use_devicesfile=1
cp /etc/lvm/lvm.conf {EL9_LVM_CONF}
cd {BUNDLE}
(umask 077; echo bmc={PASSWORD} > /root/secrets)
# In a chroot, drbdadm looks for the module of the host's kernel.
export DRBD_DRIVER_VERSION_OVERRIDE=$(modinfo -F version /lib/modules/*/kernel/drivers/block/drbd/drbd.ko*)
sh install.sh --yes --force-os --force-host --secrets /root/secrets
dpkg-query -W network-manager firewalld lvm2 drbd-utils systemd 'linux-image-[0-9]*'
"""


def install(design: Design, system: Drive, work: Path) -> str:
    """Returns the output."""
    node = design.nodes[0]
    variant = work / "devices-file.cluster"
    variant.write_text(DESIGN.read_text().replace("stack el9", "stack el9  lvm { use-devicesfile yes }"))
    java("org.clusterwright.cli.Main", "export", variant, "-o", work / "devices-file")
    unpack = f"""
        mkdir -p root{Path(DEVICES_FILE_BUNDLE).parent}
        tar -xzf bundles/{node.name}.tar.gz -C root{Path(BUNDLE).parent}
        tar -xzf devices-file/{node.name}.tar.gz -C root{Path(DEVICES_FILE_BUNDLE).parent}
    """
    return run_in_chroot(design, system, work, unpack, SETUP)

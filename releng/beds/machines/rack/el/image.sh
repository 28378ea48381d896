# shellcheck shell=sh
# Runs in a new Debian 13, and makes it look like a minimal installation of EL.

# A small initramfs is unpacked much faster under emulation.
mkdir -p /etc/dracut.conf.d
printf '%s\n' hostonly=no compress=cat 'dracutmodules+=" bash base fs-lib kernel-modules rootfs-block udev-rules "' \
  'drivers+=" virtio_pci virtio_scsi virtio_net sd_mod ext4 crc32c_generic "' > /etc/dracut.conf.d/rack.conf
apt-get install -y --no-install-recommends --purge dracut initramfs-tools- initramfs-tools-core- ifupdown- dhcpcd-base-
dracut --force "$(readlink -f /initrd.img)" "$(ls /lib/modules)"
# EL's kernel has no DRBD.
rm -r /lib/modules/*/kernel/drivers/block/drbd
depmod "$(ls /lib/modules)"

# The names of openssh.spec and chrony.spec.
units=/usr/lib/systemd/system
systemctl disable ssh.service chrony.service
for name in ssh chrony; do
  sed '/^Alias=/d; s|/etc/default/chrony|/etc/sysconfig/chronyd|' $units/$name.service > $units/${name}d.service
  rm $units/$name.service
done
mkdir -p /etc/sysconfig /etc/yum.repos.d
mv /etc/chrony/chrony.conf /etc/chrony.conf
echo 'DAEMON_OPTS="-f /etc/chrony.conf"' > /etc/sysconfig/chronyd
rm -r /etc/init.d /etc/rc?.d
systemctl enable sshd.service chronyd.service
# These only cost time at every boot.
systemctl mask modprobe@drm.service modprobe@efi_pstore.service modprobe@fuse.service
rm /usr/lib/systemd/system-generators/systemd-ssh-generator

# lvm2.spec has --with-default-use-devices-file=1.
sed -i 's/# use_devicesfile = 0/use_devicesfile = 1/' /etc/lvm/lvm.conf
mkdir /etc/lvm/devices
echo '[main]' > /etc/NetworkManager/NetworkManager.conf
printf '%s\n' '[main]' gpgcheck=1 best=True skip_if_unavailable=False > /etc/dnf/dnf.conf
# Debian has more plugins than EL, and some of them fail.
find /usr/lib/python3/dist-packages/dnf-plugins -name '*.py' ! -name config_manager.py -delete
mkdir -p /etc/rpm
echo '%_dbpath /var/lib/rpm' > /etc/rpm/macros
groupmod --new-name wheel sudo
printf '%s\n' 'Defaults env_reset, always_set_home, secure_path=/sbin:/bin:/usr/sbin:/usr/bin' \
  'root ALL=(ALL) ALL' '%wheel ALL=(ALL) ALL' '#includedir /etc/sudoers.d' > /etc/sudoers
ln -sf bash /usr/bin/sh
printf '%s localhost localhost.localdomain\n' 127.0.0.1 ::1 > /etc/hosts
rm -rf /etc/hostname /etc/debian_version /etc/network /var/log/journal

cat > /usr/local/sbin/rack-installer << 'END'
#!/bin/sh
# Leaves what EL's installer leaves: no host name, a profile for each NIC, and a static address in one of them.
set -eu
read -r _ address mac < /sys/class/dmi/id/product_serial
until grep -qs "$mac" /sys/class/net/en*/address; do sleep 1; done
udevadm settle
umask 077
for nic in /sys/class/net/en*; do
  case $(cat "$nic/address") in
  "$mac") settings="[ipv4]\nmethod=manual\naddress1=$address" ;;
  52:54:00:ff:ff:ff | '') continue ;;
  *) settings=autoconnect=false ;;
  esac
  printf '[connection]\nid=%s\nuuid=%s\ntype=ethernet\ninterface-name=%s\nautoconnect-priority=-999\n%b\n' \
    "${nic##*/}" "$(cat /proc/sys/kernel/random/uuid)" "${nic##*/}" "$settings" \
    > "/etc/NetworkManager/system-connections/${nic##*/}.nmconnection"
done
touch /etc/rack-installed
END

#!/bin/sh
# Installs the guest vm1, and hands it over to rgmanager.
# Run it on an-node01.alteeve.com, its preferred node, if possible. Its volumes must be active.
# Destroys: all data on /dev/an1-vg0/vm0001_1. It refuses volumes that are not blank.
# Runs on: an-node01.alteeve.com, an-node02.alteeve.com, as root.
…
services=$(clustat -x) || die "clustat does not say whether the guest runs on another node; nothing was changed"
case $(say "$services" | grep 'name="vm:vm1"' || true) in
'' | *'state_str="disabled"'* | *'state_str="stopped"'* | *'state_str="failed"'*) ;;
*) die "rgmanager is running the guest; nothing was changed. To reinstall it, first run: clusvcadm -d vm:vm1" ;;
esac
! virsh dominfo vm1 >/dev/null 2>&1 || die "the guest is already defined here; nothing was changed. After a failed installation: virsh destroy vm1; virsh undefine vm1"
[ -b /dev/an1-vg0/vm0001_1 ] || die "/dev/an1-vg0/vm0001_1 is not active here; nothing was changed"
must_be_blank /dev/an1-vg0/vm0001_1
[ -e /shared/files/el6.iso ] || die "the installation source does not exist; nothing was changed"
confirm 'This installs vm1; any data on its volumes will be lost.'
if_complete='shut it down and run: virsh undefine vm1'
# shellcheck shell=sh disable=SC2154 # $if_complete is set above.
give_up() {
	die "$1. If its system is complete, $if_complete. Otherwise run this script again, which says how to start over"
}
# libvirt also reports a guest that has crashed or was destroyed as shut off, so only the reason tells them apart.
must_be_sound() {
	state=$(virsh domstate --reason "$1" 2>/dev/null) || state=$(virsh domstate "$1")
	case $state in
	'shut off') say 'Not checked: why the guest has stopped. This libvirt does not say.' ;;
	'shut off (shutdown)'* | running*) ;;
	*) give_up "$1 is $state; see /var/log/libvirt/qemu/$1.log" ;;
	esac
}
# Every installer writes to the start of a disk: a partition table, a file system or a boot loader.
checksum_of_disks() {
	for disk; do
		head -c 1 "$disk" >/dev/null || die "$disk cannot be read. Look for the cause with dmesg"
		head -c 1048576 "$disk" | cksum
	done
}
before=$(checksum_of_disks /dev/an1-vg0/vm0001_1)
virt-install --connect qemu:///system --hvm --accelerate --noautoconsole --wait -1 \
	--name vm1 \
	--uuid a7e1e841-75e3-3ae8-85fd-da7976bf4589 \
	--ram 2048 \
	--vcpus 2 \
	--os-variant rhel6 \
	--disk path=/dev/an1-vg0/vm0001_1,bus=virtio,cache=none \
	--network bridge=vbr2,model=virtio,mac=52:54:00:00:00:01 \
	--graphics vnc,listen=127.0.0.1,keymap=en-us \
	--noreboot \
	--cdrom /shared/files/el6.iso
must_be_sound vm1
after=$(checksum_of_disks /dev/an1-vg0/vm0001_1)
[ "$after" != "$before" ] || give_up 'the installer wrote nothing to the disks of the guest'
virsh start vm1
# rgmanager defines the guest from its file each time it starts it: libvirt must not keep a definition of its own.
tries=60
while [ "$(virsh domstate vm1)" != "shut off" ]; do
	[ "$tries" -gt 0 ] || give_up 'the guest does not shut down; look at its console'
	virsh shutdown vm1 >/dev/null 2>&1 || true
	sleep 5
	tries=$((tries - 1))
done
must_be_sound vm1
virsh undefine vm1
say 'The cluster can run it now; its definition is /shared/definitions/vm1.xml'

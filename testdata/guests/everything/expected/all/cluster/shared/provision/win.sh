#!/bin/sh
# Installs the guest win.
# Run it on n1, its preferred node, if possible. Its volumes must be active.
# Destroys: all data on /dev/g1/w1 /dev/g1/w2. It refuses volumes that are not blank.
# Runs on: n1, n2, as root.
…
! virsh dominfo win >/dev/null 2>&1 || die "the guest is already defined here; nothing was changed. After a failed installation: virsh destroy win; virsh undefine win"
[ -b /dev/g1/w1 ] || die "/dev/g1/w1 is not active here; nothing was changed"
must_be_blank /dev/g1/w1
[ -b /dev/g1/w2 ] || die "/dev/g1/w2 is not active here; nothing was changed"
must_be_blank /dev/g1/w2
[ -e /cluster/shared/files/win2k8.iso ] || die "the installation source does not exist; nothing was changed"
confirm 'This installs win; any data on its volumes will be lost.'
if_complete='keep it'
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
before=$(checksum_of_disks /dev/g1/w1 /dev/g1/w2)
virt-install --connect qemu:///system --hvm --accelerate --noautoconsole --wait -1 \
	--name win \
	--uuid 12345678-9abc-def0-1234-56789abcdef0 \
	--ram 4096 \
	--vcpus 4,sockets=1,cores=2,threads=2 \
	--cpu Nehalem \
	--description 'Tom & Jerry'\''s <box> "$(id)"' \
	--os-variant win2k8 \
	--disk path=/dev/g1/w1,bus=ide,cache=none \
	--disk path=/dev/g1/w2,bus=ide,cache=none \
	--network bridge=br0,model=e1000,mac=52:54:00:07:1e:68 \
	--network bridge=br1,model=e1000,mac=52:54:00:aa:bb:cc \
	--graphics vnc,listen=0.0.0.0,port=5901,keymap=de \
	--noapic \
	--noreboot \
	--cdrom /cluster/shared/files/win2k8.iso
must_be_sound win
after=$(checksum_of_disks /dev/g1/w1 /dev/g1/w2)
[ "$after" != "$before" ] || give_up 'the installer wrote nothing to the disks of the guest'
virsh start win

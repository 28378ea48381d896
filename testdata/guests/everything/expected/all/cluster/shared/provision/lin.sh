#!/bin/sh
# Installs the guest lin.
# Run it on n1, its preferred node, if possible. Its volumes must be active.
# Destroys: all data on /dev/g1/l1. It refuses volumes that are not blank.
# Runs on: n1, n2, as root.
…
! virsh dominfo lin >/dev/null 2>&1 || die "the guest is already defined here; nothing was changed. After a failed installation: virsh destroy lin; virsh undefine lin"
[ -b /dev/g1/l1 ] || die "/dev/g1/l1 is not active here; nothing was changed"
must_be_blank /dev/g1/l1
confirm 'This installs lin; any data on its volumes will be lost.'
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
before=$(checksum_of_disks /dev/g1/l1)
virt-install --connect qemu:///system --hvm --accelerate --noautoconsole --wait -1 \
	--name lin \
	--uuid 0cc8422f-3cbf-39df-946b-9cf59867a116 \
	--ram 1536 \
	--vcpus 2 \
	--os-variant rhel6 \
	--disk path=/dev/g1/l1,bus=virtio,cache=none \
	--network bridge=br0,model=virtio,mac=52:54:00:bd:e3:f6 \
	--graphics none \
	--noreboot \
	--location http://mirror.example.net/el6/os/ --extra-args 'ks=http://mirror.example.net/lin.ks it'\''s $(me)'
must_be_sound lin
after=$(checksum_of_disks /dev/g1/l1)
[ "$after" != "$before" ] || give_up 'the installer wrote nothing to the disks of the guest'
virsh start lin

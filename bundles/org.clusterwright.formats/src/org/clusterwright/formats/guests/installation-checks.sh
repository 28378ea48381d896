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

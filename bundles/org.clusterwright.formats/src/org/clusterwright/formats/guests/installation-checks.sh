# shellcheck shell=sh
# libvirt reports a guest whose QEMU has died as shut off, so only the reason tells that from a shutdown.
must_not_have_crashed() {
	state=$(virsh domstate --reason "$1")
	case $state in
	*crashed* | *failed* | paused*) die "$1 is $state. Look for the cause in /var/log/libvirt/qemu/$1.log" ;;
	esac
}
# Every installer writes to the start of a disk: a partition table, a file system or a boot loader.
checksum_of_disks() {
	for disk; do
		head -c 1 "$disk" >/dev/null || die "$disk cannot be read. Look for the cause with dmesg"
		head -c 1048576 "$disk" | cksum
	done
}

#!/bin/sh
# Creates the partitions of /dev/sda that do not exist yet. Run it on every node that has this disk, before DRBD.
# Existing partitions are compared with the plan and never changed. If one differs, nothing is written.
# The operating system partitions must already have been created by the installer.
# To try it safely, pass an image file the size of the disk: sh SCRIPT IMAGE
# Destroys: any data in the unpartitioned space on /dev/sda.
# Runs on: an-node01.alteeve.com, an-node02.alteeve.com, as root.
…

# The plan, in sectors of 512 bytes, and how each position was calculated:
#   /dev/sda1 primary 2048 to 526335, 524288 sectors, bootable, mounted at /boot
#     start as written: 2048
#     256MiB / 512 = 524288 sectors
#     end: 2048 + 524288 - 1 = 526335
#   /dev/sda2 primary 526336 to 84412415, 83886080 sectors, mounted at /
#     first free sector: 526335 + 1 = 526336
#     aligned to 2048 sectors: int((526336 + 2047) / 2048) x 2048 = 526336
#     40GiB / 512 = 83886080 sectors
#     end: 526336 + 83886080 - 1 = 84412415
#   /dev/sda3 primary 84412416 to 92801023, 8388608 sectors, swap
#     first free sector: 84412415 + 1 = 84412416
#     aligned to 2048 sectors: int((84412416 + 2047) / 2048) x 2048 = 84412416
#     4GiB / 512 = 8388608 sectors
#     end: 84412416 + 8388608 - 1 = 92801023
#   /dev/sda4 extended 92801024 to 976773167, 883972144 sectors
#     first free sector: 92801023 + 1 = 92801024
#     aligned to 2048 sectors: int((92801024 + 2047) / 2048) x 2048 = 92801024
#     end: the last free sector, 976773167
#   /dev/sda5 logical 92803072 to 134746111, 41943040 sectors
#     first free sector: 92801024 + 2048 = 92803072
#     20GiB / 512 = 41943040 sectors
#     end: 92803072 + 41943040 - 1 = 134746111
#   /dev/sda6 logical 134748160 to 555760663, 421012504 sectors
#     first free sector: 134746111 + 1 + 2048 = 134748160
#     aligned to 128 sectors: int((134748160 + 127) / 128) x 128 = 134748160
#     free: 976773167 - 134748160 = 842025007
#     50% of it: int(842025007 x 50 / 100) = 421012503
#     end: 134748160 + 421012503 = 555760663
#   /dev/sda7 logical 555762816 to 976773167, 421010352 sectors
#     first free sector: 555760663 + 1 + 2048 = 555762712
#     aligned to 128 sectors: int((555762712 + 127) / 128) x 128 = 555762816
#     end: the last free sector, 976773167
#
# To do this manually, run fdisk -c -u /dev/sda and enter:
#   n e 92801024 976773167
#   n 92803072 134746111
#   n 134748160 555760663
#   n 555762816 976773167
#   w

disk=${1:-/dev/sda}
sectors=976773168
sector=512
label=msdos
infix=''
table() {
	parted -s -m "$disk" unit s print 2>/dev/null | sed -n 's/;$//; /^[0-9][0-9]*:/p'
}

# Check that this is the planned disk.
if [ -b "$disk" ]; then
	bytes=$(blockdev --getsize64 "$disk")
	size=$(blockdev --getss "$disk")
elif [ -f "$disk" ]; then
	bytes=$(stat -c %s "$disk")
	size=$sector
else
	die "$disk is not a block device; nothing was changed"
fi
[ "$size" = "$sector" ] || die "$disk has sectors of $size bytes, the plan says $sector; nothing was changed"
[ $((bytes / size)) = "$sectors" ] || die "$disk has $((bytes / size)) sectors, the plan says $sectors; nothing was changed"

# Existing partitions must match the plan.
blank=no
if ! found=$(parted -s -m "$disk" unit s print 2>&1); then
	case $found in
	*"unrecognised disk label"*) blank=yes ;;
	*) die "parted cannot read $disk: $found" ;;
	esac
fi
[ "$blank" = yes ] || case $found in
*":$label:"*) ;;
*:loop:*) die "$disk has a file system instead of a partition table; nothing was changed" ;;
*) die "the partition table of $disk is not $label; nothing was changed" ;;
esac
missing=
planned=' '
want() { # number, first sector, last sector
	planned="$planned$1 "
	line=$(table | grep "^$1:") || {
		missing="$missing $1"
		return 0
	}
	case $line in
	"$1:$2s:$3s:"*) ;;
	*) die "partition $1 exists, but not from sector $2 to $3; nothing was changed: $line" ;;
	esac
}
system() { # like want, for a partition created by the installer
	want "$@"
	case "$missing " in
	*" $1 "*) die "partition $1 belongs to the operating system, but is missing. Is $disk the right disk? Nothing was changed" ;;
	esac
}
make() {
	case "$missing " in
	*" $1 "*) ;;
	*) return 0 ;;
	esac
	# Its exit status also says whether the kernel could read the new table; what counts is the check at the end.
	shift
	parted -s -a none "$disk" unit s mkpart "$@" || true
}
mark() {
	case "$missing " in
	*" $1 "*) parted -s "$disk" set "$1" "$2" on || true ;;
	esac
}
type_of() {
	case "$missing " in
	*" $1 "*) sfdisk --change-id "$disk" "$1" "$2" || true ;;
	esac
}
# Whether the kernel has every partition of the plan.
known() {
	for number in $planned; do
		[ -e "/sys/class/block/${disk##*/}$infix$number" ] || return 1
	done
}
reread() {
	[ -b "$disk" ] || return 0
	partprobe "$disk" || true
	udevadm settle || true
	known || say "The kernel still uses the old table: reboot before the next step. If the cluster is running here, stop it first: service rgmanager stop; service cman stop"
}
verify() {
	system 1 2048 526335
	system 2 526336 84412415
	system 3 84412416 92801023
	want 4 92801024 976773167
	want 5 92803072 134746111
	want 6 134748160 555760663
	want 7 555762816 976773167
}
verify
for number in $(table | cut -d: -f1); do
	case $planned in
	*" $number "*) ;;
	*) die "partition $number exists, but is not in the plan; nothing was changed" ;;
	esac
done
if [ -z "$missing" ]; then
	say "$disk: all partitions match the plan; nothing to do"
	[ ! -b "$disk" ] || known || reread
	exit 0
fi

# Nothing may use what is about to be written.
if [ -b "$disk" ]; then
	for number in $missing; do
		[ ! -e "/sys/class/block/${disk##*/}$infix$number" ] || die "the kernel knows a partition $number that is not in the table; reboot first"
	done
	if [ "$blank" = yes ]; then
		[ -z "$(ls "/sys/class/block/${disk##*/}/holders")" ] || die "$disk is in use; nothing was changed"
		if grep "^$disk " /proc/mounts /proc/swaps; then die "$disk is in use; nothing was changed"; fi
	fi
fi
# parted overlooks LVM or DRBD on the whole disk, also behind an empty table.
if [ -z "$(table)" ]; then
	# blkid ends with 2 if it finds nothing, and with 8 if it finds several signatures.
	what=$(blkid -p -o value -s TYPE "$disk") || [ "$?" = 2 ] ||
		die "blkid does not say that $disk is blank; nothing was changed. See what is on it: wipefs $disk"
	[ -z "$what" ] ||
		die "$disk already contains data ($what); nothing was changed. If you no longer need the data: wipefs --all $disk"
fi
[ "$blank" = no ] || [ ! -b "$disk" ] || must_be_blank "$disk"

[ "$blank" = no ] || say "$disk has no partition table; a new one ($label) will be created."
confirm "Partitions to create on $disk:$missing"

[ "$blank" = no ] || parted -s "$disk" mklabel "$label"
make 4 extended 92801024 976773167
make 5 logical ext2 92803072 134746111
make 6 logical ext2 134748160 555760663
make 7 logical ext2 555762816 976773167

# Verify the result.
made=$missing
missing=
planned=' '
verify
[ -z "$missing" ] || die "partitions$missing were not created; the table is: $(table | tr '\n' ' ')"
say "$disk: created$made"
reread

#!/bin/sh
# Creates the volume groups and logical volumes that this node is responsible for. Existing ones are left alone.
# To work on only some volume groups, name them as arguments.
# Destroys: all data on /dev/drbd0 /dev/drbd1 /dev/drbd2.
# Runs on: an-node01.alteeve.com, as root.
…
groups='shared-vg0 an1-vg0 an2-vg0'
for group; do
	case " $groups " in
	*" $group "*) ;;
	*) die "$group is not one of this script's volume groups ($groups); nothing was changed" ;;
	esac
done
only=${*:-$groups}
chosen() { # group
	case " $only " in
	*" $1 "*) ;;
	*) return 1 ;;
	esac
}
# clvmd needs cman to be running on all nodes.
service cman status >/dev/null || die "start cman on all nodes first: service cman start"
case $(drbdadm role r0) in
Primary/*) ;;
*) die "DRBD resource r0 is not primary here: start drbd on both of its nodes first, service drbd start" ;;
esac
case $(drbdadm role r1) in
Primary/*) ;;
*) die "DRBD resource r1 is not primary here: start drbd on both of its nodes first, service drbd start" ;;
esac
case $(drbdadm role r2) in
Primary/*) ;;
*) die "DRBD resource r2 is not primary here: start drbd on both of its nodes first, service drbd start" ;;
esac
service clvmd status >/dev/null || die "start clvmd on all nodes first: service clvmd start"
has_volume() { # group/volume
	! chosen "${1%/*}" || lvs "$1" >/dev/null 2>&1
}
real() {
	for device; do readlink -f "$device"; done | sort | tr '\n' ' '
}
# Whether the group exists. If it does, it must be on these devices.
has_group() { # group, devices
	chosen "$1" || return 0
	name=$1
	shift
	if ! found=$(vgs --noheadings -o pv_name "$name" 2>/dev/null); then
		case $(vgs "$name" 2>&1) in *"not found"*) return 1 ;; esac
		vgs >/dev/null || die "LVM does not say whether the volume group $name exists; nothing was changed"
		return 1
	fi
	# shellcheck disable=SC2086  # one device per line, with leading spaces
	[ "$(real $found)" = "$(real "$@")" ] || die "volume group $name already exists on other devices; nothing was changed: $found"
}
# A device must be blank, or a physical volume without a group, left by an earlier run.
want() { # group, devices
	shift
	for device; do
		case $(pvs --noheadings -o pv_name,vg_name "$device" 2>/dev/null | awk '{ print NF }') in
		1) ;;
		*) must_be_blank "$device" ;;
		esac
		todo="$todo $device"
	done
}
todo=
has_group shared-vg0 /dev/drbd0 || want shared-vg0 /dev/drbd0
has_group an1-vg0 /dev/drbd1 || want an1-vg0 /dev/drbd1
has_group an2-vg0 /dev/drbd2 || want an2-vg0 /dev/drbd2
[ -z "$todo" ] || confirm "This creates physical volumes on$todo; any data on them will be lost."

if ! has_group shared-vg0 /dev/drbd0; then
	pvcreate /dev/drbd0
	vgcreate -c y shared-vg0 /dev/drbd0
fi
if ! has_volume shared-vg0/lv_shared; then
	lvcreate -L 10g -n lv_shared shared-vg0
fi

if ! has_group an1-vg0 /dev/drbd1; then
	pvcreate /dev/drbd1
	vgcreate -c y an1-vg0 /dev/drbd1
fi
if ! has_volume an1-vg0/vm0001_1; then
	lvcreate -l 50%VG -n vm0001_1 an1-vg0
fi
if ! has_volume an1-vg0/vm0002_1; then
	lvcreate -l 100%FREE -n vm0002_1 an1-vg0
fi

if ! has_group an2-vg0 /dev/drbd2; then
	pvcreate /dev/drbd2
	vgcreate -c y an2-vg0 /dev/drbd2
fi
if ! has_volume an2-vg0/vm0003_1; then
	lvcreate -l 50%VG -n vm0003_1 an2-vg0
fi
if ! has_volume an2-vg0/vm0004_1; then
	lvcreate -l 100%FREE -n vm0004_1 an2-vg0
fi

lvs

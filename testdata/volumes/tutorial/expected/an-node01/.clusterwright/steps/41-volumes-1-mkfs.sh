#!/bin/sh
# Creates the file systems on the logical volumes that this node created. Existing ones are left alone.
# To work on only some volume groups, name them as arguments.
# Destroys: all data on /dev/shared-vg0/lv_shared.
# Runs on: an-node01.alteeve.com, as root.
…
groups='shared-vg0'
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
service cman status >/dev/null || die "start cman on all nodes first: service cman start"
# Fails only for a blank device, because mkfs follows.
has_file_system() { # device, type, lock table of a GFS2 that several nodes share
	group=${1#/dev/}
	chosen "${group%/*}" || return 0
	[ "$(blkid -p -o value -s TYPE "$1" 2>/dev/null)" = "$2" ] || { must_be_blank "$1"; return 1; }
	[ "$#" = 2 ] || [ "$(blkid -p -o value -s LABEL "$1")" = "$3" ] || die "$1 has the lock table $(blkid -p -o value -s LABEL "$1") instead of $3; nothing was changed"
}
want() { # device
	todo="$todo $1"
}
todo=
has_file_system /dev/shared-vg0/lv_shared gfs2 an-clusterA:shared || want /dev/shared-vg0/lv_shared
[ -z "$todo" ] || confirm "This creates file systems on$todo; any data on them will be lost."
has_file_system /dev/shared-vg0/lv_shared gfs2 an-clusterA:shared ||
	mkfs.gfs2 -p lock_dlm -j 2 -t an-clusterA:shared /dev/shared-vg0/lv_shared

# Copy the guest definitions and scripts to the shared file system. Existing files are kept.
chosen shared-vg0 || exit 0
tree=$(cd "$(dirname "$0")/.." && pwd)
if [ -d "$tree/files" ]; then tree=$tree/files; else tree=${tree%/*}; fi
if awk -v point=/shared '$2 == point { found = 1 } END { exit !found }' /proc/mounts; then
	say "/shared is mounted; its contents are left alone"
	exit 0
fi
work=$(mktemp -d /tmp/clusterwright.XXXXXX)
(
	trap 'cd / && umount "$work"' EXIT
	mount -t gfs2 /dev/shared-vg0/lv_shared "$work"
	mkdir -p "$work/definitions" "$work/provision" "$work/files"
	if [ -d "$tree"/shared/definitions ]; then
		cp -Rpn "$tree"/shared/definitions/. "$work/definitions"
	fi
	if [ -d "$tree"/shared/provision ]; then
		cp -Rpn "$tree"/shared/provision/. "$work/provision"
	fi
)
rmdir "$work"

# shellcheck shell=sh
# Functions that tell what a disk holds. They change nothing, and need TargetChecks.READABLE.

# Prints a tag that blkid finds, "-" if there is none, and "unknown" if it cannot read the device or finds several.
tag() { # device, options of blkid
	tag_device=$1
	shift
	tag_status=0
	tag_value=$(blkid -p -o value "$@" "$tag_device" 2>&1) || tag_status=$?
	case $tag_status:$tag_value in
	0:) echo - ;;
	2:) if is_readable "$tag_device"; then echo -; else echo unknown; fi ;;
	0:*) echo "${tag_value%%[[:space:]]*}" ;;
	*) echo unknown ;;
	esac
}

# Reads DRBD's superblock itself: a reinstalled node has no drbdadm yet, and drbdadm answers for a diskless resource
# without looking. The current UUID is at byte 8, and is 4 until the first sync. Bit 0 of the flags is MDF_CONSISTENT.
metadata() { # resource/volume, device, index of 128 MiB or "internal"
	[ -b "$2" ] || return 0
	if [ "$3" = internal ]; then
		block=$(blockdev --getsize64 "$2" 2>/dev/null)
		block=$((${block:-0} / 4096 - 1))
	else
		block=$(($3 * 32768))
	fi
	case $(dd if="$2" bs=4096 skip="$block" count=1 iflag=direct 2>/dev/null | od -An -v -tx1 -j8 -N56 2>/dev/null |
		tr -d ' \n') in
	0000000000000004*8374026[bcd]) echo "metadata $1 new" ;;
	*[13579bdf]8374026[bcd]) echo "metadata $1 consistent" ;;
	*8374026[bcd]) echo "metadata $1 inconsistent" ;;
	esac
}

# DRBD writes past the cache of its backing disk, so blkid would go on finding what was there when it first looked.
drop_cache() { # path
	[ ! -b "$1" ] || blockdev --flushbufs "$1" 2>/dev/null
}

# A drbdadm that is not installed, or that rejects the files (10), has answered: it would attach nothing.
ask_drbdadm() {
	drbdadm "$@" 2>/dev/null
	case $? in 0 | 10 | 127) ;; *) echo "drbdadm $* has failed" >&2; return 1 ;; esac
}

# Describes each volume with external metadata by the node's own files. What drbdadm cannot read, it cannot attach.
backing_disks() {
	resources=$(ask_drbdadm sh-resources) || return
	for resource in $resources; do
		lower=$(ask_drbdadm sh-ll-dev "$resource") && calls=$(ask_drbdadm -d dump-md "$resource") || return
		# shellcheck disable=SC2086 # a path for each volume
		set -- $lower
		position=0
		printf '%s\n' "$calls" | grep . | while read -r _ _ _ meta_disk index _; do
			[ "$index" != flex-external ] || index=0
			if [ "$index" = "${index%internal}" ] && [ -b "$1" ]; then
				drop_cache "$1"
				found=$(metadata - "$meta_disk" "$index")
				content=$(tag "$1" -s TYPE -s PTTYPE)
				[ "$content" != unknown ] || is_readable "$1" || content=unreadable
				echo "$resource $position $1 $content ${found##* }"
			fi
			position=$((position + 1))
			shift
		done
	done
}

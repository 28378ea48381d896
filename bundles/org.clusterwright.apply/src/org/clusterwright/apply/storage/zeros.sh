# shellcheck shell=sh disable=SC2154 # probe.sh sets $unsigned and $described.
# Functions that look for data where blkid finds no signature. They change nothing. BlankSpace reads the lines.

# Reads the first and last 16 MiB, and 32 single ones in between. All of a large disk would take hours. A read that
# fails or falls short is not taken for zeros. Another node may have written to the disk, so the cache is not asked.
zeros() { # device, start and length in bytes
	edge=$(($3 < 16777216 ? $3 : 16777216))
	reads_as_zeros "$1" "$2" $edge && reads_as_zeros "$1" $(($2 + $3 - edge)) $edge || return 0
	between=$((($3 - 2 * edge + 1048575) / 1048576))
	sample=0
	while [ $between -gt 0 ] && [ $sample -lt 32 ]; do
		mebibytes=$((between * sample / 32))
		reads_as_zeros "$1" $(($2 + edge + mebibytes * 1048576)) 1048576 || return 0
		sample=$((sample + 1))
	done
	echo "zeros $1 $2 $3"
}

reads_as_zeros() { # device, start and length in bytes
	dd if="$1" bs=1M skip="$2" count="$3" iflag=direct,skip_bytes,count_bytes | cmp -s -n "$3" - /dev/zero
} 2>/dev/null

blank_device() { # path
	case "$unsigned " in *" $1 "*) ;; *) return 0 ;; esac
	! length=$(blockdev --getsize64 "$1" 2>/dev/null) || zeros "$1" 0 "$length"
}

# For a partition that does not exist yet. Without a path, each disk of the right size may be the one.
blank_partition() { # its path, start and length; least and most bytes of its disk; the disk's path
	[ ! -b "$1" ] || return 0
	for candidate in ${6:-$described}; do
		length=$(blockdev --getsize64 "$candidate" 2>/dev/null) || continue
		if [ "$length" -lt "$4" ] || [ "$length" -gt "$5" ]; then continue; fi
		zeros "$candidate" "$2" "$3"
		case "$sampled " in *" $candidate "*) continue ;; esac
		sampled="$sampled $candidate"
		zeros "$candidate" 0 "$length"
	done
}

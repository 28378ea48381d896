# shellcheck shell=sh disable=SC2154 # copy-disk.sh sets the variables.
# Reads and writes block devices, past the cache, and says who uses one.

size_of() { lsblk -bdno SIZE "$1" 2> /dev/null | tr -d ' ' | grep .; }
number_of() { stat -Lc '%t:%T' "$1"; }

# DRBD cannot be demoted, nor a volume deactivated, while its device is open, and a stop that fails has the node fenced.
# Both are tried for some seconds, so the device is closed after each piece, and stays closed for a moment now and then.
in_pieces() { # first byte, end, command that takes an offset and a length
	at=$1 end=$2 since=$(date +%s)
	shift 2
	while [ "$at" -lt "$end" ]; do
		count=$((end - at < piece ? end - at : piece))
		"$@" "$at" "$count" || return 1
		at=$((at + count)) now=$(date +%s)
		if [ $((now - since)) -ge 2 ]; then
			sleep 0.3
			since=$now
		fi
	done
}
read_piece() { dd if="$1" bs=4M iflag=direct,skip_bytes,count_bytes skip="$2" count="$3" status=none; }
copy_piece() {
	dd if="$device" of="$point" bs=4M iflag=direct,skip_bytes,count_bytes oflag=direct,seek_bytes \
		conv=nocreat,notrunc,fsync skip="$1" seek="$1" count="$2" status=none
}

# A pipeline hides the failure of its first command, so whoever reads calls must_have_read before it decides anything.
bytes_of() { # device, first byte, end
	in_pieces "$2" "$3" read_piece "$1" || say "$1" >> "$work/unread"
}
must_have_read() {
	[ -s "$work/unread" ] || return 0
	unread=$(sed 1q "$work/unread")
	advice=
	[ "$unread" != "$device" ] || advice=". To go on with whatever $point holds, use --leave-files $device"
	die "$unread cannot be read whole on this node. A DRBD resource must be primary here, and a volume active$advice"
}
digest() { bytes_of "$1" 0 "$2" | sha256sum | cut -d ' ' -f 1; } # device, length
has_only_zeros() { [ "$(bytes_of "$@" | tr -d '\0' | wc -c)" = 0 ]; } # device, first byte, end

# Prints the last byte that a partition table needs, or nothing if there is none.
end_of_table() { # device
	table=$(blkid -p -o value -s PTTYPE "$1") || table=
	[ -n "$table" ] || return 0
	sector=$(blockdev --getss "$1")
	ends=$(partx -gro END "$1") || die "the partition table of $1 cannot be read"
	{
		say "$ends" | awk '{ printf "%.0f\n", ($1 + 1) * 512 }'
		# GPT's header says where its backup is.
		[ "$table" != gpt ] || read_piece "$1" "$sector" "$sector" | od -An -tu8 -j 32 -N 8 |
			awk -v sector="$sector" '{ printf "%.0f\n", ($1 + 1) * sector }'
	} | sort -n | tail -n 1
}

# Prints what uses a device on this node: mounts, stacked devices, the kernel's targets, and processes.
users_of() { # device
	name=$(readlink -f "$1")
	for each in "/sys/class/block/${name##*/}" "/sys/class/block/${name##*/}/${name##*/}"*; do
		findmnt -nro TARGET --source "/dev/${each##*/}" | sed 's/^/the mount at /'
		for holder in "$each"/holders/*; do
			[ ! -e "$holder" ] || say "the device ${holder##*/}"
		done
	done
	for setting in /sys/kernel/config/target/core/*/*/udev_path \
		/sys/kernel/config/nvmet/subsystems/*/namespaces/*/device_path; do
		[ ! -f "$setting" ] || [ "$(readlink -f "$(cat "$setting")")" != "$name" ] || say "a LUN"
	done
	# A guest has a /dev of its own, in which the device may have either name.
	find /proc/[0-9]*/fd \( -lname "$name" -o -lname "$1" \) -printf '%h\n' 2> /dev/null | sort -u |
		sed 's,^/proc/\([0-9]*\)/fd$,the process \1,'
}
# udev opens a device for a moment after it was written to.
must_be_unused() { # device
	for _ in 1 2 3 4 5; do
		users=$(users_of "$1" | paste -sd , | sed 's/,/, /g')
		[ -n "$users" ] || return 0
		sleep 0.5
	done
	die "$1 is in use on this node, by $users. End that, so that the disk can be copied"
}

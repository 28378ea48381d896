# shellcheck shell=sh disable=SC2034,SC2154 # CopyDiskStep puts other copy-*.sh before this, which share variables.
# Copies a block device to another. It never changes the source.
# The record belongs to the target. Its lines "copy LENGTH DIGEST" are the copies that were verified there, and "read"
# has the last of them.
usage="usage: $0 MODE TARGET SOURCE [--new] [--overwrite]
  check          only read both devices and look for obstacles, while the service runs
  copy           copy the source to the target, and verify the copy
  begin, use     record that a copy has begun, or that the service may start on it if the source is unchanged
  look, record   print what is known of both, or the target's record
  cancel         end the copy that runs on this node
  --new          the target has just been created, so what is on it counts only if blkid or its record knows it
  --overwrite    the source is an earlier copy of the target, whose older state may be lost"
stage=/run/clusterwright-copy
records=/var/lib/clusterwright/copies
piece=$((64 * 1024 * 1024))
head=$((1024 * 1024))
block=4096
unfinished='Clusterwright has not finished its copy to this disk.'

record_of() { say "$records/$(say "disk $1" | sha256sum | cut -c 1-16)"; }
source_record() { [ ! -e "$(record_of "$device")" ] || cat "$(record_of "$device")"; }
goes_back() { source_record | sed 1q | grep -Fqx "in-use $point"; }

# Whether the target begins with one of the copies that a record lists.
holds_copy_from() { # record
	for bytes in $(say "$1" | awk '$1 == "copy" { print $2 }' | sort -u); do
		[ "$bytes" -le "$room" ] || continue
		phase "Comparing the older state on" $((bytes / 1024))
		found=$(digest "$point" "$bytes")
		must_have_read
		! say "$1" | grep -Fqx "copy $bytes $found" || return 0
	done
	return 1
}
copies_that_may_go() {
	if ! goes_back; then
		recorded
	elif [ -n "$may_overwrite" ]; then
		recorded
		source_record
	fi
}
# A written procedure calls its target new each time, also when a service has long had its data there.
has_held_a_copy() {
	history=$(recorded) || return 0
	say "$history" | grep -Eq '^(in-use|copy) '
}
is_blank() {
	if [ -n "$is_new" ] && ! has_held_a_copy; then
		status=0
		blkid -p "$point" > /dev/null || status=$?
		bytes_of "$point" 0 "$head" > /dev/null
		[ $status = 2 ]
	else
		has_only_zeros "$point" 0 $((room < 16 * head ? room : 16 * head))
	fi
}
has_same_bytes() {
	[ "$(digest "$point" "$head")" = "$(digest "$device" "$head")" ] || return 1
	phase "Comparing the source with" $((length / 512))
	[ "$(digest "$point" "$length")" = "$(digest "$device" "$length")" ]
}
# Sets $content to what the target holds. It fails if that is somebody else's data.
judge_target() {
	if bytes_of "$point" 0 $block | grep -Fqax "$unfinished" || is_blank; then
		content=nothing
	elif holds_copy_from "$(copies_that_may_go)"; then
		content=older
	elif has_same_bytes; then
		content=same
	else
		must_have_read
		die "$point holds other data than $device, and is left as it is. If you no longer need that data, erase its" \
			"beginning with \"dd if=/dev/zero of=$point bs=1M count=16\". To run the service on it instead, use" \
			"--leave-files $device"
	fi
	must_have_read
}
# Only the way back may lead to a smaller disk, and only if its user has not taken the added space.
must_have_room() {
	[ "$size" -gt "$room" ] || return 0
	sizes="$device has $size bytes, and $point only $room"
	goes_back || die "$sizes. Make it larger"
	needed=$(end_of_table "$device")
	if [ -n "$needed" ]; then
		[ "$needed" -gt "$room" ] || return 0
	else
		phase "Looking for data that does not fit on" $(((size - room) / 1024))
		fits=
		! has_only_zeros "$device" "$room" "$size" || fits=1
		must_have_read
		[ -z "$fits" ] || return 0
	fi
	die "$sizes, and the added space is in use. Make $point larger. To go back to its data as it was at the switch," \
		"use --leave-files $device"
}
find_obstacles() {
	for each in "$device" "$point"; do
		[ -b "$each" ] || die "$each is no block device on this node. A DRBD resource must be up, and a volume active"
	done
	[ "$(number_of "$device")" != "$(number_of "$point")" ] || die "$device and $point are the same device"
	size=$(size_of "$device") room=$(size_of "$point")
	length=$((size < room ? size : room))
	[ "$length" -ge "$head" ] || die "$device or $point has less than 1 MiB on this node"
	# Partition tables and file systems count in sectors.
	sector=$(lsblk -dno LOG-SEC "$device" | tr -d ' ')
	[ -n "$sector" ] || die "lsblk does not say how large the sectors of $device are"
	[ "$sector" = "$(lsblk -dno LOG-SEC "$point" | tr -d ' ')" ] ||
		die "$device and $point have sectors of different sizes, so a copy might not be usable"
	lsblk -dno MAJ:MIN "$point" | tr -d ' ' > "$work/disk"
	must_be_unused "$point"
	must_have_room
	judge_target
}
read_source() {
	phase "Reading the source of" $((length / 1024))
	current=$(digest "$device" "$length")
	must_have_read
}

# Until the rest is verified, the first block is a mark. So no guest boots from an incomplete copy, and a later run
# knows whose bytes it finds.
write_target() {
	say "Copying $((length / 1024)) KiB of $device to $point"
	phase "Copying to" $((length / 1024))
	say "$unfinished" | dd of="$point" bs=$block iflag=fullblock oflag=direct conv=sync,nocreat,notrunc,fsync status=none &&
		in_pieces $block "$length" copy_piece
}
copy() {
	must_be_unused "$device"
	find_obstacles
	# An older state goes only after the current one has been read.
	if [ "$content" = older ]; then
		read_source
		[ "$current" != "$found" ] || content=same
	fi
	set_state begun
	failure="$device could not be copied to $point, and is unchanged"
	[ "$content" = same ] || write_target || die "$failure"
	say "Verifying the copy"
	phase "Verifying the copy on" $((length / 512))
	digest "$device" "$length" > "$work/original" &
	copied=$({ bytes_of "$device" 0 $block; bytes_of "$point" $block "$length"; } | sha256sum | cut -d ' ' -f 1)
	wait
	must_have_read
	[ "$copied" = "$(cat "$work/original")" ] || die "the copy on $point differs from $device, which is unchanged"
	must_be_unused "$device"
	set_state begun "copy $length $copied"
	copy_piece 0 $block || die "$failure"
	[ "$(digest "$point" $block)" = "$(digest "$device" $block)" ] || die "$failure"
	must_have_read
	set_state verified "read $length $copied"
}
# Somebody may have started the service since the copy, here or on another node.
take_into_use() {
	recorded | sed 1q | grep -Fqx -e "verified $device" -e "in-use $device" ||
		die "this node has no verified copy of $device on record"
	must_be_unused "$device"
	length=$(recorded | awk '$1 == "read" { print $2 }')
	phase "Checking the source of" $((length / 1024))
	found=$(digest "$device" "$length")
	must_have_read
	recorded | grep -Fqx "read $length $found" || die "$device has changed since its copy. Copy it again"
	earlier=$(recorded)
	say "$earlier" | sed '1s/^verified/in-use/' | keep_record
}
look() {
	size_of "$device" | sed 's/^/size /'
	if [ -b "$device" ] && [ -b "$point" ] && [ "$(number_of "$device")" = "$(number_of "$point")" ]; then
		say same-device
	fi
	! goes_back || say goes-back
	recorded | sed 's/^/record /; 1q'
	say end
}

[ $# -gt 0 ] || { say "$usage"; exit 0; }
[ $# -ge 2 ] || die "$usage"
mode=$1 point=$2 device=${3-}
record=$(record_of "$point")
case $mode in
cancel) cancel_copies; exit ;;
record) recorded; exit ;;
keep-record) take_lock; keep_record; exit ;;
esac
[ -n "$device" ] || die "$usage"
[ "$mode" != look ] || { look; exit; }
work=${copy_work-}
[ -n "$work" ] || run_watched "$@"
shift 3
is_new='' may_overwrite=''
for option; do
	case $option in
	--new) is_new=1 ;;
	--overwrite) may_overwrite=1 ;;
	*) die "$usage" ;;
	esac
done
take_lock
case $mode in
check) find_obstacles; read_source ;;
begin) set_state begun ;;
copy) copy ;;
use) take_into_use ;;
*) die "$usage" ;;
esac

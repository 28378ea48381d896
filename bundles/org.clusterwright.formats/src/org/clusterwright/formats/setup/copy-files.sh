# shellcheck shell=sh disable=SC2034,SC2154 # CopyFilesStep puts the other copy-*.sh before this, which share variables.
# Copies the files at a mount point to the place that is to hold them. It never changes the source.
# All its mounts are in a namespace of its own, so no server sees them, and they end with it.
usage="usage: $0 MODE POINT [DEVICE TYPE] [--keeps INNER-POINT]... [--from DEVICE] [--has-helpers]
  onto, first    copy the directory to a device; first leaves a device alone that has files
  move           copy the file system at POINT to a device
  back           copy the file system at POINT to the directory that it covers
  check, check-move, check-back   only read the files and look for obstacles, while the service runs
  begin, use     record that a copy has begun, or that the service may start on it if the source is unchanged
  look, record   print what is at POINT, or its record
  cancel         end the copy that runs on this node"
stage=/run/clusterwright-copy
records=/var/lib/clusterwright/copies
unfinished=.clusterwright-copying
replaced=.clusterwright-replaced
incoming=$replaced.incoming
verified=$replaced.verified
outgoing=$replaced.outgoing

# Reading through it changes no access time. Its callers first open the cluster's own mount, to keep that busy for as
# long as ours exists. Otherwise its agent would unmount it, and hand another node a device that is still mounted here.
bind() { # mount point, place
	mount --bind "$1" "$2"
	mount -o remount,bind,noatime "$2" 2> /dev/null || :
}
# Sets $below to the directory at $point itself, without what is mounted on or inside it.
open_below() {
	holder=$(dirname "$point")
	while [ ! -d "$holder" ]; do holder=$(dirname "$holder"); done
	holder=$(stat -c %m "$holder")
	mkdir -p "$stage/below" "$stage/above" "$stage/device"
	exec 5< "/proc/$PPID/root$holder"
	bind "$holder" "$stage/below"
	below=$stage/below${point#"${holder%/}"}
	must_be_there_or_absent "$below"
}
open_above() {
	if mountpoint -q "$point"; then
		exec 6< "/proc/$PPID/root$point"
		bind "$point" "$stage/above"
	else
		[ -n "$from" ] || die "nothing is mounted at $point on this node"
		mount -o ro "$from" "$stage/above" || die "$from cannot be mounted on this node. A DRBD resource must be" \
			"primary here, and a volume active. To go on with whatever the new place holds, use --leave-files $point"
	fi
	source=$stage/above
}
open_device() {
	! is_mounted_here "$device" || die "$device is what is mounted at $point"
	mount -t "$type" -o "$access" "$device" "$stage/device" ||
		die "$device cannot be mounted on this node. It must not be mounted already, a DRBD resource must be primary" \
			"here, and a volume active"
	target=$stage/device
}
is_mounted_here() { # device, as the Filesystem agent takes it
	spec=$(say "$1" | sed -E 's/^(-U *|--uuid[= ])/UUID=/; s/^(-L *|--label[= ])/LABEL=/; s/"//g')
	findmnt --source "$spec" --mountpoint "$point" > /dev/null 2>&1
}

# cp ignores a failure to keep these unless they are named.
kept_attributes() { if has_selinux; then say xattr,context; else say xattr; fi; }
# This also gives the second directory the owner, mode, ACL and label of the first.
copy_tree() {
	# The new directories would inherit it. cp gives this one the source's mode last.
	chmod g-s "$2" &&
		cp -ax ${reuses:+--update --remove-destination} --preserve="$(kept_attributes)" "$1/." "$2"
}
# What an earlier copy has set aside stays on its device. cp has no other way to leave a directory out.
copy_source() { # directory
	for aside in "$source/$replaced".*; do
		[ ! -d "$aside" ] || mount -t tmpfs -o size=4k tmpfs "$aside"
	done
	copy_tree "$source" "$1" || die "$point could not be copied. No file was deleted. If the error is about an" \
		"attribute, the new file system cannot hold that: give it the type of the old one"
	for aside in "$source/$replaced".*; do
		[ ! -d "$aside" ] || { umount "$aside"; rmdir "$1/${aside##*/}"; }
	done
	rm -f "$1/$unfinished"
	[ ! -d "$1/lost+found" ] || rmdir --ignore-fail-on-non-empty "$1/lost+found"
}
copy() {
	[ ! -d "$target/$verified" ] || finish_placing
	remove_interrupted_copy
	must_have_room
	say "Copying $size KiB of $point"
	phase Copying "$size"
	mkdir -m 700 "$target/$incoming"
	chmod g-s "$target/$incoming"
	[ -z "$reuses" ] || link_unchanged_files
	copy_source "$target/$incoming"
	phase "Flushing the copy of"
	flush
	if [ "$mode" != back ]; then
		# So that the copy is read from the disk.
		umount "$target"
		open_device
	fi
	say "Verifying the copy"
	phase "Verifying the copy of" "$length"
	copied=$(digest "$target/$incoming")
	must_have_read_target
	[ "$copied" = "$original" ] || die "the copy of $point differs from the original, which is unchanged"
	phase "Finishing the copy of"
	now=$(source_line)
	must_have_read_source
	[ "$now" = "$state_of_source" ] || die "the files at $point have changed during their copy. Copy them again"
	must_be_unused
	begin_placing
	finish_placing
	rm "$target/$unfinished"
	flush
}

# Sets $original to the digest of the source. Nothing in the target is touched before that has succeeded.
digest_source() {
	[ -z "$original" ] || return 0
	phase Reading "$length"
	state_of_source=$(source_line)
	original=$(digest "$source")
	must_have_read_source
}
# Whether the target has the source's files already. It fails if they are somebody else's.
judge_target() {
	is_same=
	case $mode:$content in
	*:empty | *:unfinished) return 0 ;;
	*back:other | *:copy | *:original) [ "$(seal "$target" /)" = "$(seal "$source" /)" ] || return 0 ;;
	esac
	digest_source
	phase "Comparing the new place with" "$length"
	found=$(digest "$target")
	must_have_read_target
	[ "$found" != "$original" ] || is_same=1
	case $mode:$content:$is_same in
	*back:*) ;;
	*:other:)
		die "both $device and $point hold files, and they differ. If those on $device are old, have them set" \
			"aside with \"mount $device /mnt; touch /mnt/$unfinished; umount /mnt\". To run the service on them" \
			"instead, use --leave-files $point" ;;
	esac
}
check() {
	# What an interrupted run has half put in place cannot be counted.
	[ -n "$is_same" ] || [ -d "$target/$verified" ] || must_have_room
	[ -z "$original" ] || return 0
	phase Reading "$length"
	entries "$source" -type f -exec cat {} + > /dev/null
	must_have_read_source
}
transfer() {
	must_hide_no_mount
	must_have_no_false_marks
	content=$(content_of_target)
	must_have_read_target
	case $mode:$content in
	first:copy | first:original | first:other)
		say "$device keeps its own files. Those at $point stay below it."
		return 0 ;;
	esac
	must_hide_no_subvolume
	must_have_no_flags
	must_be_unused
	losses | sed 's/^/Warning: /'
	case $(stat -f -c %T "$source"):$type in
	xfs:ext? | btrfs:ext?) say "Warning: $type holds only 4 KiB of a file's attributes. More fail the copy." ;;
	esac
	size=$(used "$source") length=$(used "$source" --apparent-size) original=''
	judge_target
	if [ "$access" = ro ]; then
		check
		return
	fi
	digest_source
	set_state begun
	if [ -n "$is_same" ]; then
		say "The new place of $point has the same files already"
		remove_interrupted_copy
	elif [ "$content" = empty ] && is_empty "$source"; then
		copy_source "$target"
	else
		copy
	fi
	sealed_copy=$(seal "$target" "$source") sealed_source=$(seal "$source" "$target")
	must_have_read_source
	set_state verified "copy $sealed_copy" "source $sealed_source" "$state_of_source"
}
onto_device() {
	! mountpoint -q "$point" || die "something is mounted at $point already"
	source=$below
	if [ ! -d "$source" ]; then
		[ "$mode" != onto ] || set_state verified "$(source_line)"
		return 0
	fi
	[ -z "$database" ] || has_user_tables "$source" || return 0
	open_device
	if [ "$mode" = first ] && is_empty "$source"; then
		! is_empty "$target" || copy_tree "$source" "$target"
	else
		transfer
	fi
}

# The first line has 1 or 0 for whether anything is below, the same for files, and the KiB below, free there, and at
# the point. The others are facts that hold.
look() {
	any=$(entries "$below" -printf 1 -quit)
	file=$(entries "$below" ! -type d -printf 1 -quit)
	must_have_read_source
	size=$(used "$below")
	room=$(free "$stage/below")
	source=$below
	if mountpoint -q "$point"; then
		open_above
		# Only the check can tell how much of this needs no second place.
		room=$((room + size + $(used "$below/$incoming") + $(used "$below/$verified")))
	fi
	say "below ${any:-0} ${file:-0} $size $room $(used "$point")"
	if mountpoint -q "$point"; then
		say mounted
		is_empty_of_files "$source" && say volume-is-empty
		[ -z "$device" ] || ! is_mounted_here "$device" || say same-device
	elif [ -n "$file" ]; then
		has_user_tables "$below" || say no-tables
		# Enough to know a package's files again on another node.
		[ "$size" -gt 65536 ] || say "digest $(digest "$below")"
		must_have_read_source
	fi
	[ ! -d "$source" ] || losses | sed 's/^/loses /'
	recorded | sed 's/^/record /; 1q'
}
# Damage elsewhere in it is for the check to name.
is_empty_of_files() {
	[ -z "$(entries "$1" ! -type d -print -quit)" ] && [ ! -s "$work/errors" ]
}

[ $# -gt 0 ] || { say "$usage"; exit 0; }
[ $# -ge 2 ] || die "$usage"
mode=$1
point=$(readlink -m "$2")
record=$records/$(say "$2" | sed 's,//*,/,g; s,/$,,' | sha256sum | cut -c 1-16)
case $mode in
cancel) cancel_copies; exit ;;
record) recorded; exit ;;
keep-record) take_lock; keep_record; exit ;;
first)
	must_be_there_or_absent "$point"
	if [ ! -d "$point" ] || mountpoint -q "$point"; then exit 0; fi ;;
esac
work=${copy_work-}
[ -n "$work" ] || run_watched "$@"
shift 2
device='' type='' from='' database='' keeps='' has_helpers='' reuses=''
while [ $# -gt 0 ]; do
	case $1 in
	--keeps) keeps=$(say "$keeps"; readlink -m "$2"); shift ;;
	--from) from=$2; shift ;;
	--has-helpers) export has_helpers=1 ;;
	database) database=1 ;;
	*) if [ -z "$device" ]; then device=$1; else type=$1; fi ;;
	esac
	shift
done
cd /
case $mode in check* | look) access=ro ;; *) access=rw ;; esac
[ "$mode" = look ] || take_lock
must_be_there_or_absent "$point"
open_below
case $mode in
look) look ;;
begin) set_state begun ;;
use) take_into_use ;;
first | check | onto) onto_device ;;
move | check-move) open_above; open_device; transfer ;;
back | check-back) open_above; target=$below; transfer ;;
*) die "$usage" ;;
esac
for place in "$stage/device" "$stage/above"; do
	! mountpoint -q "$place" || umount "$place"
done

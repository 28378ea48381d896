# shellcheck shell=sh
# Copies the files at a mount point to the place that is to hold them. It never changes the source.
# All its mounts are in a namespace of its own, so no server sees them, and they end with it.
usage="usage: $0 MODE POINT [DEVICE TYPE] [--keeps INNER-POINT]... [--from DEVICE] [--has-helpers]
  onto, first    copy the directory to a device; first leaves a device alone that has files
  move           copy the file system at POINT to a device
  back           copy the file system at POINT to the directory that it covers
  check, check-move, check-back   only look for obstacles, while the service runs
  begin, use     record that a copy has begun, or that the service may start on it if the source is unchanged
  look, record   print what is at POINT, or its record"
stage=/run/clusterwright-copy
records=/var/lib/clusterwright/copies
unfinished=.clusterwright-copying
replaced=.clusterwright-replaced

entries() { # directory, tests of find
	[ -d "$1" ] || return 0
	(cd "$1" && shift && find . -xdev -mindepth 1 \( -path ./lost+found -o -path "./$replaced.*" \) -prune \
		-o -path "./$unfinished" -o "$@")
}
is_empty() {
	first=$(entries "$1" -print -quit) || die "cannot read $1"
	[ -z "$first" ]
}
used() { if [ -d "$1" ]; then du -sx "${2--k}" "$1" 2> /dev/null | cut -f 1; else echo 0; fi; }
free() { df -Pk "$1" | awk 'END { print $4 }'; }
has_selinux() { [ -e /sys/fs/selinux/enforce ]; }

# Sets $below to the directory at $point itself, without what is mounted on or inside it.
open_below() {
	holder=$(dirname "$point")
	while [ ! -d "$holder" ]; do holder=$(dirname "$holder"); done
	holder=$(stat -c %m "$holder")
	mkdir -p $stage/below $stage/above $stage/device
	mount --bind "$holder" $stage/below
	below=$stage/below${point#"${holder%/}"}
}
open_above() {
	if mountpoint -q "$point"; then
		mount --bind "$point" $stage/above
	else
		[ -n "$from" ] || die "nothing is mounted at $point on this node"
		mount -o ro "$from" $stage/above
	fi
	source=$stage/above
}
open_device() {
	! is_mounted_here "$device" || die "$device is what is mounted at $point"
	mount -t "$type" -o "$access" "$device" $stage/device ||
		die "$device cannot be mounted on this node. A DRBD resource must be primary here, and a volume active"
	target=$stage/device
}
is_mounted_here() { # device, as the Filesystem agent takes it
	spec=$(say "$1" | sed -E 's/^(-U *|--uuid[= ])/UUID=/; s/^(-L *|--label[= ])/LABEL=/; s/"//g')
	findmnt --source "$spec" --mountpoint "$point" > /dev/null 2>&1
}

# A package comes with an empty database. PostgreSQL numbers what users create from 16384.
has_user_tables() {
	entries "$1" -print | awk -F / '
		/\/(base|pg_tblspc)\// && $NF ~ /^[0-9]+$/ && $NF >= 16384 { found = 1 }
		/\.(frm|ibd|MYD)$/ && $(NF - 1) !~ /^(mysql|performance_schema|sys)$/ && $NF != "mysql.ibd" { found = 1 }
		END { exit !found }'
}

# A checksum of all names, types, owners, modes, labels, links and contents.
digest() {
	format='%p %y %m %U %G %l'
	! has_selinux || format="$format %Z"
	{ entries "$1" -printf "$format\\n" && entries "$1" -type f -exec sha256sum {} + || echo "cannot read $1"; } |
		sort | sha256sum
}

# The record of a point begins with the state of its last copy, and that copy's device. Each other line has a seal of
# files that this script may replace: a "copy" that it has made, or an "original" whose copy has gone into use.
# The line "read" has the state and the place of the last copy's source.
recorded() { [ ! -e "$record" ] || cat "$record"; }
keep_record() { # standard input
	mkdir -p $records
	cat > "$record.new"
	sync "$record.new"
	mv "$record.new" "$record"
	sync $records
}
set_state() { # state, more lines
	state=$1
	shift
	{ say "$state ${device:-below}"; recorded | sed '1d; /^read /d'; for line; do say "$line"; done; } |
		awk '!seen[$0]++' | keep_record
}
listing() { entries "$1" -type d -print -o -printf '%p %y %s %T@\n' | sort; }
source_line() {
	if [ "$source" = "$below" ]; then place=below; else place=above$from; fi
	say "read $(listing "$source" | sha256sum | cut -d ' ' -f 1) $place"
}
# It breaks when a file changes, and is valid only against one other file system.
seal() { # directory, the other one
	{
		blkid -p -o value -s UUID "$(findmnt -nvo SOURCE --target "$2" | tail -n 1)" 2> /dev/null || :
		listing "$1"
	} | sha256sum | cut -d ' ' -f 1
}
# Somebody may have started the service since the copy, here or on another node.
source_must_be_unchanged() {
	place=$(recorded | sed -n 's/^read [^ ]* //p')
	if [ "$place" = below ]; then
		source=$below
	else
		from=${place#above}
		open_above
	fi
	recorded | grep -Fqx "$(source_line)" || die "the files at $point have changed since their copy. Copy them again"
	[ ! -d "$source" ] || must_be_unused
}
take_into_use() {
	recorded | sed 1q | grep -Fqx -e "verified ${device:-below}" -e "in-use ${device:-below}" ||
		die "this node has no verified copy of $point on record"
	is_mounted_here "${device:-below}" || source_must_be_unchanged
	recorded | grep -q '^verified ' || return 0
	recorded | sed '1s/^verified/in-use/; s/^source /original /' | keep_record
}

# Prints empty, unfinished, copy, original or other.
content_of_target() {
	if [ -e "$target/$unfinished" ]; then
		say unfinished
	elif is_empty "$target"; then
		say empty
	else
		sealed=$(seal "$target" "$source")
		recorded | grep -Ex "(copy|original) $sealed" | sort | sed 's/ .*//; 1q' | grep . || say other
	fi
}
# Prints what the target lacks, if anything.
shortage() { # "reclaiming" if its files go
	room=$(free "$target")
	inodes=$(stat -f -c %d "$target")
	if [ "$1" = reclaiming ]; then
		room=$((room + $(used "$target")))
		inodes=$((inodes + $(used "$target" --inodes)))
	fi
	needed=$(used "$source")
	[ "$needed" -le "$room" ] || say "the files at $point take $needed KiB, but their new place has only $room KiB free"
	needed=$(used "$source" --inodes)
	[ "$(stat -f -c %c "$target")" = 0 ] || [ "$needed" -le "$inodes" ] ||
		say "the files at $point need $needed inodes, but their new place has only $inodes free"
}
# Sets $clearing to what has to happen to the target's files.
judge_target() {
	content=$(content_of_target)
	case $mode:$content in
	*:empty) clearing=none ;;
	*:unfinished) clearing=unfinished ;;
	first:*) clearing=kept ;;
	*:copy) clearing=delete ;;
	*back:original) if [ -z "$(shortage keeping)" ]; then clearing=aside; else clearing=delete; fi ;;
	*:original) clearing=delete ;;
	*back:other) clearing=aside ;;
	*) clearing=refused ;;
	esac
	case $clearing in
	kept) return 0 ;;
	delete | aside | refused)
		if [ "$(seal "$target" /)" = "$(seal "$source" /)" ] || [ $clearing = refused ]; then
			[ "$(digest "$source")" != "$(digest "$target")" ] || clearing=same
		fi ;;
	esac
	case $clearing in
	same) lack= ;;
	refused) lack="both $device and $point hold files, and they differ. If those on $device are old, mount it elsewhere"
		lack="$lack and empty it. To run the service on them instead, use --leave-files $point" ;;
	delete | unfinished) lack=$(shortage reclaiming) ;;
	*) lack=$(shortage keeping) ;;
	esac
	[ -z "$lack" ] || die "$lack"
}
set_aside() {
	! is_empty "$target" || return 0
	if [ "$mode" = back ]; then top=$stage/below shown=$holder; else top=$target shown=$point; fi
	aside=$(mktemp -d "$top/$replaced.XXXXXX")
	chown --reference="$source" "$aside"
	entries "$target" -prune -exec mv -t "$aside" {} +
	say "The old files that were in the way at $point are now in $shown/${aside##*/}"
}
clear_target() {
	[ $clearing != aside ] || set_aside
	: > "$target/$unfinished"
	sync -f "$target"
	case $clearing in
	delete)
		say "Removing an older state of the same files"
		entries "$target" -prune -exec rm -rf --one-file-system {} + ;;
	unfinished)
		say "Removing an unfinished copy"
		# What the source lacks may have been moved here by hand.
		{ entries "$source" ! -type d -print0 && entries "$target" ! -type d -print0; } | sort -z | uniq -zd |
			(cd "$target" && xargs -0r rm -f)
		find "$target" -xdev -mindepth 1 -type d -empty -delete
		set_aside ;;
	esac
}

# This also gives the target the owner, mode, ACL and label of the source directory itself.
copy_tree() {
	# cp ignores a failure to keep these unless they are named.
	kept=xattr
	! has_selinux || kept=xattr,context
	# The new directories would inherit it. cp gives the target the source's mode last.
	chmod g-s "$target"
	cp -ax --preserve=$kept "$source/." "$target"
}
copy() {
	clear_target
	say "Copying $(used "$source") KiB of $point"
	copy_tree
	# A database's backup fails on a directory that only root can read. fsck makes it again.
	[ ! -d "$target/lost+found" ] || rmdir --ignore-fail-on-non-empty "$target/lost+found"
	sync -f "$target"
	if [ "$mode" != back ]; then
		# So that the copy is read from the disk.
		umount "$target"
		open_device
	fi
	say "Verifying the copy"
	[ "$(digest "$source")" = "$(digest "$target")" ] ||
		die "the copy of $point differs from the original, which is unchanged"
	must_be_unused
	rm "$target/$unfinished"
	sync -f "$target"
}
transfer() {
	must_hide_no_mount
	judge_target
	if [ $clearing = kept ]; then
		say "$device keeps its own files. Those at $point stay below it."
		return 0
	fi
	must_have_no_flags
	must_be_unused
	[ "$access" = rw ] || return 0
	set_state begun
	if [ $clearing = same ]; then
		say "The new place of $point has the same files already"
	elif [ $clearing = none ] && is_empty "$source"; then
		copy_tree
	else
		copy
	fi
	set_state verified "copy $(seal "$target" "$source")" "source $(seal "$source" "$target")" "$(source_line)"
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
		! is_empty "$target" || copy_tree
	else
		transfer
	fi
}

# The first line has 1 or 0 for whether anything is below, the same for files, and the KiB below, free there, and at
# the point. The others are facts that hold.
look() {
	any=$(entries "$below" -printf 1 -quit)
	file=$(entries "$below" ! -type d -printf 1 -quit)
	size=$(used "$below")
	room=$(free $stage/below)
	if mountpoint -q "$point"; then
		open_above
		target=$below
		[ "$(content_of_target)" = other ] || room=$((room + size))
	fi
	say "below ${any:-0} ${file:-0} $size $room $(used "$point")"
	if mountpoint -q "$point"; then
		above=$(entries "$source" ! -type d -print -quit)
		[ -n "$above" ] || say volume-is-empty
		[ -z "$device" ] || ! is_mounted_here "$device" || say same-device
	elif [ -n "$file" ]; then
		has_user_tables "$below" || say no-tables
		# Enough to know a package's files again on another node.
		[ "$size" -gt 65536 ] || say "digest $(digest "$below")"
	fi
	recorded | sed 's/^/record /; 1q'
}

[ $# -gt 0 ] || { say "$usage"; exit 0; }
[ $# -ge 2 ] || die "$usage"
if [ "$1" = first ] && { [ ! -d "$2" ] || mountpoint -q "$2"; }; then exit 0; fi
# Unmounts still arrive from outside, so the namespace keeps no other device busy.
[ -n "${copy_is_private-}" ] ||
	copy_is_private=$(readlink /proc/self/ns/mnt) exec unshare --mount --propagation slave sh "$0" "$@"
mode=$1
point=$(readlink -m "$2")
record=$records/$(say "$2" | sed 's,//*,/,g; s,/$,,' | sha256sum | cut -c 1-16)
shift 2
device='' type='' from='' database='' keeps='' has_helpers=''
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
case $mode in check*) access=ro ;; *) access=rw ;; esac
if [ "$mode" != look ]; then
	# An interrupted apply leaves its copy running.
	exec 7> $stage.lock
	flock 7
fi
open_below
case $mode in
look) look ;;
record) recorded ;;
keep-record) keep_record ;;
begin) set_state begun ;;
use) take_into_use ;;
first | check | onto) onto_device ;;
move | check-move) open_above; open_device; transfer ;;
back | check-back) open_above; target=$below; transfer ;;
*) die "$usage" ;;
esac
for place in $stage/device $stage/above; do
	! mountpoint -q "$place" || umount "$place"
done

# shellcheck shell=sh
# Copies the files at a mount point between a file system and the directory that it covers. It never changes the source.
# All its mounts are in a namespace of its own, so no server sees them, and they end with it.
stage=/run/clusterwright-copy
unfinished=.clusterwright-copying

entries() { # directory, tests of find
	[ -d "$1" ] || return 0
	(cd "$1" && shift && find . -xdev -mindepth 1 -path ./lost+found -prune -o -path "./$unfinished" -o "$@")
}
is_empty() {
	first=$(entries "$1" -print -quit) || die "cannot read $1"
	[ -z "$first" ]
}
used() { if [ -d "$1" ]; then du -skx "$1" 2> /dev/null | cut -f 1; else echo 0; fi; }
free() { df -Pk "$1" | awk 'END { print $4 }'; }
has_selinux() { [ -e /sys/fs/selinux/enforce ]; }

# Sets $below to the directory at $point itself, without what is mounted on or inside it.
open_below() {
	holder=$(dirname "$point")
	while [ ! -d "$holder" ]; do holder=$(dirname "$holder"); done
	holder=$(stat -c %m "$holder")
	mkdir -p $stage/below $stage/device
	mount --bind "$holder" $stage/below
	below=$stage/below${point#"${holder%/}"}
}

# A package comes with an empty database. PostgreSQL numbers what users create from 16384.
has_user_tables() {
	entries "$1" -print | awk -F / '
		/\/(base|pg_tblspc)\// && $NF ~ /^[0-9]+$/ && $NF >= 16384 { found = 1 }
		/\.(frm|ibd|MYD)$/ && $(NF - 1) !~ /^(mysql|performance_schema|sys)$/ && $NF != "mysql.ibd" { found = 1 }
		END { exit !found }'
}

must_be_unused() {
	users=$(find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 -type l -printf '%p %l/\n' 2> /dev/null |
		grep -F " $point/" | cut -d / -f 3 | sort -u | paste -sd ' ')
	[ -z "$users" ] || die "the processes $users still use $point. End them, so that its files can be copied"
}

must_fit() { # source, target
	[ "$(used "$1")" -le "$(free "$2")" ] ||
		die "the files at $point take $(used "$1") KiB, but their new place has only $(free "$2") KiB free"
}

# A checksum of all names, types, owners, modes, labels, links and contents.
digest() {
	format='%p %y %m %U %G %l'
	! has_selinux || format="$format %Z"
	{ entries "$1" -printf "$format\\n" && entries "$1" -type f -exec sha256sum {} + || echo "cannot read $1"; } |
		sort | sha256sum
}

copy() { # source, target
	say "Copying $(used "$1") KiB of $point"
	: > "$2/$unfinished"
	sync -f "$2"
	# cp ignores a failure to keep these unless they are named.
	kept=xattr
	! has_selinux || kept=xattr,context
	# The new directories would inherit it. cp gives the target the source's mode last.
	chmod g-s "$2"
	cp -ax --preserve=$kept "$1/." "$2"
	# A database's backup fails on a directory that only root can read. fsck makes it again.
	[ ! -d "$2/lost+found" ] || rmdir --ignore-fail-on-non-empty "$2/lost+found"
	sync -f "$2"
}

verify() { # source, target
	say "Verifying the copy"
	[ "$(digest "$1")" = "$(digest "$2")" ] || die "the copy of $point differs from the original, which is unchanged"
	rm "$2/$unfinished"
	sync -f "$2"
}

onto_device() { # mode, device, type, "database" if the files may be a package's empty one
	! is_empty "$below" || return 0
	[ "${4-}" != database ] || has_user_tables "$below" || return 0
	mount -t "$3" "$2" $stage/device
	if [ -e "$stage/device/$unfinished" ]; then
		say "Removing an unfinished copy"
		find $stage/device -xdev -mindepth 1 ! -name $unfinished -delete
	elif ! is_empty $stage/device; then
		if [ "$1" = first ]; then
			say "$2 keeps its own files. Those at $point stay below it."
			return 0
		fi
		[ "$(digest "$below")" = "$(digest $stage/device)" ] ||
			die "both $2 and $point hold files, and they differ. If those on $2 are old, mount it elsewhere and empty it"
		return 0
	fi
	must_fit "$below" $stage/device
	[ "$1" != check ] || return 0
	must_be_unused
	copy "$below" $stage/device
	# So that the copy is read from the disk.
	umount $stage/device
	mount -t "$3" "$2" $stage/device
	verify "$below" $stage/device
}

back() {
	mountpoint -q "$point" || die "nothing is mounted at $point on this node"
	mount --bind "$point" $stage/device
	must_fit $stage/device "$below"
	must_be_unused
	: > "$below/$unfinished"
	aside=$(mktemp -d $stage/below/.clusterwright-replaced.XXXXXX)
	chown --reference="$below" "$aside"
	find "$below" -mindepth 1 -maxdepth 1 ! -name $unfinished -exec mv -t "$aside" {} +
	say "The old files that were hidden at $point are now in $holder/${aside##*/}"
	copy $stage/device "$below"
	verify $stage/device "$below"
}

# Prints 1 or 0 for whether anything is below, the same for files, and the KiB below, free there, and at the point.
look() {
	any=$(entries "$below" -printf 1 -quit)
	file=$(entries "$below" ! -type d -printf 1 -quit)
	[ ! -e "$below/$unfinished" ] || any=1
	echo "below ${any:-0} ${file:-0} $(used "$below") $(free $stage/below) $(used "$point")"
}

[ $# -ge 2 ] || die "usage: $0 look|back POINT, or first|check|onto POINT DEVICE TYPE"
if [ "$1" = first ] && { is_empty "$2" || mountpoint -q "$2"; }; then exit 0; fi
# Unmounts still arrive from outside, so the namespace keeps no other device busy.
[ -n "${copy_is_private-}" ] || copy_is_private=yes exec unshare --mount --propagation slave sh "$0" "$@"
mode=$1
point=$(readlink -m "$2")
shift 2
cd /
if [ "$mode" != look ]; then
	# An interrupted apply leaves its copy running.
	exec 7> $stage.lock
	flock 7
fi
open_below
case $mode in
look) look ;;
back) back ;;
first | check | onto)
	! mountpoint -q "$point" || die "something is mounted at $point already"
	onto_device "$mode" "$@"
	;;
*) die "there is no mode $mode" ;;
esac
! mountpoint -q $stage/device || umount $stage/device

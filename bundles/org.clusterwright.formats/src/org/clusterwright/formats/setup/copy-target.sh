# shellcheck shell=sh disable=SC2154 # copy-files.sh sets the variables.
# Makes room for a copy in $target, and puts it in place. A copy is made in the directory $incoming, so what the target
# holds stays where it is until the copy has been verified. It is then set aside. The only files that are ever deleted
# are those of an interrupted copy in $incoming, if the source has just been seen to hold the same bytes.

# Prints empty, unfinished, copy, original or other.
content_of_target() {
	if [ -e "$target/$unfinished" ]; then
		say unfinished
	elif [ -z "$(entries "$target" -print -quit)" ]; then
		say empty
	else
		sealed=$(seal "$target" "$source")
		recorded | grep -Ex "(copy|original) $sealed" | sed 's/ .*//; 1q' | grep . || say other
	fi
}
mark_unfinished() { [ -e "$target/$unfinished" ] || : > "$target/$unfinished"; }
# Root must not follow a link that the service's account has put there.
must_have_no_false_marks() {
	mark=$(find "$source" "$target" -mindepth 1 -maxdepth 1 \( -name "$replaced.*" ! -type d \
		-o -name "$unfinished" ! -type f \) -printf '%f\n' 2> /dev/null | sed -n 1p | printable)
	[ -z "$mark" ] || die "$point or its new place has an entry $mark, whose name the copy needs. Rename it"
}

# Adds what some files take to $room and $inodes.
count_as_free() { # directory, command that prints their names
	counts=$("$2" "$1" | (cd "$1" && xargs -r -d '\n' stat -c '%i %b' 2> /dev/null) | sort -u |
		awk '{ blocks += $2 } END { printf "%.0f %d", blocks / 2, NR }')
	room=$((room + ${counts% *})) inodes=$((inodes + ${counts#* }))
}
removable() { duplicates "$1"; readable_entries "$1" -type d -print; }
remove_interrupted_copy() {
	[ -d "$target/$incoming" ] || return 0
	say "Removing what an interrupted copy has in common with $point"
	phase "Comparing an interrupted copy with"
	duplicates "$target/$incoming" | (cd "$target/$incoming" && xargs -r -d '\n' rm -f)
	find "$target/$incoming" -xdev -mindepth 1 -type d -empty -delete || :
	keep_aside "$target/$incoming" "The files of an interrupted copy that $point no longer has in that state"
}

is_short() { [ "$size" -gt "$room" ] || [ "$needed_inodes" -gt "$inodes" ]; }
# Sets $reuses if there is no room for all older files beside the copy. Those that have not changed then stay in use.
must_have_room() {
	reuses=''
	room=$(free "$target") inodes=$(stat -f -c %d "$target")
	needed_inodes=$(used "$source" --inodes)
	[ "$(stat -f -c %c "$target")" != 0 ] || needed_inodes=0
	phase "Comparing the new place with"
	if is_short && [ -d "$target/$incoming" ]; then count_as_free "$target/$incoming" removable; fi
	if is_short; then
		reuses=1
		count_as_free "$target" unchanged_files
	fi
	if [ "$size" -gt "$room" ]; then
		lack="the files at $point take $size KiB, but their new place has only $room KiB free"
	elif [ "$needed_inodes" -gt "$inodes" ]; then
		lack="the files at $point need $needed_inodes inodes, but their new place has only $inodes free"
	else
		return 0
	fi
	[ -n "$(find "$target" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit)" ] || die "$lack"
	if [ "$mode" = back ] || [ "$mode" = check-back ]; then
		before="mount --bind $holder /mnt; cd /mnt${point#"${holder%/}"}"
	else
		before="mount $device /mnt; cd /mnt; touch $unfinished"
	fi
	die "$lack, counting the files that it can use again. It holds older files, which a copy never deletes." \
		"Make it larger, or make room yourself. Run \"$before\", move away what you can spare, such as the" \
		"directories $replaced.*, and end with \"cd; umount /mnt\""
}

# They get a second name in the copy, where cp finds them up to date. Their attributes may have changed, and
# setting those breaks the target's seal until it is renewed.
link_unchanged_files() {
	mark_unfinished
	unchanged_files | (cd "$target" && xargs -r -d '\n' cp -l --parents -t "$target/$incoming")
	must_have_read_target
	entries "$target/$incoming" -type f -print0 | (cd "$source" &&
		xargs -0r cp --attributes-only -p --preserve="$(kept_attributes)" --parents -t "$target/$incoming")
	[ "$content" != unfinished ] || return 0
	sealed=$(seal "$target" "$source")
	set_state begun "original $sealed"
	rm "$target/$unfinished"
}
# The service must not write to what has been set aside. The files themselves stay, under their names in the copy.
unlink_unchanged_files() {
	for tree in "$target/$verified" "$target/$outgoing"; do entries "$tree" -type f -links +1 -printf '%i %p\0'; done |
		sort -z | uniq -zd | sed -z 's/^[0-9]* //' | (cd "$target/$outgoing" && xargs -0r rm)
}

# Only the disk's own counters show that this goes on. At other times, they may show somebody else's work.
flush() {
	findmnt -nro MAJ:MIN --target "$target" | tail -n 1 > "$work/disk"
	sync -f "$target"
	: > "$work/disk"
}
# Gives a directory of older files a name of its own at the top of its file system, unless it is empty.
keep_aside() { # directory, what they are
	[ -d "$1" ] && ! rmdir "$1" 2> /dev/null || return 0
	if [ "$mode" = back ]; then top=$stage/below shown=${holder%/}; else top=$target shown=$point; fi
	chmod 700 "$1"
	# A database's backup fails on a directory that its account cannot read.
	chown --reference="$source" "$1"
	aside=$(mktemp -u "$top/$replaced.XXXXXX")
	mv -T "$1" "$aside"
	shown=$shown/${aside##*/}
	say "$2 are kept in $shown. Once you are sure that you do not need them, remove them on the node that has" \
		"that file system: rm -r '$(say "$shown" | sed "s/'/'\\\\''/g")'"
}

# From here on, the older files are taken apart. If that is interrupted, the next run finishes it.
begin_placing() {
	mark_unfinished
	[ -d "$target/$outgoing" ] || mkdir -m 700 "$target/$outgoing"
	mv -T "$target/$incoming" "$target/$verified"
	flush
}
# It only renames, so it takes a moment.
finish_placing() {
	if [ -d "$target/$outgoing" ]; then
		entries "$target" -prune -exec mv --backup=numbered -t "$target/$outgoing" {} +
		unlink_unchanged_files
		must_have_read_target
		older="The older files that were in the way at $point"
		[ -z "$reuses" ] || older="There is no room for all older files of $point. Those that have changed or gone"
		keep_aside "$target/$outgoing" "$older"
	fi
	# A database's backup fails on a directory that only root can read. fsck makes it again.
	[ ! -d "$target/lost+found" ] || rmdir --ignore-fail-on-non-empty "$target/lost+found"
	entries "$target/$verified" -prune -exec mv --backup=numbered -t "$target" {} +
	must_have_read_target
	# Nothing is left in it, so this gives the target only the owner, mode, ACL and label of the source's directory.
	copy_tree "$target/$verified" "$target"
	rmdir "$target/$verified"
	flush
}

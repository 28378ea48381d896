# The backup sets lie in /var/lib/clusterwright/CLUSTER/DATE/: "old" holds the files as they were, "journal" what was there and what was not. The
# journal is written and flushed before the first file is touched; "done" when all is installed. A set without journal touched nothing.
state_directory() { # cluster; sets $state
	for name in /var /var/lib /var/lib/clusterwright "/var/lib/clusterwright/$1"; do
		[ ! -h "$root$name" ] || die "$root$name is a symbolic link, and links are not followed; replace it with a real directory"
	done
	state=$root/var/lib/clusterwright/$1
	[ -d "$state" ] || return 0
	# What is in it decides what root writes where.
	set -- "$(stat -c '%u %a' "$state")"
	case $1 in
		"$user "*[2367] | "0 "*[2367] | "$user "*[2367]? | "0 "*[2367]?) ;;
		"$user "* | "0 "*) return 0 ;;
	esac
	die "$state belongs to another user, or others can write there, so the backups in it cannot be trusted; move it aside, or run: chown root $(typed "$state"); chmod 0700 $(typed "$state")"
}

# Makes it. A tree may have no /var/lib: that then appears in one step, with a note that it was made here, so that it can go again.
make_state() {
	made=
	for name in /var/lib /var; do [ -d "$root$name" ] || made="$made$name "; done
	if [ -n "$made" ]; then
		new=$(mktemp -d "$root/.clusterwright-XXXXXX") && (umask 022 && mkdir -p "$new/var/lib/clusterwright/$cluster") && say "$made" > "$new/var/lib/clusterwright/$cluster/made" || return 1
		case $made in *"/var ") name=/var ;; *) name=/var/lib ;; esac
		# Another run may have been quicker.
		mv -fT "$new$name" "$root$name" 2>/dev/null || :
		rm -rf "$new"
	fi
	for name in "$root/var/lib/clusterwright" "$state"; do
		[ -d "$name" ] || mkdir -m 0755 "$name" 2>/dev/null || [ -d "$name" ] || mkdir "$name" || return 1
	done
	chmod 0700 "$state"
}
make_work() { # sets $work, and the name of the rooms of this run
	rm -rf "$state"/work-?????? "$state"/*.restored
	work=$(mktemp -d "$state/work-XXXXXX") || die "$state cannot be written; is the disk full? Nothing was changed"
	room=.clusterwright-${work##*-}
}

process_begin() { # pid; sets $began: tells a process from a later one of the same number
	began=
	[ -r "/proc/$1/stat" ] || return 0
	read -r began < "/proc/$1/stat" || :
	began=${began##*) }
	# shellcheck disable=SC2086 # the fields after the name
	set -- $began
	shift 19 2>/dev/null || set --
	began=${1-}
}

lives() { # pid, when it began
	if [ -d /proc/self ]; then
		process_begin "$1"
		[ -n "$began" ] && [ "$began" = "$2" ]
	else
		kill -0 "$1" 2>/dev/null
	fi
}

# One run at a time. The lock is a symbolic link, which is made with its content in one step; that of a process that lives no more is taken over.
locked=
lock() {
	process_begin $$
	mine=$$.$began
	tries=0
	until ln -sn "$mine" "$state/lock" 2>/dev/null; do
		tries=$((tries + 1))
		[ "$tries" -le 3 ] || die "the lock $state/lock cannot be taken; is the disk full or read-only, or are you not root?"
		holder=$(readlink "$state/lock") || continue
		! lives "${holder%%.*}" "${holder#*.}" || die "another install.sh or rollback.sh is running (process ${holder%%.*}); wait until it has finished"
		mv -f "$state/lock" "$state/lock.$$" 2>/dev/null || continue
		if [ "$(readlink "$state/lock.$$")" != "$holder" ]; then
			mv -f "$state/lock.$$" "$state/lock"
			die "another install.sh or rollback.sh has just started; wait until it has finished"
		fi
		rm -f "$state/lock.$$"
	done
	locked=1
}

unlock() {
	[ -n "$locked" ] || return 0
	locked=
	rm -rf "$work"
	find_sets
	if [ -z "$sets" ] && [ -n "$room" ] && [ -f "$state/made" ] && [ ! -d "$state/saved" ]; then
		rm -f "$state/lock"
		mv -fT "$state" "$root/$room" && leave_tree
	else
		rm -f "$state/lock"
		rmdir "$state" "$root/var/lib/clusterwright" 2>/dev/null || :
	fi
}
# Takes /var/lib from a tree that had none; what a killed run has left of that too.
leave_tree() {
	for found in "$root"/.clusterwright-??????/made; do
		[ -f "$found" ] || continue
		read -r made < "$found" || :
		for name in /var/lib/clusterwright $made; do rmdir "$root$name" 2>/dev/null || :; done
		rm -f "$found"
		rmdir "${found%/*}"
	done
}

# The names of the backup sets, oldest first, in $sets; the last of them in $newest.
find_sets() {
	sets=
	newest=
	for name in "$state"/[0-9]*Z*; do
		[ -d "$name" ] || continue
		case $name in *.restored) continue ;; esac
		newest=${name##*/}
		sets="$sets $newest"
	done
}

# Whether a run was interrupted before it touched anything. To "test", a journal that cannot be read looks absent too.
is_untouched() { # name of a set
	[ ! -f "$state/$1/journal" ] || return 1
	entries=$(ls "$state/$1") || entries=journal
	case $newline$entries$newline in
		*"${newline}journal$newline"* | *"${newline}done$newline"*)
			die "$state/$1/journal cannot be read. The old files are in $state/$1/old; repair that backup, or move it out of $state. Nothing was changed" ;;
	esac
}

# Wherever a run may have left a room: paths, for clear_rooms.
places() {
	say /
	cat "$state"/[0-9]*Z*/journal 2>/dev/null | awk -F '\t' '$1 == "file" { print $6 }'
}

# Why a program could not write; on a full disk not even that could be written.
reason() {
	said=$(head -n 1 "$work/error" 2>/dev/null)
	say "${said:-is the disk full?}"
}

flush() { dd if=/dev/null of="$1" conv=notrunc,fsync 2>/dev/null; }

drbd_up() { # minor, or nothing for any
	# DRBD 9 no longer lists its devices in /proc/drbd.
	if awk '/^version: 9/ { nine = 1 } END { exit !nine }' /proc/drbd 2>/dev/null; then
		for device in /sys/block/drbd*; do
			if [ -e "$device" ] && [ "${1:-${device##*drbd}}" = "${device##*drbd}" ]; then return 0; fi
		done
	fi
	awk -v minor="${1-}" '$1 ~ /^[0-9]+:$/ && $2 ~ /^cs:/ && $2 != "cs:Unconfigured" && (minor == "" || $1 == minor ":") { up = 1 } END { exit !up }' /proc/drbd 2>/dev/null
}

# Whether a gate is shut now on this machine: sets $why. Gates of the cluster and of mounts are dealt with by those who call.
gate_shut() { # gate, path
	why=
	case $1 in
		drbd) ! drbd_up || why="a DRBD device is up; stop DRBD first (services, then: drbdadm down all)" ;;
		drbd:*)
			# A resource that is new replaces nothing that runs.
			[ -e ".$2" ] || return 1
			minors=$(drbdadm sh-minor "${1#drbd:}" 2>/dev/null) || minors=
			if [ -z "$minors" ]; then
				! drbd_up || why="a DRBD device is up, and drbdadm does not say whether it is ${1#drbd:}; stop DRBD first (services, then: drbdadm down all)"
			fi
			for minor in $minors; do
				! drbd_up "$minor" || why="the DRBD resource ${1#drbd:} is up; stop what uses it, then: drbdadm down ${1#drbd:}"
			done ;;
		lvm) lvm_busy ;;
	esac
	[ -n "$why" ]
}

confirm() { # question
	[ -z "$yes" ] || return 0
	[ -t 0 ] || die "cannot prompt without a terminal: $1 Use --yes to confirm. Nothing was changed"
	printf '%s [y/N] ' "$1"
	read -r answer || answer=
	case $answer in y | Y | yes | YES) ;; *) die "nothing was changed" ;; esac
}

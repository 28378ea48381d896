#!/bin/sh
# Restores what install.sh replaced (contents, modes, owners, times) and removes what it added. Needs only a POSIX shell, coreutils, awk and sed.
# It works from the backup in /var/lib/clusterwright/CLUSTER/DATE, even if the bundle is damaged. If it is killed, run it again to finish.
# shellcheck disable=SC2015,SC2016 # A && B || die is intended; awk programs are in single quotes
set -u
# include common
# include platform
# include target
# include state
# include room

help() {
	cat <<END
usage: $program [--list] [--to DATE] [--yes] [--live] [--root DIR]

Undoes the last run of install.sh: restores each file's contents, mode, owner and time, and removes the files that it added.
A file that has been closed to others since, or a world-readable secret that the run has closed, stays closed.
  --list       list the backups and change nothing
  --to DATE    undo the run of DATE and all later ones
  --yes        do not ask for confirmation; files edited since the run are always saved first
  --live       restore ${name_file##*/} even though $daemon is running; it keeps the configuration it has loaded
  --root DIR   work in DIR instead of this machine
Exit codes: 0 done or nothing to do; 1 refused or failed; 2 usage error.
END
}

list='' to='' yes='' live=''
while [ $# -gt 0 ]; do
	case $1 in
		-h | --help) help; exit 0 ;;
		-l | --list) list=1 ;;
		-y | --yes) yes=1 ;;
		--live) live=1 ;;
		--to | --root)
			[ $# -ge 2 ] && [ -n "$2" ] || usage "$1 needs a value"
			if [ "$1" = --root ]; then root=$2; else to=$2; fi
			shift ;;
		--to=?*) to=${1#*=} ;;
		--root=?*) root=${1#*=} ;;
		*) usage "unknown argument $1" ;;
	esac
	shift
done
[ -n "$list" ] || [ ! -f "$here/back/MANIFEST" ] || warn "this restores only files. To undo the whole change, follow \"Going back\" in change.md"

work=
trap unlock EXIT
trap 'trap - EXIT; exec 2>&9; [ -z "$locked" ] || places | clear_rooms; unlock; warn "interrupted; run it again to finish"; exit 1' HUP INT TERM PIPE
# One that is damaged must not write as root; what else of the bundle is damaged does not matter here.
sum=$(sed -n "s/^\([0-9a-f]\{64\}\)  $program\$/\1/p" "$here/SHA256SUMS" 2>/dev/null)
[ -z "$sum" ] || [ "$(sha256sum < "$here/$program")" = "$sum  -" ] || die "$program is damaged; use the one from another node's bundle, which is identical. Nothing was changed"
[ -r "$here/MANIFEST" ] || die "$here/MANIFEST is missing, so the cluster name is unknown"
cluster=$(manifest_value cluster)
case $cluster in '' | [!A-Za-z0-9]* | *[!A-Za-z0-9_.-]*) die "$here/MANIFEST is damaged: it does not name the cluster" ;; esac
enter_root
state_directory "$cluster"
[ -n "$list" ] || leave_tree
if [ ! -d "$state" ]; then
	# A run that was interrupted at its very beginning has left an empty directory.
	[ -n "$list" ] || { say / | clear_rooms; rmdir "$root/var/lib/clusterwright" 2>/dev/null || :; }
	say "Nothing to roll back: install.sh has no backup in $state."
	exit 0
fi
[ -w "$state" ] && [ -x "$state" ] || die "$state cannot be written; are you root?"
if [ -n "$list" ]; then
	find_sets
	for name in $sets; do
		[ -f "$state/$name/journal" ] || continue
		say "$name  $(awk '/^file/ { n++ } END { print n + 0 }' "$state/$name/journal") files$([ -f "$state/$name/done" ] || say ', interrupted')"
	done
	exit 0
fi
lock
make_work
places | clear_rooms

find_sets
chosen=
for name in $sets; do
	if is_untouched "$name"; then
		rm -rf "${state:?}/$name"
	elif [ -z "$to" ]; then
		chosen=$name
	elif [ "$name" = "$to" ] || [ -n "$chosen" ]; then
		chosen="$name $chosen"
	fi
done
if [ -z "$chosen" ]; then
	[ -z "$to" ] || die "there is no backup of $to. The backups are: $(say "$sets" | sed 's/^ //') "
	say "Nothing to roll back: install.sh has no backup in $state."
	exit 0
fi

missing_directory() { :; }

# Reads the set and writes $work/todo: the files that are not as they were. Their state is compared with the backup's, modes and times too. Those that
# cannot be reached, since a link or something else is in the way, are named in $blocked and listed in $work/blocked.
compare() {
	blocked='' unlinked=' '
	printf '' > "$work/blocked"
	kept=.${set#"$root"}/old
	set --
	while IFS=$tab read -r kind number before _ _ path <&3; do
		case $kind in
			directory) continue ;;
			file) ;;
			*) die "$set/journal is damaged at: $kind $path" ;;
		esac
		if is_same_link ".$path" "$kept/$number.link" && is_roots_link ".$path" && reachable "$path" link; then
			continue
		fi
		[ ! -h "$kept/$number.link" ] || unlinked="$unlinked$number "
		if ! reachable "$path"; then
			blocked="$blocked$newline  $path: $why"
			say "$path" >> "$work/blocked" || die "$work cannot be written; is the disk full?"
			continue
		fi
		[ "$before" = - ] || [ -f "$kept/$number" ] || die "the backup $set/old/$number is missing. Nothing was changed"
		for name in ".$path" "$kept/$number"; do [ ! -f "$name" ] || set -- "$@" "$name"; done
	done 3< "$set/journal"
	printf '' > "$work/facts"
	if [ $# -gt 0 ]; then
		{ sha256sum -- "$@" && stat -c 'is %a %u:%g %Y %n' -- "$@"; } > "$work/facts" || die "files cannot be read; is the disk full, or are you not root?"
	fi
	# kind of work, number, sum now, path: "restore", "remove", "link"; with "+" when somebody changed the file since.
	awk -F '\t' -v OFS='\t' -v old="$kept/" -v unlinked="$unlinked" '
		pass == 0 { blocked[$0]; next }
		pass == 1 && /^is / { split($0, part, " "); facts[part[5]] = part[2] " " part[3] " " part[4]; next }
		pass == 1 { sum[substr($0, 67)] = substr($0, 1, 64); next }
		$1 != "file" || $6 in blocked { next }
		{
			now = ("." $6) in sum ? sum["." $6] : "-"
			if (index(unlinked, " " $2 " ")) { print "link" (now != "-" && now != $4 ? "+" : ""), $2, now, $5, $6; next }
			backup = old $2
			if ($3 != "-" && sum[backup] != $3) { print "damaged", $2, now, $5, $6; next }
			if ($3 == "-" ? now == "-" : now == $3 && facts["." $6] == facts[backup]) next
			print ($3 == "-" ? "remove" : "restore") (now != "-" && now != $3 && now != $4 ? "+" : ""), $2, now, $5, $6
		}' pass=0 "$work/blocked" pass=1 "$work/facts" pass=2 "$set/journal" > "$work/todo" || die "$work cannot be written; is the disk full?"
}

# A file does not become readable again for those who have lost that right: through somebody's chmod or chown since the
# run, or through the run itself if it is a secret that everybody could read. The backup gets the file's rights, so they are restored with it.
keep_closed() {
	[ -f "$set/installed" ] || return 0
	awk -F '\t' '
		pass == 1 { split($0, word, " "); if (word[1] == "access") access[word[4]] = word[2] " " word[3]; else if (word[1] == "secret") secret[word[2]]; next }
		$1 == "file" && $3 != "-" && ("." $6) in access { print $2, $6, ("." $6) in secret ? "secret" : "-", access["." $6] }' pass=1 "$set/installed" pass=2 "$set/journal" |
	while read -r number path kind installed; do
		is_file ".$path" && is_file "$set/old/$number" || continue
		now=$(stat -c '%a %u:%g' ".$path") && before=$(stat -c '%a %u:%g' "$set/old/$number") || exit
		[ "$now" != "$before" ] && [ $((0${now% *} & 04)) = 0 ] || continue
		[ "$now" != "$installed" ] || { [ "$kind" = secret ] && [ $((0${before% *} & 04)) != 0 ]; } || continue
		say "$root$path stays closed to others; it had mode ${before% *} and the owner ${before#* }. If its server needs it, give it to that account."
		[ "${now#* }" = "${before#* }" ] || chown "${now#* }" "$set/old/$number" || exit
		chmod "$(printf %o $((0${before% *} & 0700 | 0${now% *} & 070)))" "$set/old/$number" || exit
	done || die "$set cannot be written. Nothing was changed"
}

check_work() {
	refused=
	changed=
	while IFS=$tab read -r kind number _ gate path <&3; do
		case $kind in
			damaged) refused="$refused$newline  the backup of $path is damaged ($set/old/$number)" ;;
			*+) changed="$changed$newline  $path" ;;
		esac
		[ -z "$root" ] || continue
		case $gate in
			cluster)
				if [ -z "$live" ] && cluster_runs; then refused="$refused$newline  $path: $daemon is running; stop the cluster on this node first ($stop_cluster), or use --live"; fi ;;
			mount:*) mounted "${gate#mount:}" || refused="$refused$newline  $path: ${gate#mount:} is not mounted; mount it first" ;;
			-) ;;
			*) ! gate_shut "$gate" "$path" || refused="$refused$newline  $path: $why" ;;
		esac
	done 3< "$work/todo"
	[ -z "$refused" ] || die "refused; nothing was changed:$refused"
}

cannot() { # path
	places | clear_rooms
	die "$root$1 cannot be restored: $(reason). The backup is still in $set; fix that and run rollback.sh again"
}

# What somebody wrote after the run is kept.
keep_aside() { # path
	mkdir -p "$aside${1%/*}" && take_copy "$1" "$aside$1"
}
keep_found() { # number, path
	mkdir -p "$aside/interrupted${2%/*}" || return 1
	for found in "$set/old/$1".found*; do
		copy=$aside/interrupted$2${found##*.found}
		cp -a "$found" "$copy" && flush "$copy" || return 1
	done
}

restore() {
	aside=$state/saved/${set##*/}
	while IFS=$tab read -r kind number _ _ _ path <&3; do
		# After an interrupted run install.sh put it there.
		[ "$kind" != file ] || [ ! -f "$set/old/$number.found" ] || keep_found "$number" "$path" 2> "$work/error" || cannot "$path"
	done 3< "$set/journal"
	while IFS=$tab read -r kind _ _ _ path <&3; do
		case $kind in *+) keep_aside "$path" 2> "$work/error" || cannot "$path" ;; esac
	done 3< "$work/todo"
	set --
	while IFS=$tab read -r kind number _ _ path <&3; do
		case $kind in
			restore*)
				{ make_directory "${path%/*}" && enter_room "$path" && cp -a "$set/old/$number" "./${path##*/}" && flush "./${path##*/}" && mv -fT "./${path##*/}" "../${path##*/}"; } 2> "$work/error" || cannot "$path"
				set -- "$@" ".$path" ;;
			link*)
				{ make_directory "${path%/*}" && enter_room "$path" && cp -a "$set/old/$number.link" "./${path##*/}" && mv -fT "./${path##*/}" "../${path##*/}"; } 2> "$work/error" || cannot "$path" ;;
			remove*)
				{ stand_in "${path%/*}" && rm -f "./${path##*/}"; } 2> "$work/error" || cannot "$path" ;;
		esac
	done 3< "$work/todo"
	places | clear_rooms
	go_home
	rooms=
	if [ -z "$root" ] && [ $# -gt 0 ] && command -v restorecon >/dev/null; then restorecon "$@" || warn "restorecon could not set the SELinux contexts; see above"; fi
	set --
	while IFS=$tab read -r kind _ _ _ _ path <&3; do
		[ "$kind" != directory ] || set -- "$path" "$@"
	done 3< "$set/journal"
	# Only those that hold nothing any more go.
	for path; do stand_in "${path%/*}" 2>/dev/null && rmdir "./${path##*/}" 2>/dev/null || :; done
	go_home
}

# What is restored leaves the journal, so that the next run has only the blocked files to do.
keep_blocked() {
	awk -F '\t' 'pass == 1 { blocked[$0]; next } $1 == "directory" || $6 in blocked' pass=1 "$work/blocked" pass=2 "$set/journal" > "$work/journal" \
		&& printf '' > "$set/done" && dd if="$work/journal" of="$set/journal.new" conv=fsync 2> "$work/error" && mv -f "$set/journal.new" "$set/journal" \
		|| die "$set cannot be written: $(reason)"
}

touched=
status=0
for date in $chosen; do
	set=$state/$date
	keep_closed
	compare
	check_work
	if [ -n "$changed" ]; then
		confirm "These files were edited after install.sh ran. The old versions will be restored, and the current ones saved in $state/saved/$date:$changed${newline}Continue?"
	fi
	count=$(awk 'END { print NR }' "$work/todo")
	touched="$touched $(awk -F '\t' '{ printf "%s ", $5 }' "$work/todo")"
	restore
	compare
	[ ! -s "$work/todo" ] || die "these files could not be restored; the backup is still in $set:$newline$(awk -F '\t' '{ print "  " $5 }' "$work/todo")"
	[ -n "$root" ] || sync
	if [ -n "$blocked" ]; then
		keep_blocked
		status=1
	else
		mv -f "$set" "$set.restored" && rm -rf "$set.restored" || die "all files are restored, but $set cannot be removed"
	fi
	say "Restored $(files "$count") as they were before $date."
	[ -z "$blocked" ] || warn "these files could not be restored. Their backup is still in $set; fix this and run rollback.sh again:$blocked"
	[ -z "$changed" ] || say "The edited versions are in $state/saved/$date:$changed"
done
[ -n "$root" ] || activation | awk '{ print toupper(substr($0, 1, 1)) substr($0, 2) }'
[ "$status" -eq 0 ]

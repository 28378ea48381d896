# shellcheck shell=sh disable=SC2154 # copy-files.sh sets the variables.
# Reads trees of files. A pipeline hides the failure of its first command, so errors are collected in a file, and
# whoever decides anything from an answer calls must_have_read first.

walk() { # directory, tests of find
	[ -d "$1" ] || return 0
	(
		cd "$1" && shift && find . -xdev -mindepth 1 \( -path ./lost+found -empty -o -path "./$replaced.*" \) -prune \
			-o -path "./$unfinished" -o "$@"
	)
}
entries() { walk "$@" 2>> "$work/errors" || note_failure $?; }
# For a list from which a file may be missing. One that cannot be read is then kept, and set aside.
readable_entries() { walk "$@" 2> /dev/null || :; }
note_failure() { # exit status
	if [ "$1" != 1 ] || [ ! -s "$work/errors" ]; then say "a reader ended with the status $1" >> "$work/errors"; fi
}
must_have_read() { # what, advice
	[ -s "$work/errors" ] || return 0
	# A service that runs deletes files of its own.
	errors=$(awk -v access="$access" 'access == "rw" || !/: No such file or directory$/' "$work/errors" |
		sed -n '1,3p' | printable)
	: > "$work/errors"
	[ -z "$errors" ] || die "$1 cannot be read whole. No file was deleted. $2:
$errors"
}
must_have_read_source() {
	must_have_read "$point" "Repair its file system, or move away what is damaged. To go on with whatever the new \
place holds, use --leave-files $point. The errors begin with"
}
must_have_read_target() {
	must_have_read "${device:-the directory below $point}" "Repair its file system. The errors begin with"
}
# A test such as -d takes a damaged directory for a missing one.
must_be_there_or_absent() { # directory
	said=$(stat -L "$1" 2>&1) || case $said in
	*': No such file or directory' | *': Not a directory') ;;
	*) die "$point cannot be read. Repair its file system: $said" ;;
	esac
}
printable() { tr '\000-\011\013-\037\177' '?'; }

is_empty() {
	first=$(entries "$1" -print -quit)
	must_have_read "$1" "Repair its file system. The errors begin with"
	[ -z "$first" ]
}
used() { # directory, options of du
	if [ -d "$1" ]; then
		(cd "$1" && shift && du -sx --exclude="./$replaced.*" -k "$@" . 2> /dev/null | cut -f 1)
	else
		say 0
	fi
}
free() { df -Pk "$1" | awk 'END { print $4 }'; }
has_selinux() { [ -e /sys/fs/selinux/enforce ]; }

# A package comes with an empty database. PostgreSQL numbers what users create from 16384.
has_user_tables() {
	tables=$(entries "$1" -print | awk -F / '
		/\/(base|pg_tblspc)\// && $NF ~ /^[0-9]+$/ && $NF >= 16384 { found = 1 }
		/\.(frm|ibd|MYD)$/ && $(NF - 1) !~ /^(mysql|performance_schema|sys)$/ && $NF != "mysql.ibd" { found = 1 }
		END { if (found) print "yes" }')
	must_have_read_source
	[ -n "$tables" ]
}

listing() { entries "$1" -type d -print -o -printf '%p %y %s %T@\n' | sort || note_failure 2; }

# A checksum of all names, types, owners, modes, labels, links and contents.
digest() {
	format='%p %y %m %U %G %l'
	! has_selinux || format="$format %Z"
	{ entries "$1" -printf "$format\\n" -type f -exec sha256sum {} + | sort || note_failure 2; } | sha256sum
}

# Prints the files in an interrupted copy whose every byte the source has under the same name. Names with a line feed
# or a backslash are left out, so those files are kept.
duplicates() { # directory
	for tree in "$source" "$1"; do
		readable_entries "$tree" -path '*[[:cntrl:]\\]*' -prune -o -type f -exec sha256sum {} + \
			-o ! -type d ! -lname '*[[:cntrl:]\\]*' -printf '%y%l\\  %p\n'
	done | sort | uniq -d | sed 's/^[0-9a-f]\{64\}  //; s/^[^\\]*\\  //'
	# cp gives a file its owner last, so one that it has not finished belongs to root.
	readable_entries "$1" -path '*[[:cntrl:]\\]*' -prune -o -type f -uid 0 -printf '%s %p\n' | (
		cd "$1" && while IFS= read -r line; do
			bytes=${line%% *} name=${line#* }
			if [ -f "$source/$name" ] && [ ! -L "$source/$name" ] &&
				[ "$bytes" -lt "$(stat -c %s "$source/$name")" ] && cmp -s -n "$bytes" "$name" "$source/$name"; then
				say "$name"
			fi
		done
	)
}

# Prints the files that the source and the target both have, with the same bytes and no other name.
unchanged_files() {
	for tree in "$source" "$target"; do
		readable_entries "$tree" -path '*[[:cntrl:]\\]*' -prune -o -type f -links 1 -exec sha256sum {} +
	done | sort | uniq -d | cut -c 67-
}

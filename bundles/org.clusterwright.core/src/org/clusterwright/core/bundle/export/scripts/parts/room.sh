# New files wait in a room of their own beside their places, until all are ready: a directory .clusterwright-XXXXXX that only we can enter. Others may be allowed to write in
# such a place, as in a directory of guests' definitions, and can put links there at any moment. So a place is entered first and looked at from within, and nothing is written by
# a path that leads through it.
room=
rooms=
entered=none
go_home() {
	entered=none
	cd -- "${root:-/}" || die "${root:-/} is no longer accessible"
}
stand_in() { # directory below the root; nothing for the root itself
	entered=none
	cd -P -- "$root$1/" || return 1
	set -- "$root$1"
	# Ask the kernel where we are: pwd and $PWD may only repeat what cd was told.
	[ "$(readlink -f .)" = "${1:-/}" ] || { say "$1 has become a symbolic link" >&2; return 1; }
}

# Copies a file from below the root as it is. One that is there only by way of a link is somebody else's.
# An earlier copy stays, because it may hold another edit.
take_copy() { # path, copy
	stand_in "${1%/*}" && make_way "$2" && cp -a "./${1##*/}" "$2" && [ -f "$2" ] && [ ! -h "$2" ] && flush "$2"
	set -- $?
	go_home
	return "$1"
}

# Makes a directory below the root, and those above it, each from within the one that holds it.
make_directory() { # path
	[ -n "$1" ] && [ ! -d "$root$1" ] || return 0
	make_directory "${1%/*}" && stand_in "${1%/*}" && (umask 022 && mkdir "./${1##*/}") || return 1
	[ -n "$root" ] || ! command -v restorecon >/dev/null || restorecon "./${1##*/}" || :
}

# Afterwards ./NAME is in the room beside that file, and ../NAME is the file's place.
enter_room() { # path
	[ "$entered" != "${1%/*}" ] || return 0
	stand_in "${1%/*}" || return 1
	place=$(stat -c %d:%i .)
	case "$newline$rooms" in
		*"$newline${1%/*}$newline"*) fresh= ;;
		*)
			mkdir -m 0700 "./$room" || return 1
			rooms=$rooms${1%/*}$newline
			fresh=1 ;;
	esac
	cd -P "./$room" || return 1
	# Somebody could have put another directory in its place since.
	case $(stat -c '%d:%i %u %a' .. .) in
		"$place "*"$newline"*" $user 700" | "$place "*"$newline"*" $user 2700") ;;
		*) say "somebody else is writing there" >&2; return 1 ;;
	esac
	if [ -n "$fresh" ]; then
		for found in * .[!.]*; do [ ! -e "$found" ] && [ ! -h "$found" ] || return 1; done
	fi
	entered=${1%/*}
}

# The rooms of this run go, and those that killed ones have left.
clear_rooms() { # standard input: paths of files
	go_home
	sed 's,/[^/]*$,,' | sort -u | while IFS= read -r folder; do
		for found in "$root$folder"/.clusterwright-??????; do
			if [ -d "$found" ] && [ ! -h "$found" ] && stand_in "$folder" 2>/dev/null; then rm -rf "./${found##*/}"; fi
		done
	done
}

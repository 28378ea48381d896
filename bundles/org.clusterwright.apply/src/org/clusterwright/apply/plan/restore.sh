# shellcheck shell=sh disable=SC2154 # RestoreSteps sets the variables, and adds the calls.
# Gives a new node what a backup has saved of the old one.

refuse_account() { # user or group, name, ID
	echo "The $1 $2 must have the ID $3, which its files on the data disks have. Give it that ID with ${1}mod. If" \
		"another $1 has the ID, give that one a free ID first. Then restore again." >&2
	exit 1
}

# The accounts that own the surviving data get their old IDs, before a package draws other ones.
group() { # name, GID
	getent group "$1" > /dev/null || groupadd --system --gid "$2" -- "$1" || :
	[ "$(getent group "$1" | cut -d : -f 3)" = "$2" ] || refuse_account group "$@"
}

user() { # name, UID, GID, home, shell
	getent passwd "$1" > /dev/null ||
		useradd --system --uid "$2" --gid "$3" --no-create-home --home-dir "$4" --shell "$5" -- "$1" || :
	[ "$(getent passwd "$1" | cut -d : -f 3)" = "$2" ] || refuse_account user "$@"
}

# Prints a new directory for what is replaced. Beside its successor, a server might read it too.
make_aside() { mktemp -d "$state/before-restore.XXXXXX"; }

unpack() { printf %s "$archive" | base64 -d | tar -C / --keep-directory-symlink --acls "$@" -f -; }

relabel() { ! command -v restorecon > /dev/null || restorecon -R "$@"; }

# A file of the package that was deleted must stay so. Only the design's files are kept.
replace_settings() { # paths
	aside=$(make_aside)
	for path; do
		mkdir -p "$aside${path%/*}"
		[ ! -e "$path" ] || mv -T "$path" "$aside$path"
	done
	unpack -xpm
	printf '%s\n' "$designed" | while IFS= read -r path; do
		[ ! -f "$aside/$path" ] || (cd "$aside" && cp -a --parents "./$path" /)
	done
	relabel "$@"
	systemctl daemon-reload
}

add_files() { # paths
	aside=$(make_aside)
	for path; do [ ! -e "$path" ] || (cd / && cp -a --parents ".$path" "$aside"); done
	unpack -xpm
	relabel "$@"
}

# shellcheck shell=sh disable=SC2154 # ClusterBackup sets the variables, and asks the questions.
# Reads what a backup saves of a node, and changes nothing.

show_paths() { [ $# = 0 ] || printf '%s\n' "$@"; }

# Runs a function for those of the paths that exist.
if_there() { # function, paths
	function=$1
	shift
	count=$#
	for path; do [ ! -e "$path" ] || set -- "$@" "$path"; done
	shift "$count"
	"$function" "$@"
}

# Prints each path, and before it the directories above, because one of them may be all that keeps a key private.
with_parents() {
	awk -F / '{ path = ""; for (i = 2; i < NF; i++) { path = path $i "/"; print "--no-recursion\n--add-file=" path } }
		NF > 1 { print "--recursion\n--add-file=" substr($0, 2) }'
}

# Reads options for tar, one on each line. tar writes zeros for what it cannot read, so its exit status must count.
pack() { # more options
	while IFS= read -r option; do set -- "$@" "$option"; done
	case $* in *--add-file=*) ;; *) return 0 ;; esac
	printf '%s\n' "$designed" | bash -o pipefail -c 'tar -C / -cf - --acls --hard-dereference --anchored \
		--no-wildcards --exclude-from=/dev/stdin "$@" | base64' tar "$@"
}

refuse_large() { # options for du, paths
	sizes=$(du -sbc "$@") || exit
	[ "$(echo "$sizes" | awk 'END { print $1 }')" -gt "$largest" ] || return 0
	echo "they take more than $((largest >> 20)) MiB, and the largest is" \
		"$(echo "$sizes" | sed '$d' | sort -n | tail -n 1 | cut -f 2-)" >&2
	exit 1
}

# A link counts as what it leads to, as those to the current certificate of certbot must.
show_files() { # paths
	[ $# = 0 ] || refuse_large -L -- "$@"
	show_paths "$@" | with_parents | pack --dereference
}

# Among a server's settings, links say which sites and modules are on.
show_settings() { # paths
	[ $# = 0 ] || refuse_large -- "$@"
	show_paths "$@" | sed 's|^/|--add-file=|' | pack
}

# A package draws its account's IDs from this range, so another installation may get other ones.
is_drawn() { [ "$1" -ge 100 ] && [ "$1" -le 999 ]; }

show_group() { # ID
	! is_drawn "$1" || getent group "$1" | awk -F : '{ print "group", $1, $3 }'
}
show_user() { # name or ID
	entry=$(getent passwd "$1") && is_drawn "$(echo "$entry" | cut -d : -f 3)" || return 0
	show_group "$(echo "$entry" | cut -d : -f 4)"
	echo "$entry" | awk -F : '{ print "user", $1, $3, $4, $6, $7 }'
}

show_owners() { # paths, then what limits find
	owners=$(timeout 60 find "$@" -ignore_readdir_race -printf 'user %U\ngroup %G\n') || exit
	echo "$owners" | sort -u | while read -r kind id; do "show_$kind" "$id"; done
}

# The databases' accounts, and the owners of the files that are saved.
show_accounts() { # paths
	for user in $users; do show_user "$user"; done
	for path; do show_owners -H "$path"; done
}

# Only a node that has mounted a file system can tell who owns what is at its top.
show_data_owners() { # mount point
	mountpoint -q "$1" || absent
	show_owners "$1/" -xdev -maxdepth 2
}

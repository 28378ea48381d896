# Whether a path below the root can be written: sets $why to the reason when not. No link on the way is followed, so nothing lands elsewhere.
reachable() { # path, and a word if it may be a link itself
	why=
	walked=.
	left=${1#/}
	while :; do
		case $left in
			*/*) walked=$walked/${left%%/*}; left=${left#*/} ;;
			*) break ;;
		esac
		if [ -h "$walked" ]; then
			why="$root${walked#.} is a symbolic link, and links are not followed; replace it with a real directory, or change the path in the design"
			return 1
		elif [ ! -d "$walked" ]; then
			[ ! -e "$walked" ] || { why="$root${walked#.} is not a directory"; return 1; }
			missing_directory "${walked#.}"
		fi
	done
	if [ -h ".$1" ]; then
		[ -z "${2-}" ] || return 0
		why="$root$1 is a symbolic link, and links are not followed; replace it with the file that it points to, or change the path in the design"
		return 1
	elif [ -e ".$1" ] && [ ! -f ".$1" ]; then
		why="$root$1 is not a regular file"
		return 1
	fi
}

is_file() { [ -f "$1" ] && [ ! -h "$1" ]; }
is_same_link() { [ -h "$1" ] && [ -h "$2" ] && [ "$(readlink "$1")" = "$(readlink "$2")" ]; }
# In a tree, the user who runs this stands for root.
is_roots_link() { [ -h "$1" ] && case $(stat -c %u "$1") in 0 | "$user") ;; *) false ;; esac; }

# Whether one of the design's own files is to take the place of a link. A package's link belongs to root.
replaces_link() { # path
	is_roots_link ".$1" && awk -F '\t' -v path="$1" '$1 == "own" && $2 == path { own = 1 } END { exit !own }' "$here/MANIFEST"
}

sum_of() { # file; sets $sum
	sum=$(sha256sum < "$1") || return 1
	sum=${sum%% *}
}

# Sets $place to where a supplied file really goes. A link to a directory, such as EL's /etc/ssl/certs, is followed if
# it belongs to root.
find_place() { # path
	place=$1
	for _ in 1 2 3 4 5 6 7 8; do
		above='' below=${place#/}
		while [ "${below#*/}" != "$below" ] && [ ! -h ".$above/${below%%/*}" ]; do
			above=$above/${below%%/*} below=${below#*/}
		done
		[ "${below#*/}" != "$below" ] && is_roots_link ".$above/${below%%/*}" || return 0
		target=$(readlink ".$above/${below%%/*}")
		case $target in /*) ;; *) target=$above/$target ;; esac
		target=$(say "$target/${below#*/}" | awk -F / '{
			for (i = 1; i <= NF; i++) if ($i == "..") n -= n > 0; else if ($i != "" && $i != ".") part[++n] = $i
			for (i = 1; i <= n; i++) printf "/%s", part[i]
		}')
		case $target in *[!A-Za-z0-9_./+:@%=,-]*) return 0 ;; esac
		place=$target
	done
}

# Whether a supplied file is part of a directory that the node lacks. supply.sh copies that as a whole, or not at all.
awaits_directory() { # path
	whole=$(awk -F '\t' -v path="$1" '$1 == "own" && index(path, $2 "/") == 1 { print $2; exit }' "$here/MANIFEST")
	[ -n "$whole" ] && [ ! -e ".$whole" ]
}

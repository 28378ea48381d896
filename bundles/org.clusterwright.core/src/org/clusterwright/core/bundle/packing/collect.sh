# shellcheck shell=sh disable=SC2154
# Downloads go to $work, which an interruption leaves for the next run. The folder itself changes only at the end.
usage="usage: sh ${0##*/} DIRECTORY [FILE WITH REPOSITORIES...]"
say() { printf '%s\n' "$*"; }
die() { say "collect: $*" >&2; exit 1; }
require() { command -v "$1" > /dev/null || die "$1 is not installed on this machine; $2"; }
write_file() { mkdir -p "$work${1%/*}" && cat > "$work$1"; } # its path on a node
put() { ln -f "$1" "$2" 2> /dev/null || cp "$1" "$2"; }
# The package files that the user has put into the folder.
own_packages() { # extension
	for file in "$folder"/*"$1"; do
		[ ! -f "$file" ] || grep -qxF "${file##*/}" "$work/before" || say "$file"
	done
}
note_own() { say "Using your own package $1, whose signature is not checked"; printf 'own\t%s\n' "$1" >> "$work/kept"; }
note_unchecked() { sed 's/^/unchecked\t/' >> "$work/kept"; } # names on its input

collect_image() { # name, where it is pulled from, file
	require podman "it fetches the container images"
	say "Collecting the image $1"
	rm -f "$work/image.tar"
	case $2 in
	*@*) say "An archive cannot keep a digest. Name the image by a tag." >&2; return 1 ;;
	localhost/*) save_own_image "$2" || return ;;
	*)
		# A store of its own keeps this machine's images out of the bundle, and as they are.
		if own_podman pull --arch amd64 -- "$2"; then
			own_podman save -o "$work/image.tar" -- "$2" || return
		else
			say "Looking for an image that was built on this machine."
			save_own_image "localhost/$1" || return
		fi
		;;
	esac
	mkdir -p "$work/new/images" && mv "$work/image.tar" "$work/new/$3"
}
own_podman() { podman --root "$work/store" --runroot "$run" --storage-driver vfs "$@"; }
save_own_image() {
	architecture=$(podman image inspect --format '{{.Architecture}}' -- "$1") || return
	[ "$architecture" = amd64 ] || { say "$1 is for $architecture, and the nodes are amd64." >&2; return 1; }
	podman save -o "$work/image.tar" -- "$1"
}
image() { # as collect_image
	if [ -f "$folder/$3" ] && ! grep -qxF "$3" "$work/before"; then
		say "Keeping your own $3"
	elif ! (collect_image "$@"); then
		failed="$failed $1"
		# The copy of the last run may be the only one left.
		awk -F '\t' -v file="$3" '$3 == file' "$work/record" >> "$work/kept"
	fi
}

# The folder may come from somebody else, whose record and links could name any file on this machine.
remove_collected() { # file
	real=$(readlink -m "$(dirname "$folder/$1")")
	case $real/ in
	"$(readlink -m "$folder")"/*) make_way "$1" ;;
	*) say "Keeping $1, which a link puts in $real, outside the folder" ;;
	esac
}

# Only what is as an earlier collection left it, or the same as its successor, is deleted.
make_way() { # file in the folder
	[ -e "$folder/$1" ] || return 0
	if cmp -s "$folder/$1" "$work/new/$1" ||
		grep -qxF "$(printf 'file\t%s\t%s' "$(sha256sum < "$folder/$1" | cut -c 1-64)" "$1")" "$work/record"; then
		rm -f "$folder/$1"
	else
		mkdir -p "$(dirname "$folder/.replaced/$1")"
		mv -T --backup=numbered "$folder/$1" "$folder/.replaced/$1"
		say "$1 was added or changed by hand, or is damaged. It is now in $folder/.replaced; delete that when you" \
			"no longer need it."
	fi
}

# The record comes first, so that export misses what has not arrived.
publish() {
	{
		printf 'clusterwright-%s\t1\nstack\t%s\n' "$content" "$stack"
		for name in $packages; do printf 'resolved\t%s\n' "$name"; done
		(cd "$work/new" && find . -type f -exec sha256sum {} +) | sort -k 2 | sed 's/^/file\t/; s,  \./,\t,'
		awk '!seen[$0]++' "$work/kept"
		# No checksum covers the record itself on its way to a node.
		[ "$content" != updates ] || echo end
	} > "$work/COLLECTED"
	cut -f 3 "$work/COLLECTED" > "$work/now"
	grep -vxFf "$work/now" "$work/before" | while IFS= read -r file; do remove_collected "$file"; done
	mv -T "$work/COLLECTED" "$folder/COLLECTED"
	(cd "$work/new" && find . -type f) | while IFS= read -r file; do
		mkdir -p "$folder/${file%/*}"
		make_way "${file#./}"
		mv "$work/new/$file" "$folder/$file"
	done
}

[ $# -gt 0 ] || { say "$usage" >&2; exit 2; }
mkdir -p -- "$1"
folder=$(cd -- "$1" && pwd)
shift
run=$(mktemp -d /tmp/collect.XXXXXX)
trap 'rm -rf "$run"' EXIT
trap 'die "interrupted; run it again to go on"' HUP INT TERM
exec 9< "$folder"
flock -n 9 || die "another collection into $folder is running"
work=$folder/.collecting
[ ! -L "$work" ] || die "the link $work leads to $(readlink "$work"). Remove it"
[ ! -L "$folder/COLLECTED" ] || die "$folder/COLLECTED is a link. Remove it"
[ ! -d "$folder/.replaced" ] || [ ! -L "$folder/.replaced" ] || die "$folder/.replaced is a link. Remove it"
# The new collection would delete the other one.
case $content:$(head -n 1 "$folder/COLLECTED" 2> /dev/null) in
updates:clusterwright-collected*) die "$folder has a design's packages. Collect the updates into another folder" ;;
collected:clusterwright-updates*) die "$folder has updates. Collect the design's packages into another folder" ;;
esac
rm -rf "$work/new" "$work/own" "${work:?}/etc"
mkdir -p "$work/new" "$work/own" "$work/etc"
# The copies of the sources may hold a repository's password.
trap 'rm -rf "$run" "$folder/.collecting/etc"' EXIT
# Nothing may be written through a link that came with the folder. Those of container images lie deeper.
find "$work" -maxdepth 3 -type l -delete
# podman refuses a store that was used with another --runroot. Without root, some of its files have other owners.
rm -rf "$work/store" 2> /dev/null || podman unshare rm -rf "$work/store"
: > "$work/kept"
: > "$work/record"
[ ! -e "$folder/COLLECTED" ] || cat "$folder/COLLECTED" > "$work/record"
awk -F '\t' '$1 == "file" && $3 !~ /(^|\/)\.\.\// { print $3 }' "$work/record" > "$work/before"
if [ -n "$packages" ] || [ "$content" = updates ]; then
	# The package managers' settings cannot hold every path, so they get a plain one.
	chmod 755 "$run"
	ln -s "$work" "$run/work"
	work=$run/work
	write_repositories
	if [ "$content" = updates ]; then
		write_lists
		collect_updates "$@"
	else
		collect_packages "$@"
	fi
	work=$folder/.collecting
fi
failed=
collect_images
publish
[ -z "$failed" ] || die "could not collect:$failed. Everything else is in $folder"
[ ! -d "$work/store" ] || own_podman rmi --all --force > /dev/null
rm -rf "$work"

# shellcheck shell=sh disable=SC2015,SC2016,SC2034,SC2154
# ---------------------------------------------------------------- what MANIFEST says of a file besides its line
read_marks() {
	marks=$(awk -F '\t' '$1 == "mark" { printf " %s:%s", $2, $3 } $1 == "own" { printf " own:%s", $2 }' \
		"$here/MANIFEST") || die "$here/MANIFEST cannot be read"
}
is_marked() { case "$marks " in *" $1:$2 "*) ;; *) return 1 ;; esac; } # word, path

# Whether a file with placeholders stays out of a tree, because a server would take them for its passwords. Those in
# the cluster's own configuration are only sent to other devices.
awaits_secrets() { [ -n "$root" ] && [ "$1" != "$version_file" ]; } # path

# Prints the account that reads one of the user's files: ? if that is unknown, and nothing for root.
reader_of() { # path
	path=$1/ awk -F '\t' '$1 == "reader" && index(ENVIRON["path"], $3 "/") == 1 { print $2; exit }' "$here/MANIFEST"
}

# Decrypts the sealed files into $unsealed, which is never in the bundle: that may be on a stick. Sets $why if it fails.
unsealed=
open_seal() {
	# One that is not listed is an earlier bundle's.
	awk 'substr($0, 67) == "files.gpg" { found = 1 } END { exit !found }' "$here/SHA256SUMS" || return 0
	why="gpg is not installed, so the files in $here/files.gpg cannot be decrypted"
	command -v gpg > /dev/null || return 1
	why="there is no room for the files in $here/files.gpg"
	unsealed=$(mktemp -d /dev/shm/clusterwright.XXXXXX 2> /dev/null || mktemp -d) || return 1
	why="gpg could not decrypt $here/files.gpg"
	gpg -q -d "$here/files.gpg" > "$unsealed/all" && unpack_seal || { close_seal; return 1; }
	payload=$unsealed
}
unpack_seal() (
	cd "$unsealed" || exit
	for top in files patches; do
		[ ! -d "$here/$top" ] || { cp -R "$here/$top" . && chmod -R u+w "$top"; } || exit
	done
	while IFS=$tab read -r path bytes; do
		mkdir -p "./${path%/*}" && say "$bytes" | base64 -d > "./$path" || exit
	done < all
)
close_seal() {
	[ -z "$unsealed" ] || rm -rf "$unsealed"
	unsealed='' payload=$here
}
# Sets $copy to where the content of a supplied file is.
find_supplied() { # path
	copy=$payload/supplied$1
	[ -f "$copy" ] || copy=$here/supplied$1
}

#!/bin/sh
# Says whether this bundle has all that this node needs. Changes nothing on the node.
# shellcheck disable=SC2015,SC2016,SC2034,SC2154,SC2317 # A && B || die is intended; it uses included parts
set -u
# include common
# include platform
# include bundle
# include packages
# include space

help() {
	cat <<END
usage: $program

Run it first, as root. It checks that the bundle is intact, and lists all that is neither in it nor on this node:
packages with their dependencies, container images, installation media, your own files, and secrets.
It also says what to set at a site without DNS or an outside time server.
Exit codes: 0 nothing is missing; 1 something is missing or damaged; 2 usage error.
END
}
case ${1-} in
'') ;;
-h | --help) help; exit 0 ;;
*) usage "unknown argument $1" ;;
esac

[ "$user" = 0 ] || die "nothing was checked; run this as root"
require_bundle
right_system || die "$(wrong_system)"
node=$(manifest_value node)
host=$(manifest_value host)
scratch=$(mktemp -d /var/tmp/clusterwright.XXXXXX) || die "cannot create a directory in /var/tmp"
trap 'rm -rf "$scratch"' EXIT
trap 'exit 1' HUP INT TERM

check_packages() {
	set --
	required=$(awk -F '\t' '($1 == "package" || $1 == "program") && !seen[$2]++ { printf "%s ", $2 }' \
		"$here/MANIFEST" "$here/PACKING")
	for name in $required; do
		has_package "$name" || set -- "$@" "$name"
	done
	pending=$*
	if [ $# = 0 ]; then
		return
	elif ! grep -q '  packages/' "$here/SHA256SUMS"; then
		printf 'missing: the package %s\n' "$@"
	elif ! command -v try_packages > /dev/null; then
		say "not checked: whether packages/ can install $*"
	elif ! use_packages "$here/packages" >&2; then
		say "missing: packages that the package manager can read; see above"
	elif try_packages "$@"; then
		say "ok: packages/ can install $*"
	fi
}

# An archive has a member that is named after the image's ID.
holds_image() { # file, name, engine
	id=$("$3" image inspect --format '{{.Id}}' -- "$2") && tar -tf "$1" 2> /dev/null | grep -qF "${id#sha256:}"
}

images_kib=0
check_image() { # name, engine, file
	if timeout 60 "$2" image inspect -- "$1" > /dev/null 2>&1; then
		if [ -f "$here/$3" ] && ! holds_image "$here/$3" "$1" "$2"; then
			say "not checked: this node keeps its own image $1, whose ID is not the bundle's. Give a new image a new tag."
		else
			say "ok: the image $1 is on this node"
		fi
	elif [ -f "$here/$3" ]; then
		say "ok: the image $1 is in the bundle"
		lacks_room "$here/$3" "$(image_store "$2")" "$images_kib" | sed 's/^/missing: /'
		images_kib=$((images_kib + $(kib_of "$here/$3")))
	else
		say "missing: the container image $1 ($why)"
	fi
}

# The places where the same thing may be.
places() { # path
	say "$1"
	case $1 in
	/etc/systemd/system/*)
		for top in /lib /usr/lib /usr/local/lib /run; do say "$top${1#/etc}"; done
		say "/run/systemd/generator/${1##*/}"
		say "/etc/init.d/$(basename "$1" .service)"
		;;
	/usr/*) say "${1#/usr}" ;;
	esac
}
is_on_node() { places "$1" | while IFS= read -r place; do [ ! -e "$place" ] || echo yes; done | grep -q yes; }
is_packaged() {
	[ -n "$pending" ] && [ -d "$here/packages" ] && command -v package_contents > /dev/null || return
	[ -f "$scratch/contents" ] || package_contents "$here/packages" > "$scratch/contents"
	places "$1" | grep -qxFf - "$scratch/contents"
}
check_file() { # path, its mount point or -, file
	if [ -f "$here/$3" ] || [ -d "$here/$3" ]; then
		say "ok: $1 is in the bundle"
		[ "$2" != - ] || [ -e "$1" ] || lacks_room "$here/$3" "$1" | sed 's/^/missing: /'
	elif [ "$2" != - ] && ! mounted "$2" && cluster_runs; then
		say "not checked: $1 ($why); run this check where $2 is mounted"
	elif is_on_node "$1"; then
		say "ok: $1 is on this node"
	elif [ "$kind" = file ] && is_packaged "$1"; then
		say "ok: $1 is in a package"
	else
		say "missing: $1 ($why)"
	fi
}

check_name() {
	awk -v name="$1" '!/^#/ { for (i = 2; i <= NF; i++) if ($i == name) found = 1 } END { exit !found }' \
		"$here/files/etc/hosts" 2> /dev/null && return
	if [ "$2" = kept ] && timeout 15 getent hosts "$1" > /dev/null; then
		say "ok: this node can resolve $1"
	elif [ "$2" = kept ]; then
		say "to set: this node cannot resolve $1 ($why). Without DNS, write its address in the design instead."
	else
		say "to set: the design has no name servers, but uses $1 ($why). Write its address in the design instead," \
			"or add \"dns ADDRESS\" to a network."
	fi
}

check_all() {
	case $(uname -n) in
	"$host" | "${host%%.*}" | "$node") ;;
	*) say "to set: this bundle is for $host, but this machine is $(uname -n). Take its own bundle, or rename it." ;;
	esac
	check_packages
	! grep -q '  files.gpg$' "$here/SHA256SUMS" || say "ok: some files are in files.gpg; have its passphrase at hand"
	while IFS=$tab read -r kind name detail file why <&3; do
		case $kind in
		image) check_image "$name" "$detail" "$file" ;;
		medium | file) check_file "$name" "$detail" "$file" ;;
		secret)
			case $detail in
			sealed) say "ok: the secret $name is in secrets.gpg; have its passphrase at hand" ;;
			missing) say "missing: the secret $name ($why), which secrets.gpg lacks" ;;
			*) say "not checked: the secret $name ($why); have its value at hand" ;;
			esac
			;;
		lost) say "missing: $name, which was collected but not exported" ;;
		name) check_name "$name" "$detail" ;;
		advice) say "to set: $why" ;;
		esac
	done 3< "$here/PACKING"
	: > "$scratch/ended"
}

check_all | tee "$scratch/report" && [ -f "$scratch/ended" ] || die "the check did not come to its end"
if grep -q '^missing: ' "$scratch/report"; then
	say "The bundle is NOT complete for $node. Collect what is missing, and export again. The node is unchanged."
	exit 1
elif grep -qE '^(not checked|to set): ' "$scratch/report"; then
	say "Nothing was found missing for $node. See to the lines above that say \"not checked\" or \"to set\"."
else
	say "The bundle is complete for $node."
fi

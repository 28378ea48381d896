#!/bin/sh
# Runs from the medium. It puts the right bundle and this folder on this machine, and runs that bundle's next.sh.
# shellcheck disable=SC2015,SC2034,SC2154,SC2317 # A && B || die is intended; the rest is in the included parts
set -u
# include common
# include unpack
# include medium

# A node takes its own bundle. Any other machine takes the first.
choose_bundle() {
	base=${XDG_CACHE_HOME:-$HOME/.cache}/clusterwright/site/$cluster node=''
	while read -r name host listed; do
		[ -n "$listed" ] || continue
		[ -n "$node" ] || node=$name sum=$listed
		case $(uname -n) in "$host" | "${host%%.*}" | "$name") node=$name sum=$listed base=/root; return ;; esac
	done < "$here/BUNDLES"
}

# After a reboot, the medium may not be mounted.
keep_folder() {
	[ "$here" != "$base/$cluster-site" ] || return 0
	mkdir -p "$base/$cluster-site" || die "cannot write to $base"
	for file in "$here"/*; do
		copy=$base/$cluster-site/${file##*/}
		[ ! -f "$file" ] || cmp -s "$file" "$copy" || { cat "$file" > "$copy" && sync "$copy"; } ||
			die "cannot write $copy; is the disk full?"
	done
}

choose_bundle
[ "$base" != /root ] || [ "$user" = 0 ] || die "run this as root"
[ "$base" = /root ] || [ "$format" != rpm ] || die "these bundles are RPM packages, so run this on a node"
mkdir -p "$base" || die "cannot make $base"
bundle=$base/$node
[ "$format" != rpm ] || bundle=/usr/share/clusterwright/$cluster/$node
is_unpacked || (unpack_bundle) || exit
is_unpacked || die "$bundle is from another export than $here"
keep_folder
exec sh "$bundle/next.sh" "$@"

# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- the site's folder, and the bundles beside it
(cd "$here" && sha256sum -c --quiet --ignore-missing SHA256SUMS) ||
	die "$here is damaged; copy it again. Nothing was changed"
read -r cluster format < "$here/BUNDLES" || die "$here/BUNDLES cannot be read"

# These are for the bundle of $node with the checksum $sum, whose place is $bundle in $base.
is_unpacked() { [ -f "$bundle/SHA256SUMS" ] && [ "$(sha256sum < "$bundle/SHA256SUMS")" = "$sum  -" ]; }

unpack_bundle() {
	source=${here%/*}/$node
	case $format in dir) ;; *) source=$source.$format ;; esac
	[ -e "$source" ] || die "$source is missing; copy the whole export"
	say "Unpacking $source in $bundle"
	if [ "$format" = rpm ]; then
		rpm -Uvh --oldpackage "$source" || die "rpm cannot install $source"
		return
	fi
	# Only a whole bundle gets its name, so an interruption leaves nothing that looks like one.
	part=$(mktemp -d "$base/.unpacking.XXXXXX") || die "cannot write to $base"
	trap 'rm -rf "$part"' EXIT
	if [ "$format" = dir ]; then cp -R "$source" "$part"; else unpack "$source" "$part"; fi ||
		die "$source cannot be unpacked; is the disk full?"
	[ "$(sha256sum < "$part/$node/SHA256SUMS")" = "$sum  -" ] ||
		die "$source is from another export than $here. Nothing was changed"
	sync -f "$part" && make_way "$bundle" && mv "$part/$node" "$bundle" && rmdir "$part" || die "cannot write $bundle"
}

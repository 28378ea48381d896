# shellcheck shell=sh disable=SC2154,SC2034 # copy-files.sh sets and reads the variables.
# Each line of a point's record but the first has a seal of files that a later copy may take the place of: a "copy" that
# this script has made, or an "original" whose copy has gone into use. The line "read" has the state and the place of
# the last copy's source.

source_line() {
	if [ "$source" = "$below" ]; then place=below; else place=above$from; fi
	say "read $(listing "$source" | sha256sum | cut -d ' ' -f 1) $place"
}
# It breaks when a file changes, and is valid only against one other file system.
seal() { # directory, the other one
	{
		blkid -p -o value -s UUID "$(findmnt -nvo SOURCE --target "$2" | tail -n 1)" 2> /dev/null || :
		listing "$1"
	} | sha256sum | cut -d ' ' -f 1
}
# Somebody may have started the service since the copy, here or on another node.
source_must_be_unchanged() {
	place=$(recorded | sed -n 's/^read [^ ]* //p')
	if [ "$place" = below ]; then
		source=$below
	else
		from=${place#above}
		open_above
	fi
	now=$(source_line)
	must_have_read_source
	recorded | grep -Fqx "$now" || die "the files at $point have changed since their copy. Copy them again"
	[ ! -d "$source" ] || must_be_unused
}
take_into_use() {
	recorded | sed 1q | grep -Fqx -e "verified ${device:-below}" -e "in-use ${device:-below}" ||
		die "this node has no verified copy of $point on record"
	is_mounted_here "${device:-below}" || source_must_be_unchanged
	recorded | grep -q '^verified ' || return 0
	earlier=$(recorded)
	say "$earlier" | sed '1s/^verified/in-use/; s/^source /original /' | keep_record
}

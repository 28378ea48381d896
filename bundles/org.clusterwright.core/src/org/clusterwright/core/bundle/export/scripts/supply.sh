#!/bin/sh
# Loads the bundle's container images, and copies its installation media and your own files to their paths.
# shellcheck disable=SC2015,SC2034,SC2154,SC2317 # A && B || die is intended; the rest is in the included part
set -u
# include common
# include space
# include marks

help() {
	cat <<END
usage: $program [--from DIR [--keep-modes]]

Loads the images in images/, and copies the files in supplied/ to their paths. Run it after the packages are installed.
It replaces no image and no file. A file for a file system that is not mounted is left for a later run.
  --from DIR     take them from this directory instead of the bundle. No export has searched those files for keys and
                 passwords, so your own are closed to all but root and their server.
  --keep-modes   the files in DIR have the modes that they are to get
Exit codes: 0 done or nothing to do; 1 failed; 2 usage error.
END
}
from=$here closes=
case ${1-} in
'') ;;
-h | --help) help; exit 0 ;;
--from)
	[ $# -ge 2 ] && [ -d "$2" ] || usage "--from needs a directory"
	[ $# = 2 ] || [ "$# $3" = "3 --keep-modes" ] || usage "unknown argument $3"
	from=$(CDPATH='' cd -P -- "$2" && pwd -P) || die "cannot enter $2"
	[ "$from" = "$here" ] || [ $# = 3 ] || closes=1 ;;
*) usage "unknown argument $1" ;;
esac
sh "$here/verify.sh" --bundle > /dev/null || exit
[ "$user" = 0 ] || die "run this as root"
read_marks

has_image() { "$2" image inspect -- "$1" > /dev/null 2>&1; }
load_image() { # name, engine, file
	! has_image "$1" "$2" || { say "The image $1 is there already, and stays."; return; }
	command -v "$2" > /dev/null || die "$2 is not installed; install the packages first"
	"$2" images > /dev/null || die "$2 does not say which images it has. Is its daemon stopped?"
	! lack=$(lacks_room "$3" "$(image_store "$2")") || die "the image $1 needs another $lack"
	"$2" load -i "$3" || die "$2 cannot load $3. Is the disk full, or its daemon stopped?"
	# podman saves an image that has no registry as localhost/NAME, which docker takes literally.
	has_image "$1" "$2" || "$2" tag "localhost/$1" "$1" || die "$3 does not hold the image $1"
}

is_closed() { [ -n "$closes" ] && [ "$kind" = file ]; }

# A FAT stick shows the same mode for all files, so PACKING has those of the export.
set_modes() { # the copy, its path in the bundle
	if [ "$from" != "$here" ]; then
		! is_closed || find "$1" -type f -exec chmod go= {} +
		return
	fi
	while IFS=$tab read -r entry _ mode place _; do
		case "$entry $place" in
		"mode $2" | "mode $2"/*) [ ! -f "$1${place#"$2"}" ] || chmod "$mode" "$1${place#"$2"}" || return ;;
		esac
	done < "$here/PACKING"
}

# Sealed files have only a note in their place.
put_sealed() { # the copy, its path in the bundle
	if [ -z "$unsealed" ] || [ ! -e "$unsealed/$2" ]; then
		return 0
	elif [ -f "$unsealed/$2" ]; then
		cat "$unsealed/$2" > "$1"
	else
		cp -R "$unsealed/$2/." "$1"
	fi
}

# A private file stays closed to all but root and its server.
admit_reader() { # the copy, its path on the node
	reader=$(reader_of "$2")
	[ -n "$reader" ] || return 0
	closed=$(find "$1" -type f ! -perm -o=r) || return
	[ -n "$closed" ] || return 0
	if [ "$reader" = '?' ]; then
		warn "only root can read the private files of $2." \
			"If their server has another account, give them to it with chown"
		return 0
	fi
	group=$(id -g "$reader") || die "$2 is for the account $reader, which does not exist; install the packages first"
	find "$1" -type f ! -perm -o=r -exec chgrp "$group" {} + -exec chmod g=u-w {} +
}

copy_file() { # path, its mount point or -, file
	if [ "$2" != - ] && ! mounted "$2"; then
		say "Left for later: $1. Run this again on a node where $2 is mounted."
	elif [ -e "$1" ] || [ -h "$1" ]; then
		copy=$3
		[ -z "$unsealed" ] || [ ! -e "$unsealed/supplied$1" ] || copy=$unsealed/supplied$1
		# A directory with sealed files is in two places, and is not compared.
		if { [ "$copy" != "$3" ] && [ -d "$copy" ]; } || diff -rq "$copy" "$1" > /dev/null 2>&1; then
			say "$1 is there already, and stays."
		else
			advice="To replace it, move it away and run this again."
			[ "$from" != "$here" ] || ! cut -f 1,5 "$here/MANIFEST" | grep -qxF "supplied$tab$1" ||
				advice="install.sh replaces it, and keeps a backup."
			say "$1 is there already, and stays. It differs from the bundle's. $advice"
		fi
	else
		[ "$from" = "$here" ] || [ "$kind" != file ] || ! grep -rqs '^# This file is sealed in files.gpg' "$3" ||
			die "$3 is sealed; run the supply.sh of its own bundle, without --from"
		! lack=$(lacks_room "$3" "$1") || die "$1 needs another $lack"
		# The directories that are made for it need their SELinux labels too.
		outermost=$1
		while [ ! -e "$(dirname "$outermost")" ]; do outermost=$(dirname "$outermost"); done
		mkdir -p "${1%/*}/" && part=$(mktemp -d "${1%/*}/.supply.XXXXXX") || die "cannot write to ${1%/*}/"
		cp -R --preserve=mode "$3" "$part/new" && put_sealed "$part/new" "${3#"$from"/}" &&
			set_modes "$part/new" "${3#"$from"/}" && admit_reader "$part/new" "$1" && sync &&
			mv -nT "$part/new" "$1" || die "cannot write $1"
		rm -rf "$part"
		! command -v restorecon > /dev/null || restorecon -R "$outermost"
		say "Copied $1"
		! is_closed || say "$1 is closed to others, since it may hold a key. If it is public, open it with chmod."
	fi
}

part=
trap 'close_seal; [ -z "$part" ] || rm -rf "$part"' EXIT
trap 'exit 1' HUP INT TERM
[ "$from" != "$here" ] || open_seal || die "$why"
umask 022
while IFS=$tab read -r kind name detail file _ <&3; do
	[ "$file" != - ] || continue
	if [ ! -e "$from/$file" ]; then
		[ "$from" != "$here" ] || say "Not in the bundle: $name. check.sh tells whether this node has it."
		continue
	fi
	case $kind in
	image) load_image "$name" "$detail" "$from/$file" ;;
	medium | file) copy_file "$name" "$detail" "$from/$file" ;;
	esac
done 3< "$here/PACKING"

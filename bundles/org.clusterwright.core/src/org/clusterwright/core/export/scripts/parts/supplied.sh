# shellcheck shell=sh disable=SC2034,SC2154
# Tells the backups that this bundle has made from those of others.
bundle_mark() { sha256sum < "$here/MANIFEST"; }

# The newest copy that this bundle has made of a file before it replaced it.
replaced_copy() { # path
	found=
	for backup in "$state"/[0-9]*Z*; do
		case $backup in *.restored) continue ;; esac
		[ -f "$backup/journal" ] && [ "$(cat "$backup/bundle" 2> /dev/null)" = "$(bundle_mark)" ] || continue
		copy=$(awk -F '\t' -v path="$1" '$1 == "file" && $6 == path && $3 != "-" { print $2 }' "$backup/journal")
		[ -z "$copy" ] || found=$backup/old/$copy
	done
	[ -n "$found" ] && say "$found"
}

# Sets what make_plan needs for one of the user's own files. Fails if that is to be left as it is.
stage_supplied() {
	if ! reachable "$path" "$link"; then
		later="$later$newline  $path: $why"
		return 1
	fi
	origin=supplied
	if [ -n "$previous" ]; then
		copy=$(replaced_copy "$path") || { say "$root$path stays: this bundle has not replaced it here."; return 1; }
		cp "$copy" "$new" && sum_of "$new" || die "$copy cannot be copied. Nothing was changed"
		origin=previous mode=$(stat -c %a "$copy") owner=$(stat -c %u:%g "$copy")
	elif is_file ".$path" && is_given_away ".$path"; then
		mode=- owner=-
	fi
}

# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# Tells the backups of this change from those of others. A corrected export of it counts as the same change, unless the
# version is not raised: a renewal of each year may then begin from the same design.
bundle_mark() {
	version=$(manifest_value config_version)
	if [ -f "$here/back/MANIFEST" ] && [ "$version" != "$(sed -n "s/^config_version$tab//p" "$here/back/MANIFEST")" ]
	then
		{ say "$version"; lasting_lines "$here/back/MANIFEST"; } | sha256sum
	else
		{ lasting_lines "$here/MANIFEST"; [ -z "$unsealed" ] || cat "$unsealed/all"; } | sha256sum
	fi
}

# Each export encrypts anew, and so gives other sums to the notes of sealed files and to sealed steps.
lasting_lines() { # MANIFEST
	awk -F '\t' -v OFS='\t' 'pass == 1 { if ($1 == "mark" && $2 == "sealed") sealed[$3]; next }
		$1 == "step" || $5 in sealed { $2 = "-" }
		{ print }' pass=1 "$1" pass=2 "$1"
}

# The first copy that this change has made of a file since it was last undone.
replaced_copy() { # path
	found=
	for backup in "$state"/[0-9]*Z*; do
		case $backup in *.restored) continue ;; esac
		[ -f "$backup/journal" ] || continue
		copy=$(awk -F '\t' -v path="$1" '$1 == "file" && $6 == path { print $2 }' "$backup/journal")
		[ -n "$copy" ] || continue
		case $(cat "$backup/bundle" 2> /dev/null) in
			"undone $(bundle_mark)") [ ! -f "$backup/done" ] || found= ;;
			"$(bundle_mark)")
				for copy in "$backup/old/$copy" "$backup/old/$copy.link"; do
					[ -n "$found" ] || { [ ! -e "$copy" ] && [ ! -h "$copy" ]; } || found=$copy
				done ;;
		esac
	done
	[ -n "$found" ] && say "$found"
}

# Writes one of the user's own files to $new, and sets what else make_plan needs. Fails if it is to be left as it is.
stage_supplied() {
	if awaits_directory "$path"; then
		later="$later$newline  $path: supply.sh has yet to copy $whole"
		return 1
	fi
	find_supplied "$path"
	listed=$path
	find_place "$path"
	path=$place origin=supplied
	if is_roots_link ".$path" && [ -z "$link" ]; then link=1 links="$links$newline  $path"; fi
	if ! reachable "$path" "$link"; then
		# A key without its certificate would keep the server from starting.
		[ -z "$only" ] || die "$why. Nothing was changed"
		later="$later$newline  $path: $why"
		return 1
	fi
	if [ -n "$previous" ]; then
		copy=$(replaced_copy "$path") && ! is_same_link "$copy" ".$path" ||
			{ say "$root$path stays: this change has not replaced it here, or is undone."; return 1; }
		# Whoever owns the link's target could have root copy any file through it.
		[ ! -h "$copy" ] || die "$root$path was a symbolic link. Put that back, and run this again:" \
			"ln -sfn $(typed "$(readlink "$copy")") $(typed "$root$path")${newline}Nothing was changed"
	fi
	cat "$copy" > "$new" && sum_of "$new" || die "$copy cannot be copied. Nothing was changed"
	! is_marked secret "$listed" || marks="$marks secret:$path"
	settle_access supplied "$listed" "$path"
	case $doubt in
		absent)
			[ -z "$only" ] || die "$root$path is for the account $reader, which does not exist; install its package" \
				"first. Nothing was changed"
			later="$later$newline  $path: it is for the account $reader; install its package first"
			return 1 ;;
		exposed)
			# Closing it could keep its server from starting, and leaving it open would give the new secret away.
			if [ -n "$previous" ] || [ "$(sha256sum < ".$path")" = "$sum  -" ]; then
				warn "$(exposure "$path")"
			else
				refuse "$(exposure "$path")"
			fi ;;
	esac
}

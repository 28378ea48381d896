# shellcheck shell=sh disable=SC2015,SC2016,SC2154
# ---------------------------------------------------------------- a key and its certificate change together
is_pem() { [ -f "$1" ] && awk 'index($0, "-----BEGIN ") { found = 1; exit } END { exit !found }' "$1"; }

# Prints a line for the key in a file and one for its certificate, each with the sum of the public key.
public_halves() { # before or after the run or both, path, file
	is_pem "$3" || return 0
	if half=$(openssl pkey -in "$3" -passin pass: -pubout 2> /dev/null < /dev/null); then
		printf '%s\tkey\t%s\t%s\n' "$1" "$(say "$half" | sha256sum)" "$2"
	fi
	if half=$(openssl x509 -in "$3" -noout -pubkey 2> /dev/null < /dev/null); then
		printf '%s\tcertificate\t%s\t%s\n' "$1" "$(say "$half" | sha256sum)" "$2"
	fi
}

# Where the other half may be: among the design's paths, or beside a file that changes in a supplied directory.
other_halves() {
	awk -F '\t' '$1 == "own" { print $2 } $1 == "supplied" { print $5 }' "$here/MANIFEST" | while IFS= read -r name; do
		find_place "$name"
		say "$place"
	done
	cut -f 4 "$work/halves" | while IFS= read -r name; do
		is_marked own "$name" || say "${name%/*}"
	done | sort -u | while IFS= read -r folder; do
		for name in ".$folder"/*; do say "${name#.}"; done
	done
}

# A server notices a key that does not fit its certificate only at its next start, which may be a failover.
check_pairs() {
	command -v openssl > /dev/null || return 0
	while IFS=$tab read -r number origin _ _ path _ _ old sum _ <&3; do
		[ "$origin" = supplied ] && [ "$old" != "$sum" ] || continue
		public_halves before "$path" ".$path"
		public_halves after "$path" "$work/$number"
	done 3< "$work/changes" > "$work/halves"
	awk '/^before/ { found = 1 } END { exit !found }' "$work/halves" || return 0
	other_halves | awk -F '\t' 'pass == 1 { seen[$4]; next } !($0 in seen) { seen[$0]; print }' \
		pass=1 "$work/halves" pass=2 - | while IFS= read -r name; do
		public_halves both "$name" ".$name"
		# A file of the design arrives in a step of its own.
		public_halves after "$name" "$payload/files$name"
		[ -z "$previous" ] || public_halves after "$name" "$here/back/files$name"
	done > "$work/others"
	parted=$(awk -F '\t' '
		function other(kind) { return kind == "key" ? "certificate" : "key" }
		$1 != "after" { before[$2, $3] }
		$1 != "before" { after[$2, $3] }
		pass == 1 && $1 == "before" { was[$2, $4] = $3 }
		pass == 1 && $1 == "after" { kind[++count] = $2; half[count] = $3; path[count] = $4 }
		END {
			for (i = 1; i <= count; i++)
				if ((other(kind[i]), was[kind[i], path[i]]) in before && !((other(kind[i]), half[i]) in after))
					print "    the " kind[i] " in " path[i] " would have no " other(kind[i]) " that fits it"
		}' pass=1 "$work/halves" pass=2 "$work/others") || die "$work cannot be read. Nothing was changed"
	[ -z "$parted" ] || refuse "a key and its certificate must be replaced together:
$parted
  Name both with --only; if the bundle lacks one, put it into the folder and export again"
}

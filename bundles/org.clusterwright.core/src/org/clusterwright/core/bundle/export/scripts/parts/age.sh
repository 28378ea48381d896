# shellcheck shell=sh disable=SC2015,SC2016,SC2154
# ---------------------------------------------------------------- files that a later bundle has replaced
is_way_back() { [ -n "$previous" ] || { [ "${here##*/}" = back ] && [ -f "$here/../MANIFEST" ]; }; }

# Reads the journals, oldest first, and then the changes. Prints those that would undo a later run.
superseded_program='
pass == 1 && $1 == "file" && $3 != $4 {
	if (mark !~ /^undone/ && mark != own) replaced[$6, $3] = version
	came[$6, $4]
	last[$6] = $4
}
pass == 1 && $1 == "passed" && mark != own { replaced[$3, $2] = version; came[$3, $2] }
pass == 2 && $8 != "-" && $8 != $9 && last[$5] != $9 && ($5, $9) in replaced {
	by = replaced[$5, $9]
	# A design with a higher version may well return to an earlier setting. One with a lower version is refused by that
	# of the node, if the node has one.
	isStale = ($5, $9) in came && by != "" && (there == "" ? by + 0 >= next_version + 0 : by == next_version)
	if ($2 == "supplied" || $2 != "patched" && judges_generated && isStale) print $5
}'
superseded() {
	set -- pass=1
	for backup in "$state"/[0-9]*Z*; do
		case $backup in *.restored) continue ;; esac
		[ -f "$backup/journal" ] || continue
		set -- "$@" "mark=$(cat "$backup/bundle" 2> /dev/null)" "version=$(cat "$backup/version" 2> /dev/null)" \
			".${backup#"$root"}/journal"
		[ ! -f "$backup/passed" ] || set -- "$@" ".${backup#"$root"}/passed"
	done
	# Apply has the cluster's history, and asks for a consent of its own.
	judges=1
	[ -z "${CLUSTERWRIGHT_UNATTENDED-}" ] || judges=0
	awk -F '\t' -v own="$(bundle_mark)" -v there="$there_version" -v next_version="$next" \
		-v judges_generated="$judges" "$superseded_program" "$@" pass=2 "$work/changes"
}

# Prints the files that this change was made to replace. The node may have skipped the bundle that has them.
passed_files() {
	[ -f "$here/back/MANIFEST" ] && ! is_way_back || return 0
	awk -F '\t' -v OFS='\t' 'pass == 1 { sum[$5] = $9; next }
		$1 == "file" && $5 in sum && sum[$5] != $2 { print "passed", $2, $5 }' \
		pass=1 "$work/changes" pass=2 "$here/back/MANIFEST"
}

# Prints a line each for a certificate's start, its end, its subject and its other names.
certificate_facts() { # file
	command -v openssl > /dev/null || { certificate_dates "$1"; return; }
	{ openssl x509 -noout -text -in "$1" || openssl x509 -noout -text -inform DER -in "$1"; } 2> /dev/null | awk '
		{ sub(/^ +/, "") }
		has_names { names = $0 }
		{ has_names = /^X509v3 Subject Alternative Name/ }
		sub(/^Not Before: /, "") { start = $0 }
		sub(/^Not After : /, "") { end = $0 }
		sub(/^Subject: */, "") { subject = $0 }
		END { if (start == "" || end == "") exit 1; print start; print end; print subject; print names }'
}

# The same without openssl. The first two times in DER are the start and the end. All subjects count as the same.
certificate_dates() { # file
	if [ "$(od -A n -t x1 -N 2 "$1")" = " 30 82" ]; then
		cat "$1"
	else
		awk '/^-----END CERTIFICATE/ { exit } is_inside { print } /-----BEGIN CERTIFICATE-/ { is_inside = 1 }' "$1" |
			base64 -di 2> /dev/null
	fi | LC_ALL=C tr -c '0-9Z' '\n' | awk '
		match($0, /^[0-9]+Z/) && (RLENGTH == 13 || RLENGTH == 15) && ++found <= 2 {
			time = (RLENGTH == 15 ? "" : /^[0-4]/ ? "20" : "19") $0
			print substr(time, 1, 8), substr(time, 9, 2) ":" substr(time, 11, 2) ":" substr(time, 13, 2), "UTC"
		}
		END { if (found < 2) exit 1; print "unknown"; print "unknown" }'
}

# Somebody may have renewed it by hand, or the node may have got only the later one. An authority may change the subject
# at a renewal, and may give the same start to all that it signs in a day.
is_earlier_certificate() { # the bundle's, the node's
	certificate_facts "$1" > "$work/ours" && certificate_facts "$2" > "$work/theirs" || return 1
	{ read -r our_start; read -r our_end; read -r our_subject; read -r our_names; } < "$work/ours"
	{ read -r their_start; read -r their_end; read -r their_subject; read -r their_names; } < "$work/theirs"
	[ "${our_subject:-none}" = "$their_subject" ] || [ "${our_names:-none}" = "$their_names" ] || return 1
	[ "$our_start" != "$their_start" ] || our_start=$our_end their_start=$their_end
	[ "$(date -d "$our_start" +%s)" -lt "$(date -d "$their_start" +%s)" ]
}

check_age() {
	[ "$count" -gt 0 ] && [ -z "$older" ] && ! is_way_back || return 0
	stale=$(superseded) || die "the backups in $state cannot be read; are you root? Nothing was changed"
	while IFS=$tab read -r number origin _ _ path _ _ old sum _ <&3; do
		[ "$origin" = supplied ] && [ "$old" != "$sum" ] && [ -f ".$path" ] || continue
		! is_earlier_certificate "$work/$number" ".$path" || stale=$stale$newline$path
	done 3< "$work/changes"
	[ -z "$stale" ] || refuse "this node has newer versions of these files than the bundle:
$(say "$stale" | sort -u | sed -n 's/^./    &/p')
  Use the newest bundle, or export again with the newest files and a higher 'version'. To go back anyway, use --older"
}

# What bundles have installed here so far, of whatever cluster, and nobody has rolled back: sum and path of each file. One that an interrupted run was to
# replace is there twice, as it was and as it was to be.
installed_before() {
	set --
	for name in "$root"/var/lib/clusterwright/*/[0-9]*Z*/journal; do
		case $name in *.restored/journal) continue ;; esac
		if [ -f "${name%journal}done" ]; then
			set -- "$@" "$name"
		elif [ -f "$name" ]; then
			set -- "$@" interrupted=1 "$name" interrupted=
		fi
	done
	[ $# -eq 0 ] || awk -F '\t' -v OFS='\t' '
		$1 != "file" { next }
		interrupted { print $3, $6; print $4, $6; next }
		{ date = FILENAME; sub(/\/journal$/, "", date); sub(/.*\//, "", date) }
		date >= when[$6] { when[$6] = date; sum[$6] = $4 }
		END { for (path in sum) print sum[path], path }' "$@"
}

own_places() {
	awk -F '\t' '$1 == "own" { print $2 }' "$here/MANIFEST" | while IFS= read -r name; do
		for name in "$name" "$name/-"; do
			find_place "$name"
			say "own$tab${place%/-}"
		done
	done
}

# What is still as an earlier bundle has installed it, and no part of this one: sets $forgotten.
forgotten_files() {
	forgotten=$({ own_places; installed_before; } | awk -F '\t' '
		pass == 1 { if ($1 == "file" || $1 == "patch") wanted[$5]; next }
		$1 == "own" { wanted[$2]; next }
		{ for (path = $2; path != "" && !(path in wanted);) if (!sub(/\/[^\/]*$/, "", path)) path = "" }
		path == ""' pass=1 "$here/MANIFEST" pass=2 - | sort -k 2 | while IFS=$tab read -r known name; do
			if [ -f ".$name" ] && sum_of ".$name" && [ "$sum" = "$known" ]; then say "  $name"; fi
		done)
}

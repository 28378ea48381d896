# shellcheck shell=sh disable=SC2015,SC2154
# A bundle that is unpacked over an earlier one lies among that one's files. They are told from files that were added by
# their time: export dates all of a bundle's in 2010, unless it is given another time, and a later copy is newer.
has_export_time() { [ "$(date -u -r "$1" +%Y)" = 2010 ]; }
is_left_over() { has_export_time "$1" || [ "$(stat -c %Y "$1")" -lt "$(stat -c %Y SHA256SUMS)" ]; }

# Moves them out of the bundle, so that nothing can use them. Fails if anything else is wrong with it.
set_leftovers_aside() ( # what examine_bundle has said
	cd "$here" || exit
	unlisted=' is not part of the bundle: SHA256SUMS does not list it'
	leftovers=$(
		say "$1" | while IFS= read -r line; do
			[ "$line" != whole ] || continue
			path=${line%"$unlisted"}
			[ "$path" != "$line" ] && is_left_over "./$path" || exit 1
			say "$path"
		done || exit
		for path in *.cluster change.html change.md; do
			[ -f "$path" ] && has_export_time "./$path" || continue
			path=$path awk 'substr($0, 67) == ENVIRON["path"] { exit 1 }' SHA256SUMS || continue
			say "$path"
		done
	) || exit
	[ -n "$leftovers" ] || exit 0
	say "$leftovers" | while IFS= read -r path; do
		aside=$here.earlier/$path
		{ [ -d "${aside%/*}" ] || mkdir -p "${aside%/*}"; } && make_way "$aside" && mv -f "./$path" "$aside" || exit
	done || exit
	say "$leftovers" | sed -n 's,/[^/]*$,,p' | sort -u | while IFS= read -r path; do rmdir -p "$path" 2> /dev/null; done
	warn "moved $(files "$(say "$leftovers" | wc -l)") of an earlier bundle to $here.earlier"
	case $leftovers in *secrets.gpg*) warn "its secrets.gpg is among them; keep that if you still need it" ;; esac
)

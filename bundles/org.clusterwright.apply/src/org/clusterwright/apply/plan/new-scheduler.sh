# shellcheck shell=sh disable=SC2154 # The caller sets $simulate, a command, and $work.
# Fails if the new scheduler disturbs more than the old one, whose answer to $work/cib is in $work/old.
grep -q '^Transition Summary:' "$work/old" || { echo 'The old scheduler has given no answer.'; exit 1; }
if ! CIB_shadow_dir=$work $simulate --run --xml-file "$work/cib" > "$work/new" 2> "$work/errors" ||
	! grep -q '^Transition Summary:' "$work/new"; then
	tail -n 4 "$work/errors"
	echo 'The new scheduler does not accept the CIB.'
	exit 1
fi
# The versions word their reasons differently, and may number a clone's instances differently.
awk 'FNR == 1 { summary = 0 }
	/^Transition Summary:/ { summary = 1 }
	$1 != "*" { next }
	summary && $2 ~ /^(Start|Promote|Reload|Leave)$/ || !summary && !/ORPHANED/ { next }
	{
		what = !summary ? "Orphan " $2 : $2 == "Fence" ? "Fence " $4 : $2 " " $3
		sub(/:[0-9]+$/, "", what)
	}
	NR == FNR { old[what]++; next }
	--old[what] == -1 { found = found (found ? ", " : "") what }
	END {
		print found ? "Only the new scheduler would do this: " found "." : "ok"
		exit found != ""
	}' "$work/old" "$work/new"

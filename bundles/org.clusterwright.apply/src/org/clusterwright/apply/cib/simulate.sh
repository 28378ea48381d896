# shellcheck shell=sh disable=SC2154 # The script that includes this sets $work.
# Simulates $work/input until the cluster has nothing left to do. The arguments are events for the first round.
# With --xml-file, crm_simulate would take passwords for masked, and miss the restart after a changed one.
for round in 1 2 3; do
	CIB_file=$work/input CIB_shadow_dir=$work crm_simulate --live-check --simulate "$@" \
		--save-graph "$work/graph" --save-output "$work/output" > /dev/null || exit 1
	set --
	section graph "$round"
	cat "$work/graph"
	mv "$work/output" "$work/input"
	grep -Eq '<rsc_op .*operation="(start|stop|promote|demote|migrate_to)"' "$work/graph" || break
done
section after
cat "$work/input"

#!/bin/sh
# Takes this node's next steps of the build, of a change, or of its way back. The lists of steps are in next/.
# shellcheck disable=SC2015,SC2016,SC2034,SC2154,SC2181,SC2317 # A && B || die is intended; the list calls most functions
set -u
# include common
# include platform
# include bundle
# include host
# include progress
# include turns
# include pairing
# include site

help() {
	cat <<END
usage: $program [CODE | --back | --again | --build] [--list]

Takes this node's next steps, until another node or a person has to do something. It then says what to do.
It remembers how far it has come, so run it again after a reboot, an error or an interruption.
  CODE      it is this node's turn; the node before it shows the code
  --back    begin to undo the bundle's change
  --again   make the bundle's change again, after it was undone
  --build   build a new cluster from the bundle of a change
  --list    only print the steps, and which of them are done
Exit codes: 0 this node has done all its steps; 1 refused or failed; 2 usage error; 3 stopped, and to be run again.
END
}

code='' wanted='' anew='' listing=''
for argument; do
	case $argument in
	-h | --help) help; exit 0 ;;
	--list) listing=1; continue ;;
	esac
	[ -z "$code$wanted" ] || usage "give only one of a code, --back, --again and --build"
	case $argument in
	--back) wanted=back ;;
	--again) wanted=change anew=1 ;;
	--build) wanted=build ;;
	-*) usage "unknown argument $argument" ;;
	*) code=$argument ;;
	esac
done

require_bundle
cluster=$(manifest_value cluster)
node=$(manifest_value node)
host=$(manifest_value host)
enter_root

read_list() { # build, change or back
	mode=$1
	if [ ! -f "$here/next/$mode" ]; then
		case $mode in
		build) die "this bundle lacks parts of a build; delete \"manages\" in the design, and export again" ;;
		*) [ -f "$here/change.md" ] || die "this bundle has no change; export it with --since" ;;
		esac
		die "this bundle has no steps for that; $here/change.html says why"
	fi
	# shellcheck disable=SC1090 # The export writes it.
	. "$here/next/$mode"
	guide=$here/change.html directory=$here
	[ "$mode" != build ] || guide=$here/runbook.html
	[ "$mode" != back ] || [ ! -d "$here/back" ] || directory=$here/back
}

# Without an argument, it goes on with what this bundle has begun.
choose_list() {
	[ -z "$code" ] || read_code
	if [ -z "$wanted" ] && [ -f "$here/next/$current_mode" ]; then
		read_list "$current_mode"
		[ "$id" != "$current_id" ] || return 0
	fi
	[ -f "$here/change.md" ] || [ -n "$wanted" ] || wanted=build
	read_list "${wanted:-change}"
}

is_current() { [ "$id $mode" = "$current_id $current_mode" ]; }

# Each change and each way back is a run with a number, so that a code of an earlier one is not accepted.
choose_run() {
	run=$current_run
	if [ "$mode" = build ]; then
		is_current || { may_build; begin_run; }
	elif [ -n "$code" ]; then
		! is_current || [ "$code_run" != "$run" ] || return 0
		[ "$code_turn" = "${turns%% *}" ] && { [ "$id" != "$current_id" ] || [ "$code_run" -gt "$run" ]; } ||
			die "this code is of an earlier run. Run $program on $leader; it says how to go on. Nothing was changed"
		run=$code_run
		may_change
		begin_run
	elif ! is_current || { [ -n "$anew" ] && [ -e "$(run_directory)/finished" ]; }; then
		[ "$node" = "$leader" ] || stop "It is not this node's turn, and nothing was changed. Begin on $leader:" \
			"    $(command_for "$leader")$(option)"
		run=$((run + 1))
		may_change
		begin_run
	fi
}
# Since the last run, somebody may have finished the work in another way, and gone further.
may_go_on() {
	if [ "$mode" = build ]; then
		has loading || refuse_if_built
	elif has_begun; then
		refuse_if_outdated
	else
		may_change
	fi
}
option() { if [ "$mode" = back ]; then say " --back"; elif [ -n "$anew" ]; then say " --again"; fi; }

finish() {
	[ -e "$progress/finished" ] || { forget_key; mark finished; }
	say ""
	if [ "${turns##* }" != "$last_turn" ]; then
		say "$node has done all its steps."
		show_hand_over
	elif [ "$mode" = build ]; then
		say "The cluster $cluster is built. Before you rely on it, follow \"Final tests and hand-over\" in" "$guide"
	elif [ "$mode" = change ]; then
		say "The change is complete."
		[ ! -f "$here/next/back" ] || say "To undo it, run this on $leader:$newline    $(command_for "$leader") --back"
	else
		say "The change is undone. To make it again, run this on $leader:$newline    $(command_for "$leader") --again"
	fi
	[ ! -s "$progress/later" ] || say "You have put these off:$newline$(sort -u "$progress/later" | sed 's/^/  - /')"
}

read_current
if [ -n "$listing" ]; then
	choose_list
	run=$current_run progress=/nonexistent
	! is_current || progress=$(run_directory)
	steps
	exit 0
fi
# The options that these messages name are those of install.sh.
said=$( (CLUSTERWRIGHT_UNATTENDED=1 && check_host) 2>&1) || die "${said#"$program: "}. Nothing was changed"
right_system || die "$(wrong_system). Nothing was changed"
[ "$user" = 0 ] || die "run this as root"
[ ! -d "$state" ] || { lock; read_current; }
choose_list
[ -z "$code" ] || check_code
choose_run
progress=$(run_directory)
[ "$id-$mode-$run" != "$current_id-$current_mode-$current_run" ] || has finished || may_go_on
[ -z "$code" ] || keep_code
cd "$directory" || die "cannot enter $directory"
trap 'say ""; warn "interrupted. To go on, run: $(command_for "$node")"; exit 3' HUP INT TERM
steps
finish

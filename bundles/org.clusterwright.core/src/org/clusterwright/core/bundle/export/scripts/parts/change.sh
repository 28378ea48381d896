# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- a change, which the program makes
is_own_node() { (check_host) > /dev/null 2>&1; }
is_member() { (cd / && cluster_there && [ "$there_name" = "$cluster" ]) 2> /dev/null; }

# The scripts of 1.6.0 took a change's steps themselves, and left no marks by which a plan could finish them.
ask_about_earlier_script() {
	case $current_mode in change | back) ;; *) return 0 ;; esac
	progress=$state/$current_id-$current_mode-$current_run
	set -- "$progress"/*.begun
	[ -e "$1" ] && ! has finished && ! has abandoned || return 0
	show "The next.sh of an earlier bundle has not finished its work here, and may have left a standby or maintenance \
mode on. Finish that with its own bundle. Go on only if you have done so by hand."
	await_yes
	mark abandoned
}

list_change() { # the program's arguments
	list=change
	! has_option --back "$@" || list=back
	[ -f "$here/next/$list" ] || die "this bundle has no steps for that; $here/change.html says why"
	cat "$here/next/$list"
	say ""
	if [ $list = change ] && [ -d "$here/back" ] && is_member && is_paired; then
		say "These steps are left now:"
		(run_program plan)
		listed=$?
		[ $listed = 3 ] || return $listed
	else
		show "The steps are planned again for the cluster as it is, and shown before you are asked."
	fi
	return 0
}

make_change() { # options
	case ${1--} in -*) ;; *) usage "unknown command $1" ;; esac
	[ -f "$here/change.md" ] || die "this bundle has no change; export it with --since"
	! has_option --list "$@" || { list_change "$@"; return; }
	if [ ! -d "$here/back" ] && is_own_node; then
		require_own_node
		join_node
		return 3
	fi
	! is_own_node || [ "$user" = 0 ] || die "run this as root"
	ask_about_earlier_script
	run_program apply "$@"
	status=$?
	again=$(call "$program")
	! has_option --back "$@" || again="$again --back"
	case $status in
	0 | 3) return $status ;;
	4) say "The command is:$newline    $again"; return 3 ;;
	*)
		! is_member || [ -z "$refusing" ] || show "If a login has failed, run \"sh $program --pair\" on each node. \
Where that shows another key, first run it with --unpair. To use an account with sudo instead, add \"--user NAME\". \
Without logins, follow $here/change.html." >&2
		return $status ;;
	esac
}

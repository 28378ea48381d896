# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- a build, which the program finishes
read_list() {
	[ -f "$here/next/build" ] ||
		die "this bundle lacks parts of a build; delete \"manages\" in the design, and export again"
	# shellcheck disable=SC1091 # The export writes it.
	. "$here/next/build"
	guide=$here/runbook.html
}
is_current() { [ "$id build" = "$current_id $current_mode" ]; }

# Without an argument that says so, the bundle of a change builds only if it has begun to.
is_build() {
	case " $* " in
	*" --back "* | *" --again "*) return 1 ;;
	*" --build "*) return 0 ;;
	esac
	[ ! -f "$here/change.md" ] || { [ -f "$here/next/build" ] && read_list && is_current; }
}

list_build() {
	listing=1 run=$current_run progress=/nonexistent
	! is_current || progress=$(run_directory)
	steps
	show "Then the nodes are paired, and apply builds the cluster. It shows its plan before it asks."
}

install_node() {
	[ ! -d "$state" ] || { lock; read_current; }
	run=$current_run listing=''
	progress=$(run_directory)
	if ! is_current; then
		(enter_root && may_build) || exit
		begin_run
	elif ! has installed; then
		# Since the last run, somebody may have finished the work in another way, and gone further.
		refuse_if_built
	fi
	# Apply may start on another node before this one is run again, and must then know it for new.
	if ! has marked && (find_program) 2> /dev/null; then
		mark_as_new
		mark marked
	fi
	trap 'say ""; warn "interrupted. To go on, run: $(call "$program")"; exit 3' HUP INT TERM
	# As a condition, this would make the shell ignore a step's "set -e".
	(cd "$here" && steps)
	ended=$?
	[ $ended = 0 ] || exit $ended
	! has installed || return 0
	if ! has marked; then
		(find_program)
		stop "$node is installed, and the rest of the build needs the program. Or go on by hand, from \
\"Prepare the nodes\" in $guide."
	fi
	mark installed
}

# Stops unless root can log in to every node.
await_other_nodes() {
	if ! is_paired && [ "$(wc -l < "$here/next/nodes")" = 1 ]; then
		draw_key
		allow_login "$key" "$subnets" || die "the login cannot be set up; see above"
	elif ! is_paired; then
		say ""
		show "If $node was reinstalled, and replaces a node of a cluster that runs, get the key there with \
\"sh $program --pair\"."
		ask_login_key draws
	fi
	missing=$(make_scratch && find_nodes "$scratch" none && say "$strangers") || exit
	[ -n "$missing" ] || return 0
	! awaits_arbiter || advise_arbiter
	say "${newline}Now run this on each node that is not paired yet, after its reboot:"
	for name in $missing; do
		case $here in */"$node") path=${here%/*}/$name/$program ;; *) path=$program ;; esac
		say "    on $name: sh $(typed "$path")"
	done
	show_key
	stop "The last of them builds the cluster. On a node whose cluster runs already, add --pair, and then come back \
here. If a node has another key, run it with --unpair there first."
}

make_build() { # options for apply
	read_list
	! has_option --list "$@" || { list_build; return; }
	for argument; do
		shift
		[ "$argument" = --build ] || set -- "$@" "$argument"
	done
	case ${1--} in -*) ;; *) usage "unknown argument $1" ;; esac
	require_own_node
	install_node
	has_option '-F.*|--user|--password-file|--network' "$@" || await_other_nodes
	building=1
	run_program apply "$@"
	case $? in
	0) say "${newline}The cluster $cluster is built. Before you rely on it, follow \"Final tests and hand-over\" in" \
		"$guide" ;;
	3 | 4) stop "To go on, run:" "    $(call "$program")" ;;
	*) say "${newline}To go on, run:$newline    $(call "$program")" >&2; return 1 ;;
	esac
}

#!/bin/sh
# Takes this node's next steps of the build, which next/build lists. Everything after that is the program's work.
# shellcheck disable=SC2015,SC2016,SC2034,SC2154,SC2181,SC2317 # A && B || die is intended; the list calls most functions
set -u
# include common
# include platform
# include bundle
# include host
# include marks
# include unpack
# include progress
# include turns
# include pairing
# include login
# include program
# include change
# include site

help() {
	cat <<END
usage: $program [CODE | --build] [--list]
       $program [--back | --again] [--list] [OPTION...]
       $program --pair | --unpair | --join
       $program COMMAND [ARGUMENT...]

A build takes this node's next steps, until another node or a person has to do something. It then says what to do.
A bundle with a change runs "clusterwright apply", with its options, on a node or on a laptop.
Run it again after a reboot, an error or an interruption.
  CODE      it is this node's turn; the node before it shows the code
  --build   build a new cluster from the bundle of a change
  --back    undo the bundle's change
  --again   make the bundle's change again, after it was undone
  --list    only print the steps, and which of them are done or left
  --pair    let root log in between the nodes, or show the key for that; a build does it by itself
  --unpair  end those logins to this node
  --join    on a new or reinstalled node, let the others log in and set it up
  COMMAND   one of the program's, for this bundle's design: $commands
Exit codes: 0 done; 1 refused or failed; 2 usage error, or no node answers; 3 stopped, and to be run again.
A COMMAND has its own.
END
}

case ${1-} in -h | --help) help; exit 0 ;; esac
require_bundle
cluster=$(manifest_value cluster)
node=$(manifest_value node)
host=$(manifest_value host)
read_current

require_own_node() {
	# The options that these messages name are those of install.sh.
	said=$( (CLUSTERWRIGHT_UNATTENDED=1 && check_host) 2>&1) || die "${said#"$program: "}. Nothing was changed"
	right_system || die "$(wrong_system). Nothing was changed"
	[ "$user" = 0 ] || die "run this as root"
}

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
	*" --build "* | " "[0-9]* | " --list "[0-9]*) return 0 ;;
	esac
	[ ! -f "$here/change.md" ] || { [ -f "$here/next/build" ] && read_list && is_current; }
}

case " $commands " in *" ${1:--} "*) run_program "$@"; exit ;; esac
case ${1-} in
--pair | --unpair | --join)
	[ $# = 1 ] || usage "$1 takes no argument"
	require_own_node
	"${1#--}_node"
	exit ;;
esac
is_build "$@" || { make_change "$@"; exit; }

code='' listing=''
for argument; do
	case $argument in
	-h | --help) help; exit 0 ;;
	--list) listing=1 ;;
	--build) ;;
	-*) usage "unknown argument $argument" ;;
	*) [ -z "$code" ] || usage "give only one code"; code=$argument ;;
	esac
done
enter_root

# Only a plan tells whether the steps have made the cluster that the design describes.
check_result() {
	status=unchecked
	if is_paired && (find_program) 2> /dev/null; then
		(run_program plan)
		status=$?
		say ""
	fi
	case $status in
	0) say "The cluster $cluster is built. Before you rely on it, follow \"Final tests and hand-over\" in" "$guide" ;;
	unchecked)
		show "All steps are done. Not checked: whether the cluster $cluster is built as designed, which takes the \
program and logins between the nodes. Follow \"Final tests and hand-over\" in $guide." ;;
	*)
		show "All steps are done, but no plan shows that the cluster $cluster is built as designed; see above. To do \
what is left, run:$newline    $(call "$program") apply" ;;
	esac
	[ "$status" = 0 ] || show_how_to_join
	[ "$status" = 0 ] || [ "$status" = unchecked ]
}

finish() {
	[ -e "$progress/finished" ] || { forget_key; mark finished; }
	say ""
	[ ! -s "$progress/later" ] || say "You have put these off:$newline$(sort -u "$progress/later" | sed 's/^/  - /')"
	if [ "${turns##* }" != "$last_turn" ]; then
		say "$node has done all its steps."
		show_hand_over
	else
		check_result || exit 3
	fi
}

[ -z "$code" ] || read_code
read_list
if [ -n "$listing" ]; then
	run=$current_run progress=/nonexistent
	! is_current || progress=$(run_directory)
	steps
	exit 0
fi
require_own_node
[ ! -d "$state" ] || { lock; read_current; }
[ -z "$code" ] || check_code
run=$current_run
progress=$(run_directory)
if ! is_current; then
	may_build
	begin_run
elif ! has finished && ! has loading; then
	# Since the last run, somebody may have finished the work in another way, and gone further.
	refuse_if_built
fi
[ -z "$code" ] || keep_code
cd "$here" || die "cannot enter $here"
trap 'say ""; warn "interrupted. To go on, run: $(command_for "$node")"; exit 3' HUP INT TERM
steps
finish

# shellcheck shell=bash disable=SC2317 # the commands of a procedure call the functions
# A cluster for WrittenWayBackTest: where Pacemaker runs, which nodes it knows, and which holds are set.
# It prints each fault. The state is in files, since commands run in subshells.
tools=$(command -v grep rm touch ls)
# shellcheck disable=SC2123 # no other program may run
PATH=/nonexistent
for tool in $tools; do hash -p "$tool" "${tool##*/}"; done
command_not_found_handle() { :; }

begin() { # the number of commands after which the change stops, the members
	stop=$1 dead='' is_back=''
	shift
	members=$*
	rm -f runs.* hold.* knows.*
	for member in $members; do touch "runs.$member" "knows.$member"; done
}
turn_back() {
	is_back=1 dead=${1:-}
	rm -f "runs.$dead"
}
fault() { echo "after $stop commands, on $node: $*" >&3; }
on() {
	node=$1
	[ "$node" != "$dead" ] || { fault "it is dead"; return; }
	(set -e; eval "$2") > /dev/null
	# shellcheck disable=SC2181 # a test would switch off -e
	[ $? = 0 ] || fault "fails: $2"
}
finish() {
	for member in $members; do [ -e "runs.$member" ] || fault "$member is stopped"; done
	! ls hold.* >&3 2> /dev/null || fault "that is left"
}
exec 3>&1

answers() { [ -e "runs.$node" ]; }
sh() { answers; }
crm_resource() { answers; }
corosync-cmapctl() { for member in $members new; do echo "members.$member.status = joined"; done; }
crm_mon() {
	answers || return
	for file in runs.*; do echo "<node name=\"${file#runs.}\" online=\"true\" resources_running=\"1\"/>"; done
}
crm_node() { answers && rm -f "knows.$3" "hold.$3.standby"; }
systemctl() {
	case $* in
	*'is-active pacemaker') answers ;;
	'start pacemaker') touch "runs.$node" "knows.$node" ;;
	'stop pacemaker')
		answers || return 0
		rm "runs.$node"
		[ -e hold.cluster.stop-all-resources ] || ls runs.* > /dev/null 2>&1 || fault "the last node stops"
		;;
	esac
}
crm_attribute() {
	answers || return
	holder=cluster
	[ "$1" != --node ] || { holder=$2; shift 2; [ -e "knows.$holder" ] || return; }
	if [ "$3" != --delete ]; then
		touch "hold.$holder.$2"
		return
	fi
	[ "$is_back $2" != "1 maintenance-mode" ] || [ ! -e "knows.$dead" ] || fault "$dead would be fenced"
	rm -f "hold.$holder.$2"
}

# shellcheck shell=sh disable=SC2154 # load-cib.sh sets the variables
# Without an action, an agent reboots. So it comes first, in case the input is cut short, and last, to win.
query_device() { # action, further options
	action=$1
	shift
	printf '%s\n' "action=$action" "$options" "$@" "action=$action" |
		PYTHONWARNINGS=ignore timeout 60 "$agent" > /dev/null 2>&1
}
# Many PDUs take one login at a time, and the cluster's own monitor may be in.
query_twice() {
	query_device "$@" || { sleep 2; query_device "$@"; }
}
# Prints why the device cannot be trusted with its new password. What the agent says may repeat it, and is not shown.
device_fault() {
	[ "$agent" != - ] || { say "cannot be asked, because only Pacemaker can put its call together"; return; }
	metadata=$(say action=metadata | timeout 60 "$agent" 2> /dev/null) ||
		{ say "cannot be asked, because $agent does not run here"; return; }
	options=$(merged options) || return
	plugs=$(merged plugs) || return
	if [ -z "$plugs" ] || ! say "$metadata" | grep -q '<action .*name=.status'; then
		query_twice monitor || say "does not accept it, or does not answer"
		return
	fi
	say "$plugs" | while read -r target plug; do
		answer=0
		query_twice status "nodename=$target" ${plug:+"$plug"} || answer=$?
		case $answer in
		0) continue ;;
		2) say "reports $target as off, although it is running" ;;
		*) say "does not accept it, or does not answer" ;;
		esac
		break
	done
}
# Asks each fence device that gets a new password whether the members are on. Nothing is switched.
ask_devices() {
	failed=
	while read -r device agent; do
		case ,$unasked, in *",$device,"*) say "$device is not asked about its new password."; continue ;; esac
		fault=$(device_fault < /dev/null) || fault="cannot be asked"
		say "New password: $device ${fault:-accepts it}."
		[ -z "$fault" ] || failed="$failed $device"
	done < "$work/to-ask"
	[ -z "$failed" ] || refuse "fencing could fail with the new password of$failed. Set it on the device first. If" \
		"this node cannot ask a device, test that one from another node, and add --skip-device ID. $outcome"
}

# shellcheck shell=sh disable=SC2154 # The line before this sets $state.
# Reboots once the run has given up its lock, and has had time for its last words. It does nothing if that run has
# died, or if other work has begun since.
seconds=120
while [ -e "$state/lock" ]; do
	[ $((seconds -= 1)) -gt 0 ] || exit 0
	sleep 1
done
sleep 10
[ -e "$state/lock" ] || systemctl --quiet is-active corosync || systemctl --no-block reboot

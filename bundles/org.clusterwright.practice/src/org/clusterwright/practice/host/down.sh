#!/bin/bash
# down.sh: ends the practice cluster that this copy belongs to and removes all that is left of it. Mounts and interfaces vanish with the last process.
# It can run at any time and more than once: also for a cluster that never came up, was killed, or is from before a reboot.
set -u
lab=${0%/host/*}
# shellcheck source-path=SCRIPTDIR
. "$lab/host/common.sh" 2> /dev/null || exit 0
{ exec 9< "$lab"; } 2> /dev/null || exit 0
flock 9

remove_cgroup() {
  [ ! -e "$1/cgroup.kill" ] || echo 1 > "$1/cgroup.kill"
  for _ in {1..300}; do
    # The cgroups of the nodes belong to the room's root.
    [ ! -d "$1/room" ] || (cd "$1/room" && as_room_root sh -c 'find ./*/ -depth -type d -delete'; rmdir "$1/room")
    [ ! -d "$1" ] || rmdir "$1"
    [ -d "$1" ] || return 0
    sleep 0.1
  done 2> /dev/null < /dev/null
  echo "cannot remove $1: its processes do not end"
  return 1
}

if [ -e "$lab/cgroups" ]; then
  while read -r cgroup; do remove_cgroup "$cgroup" || exit; done < "$lab/cgroups"
fi
rm -rf "$lab"

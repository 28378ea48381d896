#!/bin/bash
# up.sh IMAGE MEMORY_MIB TASKS CPU_PERCENT [SERVERS]: runs the room in cgroups of its own, and cleans up when it ends, for whatever reason.
# Standard input and output are handed to room.py.
set -eu
lab=${0%/host/*}
# shellcheck source-path=SCRIPTDIR
. "$lab/host/common.sh"
image=$1 memory=$(($2 << 20)) tasks=$3 cpu=$4 servers=${5:-/dev/null}
name=clusterwright-${lab##*/}

if [ -z "${CLUSTERWRIGHT_IN_SCOPE-}" ] && has_scopes; then
  CLUSTERWRIGHT_IN_SCOPE=yes exec "${SCOPE[@]}" --unit="$name" --description='Clusterwright practice cluster' \
    --property=MemoryMax="$memory" --property=MemorySwapMax=0 --property=TasksMax="$tasks" --property=CPUQuota="$cpu%" bash "$0" "$@"
fi
trap 'exec bash "$lab/host/down.sh" > /dev/null 2>&1' EXIT

# new_cgroup PARENT: noted first, so that down.sh finds it even if this script is killed.
new_cgroup() {
  [ -w "$1" ] && echo "$1/$name" >> "$lab/cgroups" && mkdir -m 700 "$1/$name"
}

# limit CONTROLLER FILE VALUE FILE_V1 VALUE_V1: sets a limit unless the scope has it, and notes in $lab/limits that it holds.
limit() {
  local parent
  if [ -n "${CLUSTERWRIGHT_IN_SCOPE-}" ] && grep -qs '^[0-9]' "$own/$2"; then
    :
  elif [ -w "$own/$name/$2" ]; then
    echo "$3" > "$own/$name/$2"
  elif parent=$(own_cgroup_v1 "$1") && new_cgroup "$parent"; then
    echo "$5" > "$parent/$name/$4"
    joined+=("$parent/$name")
  else
    return 0
  fi
  echo "$1" >> "$lab/limits"
}

own=$(own_cgroup)
new_cgroup "$own"
echo 1000 > "$own/$name/cgroup.max.descendants"
echo 20 > "$own/$name/cgroup.max.depth"
# The room manages what is below its own cgroup. The limits are set above it, out of its reach; mode 700 there keeps other users out.
mkdir -m 777 "$own/$name/room"
chmod 666 "$own/$name/room"/cgroup.{procs,threads,subtree_control}
joined=("$own/$name/room")
limit memory memory.max "$memory" memory.limit_in_bytes "$memory"
limit pids pids.max "$tasks" pids.max "$tasks"
limit cpu cpu.max "${cpu}000 100000" cpu.cfs_quota_us "${cpu}000"

(
  for cgroup in "${joined[@]}"; do echo "$BASHPID" > "$cgroup/cgroup.procs"; done
  # The room's root cannot open the user's directories, so it gets this one as its working directory and the image as a file descriptor.
  cd "$lab/shared"
  as_room_root unshare --mount --pid --ipc --uts --cgroup --fork --kill-child bash room/room.sh "$tasks" \
    3< "$image" 4< "$servers"
)

# shellcheck shell=bash
# Shared by the scripts that run on the host, with the user's own rights.
export LC_ALL=C PATH=$PATH:/usr/sbin:/sbin
IDS=65536

# first_id FILE: the start of the user's subordinate ids in /etc/subuid or /etc/subgid. They own nothing on the host.
first_id() {
  local name first count
  while IFS=: read -r name first count; do
    if [[ $name = "$(id -un)" || $name = "$UID" ]] && [ "$count" -ge $IDS ]; then echo "$first"; return; fi
  done 2> /dev/null < "$1"
  # Root usually has no entry and needs none. It takes a range that useradd and systemd never hand out or, in a container, the last one there is.
  [ "$UID" = 0 ] || return 1
  read -r _ _ count < /proc/self/uid_map
  [ "$count" -gt $IDS ] && echo $((count > 0x70010000 ? 0x70000000 : count - IDS))
}

# as_room_root COMMAND...: runs it as root of a new user namespace that has only subordinate ids, so not even the user's own files are its own.
as_room_root() (
  local uid gid namespace
  uid=$(first_id /etc/subuid) && gid=$(first_id /etc/subgid) || exit
  coproc HOLDER { exec unshare --user sh -c 'echo; read -r _'; }
  read -r _ <&"${HOLDER[0]}" || exit
  if [ "$UID" = 0 ]; then
    echo "0 $uid $IDS" > "/proc/$HOLDER_PID/uid_map" && echo "0 $gid $IDS" > "/proc/$HOLDER_PID/gid_map" || exit
  else
    newuidmap "$HOLDER_PID" 0 "$uid" $IDS && newgidmap "$HOLDER_PID" 0 "$gid" $IDS || exit
  fi
  exec {namespace}< "/proc/$HOLDER_PID/ns/user"
  echo >&"${HOLDER[1]}"
  wait
  exec nsenter --user="/proc/self/fd/$namespace" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C "$@"
)

# The directory of this process's cgroup.
own_cgroup() {
  local mount
  mount=$(findmnt -nft cgroup2 -o TARGET) && echo "$mount$(sed -n 's/^0:://p' /proc/self/cgroup)"
}

# own_cgroup_v1 CONTROLLER: the same where the controller still has a hierarchy of its own.
own_cgroup_v1() {
  local mount
  mount=$(findmnt -nft cgroup -O "$1" -o TARGET) && echo "$mount$(sed -En "s/^[0-9]+:([^:]*,)?$1(,[^:]*)?://p" /proc/self/cgroup)"
}

# A transient scope of systemd is how a desktop user gets a cgroup of their own.
SCOPE=(systemd-run --quiet --scope --collect --property=Delegate=yes)
[ "$UID" = 0 ] || SCOPE+=(--user)
has_scopes() { "${SCOPE[@]}" true < /dev/null > /dev/null 2>&1; }

#!/bin/bash
# Takes the place of a resource agent or init script whose kernel module or application is missing here. It keeps its state in a file and tells the room
# what it does, so order, placement, promotion and migration are real, but there is no data. The room notices a resource that runs on two nodes.
agent=${0##*/}
id=${OCF_RESOURCE_INSTANCE:-$agent}
id=${id%%:*}
state=/run/stand-in/$id
NOT_RUNNING=7 PROMOTED=8 NOT_INSTALLED=5 UNIMPLEMENTED=3 LSB_STOPPED=3

if [ "$agent" = VirtualDomain ]; then
  kind=guest
elif [ -n "${OCF_RESOURCE_INSTANCE-}" ] && [ -z "${OCF_RESKEY_CRM_meta_clone_max-}" ]; then
  kind=single
else
  kind=clone
fi

tell() {
  logger -t "$agent($id)" "INFO: $1 (stand-in)"
  echo "$1 $kind $id" | socat -t 5 - UNIX-CONNECT:/run/stand-in.socket
}

refuse() {
  echo "ocf-exit-reason:$1" >&2
  logger -t "$agent($id)" "ERROR: $1"
  tell refused
  exit "$2"
}

# /etc/practice/storage has a line "WHAT NEED" for each guest, volume group and device of the design. NEED is a DRBD resource that must be
# primary here, or "-" if the design gives this node no such disk.
check_storage() {
  local what need definition=${OCF_RESKEY_config-}
  while read -r what need; do
    case $what in
      "guest:${definition##*/}" | "group:${OCF_RESKEY_vgname-}" | "device:${OCF_RESKEY_device-}" | "drbd:${OCF_RESKEY_drbd_resource-}") ;;
      *) continue ;;
    esac
    [ "$need" != - ] || refuse "this node has no disk for $id" $NOT_INSTALLED
    [ -e "/run/stand-in/primary:$need" ] || refuse "$id needs DRBD resource $need, which is not primary on this node" 1
  done < /etc/practice/storage
}

# Below a real application, a directory that applications.sh has filled plays the file system. Each node has its own.
device=${OCF_RESKEY_device-}
disk=/var/lib/practice/disks/${device//\//_}
directory=${OCF_RESKEY_directory-}
has_data() { [ "$agent" = Filesystem ] && [ -n "$device" ] && [ -d "$disk" ]; }

# As after a finished resync, every node is as good a primary as any other.
promotion_score() {
  [ -z "${OCF_RESKEY_CRM_meta_promoted_max-}" ] || crm_attribute --promotion --lifetime reboot "$@"
}

case $1 in
  meta-data)
    [ ! -x "/usr/lib/ocf/real/$agent" ] || exec "/usr/lib/ocf/real/$agent" meta-data
    echo "<resource-agent name=\"$agent\"><version>1.0</version><parameters/><actions/></resource-agent>"
    ;;
  monitor)
    [ -e "$state" ] || exit $NOT_RUNNING
    [ ! -e "$state.promoted" ] || exit $PROMOTED
    ;;
  status) [ -e "$state" ] || exit $LSB_STOPPED ;;
  start | migrate_from)
    check_storage
    if has_data && [ ! -e "$state" ]; then
      mkdir -p "$directory" && mount --bind "$disk" "$directory" || exit 1
    fi
    touch "$state"
    tell "$1"
    promotion_score --update 10000
    ;;
  stop | migrate_to)
    # The real agent would kill whatever still uses it.
    if has_data && [ -e "$state" ]; then umount --lazy "$directory"; fi
    [ ! -e "$state" ] || tell "$1"
    rm -f "$state" "$state.promoted" "/run/stand-in/primary:${OCF_RESKEY_drbd_resource-}"
    promotion_score --delete
    ;;
  promote) touch "$state.promoted" "/run/stand-in/primary:${OCF_RESKEY_drbd_resource-}" ;;
  demote) rm -f "$state.promoted" "/run/stand-in/primary:${OCF_RESKEY_drbd_resource-}" ;;
  notify | reload | reload-agent | validate-all) ;;
  *) exit $UNIMPLEMENTED ;;
esac
exit 0

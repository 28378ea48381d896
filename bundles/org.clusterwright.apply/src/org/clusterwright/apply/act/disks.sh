# shellcheck shell=sh
# Prints each DRBD resource with the states of its volumes. Of one that is down, drbdadm reads them from its metadata.
show_disks() {
  command -v drbdadm > /dev/null || absent
  for name in $(drbdadm sh-resources); do
    states=$(limited drbdadm dstate "$name")
    # DRBD 9 notes for each peer whether it is outdated, where dstate does not look. See dt_print_v9_uuids.
    if [ "$(echo "$states" | sort -u)" = Consistent ] && peers=$(limited drbdadm get-gi "$name") &&
      echo "$peers" | awk -F : 'NF != 16 || $13 != 1 { exit 1 }'; then
      states=UpToDate
    fi
    # shellcheck disable=SC2086 # one line for all volumes
    echo "$name" $states
  done
}
ask drbd-disks show_disks

#!/bin/sh
# Stands in for the tools of DRBD and the daemons of Pacemaker in copy_faults.py. It goes by its own name.
PATH=/usr/sbin:/usr/bin
point=/var/lib/mysql
state=/run/trial
is_stopped() { grep -q "<nvpair id=\"$1-.* name=\"target-role\" value=\"Stopped\"" "${CIB_file:?}"; }

settle() {
  device=$(sed -n 's/.*id="db_fs-instance_attributes-device".* value="\([^"]*\)".*/\1/p' "${CIB_file:?}")
  mounted=$(findmnt -no SOURCE $point)
  if is_stopped db_fs || [ "$device" = "$(cat $state/unmountable 2> /dev/null)" ]; then device=; fi
  if [ "$mounted" != "$device" ]; then
    rm -f $state/running
    [ -z "$mounted" ] || umount $point || exit 1
    [ -z "$device" ] || mount "$device" $point || exit 1
  fi
  if is_stopped mariadb || [ -z "$device" ]; then
    rm -f $state/running
  elif [ ! -e $state/running ]; then
    touch $state/running
    line=$(date +%s%N)
    if echo "$line" >> $point/log && sync $point/log; then echo "$line" >> $state/written; fi
  fi
}

case "${0##*/} $*" in
'drbdadm role '*) echo Primary ;;
crm_resource*--wait*) settle ;;
crm_resource*--locate*) ! mountpoint -q $point || echo node1.example.com ;;
crm_resource*--cleanup*) ;;
crm_resource*) exec crm_resource "$@" ;;
esac

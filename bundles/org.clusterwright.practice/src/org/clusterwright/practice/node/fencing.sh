#!/bin/bash
# Runs on a node at every boot, and sets up the fencing of virtual machines. In a design with SBD, /etc/practice/sbd
# has the watchdog's timeout in seconds and then the disks, one a line.
set -eu
real=/usr/lib/fence-real
units=/etc/systemd/system
sbd=/usr/local/sbin/sbd
disks=()

if [ -s /etc/practice/sbd ]; then
  mapfile -t disks < /etc/practice/sbd
  seconds=${disks[0]}
  disks=("${disks[@]:1}")
  # The node's root may not write to these anyway. sbd would reboot the machine through them.
  for file in /proc/sysrq-trigger /proc/sys/kernel/sysrq; do
    [ ! -e $file ] || mount --bind /dev/null $file
  done
  for number in "${!disks[@]}"; do
    mkdir -p -- "${disks[number]%/*}"
    ln -sfn -- "/run/sbd-disks/$number" "${disks[number]}"
  done
fi
[ ! -d $real ] || exit 0

mkdir $real
for agent in fence_{virsh,pve,vmware_rest,vmware_soap,sbd}; do
  mv "/usr/sbin/$agent" $real
  install /etc/practice/fence.py "/usr/sbin/$agent"
done

# Debian's package has enabled it.
rm -f $units/*.requires/sbd.service
[ -s /etc/practice/sbd ] && [ -x /usr/sbin/sbd ] || exit 0
install /etc/practice/sbd.py $sbd
for disk in "${disks[@]}"; do
  # The first node creates it. This fails before Linux 6.6, whose tmpfs has no direct I/O; the stand-in then stays.
  # shellcheck disable=SC2016 # the inner shell expands them
  flock -o "$disk" sh -c '"$0" -R -d "$1" dump || "$0" -R -d "$1" create' $sbd "$disk" > /dev/null 2>&1 || exit 0
done

sed -e 's/S_ISBLK/S_ISREG/' -e "s|\"/usr/sbin/sbd\"|\"$sbd\"|" $real/fence_sbd > /usr/sbin/fence_sbd
{
  [ ${#disks[@]} = 0 ] || (IFS=';' && echo "SBD_DEVICE=\"${disks[*]}\"")
  # -R: a node cannot have realtime priority.
  echo "SBD_OPTS=\"-R -n $(hostname)\""
  echo "SBD_WATCHDOG_TIMEOUT=$seconds"
} >> /etc/default/sbd
mkdir -p $units/sbd.service.d $units/{corosync,pacemaker}.service.requires
# shellcheck disable=SC2016 # systemd expands it
printf '[Unit]\nConditionPathExists=%s\n[Service]\nExecStart=\nExecStart=%s $SBD_OPTS -p /run/sbd.pid watch\n' \
  /etc/corosync/corosync.conf $sbd > $units/sbd.service.d/practice.conf
for unit in corosync pacemaker; do
  ln -s /lib/systemd/system/sbd.service "$units/$unit.service.requires/"
done

#!/bin/bash
# room.sh TASKS: process 1 of the room, which holds the nodes, their switches, BMCs and PDUs. It unpacks the image (file descriptor 3) into memory
# and makes that its root, so from here on no file of the host can be reached.
set -eu
umask 022
# This holds for all nodes together, also where there is no cgroup for it.
ulimit -u "$1" 2> /dev/null || :
ulimit -c 0

# Any directory will do as a mount point: the mount is not visible outside.
root=/tmp
mount -t tmpfs -o mode=755,size=2g image $root
tar -C $root -x --numeric-owner --anchored --exclude='./dev/*' <&3
# File descriptor 4 has what the design's servers add to it, or nothing.
[ ! -f /dev/fd/4 ] || tar -C $root -x --numeric-owner <&4
exec 3<&- 4<&-

mount -t tmpfs -o mode=755,size=64m tmpfs $root/run
mkdir -p $root/run/{image,shared,lab}
mount --bind $root $root/run/image
mount --no-canonicalize --bind . $root/run/shared
cp -r room node plan.json $root/run/lab

mount -t tmpfs -o mode=755,size=1m tmpfs $root/dev
for device in null zero full random urandom tty; do
  touch $root/dev/$device
  mount --bind /dev/$device $root/dev/$device
done
mount -t proc proc $root/proc
# sysfs can be mounted only by the owner of a network namespace, and room.py does not leave the host's until it has opened its SSH ports.
unshare --net mount -t sysfs -o ro sysfs $root/sys
mount -t cgroup2 cgroup2 $root/sys/fs/cgroup

cd $root
pivot_root . .
hash -r
umount --lazy .
cd /
mount -o remount,bind,ro /
mount -o remount,bind,ro /run/image
exec python3 -B /run/lab/room/room.py

#!/bin/bash
# node.sh DIRECTORY HOST_NAME TARGET: process 1 of a node, in namespaces of its own. It leaves the room's file system and becomes systemd.
# It prints a line when it is on the node's disk; all other output goes to the console, which is standard error.
set -eu
node=$1

# The disk may hold anything after the first boot, so it is not touched until the room is out of sight. The read-only image serves as an initramfs.
mount --bind /run/image /run/image
cd /run/image
mount --bind "$node/root" mnt
mount -t proc proc proc
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755,size=1m tmpfs dev
mount -t tmpfs -o mode=755,size=64m tmpfs run
mount -t tmpfs -o mode=1777,size=64m tmpfs tmp
mkdir dev/{pts,shm} run/{sshd,resource-agents,stand-in,initramfs}
mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts dev/pts
mount -t tmpfs -o mode=1777,size=256m tmpfs dev/shm
ln -s pts/ptmx dev/ptmx
ln -s /proc/self/fd dev/fd
for device in null zero full random urandom tty; do
  touch dev/$device
  mount --bind /dev/$device dev/$device
done
touch run/stand-in.socket
mount --bind "$node/stand-in.socket" run/stand-in.socket
touch run/fence.socket
mount --bind "$node/fence.socket" run/fence.socket
# With SBD: a pipe to the room and some files, never a device of the host.
if [ -p "$node/watchdog" ]; then
  touch dev/watchdog
  mount --bind "$node/watchdog" dev/watchdog
  mkdir run/sbd-disks
  mount --bind /run/lab/sbd-disks run/sbd-disks
fi
# Pacemaker slows down to one action at a time when the load is high, and the host's load is not the node's.
echo '0.00 0.00 0.00 1/100 1' > run/loadavg
mount --bind run/loadavg proc/loadavg
hostname "$2"
exec < "$node/files.tar"
pivot_root . .
umount --lazy .

for directory in proc sys dev run tmp; do
  mount --rbind /$directory /mnt/$directory
done
cd /mnt
pivot_root . run/initramfs
cd /
echo inside
exec >&2
umount --lazy /run/initramfs
rmdir /run/initramfs

# The design's files are unpacked only now, when no path or link in them can lead out of the node.
if [ ! -d /etc/practice ]; then
  tar -x --keep-directory-symlink
  bash /etc/practice/install.sh
fi
bash /etc/practice/mounts.sh || :
bash /etc/practice/fencing.sh
exec env container=clusterwright /lib/systemd/systemd --unit="$3" < /dev/null

# shellcheck shell=sh
# Makes a practice node a Debian machine that has the cluster's packages, no server and no configuration.
# Apply then takes it for a real one, and leaves nothing out. Unlike after styles/blank.sh, it can still reboot.
set -eu
units=/etc/systemd/system

systemctl kill --signal=KILL pacemaker
systemctl stop pacemaker corosync
nft flush ruleset
xargs rm -f < /etc/practice/files
echo '127.0.0.1 localhost' > /etc/hosts
rm -rf /etc/practice/stack /etc/practice/design.cluster /etc/corosync/authkey /var/lib/pacemaker/cib/* \
  /var/lib/corosync/* /dev/shm/qb-*
systemctl reset-failed

# What is enabled starts at boot, so a server that apply has not disabled gets in the cluster's way.
printf '[Unit]\nWants=practice-ssh.service multi-user.target\n' > $units/practice-cluster.target
# Port 22 belongs to practice-ssh.
mkdir -p $units/ssh.service.d $units/networking.service.d $units/chrony.service.d
printf '[Unit]\nConditionPathExists=!/etc/practice\n' > $units/ssh.service.d/bed.conf
# After a reboot, the addresses come from the design's files, and not from the room.
printf '[Service]\nExecStartPre=/bin/ip address flush scope global\n' > $units/networking.service.d/bed.conf

# The clock and the kernel are the host's.
printf '[Service]\nExecStart=\nExecStart=!/usr/sbin/chronyd -x\n' > $units/chrony.service.d/bed.conf
ln -s /bin/true /usr/sbin/update-initramfs
systemctl daemon-reload

# With the packages on it, the disk has no room for MariaDB's usual 224 MiB of logs.
mkdir -p /etc/mysql/conf.d
printf '[mysqld]\ninnodb_log_file_size=16M\nwsrep_provider_options=gcache.size=16M\n' > /etc/mysql/conf.d/bed.cnf

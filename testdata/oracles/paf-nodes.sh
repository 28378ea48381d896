#!/bin/sh
# COUNT nodes with this machine's PostgreSQL, each with the empty database that Debian's package makes. Their files are
# in memory, and they last until standard input ends. /run/NODE.pid names a process in each one's namespaces.
# The directory KEPT gets the new databases, and saves later runs the time to make them.
# usage: KEPT=DIR COUNT=N unshare --mount --net --pid --fork --mount-proc sh paf-nodes.sh VERSION
set -eu
PATH=$PATH:/usr/sbin:/sbin
version=$1

if [ $# = 2 ]; then
	hostname "node$2.example.com"
	for directory in /etc/postgresql /etc/corosync /var/lib/postgresql /var/log/postgresql /run/postgresql /srv /dev/shm; do
		mount -t tmpfs -o "mode=755,uid=$(id -u postgres),gid=$(id -g postgres)" tmpfs $directory
	done
	mkdir /srv/steps
	echo first > /etc/corosync/authkey
	ip link set lo up
	ip link set "eth$2" up
	ip address add "192.168.10.1$2/24" dev "eth$2"
	# Nobody has the floating address yet, and ARP would take three seconds to tell.
	ip route add unreachable 192.168.10.60
	[ ! -f "${KEPT:?}/node$2.tar" ] || exec tar -C / -xf "$KEPT/node$2.tar"
	pg_createcluster --locale C -o ssl=off -o shared_buffers=1MB "$version" main -- --no-sync --wal-segsize=1
	exec tar -C / -cf "$KEPT/node$2.tar" etc/postgresql var/lib/postgresql var/log/postgresql
fi

mount -t tmpfs tmpfs /run
mkdir /run/postgresql /run/bin
# It would wait for the disks of the machine.
ln -s /bin/true /run/bin/sync
echo '127.0.0.1 localhost' > /run/hosts
for n in $(seq "${COUNT:?}"); do echo "192.168.10.1$n node$n.example.com" >> /run/hosts; done
mount --bind /run/hosts /etc/hosts
ip link add name lan up type bridge
for n in $(seq "$COUNT"); do
	ip link add name "port$n" up master lan type veth peer name "eth$n"
	unshare --mount --net --uts --ipc sh -c 'sleep infinity & echo $!' > "/run/node$n.pid"
	ip link set "eth$n" netns "$(cat "/run/node$n.pid")"
	nsenter --target "$(cat "/run/node$n.pid")" --mount --net --uts --ipc sh "$0" "$version" "$n" > /dev/null &
	jobs="${jobs-} $!"
done
for job in $jobs; do wait "$job"; done
echo ready
read -r _ || true

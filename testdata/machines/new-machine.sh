#!/bin/sh
# For sshd's ForceCommand, as root: runs the client's command on a new machine in namespaces of its own.
#   new-machine.sh NUMBER [OS-RELEASE-LINE...]
# It has four NICs, the first with an address. Its disks are files: sda has a file system, sdb is blank.
set -eu
[ -n "${INSIDE-}" ] || INSIDE=1 exec unshare --net --mount --uts --propagation private sh "$0" "$@"
number=$1
shift
hostname "new$number.example.org"
mount -t sysfs sysfs /sys
mount -t tmpfs tmpfs /dev
mknod -m 666 /dev/null c 1 3
for nic in 1 3; do
	ip link add "eno$nic" address "00:00:5e:00:53:$number$nic" type veth \
		peer name "eno$((nic + 1))" address "00:00:5e:00:53:$number$((nic + 1))"
done
ip link set eno1 up
ip link set eno2 up
ip link add podman0 type bridge
ip address add 10.88.0.1/16 dev podman0
ip address add "198.51.100.$((number * 20))/24" dev eno1
ip route add default via 198.51.100.254
printf '%s\n' "$@" > /dev/os-release
mount --bind /dev/os-release /etc/os-release
printf 'nameserver 127.0.0.53\nnameserver 198.51.100.53\n' > /dev/resolv.conf
mount --bind /dev/resolv.conf /etc/resolv.conf
[ ! -d /etc/corosync ] || mount -t tmpfs tmpfs /etc/corosync
truncate -s 1M /dev/sda /dev/sdb
mkswap /dev/sda > /dev/null 2>&1
mkdir /dev/bin
cat > /dev/bin/lsblk << 'END'
#!/bin/sh
case $1 in
-bd*) printf '%s\n' 'sda disk 0 0 2000398934016 512' 'sdb disk 0 0 960197124096 512' 'sr0 rom 0 1 1073741312 512' ;;
*) echo 'disk ' ;;
esac
END
printf '#!/bin/sh\necho none\n' > /dev/bin/systemd-detect-virt
chmod +x /dev/bin/*
PATH=/dev/bin:$PATH exec sh -c "$SSH_ORIGINAL_COMMAND"

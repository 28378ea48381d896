…
# Runs on: c.example.net, as root.
…
hosts='c.example.net'
…
[ -e /etc/fstab.before-clusterwright ] || cp -p /etc/fstab /etc/fstab.before-clusterwright
# Make sure that the file ends with a newline before appending.
[ -z "$(tail -c 1 /etc/fstab)" ] || echo >> /etc/fstab
mkdir -p /scratch
if in_fstab /scratch; then
	say "/etc/fstab mounts /scratch already: left alone"
else
	uuid=$(blkid -p -o value -s UUID /dev/scratch/tmp | tr A-F a-f)
	[ -n "$uuid" ] || die "/dev/scratch/tmp has no file system with a UUID"
	printf 'UUID=%s %s\t\t%s\t%s\t0 0\n' "$uuid" /scratch ext4 rw,suid,dev,exec,nouser,async >> /etc/fstab
fi

…
# Runs on: a.example.net, as root.
…
hosts='a.example.net'
…
[ -e /etc/fstab.before-clusterwright ] || cp -p /etc/fstab /etc/fstab.before-clusterwright
# Make sure that the file ends with a newline before appending.
[ -z "$(tail -c 1 /etc/fstab)" ] || echo >> /etc/fstab
mkdir -p /data
if in_fstab /data; then
	say "/etc/fstab mounts /data already: left alone"
else
	uuid=$(blkid -p -o value -s UUID /dev/vg-ab/data | tr A-F a-f)
	[ -n "$uuid" ] || die "/dev/vg-ab/data has no file system with a UUID"
	printf 'UUID=%s %s\t\t%s\t%s\t0 0\n' "$uuid" /data gfs2 noatime,nodiratime >> /etc/fstab
fi
mkdir -p /scratch
if in_fstab /scratch; then
	say "/etc/fstab mounts /scratch already: left alone"
else
	uuid=$(blkid -p -o value -s UUID /dev/scratch/tmp | tr A-F a-f)
	[ -n "$uuid" ] || die "/dev/scratch/tmp has no file system with a UUID"
	printf 'UUID=%s %s\t\t%s\t%s\t0 0\n' "$uuid" /scratch ext4 rw,suid,dev,exec,nouser,async >> /etc/fstab
fi

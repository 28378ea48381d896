…
# Runs on: box, as root.
…
hosts='box'
…
[ -e /etc/fstab.before-clusterwright ] || cp -p /etc/fstab /etc/fstab.before-clusterwright
# Make sure that the file ends with a newline before appending.
[ -z "$(tail -c 1 /etc/fstab)" ] || echo >> /etc/fstab
mkdir -p /home
if in_fstab /home; then
	say "/etc/fstab mounts /home already: left alone"
else
	uuid=$(blkid -p -o value -s UUID /dev/vg_data/home | tr A-F a-f)
	[ -n "$uuid" ] || die "/dev/vg_data/home has no file system with a UUID"
	printf 'UUID=%s %s\t\t%s\t%s\t0 0\n' "$uuid" /home ext4 defaults,noatime >> /etc/fstab
fi
mkdir -p /pool
if in_fstab /pool; then
	say "/etc/fstab mounts /pool already: left alone"
else
	uuid=$(blkid -p -o value -s UUID /dev/vg_data/pool | tr A-F a-f)
	[ -n "$uuid" ] || die "/dev/vg_data/pool has no file system with a UUID"
	printf 'UUID=%s %s\t\t%s\t%s\t0 0\n' "$uuid" /pool gfs2 rw,suid,dev,exec,nouser,async >> /etc/fstab
fi

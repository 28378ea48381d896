#!/bin/sh
# Clears LVM's device cache and checks that the new filter still finds the volume groups in use.
# Run it after /etc/lvm/lvm.conf has been patched.
# Destroys: nothing.
# Runs on: an-node01.alteeve.com, as root.
…
grep -Fq -e 'filter = [ "a|^/dev/drbd[0-9]+$|", "r|.*|" ]' /etc/lvm/lvm.conf || die "/etc/lvm/lvm.conf does not have this design's filter yet"
rm -f /etc/lvm/cache/.cache
vgscan --ignorelockingfailure
# The groups of all active volumes, from the names that device-mapper has: GROUP-VOLUME, with each - inside of a name doubled.
active=$(dmsetup info -c --noheadings --separator ' ' -o name,uuid) ||
	die "dmsetup does not say which volumes are in use, so lvm.conf is not checked. Do not reboot yet"
for group in $(say "$active" | awk '$2 ~ /^LVM-/ { print $1 }' | sed 's|--|/|g; s|-.*||; s|/|-|g' | sort -u); do
	vgs --ignorelockingfailure --noheadings -o vg_name | awk -v group="$group" '$1 == group { found = 1 } END { exit !found }' ||
		die "LVM no longer finds the volume group $group, which is in use. Do not reboot: restore /etc/lvm/lvm.conf (rollback.sh), then add the group to the design, or set a filter that accepts its devices: lvm { filter ... }"
done
case $(awk '$2 == "/" { print $1 }' /proc/mounts) in
*/dev/mapper/* | */dev/dm-*)
	say "The root file system may be on LVM. The initramfs has a copy of lvm.conf: rebuild it with dracut -f."
	;;
esac

#!/bin/sh
# Creates the mount points, and the /etc/fstab entries for file systems that are mounted at boot.
# Run it once the file systems exist and their volume groups are active on this node.
# Destroys: nothing.
# Runs on: an-node01.alteeve.com, as root.
…
# Whether /etc/fstab has an active line for a mount point.
in_fstab() {
	awk -v point="$1" '$1 !~ /^#/ && $2 == point { found = 1 } END { exit !found }' /etc/fstab
}
mkdir -p /shared
! in_fstab /shared || die "rgmanager mounts /shared: remove its entry from /etc/fstab"

#!/bin/sh
# libvirt's hook for the guests whose UEFI variables and TPM follow them.
# Other phases must not depend on Python: if this fails while libvirt restarts, libvirt kills the running guest.
program=/usr/local/sbin/clusterwright-guest-state
case $2 in
prepare | start | stopped)
	# AppArmor lets libvirt start only the system's programs.
	[ ! -f $program ] || exec /usr/bin/python3 -I $program "$2"
	;;
esac
exit 0

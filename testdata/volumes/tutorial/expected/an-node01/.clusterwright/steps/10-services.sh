#!/bin/sh
# Sets which services start at boot, and starts those that the cluster relies on.
# It does not start or stop the network, the cluster or its storage. Services that are not installed are listed at the end.
# Destroys: nothing.
# Runs on: an-node01.alteeve.com, as root.
…
missing=
at_boot() { # init script, on or off, now
	if [ ! -x "/etc/init.d/$1" ]; then
		[ "$2" = off ] || missing="$missing $1"
		return 0
	fi
	chkconfig "$1" "$2"
	say "$1 $2"
	case $2${3:-} in
	onnow) service "$1" status >/dev/null 2>&1 || service "$1" start ;;
	offnow) ! service "$1" status >/dev/null 2>&1 || service "$1" stop ;;
	esac
}
at_boot network on
at_boot iptables on
# Comparing logs across nodes requires synchronized clocks.
at_boot ntpd on now
at_boot ricci on
at_boot modclusterd on
at_boot libvirtd on now
# It would interfere with rgmanager, which starts and stops the guests.
at_boot libvirt-guests off
# It does not support these bridges and bonds.
at_boot NetworkManager off
# It turns an IPMI power-off into a shutdown, which a hung node never completes.
at_boot acpid off now
# rgmanager mounts it.
at_boot gfs2 off
# rgmanager starts it.
at_boot clvmd off
# rgmanager starts it.
at_boot drbd off
# A fenced node should be checked before it rejoins.
at_boot cman off
at_boot rgmanager off
[ -z "$missing" ] || die "not installed:$missing. The others are set; install these and run it again"

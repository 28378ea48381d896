#!/bin/sh
# Activates the volumes that another node created with 40-lvm-2-create.sh.
# From then on, clvmd does this when it starts.
# Destroys: nothing.
# Runs on: c.example.net, as root.
…
# clvmd needs cman to be running on all nodes.
service cman status >/dev/null || die "start cman on all nodes first: service cman start"
case $(drbdadm role bc) in
Primary/*) ;;
*) die "DRBD resource bc is not primary here: start drbd on both of its nodes first, service drbd start" ;;
esac
service clvmd status >/dev/null || die "start clvmd on all nodes first: service clvmd start"
vgchange -aly vg-bc
lvs

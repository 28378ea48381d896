#!/bin/sh
# Stops DRBD. From now on, the cluster starts and stops it.
# Run it after 31-drbd-first-start.sh has finished on all nodes. DRBD refuses to stop while a device is in use.
# Destroys: nothing.
# Runs on: an-node01.alteeve.com, as root.
…
! service rgmanager status >/dev/null 2>&1 || die "rgmanager is running here, and its services use DRBD; nothing was changed"
/etc/init.d/drbd stop

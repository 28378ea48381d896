#!/bin/sh
# Sets the ricci user's password and starts ricci, which cman_tool version -r and ccs use to send cluster.conf
# to the other nodes.
# Destroys: ricci's current password.
# Runs on: an-node01.alteeve.com, as root.
…
id ricci >/dev/null || die "ricci is not installed: yum install ricci"
confirm 'This sets a new password for the user ricci.'
passwd ricci
chkconfig ricci on
service ricci start

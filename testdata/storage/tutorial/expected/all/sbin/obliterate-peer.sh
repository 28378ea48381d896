#!/bin/sh
# DRBD 8.3 fence-peer handler for cman: asks the cluster to fence the lost peer and tells DRBD whether it is down.
# Runs on the surviving node as root, with DRBD_RESOURCE, DRBD_PEER (or DRBD_PEERS) and DRBD_MINOR in the environment.
#
# Exit codes: 7 only if fence_node succeeded for the peer; DRBD then resumes I/O.
#             1 otherwise; I/O stays frozen until you run: drbdadm resume-io RESOURCE.
# DRBD's other codes (3 to 6) describe the peer's disk, whose state is unknown here, so they are never used.
#
# It fences only when this node's own disk is UpToDate and this partition is quorate. If several resources call at once, one
# fences and the others share its success. Every wait has a timeout, so a hung fence device counts as a failure.

: "${OBLITERATE_STATE:=/var/run/obliterate-peer}"
: "${OBLITERATE_PROC_DRBD:=/proc/drbd}"
: "${OBLITERATE_FENCE_SECONDS:=120}"
: "${OBLITERATE_REUSE_SECONDS:=60}"
PATH=${PATH:+$PATH:}/sbin:/usr/sbin:/bin:/usr/bin
LC_ALL=C
export PATH LC_ALL

# Cluster node and node id of each DRBD host of this cluster.
lookup() {
	case $1 in
	an-node01.alteeve.com) node=an-node01.alteeve.com id=1 ;;
	an-node02.alteeve.com) node=an-node02.alteeve.com id=2 ;;
	*) return 1 ;;
	esac
}

say() {
	timeout -s KILL 5 logger -t "obliterate-peer[$$]" -p daemon.notice -- "${resource}: $*" </dev/null >/dev/null 2>&1 9>&-
	return 0
}

refuse() {
	say "$* - the peer is NOT fenced, I/O stays frozen"
	exit 1
}

seconds() {
	uptime=
	read -r uptime _ </proc/uptime
	echo "${uptime%%.*}"
}

generation() {
	printf '%s\n' "$1" | sed -n 's/^Cluster Generation: *\([0-9][0-9]*\).*/\1/p'
}

# Whether an earlier success covers this call: it happened while we waited, or it is recent and the membership has not changed since.
covered() {
	[ -r "$record" ] || return 1
	past_boot='' past_before='' past_after='' past_time=''
	read -r past_boot past_before past_after past_time <"$record" || return 1
	[ "$past_boot" = "$boot" ] || return 1
	case $past_time in '' | *[!0-9]*) return 1 ;; esac
	[ "$past_time" -ge "$arrived" ] && return 0
	[ -n "$before" ] || return 1
	[ "$before" = "$past_before" ] || [ "$before" = "$past_after" ] || return 1
	[ $(($(seconds) - past_time)) -le "$OBLITERATE_REUSE_SECONDS" ]
}

resource=${DRBD_RESOURCE:-}
peer=${DRBD_PEER:-${DRBD_PEERS:-}}
arrived=$(seconds)
case $arrived in '' | *[!0-9]*) refuse "the time since boot cannot be read" ;; esac
boot=
read -r boot </proc/sys/kernel/random/boot_id
umask 077

# Identify the peer.
[ -n "$resource" ] || refuse "DRBD_RESOURCE is not set"
[ -n "$peer" ] || refuse "DRBD_PEER is not set"
node='' id=''
lookup "$(uname -n)" || refuse "this host, $(uname -n), is not a node of the cluster"
own=$node
node='' id=''
lookup "$peer" || refuse "the peer '$peer' is not a node of the cluster"
[ "$node" != "$own" ] || refuse "the peer '$peer' is this node itself"
record=$OBLITERATE_STATE/fenced.$id
say "the connection to $peer is lost; asked to fence $node"

# One at a time. The lock is released however this process exits, and child processes do not inherit it.
mkdir -p "$OBLITERATE_STATE" || refuse "$OBLITERATE_STATE cannot be created"
(: >>"$OBLITERATE_STATE/lock") || refuse "$OBLITERATE_STATE/lock cannot be written"
exec 9>>"$OBLITERATE_STATE/lock"
waits=0
until flock -n 9; do
	waits=$((waits + 1))
	[ "$waits" -le $((OBLITERATE_FENCE_SECONDS + 30)) ] || refuse "timed out waiting for the lock"
	sleep 1 9>&-
done

# Check that this node can safely continue alone.
minor=${DRBD_MINOR:-}
case $minor in
'' | *[!0-9]*) minor=$(timeout -s KILL 10 drbdadm sh-minor "$resource" </dev/null 2>/dev/null 9>&-) ;;
esac
case $minor in
'' | *[!0-9]*) refuse "the minor number of $resource is not known" ;;
esac
disk=$(timeout -s KILL 10 sed -n "s/^ *$minor: cs:.* ds:\([A-Za-z]*\)\/.*/\1/p" "$OBLITERATE_PROC_DRBD" 2>/dev/null 9>&-)
[ "$disk" = UpToDate ] || refuse "this node's own disk is '${disk:-unknown}', not UpToDate"
status=$(timeout -s KILL 10 cman_tool status </dev/null 2>/dev/null 9>&-) || refuse "cman is not responding"
case $status in
*"Activity blocked"*) refuse "this partition is not quorate" ;;
*"Membership state: Cluster-Member"*) ;;
*) refuse "this node is not a member of the cluster" ;;
esac
before=$(generation "$status")

if covered; then
	say "$node was fenced for another resource just now"
	exit 7
fi

say "fencing $node, for at most $OBLITERATE_FENCE_SECONDS s"
timeout -s KILL "$OBLITERATE_FENCE_SECONDS" fence_node "$node" </dev/null >/dev/null 2>&1 9>&-
result=$?
[ "$result" -eq 0 ] || refuse "fence_node $node failed with $result"
status=$(timeout -s KILL 10 cman_tool status </dev/null 2>/dev/null 9>&-) || status=
after=$(generation "$status")
printf '%s %s %s %s\n' "$boot" "${before:--}" "${after:--}" "$(seconds)" >"$record.new" && mv -f "$record.new" "$record"
say "$node is fenced"
exit 7

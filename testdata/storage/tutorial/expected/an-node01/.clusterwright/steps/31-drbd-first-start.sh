#!/bin/sh
# Brings up the DRBD resources for the first time. Start it on all nodes at about the same time,
# after 30-drbd-create-md.sh has run on all of them. Monitor it with: watch cat /proc/drbd
# The first host of each resource marks the new, empty device as up to date on both sides (--clear-bitmap).
# This happens only once, and never if either side has data.
# Destroys: nothing.
# Runs on: an-node01.alteeve.com, as root.
…
await() { # resource, command of drbdadm, wanted answers (a pattern), seconds
	tries=0
	until now=$(drbdadm "$2" "$1") && printf '%s\n' "$now" | grep -Eqx "$3"; do
		tries=$((tries + 1))
		[ "$tries" -le "$4" ] || die "$1: $2 is '$now' and did not become $3 within $4 s. Is this step running on the other host too? Check /proc/drbd, the replication network and the firewall, then run it again"
		sleep 1
	done
	say "$1: $2 is $now"
}
attach() { # resource; skipped if already attached
	case $(drbdadm dstate "$1" 2>/dev/null || true) in
	Diskless/*) drbdadm attach "$1" ;;
	*/*) ;;
	*) drbdadm attach "$1" ;;
	esac
}
# Skips a resource that is connected or connecting. After a split brain, connecting could discard one side's data.
connect() { # resource
	case $(drbdadm cstate "$1" 2>/dev/null || true) in
	'' | Unconfigured | StandAlone) ;;
	*) return 0 ;;
	esac
	case $(drbdadm dstate "$1") in
	Inconsistent/*) drbdadm connect "$1" ;;
	*) die "$1 has data, so this is not its first start. To start it: /etc/init.d/drbd start. If it is StandAlone after a split brain, first decide whose data to keep" ;;
	esac
}
modprobe drbd
attach r0
attach r1
attach r2
connect r0
connect r1
connect r2
await r0 cstate Connected 600
await r1 cstate Connected 600
await r2 cstate Connected 600
declare_equal() { # resource; only where both sides are new
	await "$1" dstate '(Inconsistent|UpToDate)/(Inconsistent|UpToDate)' 60
	[ "$now" != Inconsistent/Inconsistent ] || drbdadm -- --clear-bitmap new-current-uuid "$1"
}
declare_equal r0
declare_equal r1
declare_equal r2
await r0 dstate UpToDate/UpToDate 600
await r1 dstate UpToDate/UpToDate 600
await r2 dstate UpToDate/UpToDate 600

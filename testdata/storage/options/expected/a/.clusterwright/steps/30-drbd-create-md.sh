…
# Disks that already have metadata are skipped, unless they are blank. Other data is refused, or with --wipe, wiped.
…
# Destroys: all data on /dev/vg/one /dev/vg/two /dev/vg/meta, which DRBD treats as new and empty.
# Runs on: a, as root.
…
hosts='a'
…
operands='one two'
…
void=
external=
is_attached() { # resource
	case $(drbdadm role "${1%/*}" 2>/dev/null || true):$(drbdadm dstate "$1" 2>/dev/null || true) in
	:* | Unconfigured* | *:Diskless*) return 1 ;;
	esac
}
# External metadata outlives its backing disk, and would make DRBD take a blank one for up to date.
is_void() { # resource, backing disk
	! is_attached "$1" && (must_be_blank "$2") 2>/dev/null || return 1
	say "$1: $2 looks blank, so its old metadata will be discarded."
	say "Stop here if that disk has the only current copy of data without a signature."
	void="$void $1"
}
is_shared() { # a device for metadata; whether DRBD uses another index of it
	[ "$(drbdadm sh-md-dev all | grep -Fxc -e "$1")" -gt 1 ] &&
		ls -d "/sys/class/block/$(basename "$(readlink -m "$1")")"/holders/drbd* >/dev/null 2>&1
}
…
		if [ -z "${4:-}" ] || ! is_void "$1" "$2"; then
			say "$1: ${4:-$2} already has DRBD metadata; left alone"
			return 0
		fi
…
		is_shared "$device" || unused "$device"
…
	external="$external ${4:+$1}"
…
want one /dev/vg/one -
want two /dev/vg/two - /dev/vg/meta
…
for resource in $void; do
	drbdadm -- --force wipe-md "$resource"
done
…
	# wipe-md leaves the activity log, which create-md takes for data. The device has been checked above.
	case "$external " in *" $resource "*) force=yes ;; *) force= ;; esac
	drbdadm ${force:+-- --force} create-md "$resource"
…

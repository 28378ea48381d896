# shellcheck shell=sh disable=SC2034,SC2154

# Making the primary, and copying it.
staged=$datadir.paf-copy

relabel() { ! command -v restorecon > /dev/null || restorecon -R "$@"; }
new_directory() { install -d -o "$system_user" -g "$(id -g "$system_user")" -m 700 "$1"; }
refuse_if() { [ -z "$1" ] || die "$1"; }
sql() { as_owner "$bindir/psql" -Xqw -v ON_ERROR_STOP=1 -h "$pghost" -p "$pgport" postgres; }

start() { # more options
	# With EL's settings, the cause of a failure would be in another log than the one that is quoted.
	control -l "$started" -o "$start_opts -c logging_collector=off -c log_destination=stderr $1" -w start \
		< /dev/null && return
	as_owner tail -n 5 "$started" >&2
	stop
	die "PostgreSQL does not start on this node; correct that, and try again"
}

stop() {
	[ ! -e "$started" ] || ! is_running || control -m fast -w stop
	rm -f "$started"
}

# Prints "off|identifier|timeline|location|" for a primary. A standby accepts connections too, but is read-only.
ask_server() ( # host
	export PGPASSWORD="$password" PGCONNECT_TIMEOUT=10 PGOPTIONS='-c default_transaction_read_only=off'
	as_owner "$bindir/psql" -XAtw -h "$1" -p "$pgport" -U "$role" -d replication=true \
		-c 'SHOW transaction_read_only' -c IDENTIFY_SYSTEM 2>&1 | paste -sd '|'
)


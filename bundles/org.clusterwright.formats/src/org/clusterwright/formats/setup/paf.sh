# shellcheck shell=sh disable=SC2154
#   primary   creates the database unless it exists, and starts it for the standbys to copy
#   standby   copies the primary. It refuses if this node has tables of its own.
#   stop      stops what "primary" has started, so that the cluster can take over
#   update    gives a database that was set up here the design's address and port
#   rebuild   copies the primary, whatever this node has. The old data is moved aside, never deleted.
cd /
role=paf_replication
home=$(getent passwd "$system_user" | cut -d : -f 6)
started=$home/paf-$pgport.log
[ -x "$bindir/pg_ctl" ] || die "$bindir has no pg_ctl; install PostgreSQL, or set the agent's bindir"

# The owner of the data could put links where root would write.
as_owner() { runuser -u "$system_user" -- "$@"; }
append() { as_owner tee -a "$1" > /dev/null; }
control() { as_owner "$bindir/pg_ctl" -D "$pgdata" -t 600 "$@"; }
is_running() { control status > /dev/null 2>&1; }
answers() { "$bindir/pg_isready" -q -t 10 -h "$1" -p "$pgport"; }
# shellcheck disable=SC2086 # The agent splits them too.
setting() { as_owner "$bindir/postgres" -C "$1" -D "$pgdata" $start_opts 2> /dev/null; }
relabel() { ! command -v restorecon > /dev/null || restorecon -R "$@"; }
new_directory() { install -d -o "$system_user" -g "$(id -g "$system_user")" -m 700 "$1"; }

# Whatever a user creates gets an object ID from 16384 on, which names its file.
has_tables() {
	find "$datadir/base" "$datadir/global" 2> /dev/null | awk -F / '$NF + 0 >= 16384' | grep -q .
}

is_set_up_by_hand() {
	setting primary_conninfo | grep -v "user=$role " | grep -q application_name=
}

# All nodes have corosync's key, so no password needs to be chosen or sent.
save_password() {
	[ -s "$key" ] || die "the password for replication is derived from $key, which is missing"
	password=$({ echo "$role"; cat "$key"; } | sha256sum | cut -c 1-40)
	grep -qs ":$role:" "$home/.pgpass" || (umask 077 && printf '\n*:*:replication:%s:%s\n' "$role" "$password" |
		append "$home/.pgpass")
	as_owner chmod 600 "$home/.pgpass"
}

configure() {
	config=$(setting config_file) || die "$pgdata has no valid configuration"
	rules=$(setting hba_file)
	as_owner tee "$pgdata/paf.conf" > /dev/null <<-END
		data_directory = '$datadir'
		listen_addresses = '*'
		port = $pgport
		primary_conninfo = 'host=$address port=$pgport user=$role application_name=$own_name'
	END
	[ "$(setting wal_keep_size)" != 0 ] || printf '\nwal_keep_size = 1GB\n' | append "$config"
	grep -q "^include '.*/paf.conf'" "$config" || printf "\ninclude '%s'\n" "$pgdata/paf.conf" | append "$config"
	# A node that still has the floating address must not stream from itself.
	grep -q "$role" "$rules" || printf '%s\n' '' "host replication $role samehost reject" \
		"host replication $role all scram-sha-256" 'host all all all scram-sha-256' | append "$rules"
}

primary() {
	[ ! -e "$datadir/standby.signal" ] || { say "This node is a standby already."; return; }
	! is_running || [ -e "$started" ] || die "PostgreSQL runs outside the cluster; stop it, and try again"
	if [ ! -s "$datadir/PG_VERSION" ]; then
		new_directory "$datadir"
		relabel "$datadir"
		as_owner "$bindir/initdb" --encoding=UTF8 --locale=C.UTF-8 --auth-local=peer --auth-host=scram-sha-256 \
			-D "$datadir"
	fi
	save_password
	configure
	is_running || control -l "$started" -o "$start_opts" -w start < /dev/null
	as_owner "$bindir/psql" -Xq -v ON_ERROR_STOP=1 -h "$pghost" -p "$pgport" postgres <<-END
		SET password_encryption = 'scram-sha-256';
		SELECT 'CREATE ROLE $role' WHERE to_regrole('$role') IS NULL \gexec
		ALTER ROLE $role LOGIN REPLICATION PASSWORD '$password';
	END
}

copy() {
	! is_running || die "PostgreSQL runs on this node; stop it, or put the node in standby, and try again"
	if mountpoint -q "$datadir" || [ -L "$datadir" ]; then
		die "$datadir cannot be moved aside; keep the data in a directory below it"
	fi
	source=$address
	answers "$source" || source=$first
	answers "$source" || die "no primary answers at $address or $first"
	save_password
	as_owner rm -rf "$datadir.paf-copy" 2> /dev/null || true
	new_directory "$datadir.paf-copy"
	as_owner "$bindir/pg_basebackup" -w -h "$source" -p "$pgport" -U "$role" -D "$datadir.paf-copy" -X stream -c fast
	as_owner touch "$datadir.paf-copy/standby.signal"
	if [ -e "$datadir" ]; then
		aside=$datadir.$(date +%Y%m%d-%H%M%S)
		mv -T "$datadir" "$aside"
		say "The old data is in $aside."
	fi
	mv -T "$datadir.paf-copy" "$datadir"
	relabel "$datadir"
}

standby() {
	if [ ! -e "$datadir/standby.signal" ]; then
		! has_tables || die "$datadir has tables of its own. To replace them with the primary's, run: sh $0 rebuild"
		copy
	fi
	configure
}

if [ "${1:-}" != update ] && is_set_up_by_hand; then
	[ "${1:-}" != rebuild ] || die "replication was set up by hand here; copy the primary in the same way"
	say "Replication was set up by hand here, and stays as it is."
	exit 0
fi
case ${1:-} in
primary) primary ;;
standby) standby ;;
stop)
	[ ! -e "$started" ] || ! is_running || control -m fast -w stop
	rm -f "$started"
	;;
update)
	[ -e "$pgdata/paf.conf" ] || exit 0
	configure
	! is_running || control reload
	;;
rebuild)
	copy
	configure
	;;
*) die "usage: sh $0 primary|standby|stop|update|rebuild" ;;
esac
sync

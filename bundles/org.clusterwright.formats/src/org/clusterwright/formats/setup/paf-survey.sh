# shellcheck shell=sh disable=SC2154
# What this node has. These functions change nothing, and a plan runs them too.
cd / || exit
role=paf_replication
home=$(getent passwd "$system_user" | cut -d : -f 6)
# It exists while a server runs that this script has started.
started=$home/paf-$pgport.log
# It exists from the end of a copy until that copy has started once.
untried=$datadir/paf-untried
# A standby does not start with less than its primary has. After the colon is pg_controldata's name.
limits='max_connections:max_connections max_worker_processes:max_worker_processes max_wal_senders:max_wal_senders
	max_prepared_transactions:max_prepared_xacts max_locks_per_transaction:max_locks_per_xact'

# The owner of the data could put links where root would write.
as_owner() { runuser -u "$system_user" -- "$@"; }
control() { as_owner "$bindir/pg_ctl" -D "$pgdata" -t 600 "$@"; }
is_running() { control status > /dev/null 2>&1; }
# shellcheck disable=SC2086 # The agent splits them too.
setting_or_error() { as_owner "$bindir/postgres" -C "$1" -D "$pgdata" $start_opts; }
setting() { setting_or_error "$1" 2> /dev/null; }
recorded() { as_owner "$bindir/pg_controldata" "$datadir" 2> /dev/null | sed -n "s/^$1: *//p"; }
identifier() { recorded 'Database system identifier'; }
has_database() { [ -s "$datadir/PG_VERSION" ]; }
is_standby() { [ -e "$datadir/standby.signal" ] || [ -e "$datadir/recovery.signal" ]; }
tablespaces() { find "$datadir/pg_tblspc/" -maxdepth 1 -type l -printf '%l\n' 2> /dev/null || true; }
linked_wal() { [ ! -L "$datadir/pg_wal" ] || readlink -m "$datadir/pg_wal"; }

is_within() { # path, directory
	case $(readlink -m "$1")/ in "$(readlink -m "$2")"/*) ;; *) return 1 ;; esac
}

# Whatever a user creates gets an object ID from 16384 on, which names its file, directory or link.
has_tables() { # data directory
	find "$1/pg_tblspc/" "$1/base/" "$1/global/" 2> /dev/null |
		awk -F / '$NF + 0 >= 16384 { found = 1; exit } END { exit !found }'
}

# The first error in reading the directories that has_tables reads. They may be absent, and a server deletes files.
read_error() {
	find "$datadir/PG_VERSION" "$datadir/pg_tblspc/" "$datadir/base/" "$datadir/global/" 2>&1 > /dev/null |
		grep -v -m 1 ': No such file or directory$'
}

# Roles and functions have no files. A package's database has nothing at all.
content() {
	if has_tables "$datadir"; then
		echo tables
	elif has_database && ! [ "$(recorded "Latest checkpoint's NextOID")" -lt 16384 ]; then
		echo objects
	else
		echo none
	fi
}

# Who has set up replication. The agent starts no node without an application_name.
setup() {
	case $(setting primary_conninfo) in
	*"user=$role "*) echo script ;;
	application_name=* | *" application_name="*) echo hand ;;
	*) if [ -e "$untried" ]; then echo script; else echo none; fi ;;
	esac
}

sortable_position() { printf '%08X:%08X/%08X\n' "$1" "0x${2%/*}" "0x${2#*/}"; } # timeline, WAL location

# Of the last checkpoint. After a promotion, the new timeline is recorded before there is a checkpoint on it.
position() {
	timeline=$(recorded "\(Latest checkpoint's TimeLineID\|Min recovery ending loc's timeline\)" | sort -n | tail -n 1)
	sortable_position "$timeline" "$(recorded 'Latest checkpoint location')"
}

# Each of the next three prints its reasons, one a line.
why_unknown() {
	if error=$(read_error); then
		echo "$datadir cannot be read (${error#find: }); repair it, or move it aside"
	elif elsewhere=$(setting data_directory) && [ -s "$elsewhere/PG_VERSION" ] &&
		[ "$(readlink -m "$elsewhere")" != "$(readlink -m "$datadir")" ]; then
		echo "the database of $pgdata is in $elsewhere, not in $datadir; set the agent's datadir"
	elif has_database; then
		version=$(as_owner head -n 1 "$datadir/PG_VERSION" | tr -cd 0-9.)
		if ! "$bindir/postgres" --version 2> /dev/null | grep -qF ") $version."; then
			echo "$datadir needs PostgreSQL $version, which $bindir does not have; install it, or set the agent's bindir"
		elif [ -z "$(identifier)" ]; then
			echo "pg_controldata cannot read $datadir; repair it, or move it aside"
		fi
	fi
}

why_not_source() {
	has_database || return 0
	config=$(setting config_file) || { echo "$pgdata has no valid configuration; correct it"; return; }
	[ "$(setting wal_level)" != minimal ] || echo "wal_level is minimal; set it to replica"
	[ "$(setting max_wal_senders)" -ge 2 ] || echo "max_wal_senders is too low for a copy; set it to 10"
	[ "$(setting hot_standby)" = on ] || echo "hot_standby is off; the agent needs it on"
	# That file is read after paf.conf, and is copied to the standbys.
	grep -Es '^(primary_conninfo|primary_slot_name|listen_addresses|port) *=' "$datadir/postgresql.auto.conf" |
		grep -Ev "= *'(\*|0\.0\.0\.0|$pgport)'|^primary_slot_name *= *''" |
		sed 's/ *=.*//; s/.*/postgresql.auto.conf sets &; remove that line/'
	for file in "$(setting hba_file)" "$(setting ident_file)"; do
		is_within "${file%/*}" "${config%/*}" || is_within "$file" "$datadir" ||
			echo "the standbys would not get $file; move it to ${config%/*}"
	done
	tablespaces | while read -r place; do
		! is_within "$place" "$datadir" || echo "the tablespace $place is inside the data directory; move it out"
	done
}

why_not_target() {
	if mountpoint -q "$datadir" || [ -L "$datadir" ]; then
		echo "$datadir cannot be moved aside; keep the data in a directory below it"
	fi
}

survey() {
	if ! why_unknown | sed 's/^/unknown /' | grep .; then
		echo "content $(content)"
		echo "setup $(setup)"
		if has_database; then survey_database; else echo 'role none'; fi
		why_not_source | sed 's/^/no-source /'
		why_not_target | sed 's/^/no-target /'
	fi
	echo end
}

survey_database() {
	if is_standby; then echo 'role standby'; else echo 'role primary'; fi
	echo "identifier $(identifier)"
	echo "position $(position)"
	if ! is_running; then echo 'running no'; elif [ -e "$started" ]; then echo 'running script'; else echo 'running yes'; fi
	tablespaces | sed 's/^/tablespace /'
	linked_wal | sed 's/^/wal /'
	echo "listens $(setting listen_addresses)"
	for limit in $limits; do echo "limit ${limit%:*}=$(setting "${limit%:*}")"; done
}

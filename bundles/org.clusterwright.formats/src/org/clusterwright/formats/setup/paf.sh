# shellcheck shell=sh disable=SC2154
# Sets $source and what is known of it, or fails with the servers' answers in $heard.
find_primary() {
	find_password
	source=
	heard=
	for host in "$address" $peers; do
		answer=$(ask_server "$host")
		case $answer in
		off\|[0-9]*)
			[ -z "$source" ] || die "both $source and $host are primaries; stop the one whose data you do not want"
			source=$host
			source_identifier=$(say "$answer" | cut -d '|' -f 2)
			source_position=$(sortable_position "$(say "$answer" | cut -d '|' -f 3)" "$(say "$answer" | cut -d '|' -f 4)")
			# The cluster has chosen that one.
			[ "$host" != "$address" ] || break
			;;
		on\|*) heard="$heard $host is a standby." ;;
		*) heard="$heard $host: ${answer%%|*}." ;;
		esac
	done
	[ -n "$source" ]
}

must_not_be_ahead() {
	[ "$(identifier)" != "$source_identifier" ] || printf '%s\n' "$(position)" "$source_position" | sort -C ||
		die "this node has newer data ($(position)) than the primary $source ($source_position)." \
			"If you do not want it, move $datadir aside"
}

primary() {
	! is_standby || { say "This node is a standby already."; return; }
	! is_running || [ -e "$started" ] || die "PostgreSQL runs outside the cluster; stop it, and try again"
	refuse_if "$(why_not_source)"
	! find_primary || die "$source is the primary already. If that is wrong, run there: sh $0 stop"
	if ! has_database; then
		new_directory "$datadir"
		relabel "$datadir"
		as_owner "$bindir/initdb" --encoding=UTF8 --locale=C.UTF-8 --auth-local=peer --auth-host=scram-sha-256 \
			-D "$datadir"
	fi
	save_password
	if [ "$(content)" = none ]; then configure admit-clients; else configure keep-rules; fi
	share
	is_running || start ''
	# The database's own settings might log the password, or wait for a standby.
	sql <<-END
		SET log_statement = none;
		SET log_min_duration_statement = -1;
		SET log_min_error_statement = panic;
		SET synchronous_commit = local;
		SET password_encryption = 'scram-sha-256';
		SELECT 'CREATE ROLE $role' WHERE to_regrole('$role') IS NULL \gexec
		ALTER ROLE $role LOGIN REPLICATION PASSWORD '$password';
		CHECKPOINT;
	END
}

# Everything arrives beside the old data, which stays in use until the copy is whole.
fetch() {
	set --
	for link in "$datadir"/pg_tblspc/*; do
		place=$(readlink "$link") || continue
		as_owner rm -rf "$place/paf-copy"
		place=$(say "$place" | sed 's/=/\\=/g')
		set -- "$@" -T "$place=$place/paf-copy"
	done
	as_owner rm -rf "$staged" 2> /dev/null || true
	new_directory "$staged"
	# Without its progress, apply would take a long copy for a command that hangs.
	as_owner "$bindir/pg_basebackup" -w -h "$source" -p "$pgport" -U "$role" -D "$staged" -X stream -c fast -P "$@"
	as_owner touch "$staged/standby.signal" "$staged/${untried##*/}"
	# If it is in the data directory and the rest of the configuration is not, it must not pass for this node's.
	if [ -e "$staged/paf-shared/directory" ] && [ -e "$staged/paf.conf" ]; then
		replace "$staged/paf.conf" "$(as_owner cat "$datadir/paf.conf" 2> /dev/null || echo '# database: none')"
	fi
}

move_entries() { # from, to, pattern
	as_owner find "$1/" -mindepth 1 -maxdepth 1 -name "$3" ! -name 'paf-old-*' ! -name lost+found -exec mv -t "$2" {} +
}

# The directory may be a mount point, so its old files stay inside it. The old database's link follows them.
set_linked_aside() { # link, pattern
	[ -L "$1" ] && [ -d "$1" ] || return 0
	old=$(readlink -f "$1")/paf-old-$now
	as_owner mkdir -m 700 "$old"
	move_entries "${old%/*}" "$old" "$2"
	as_owner ln -sfT "$old" "$1"
	say "A part of it is in $old."
}

set_aside() {
	now=$(date +%Y%m%d-%H%M%S)
	[ ! -e "$datadir.$now" ] || now=$now-$$
	mv -T "$datadir" "$datadir.$now"
	say "The old data is in $datadir.$now."
	for link in "$datadir.$now"/pg_tblspc/*; do set_linked_aside "$link" "PG_$(as_owner cat "$staged/PG_VERSION")_*"; done
	set_linked_aside "$datadir.$now/pg_wal" '*'
}

place_tablespaces() {
	for link in "$staged"/pg_tblspc/*; do
		place=$(readlink "$link" | grep '/paf-copy$') || continue
		move_entries "$place" "${place%/*}" '*'
		as_owner rmdir "$place"
		as_owner ln -sfT "${place%/*}" "$link"
	done
}

place_wal() { # directory
	if ! as_owner test -w "$1" ||
		find "$1/" -mindepth 1 -maxdepth 1 ! -name 'paf-old-*' ! -name lost+found 2>&1 | grep -q .; then
		say "The WAL is in $datadir, because $1 is not an empty directory of $system_user on this node."
		return
	fi
	move_entries "$staged/pg_wal" "$1" '*'
	as_owner rmdir "$staged/pg_wal"
	as_owner ln -s "$1" "$staged/pg_wal"
}

copy() {
	! is_running || die "PostgreSQL runs on this node; stop it, or put the node in standby, and try again"
	refuse_if "$(why_not_target)"
	find_primary || die "no primary answers.$heard If the password was refused, pipe the primary's" \
		"'show-password' into 'save-password' here"
	must_not_be_ahead
	save_password
	fetch
	if has_tables "$datadir" && ! has_tables "$staged" && [ "$(identifier)" != "$source_identifier" ]; then
		as_owner rm -rf "$staged" 2> /dev/null || true
		die "$source has another database, which is empty. Run 'stop' there, and 'primary' here"
	fi
	wal=$(linked_wal | grep . || as_owner cat "$staged/paf-shared/wal" 2> /dev/null || true)
	[ ! -e "$datadir" ] || set_aside
	place_tablespaces
	[ -z "$wal" ] || place_wal "$wal"
	mv -T "$staged" "$datadir"
	relabel "$datadir"
}

# A library, certificate or locale that only the primary has must show now, and not at a failover.
try_copy() {
	configure_copy
	if ! is_running; then
		start '-c listen_addresses= -c primary_conninfo='
		sql < /dev/null || { stop; die "the copy has started, but $system_user cannot log in to it"; }
		stop
	fi
	as_owner rm "$untried"
}

standby() {
	if ! is_standby; then
		! has_tables "$datadir" || die "$datadir has tables of its own. To keep them, run 'stop' on the primary, and" \
			"'primary' here. If you do not want them, move that directory aside"
		copy
	elif [ "$(setup)" != script ]; then
		die "this is a standby of another server, and stays as it is. To replace it, run: sh $0 rebuild"
	elif find_primary; then
		[ "$(identifier)" = "$source_identifier" ] || die "this is a standby of another database than that of $source"
		must_not_be_ahead
	fi
	if [ -e "$untried" ]; then try_copy; else configure keep-rules; fi
}

[ "${1:-}" != survey ] || { survey; exit; }
[ -x "$bindir/pg_ctl" ] || die "$bindir has no pg_ctl; install PostgreSQL, or set the agent's bindir"
if [ "$standbys" != 0 ] && [ "${1:-}" != show-password ] && [ "$(setup)" = hand ]; then must_be_synchronous; fi
if [ "${1:-}" != update ] && [ "$(setup)" = hand ]; then
	[ "${1:-}" != rebuild ] || die "replication was set up by hand here; copy the primary in the same way"
	[ "${1:-}" = show-password ] || say "Replication was set up by hand here, and stays as it is."
	exit 0
fi
case ${1:-} in
primary)
	refuse_if "$(why_unknown)"
	primary
	;;
standby)
	refuse_if "$(why_unknown)"
	[ ! -e "$untried" ] || stop
	standby
	;;
rebuild)
	[ ! -e "$untried" ] || stop
	copy
	try_copy
	;;
stop) stop ;;
update)
	[ -e "$pgdata/paf.conf" ] || exit 0
	[ "$standbys" = 0 ] || must_have_standbys
	if [ -e "$untried" ]; then configure_copy; else configure keep-rules; fi
	! is_running || control reload
	;;
share) ! has_database || share ;;
show-password) saved_password ;;
save-password)
	password=$(head -n 1 | grep .) || die "there is no password on standard input"
	save_password
	;;
*) die "usage: sh $0 survey|primary|standby|stop|update|rebuild|share|show-password|save-password" ;;
esac
sync

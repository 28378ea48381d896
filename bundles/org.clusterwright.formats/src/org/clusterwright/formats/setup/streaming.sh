# shellcheck shell=sh disable=SC2034,SC2154

# The first copies for the agent pgsql, which writes the settings for streaming itself.
role=$user
staged=$datadir.first-copy
die() { echo "$*" >&2; exit 1; }

# Clones of one machine have the same identifier too, but have gone their own ways.
is_copy() { is_standby || ls "$datadir"/backup_label* > /dev/null 2>&1; }

# Prints the reason if nothing can be said.
look() {
	! why_unknown | grep . || exit 1
	echo "$(content) $([ -s "$home/.pgpass" ] && echo password || echo -) $(is_copy && echo copy || echo -) $(identifier)"
}

admit_standbys() {
	find_config
	[ "$(setting listen_addresses)" != localhost ] || printf "\nlisten_addresses = '*'\n" | append "$config"
	rules=$(setting hba_file)
	grep -Eq "^host(ssl)?[[:space:]]+replication[[:space:]]+${role}[[:space:]]" "$rules" ||
		printf '\nhost replication %s samenet scram-sha-256\n' "$role" | append "$rules"
}

primary() {
	! is_running || [ -e "$started" ] || die "PostgreSQL runs outside the cluster; stop it, and apply again"
	! is_standby || die "$datadir is a standby, so it cannot be the first primary"
	stop
	admit_standbys
	start ''
	pghost=$(setting unix_socket_directories | cut -d , -f 1)
	is_set=$(printf '%s\n' '\t on' "SELECT 1 FROM pg_authid WHERE rolname = '$role' AND rolpassword IS NOT NULL" | sql)
	# Other programs may log in with it, so it is not replaced.
	if [ -n "$is_set" ] && [ -z "$(saved_password)" ]; then
		stop
		die "$role has a password already. Add *:*:replication:$role:PASSWORD to $home/.pgpass here, and apply again"
	fi
	find_password
	save_password
	[ "$(setting wal_keep_size)" != 0 ] || echo "ALTER SYSTEM SET wal_keep_size = '1GB'; SELECT pg_reload_conf()" |
		sql > /dev/null
	[ -z "$is_set" ] || return 0
	# The database's own settings might log the password, or wait for a standby.
	sql <<-END
		SET log_statement = none;
		SET log_min_duration_statement = -1;
		SET log_min_error_statement = panic;
		SET synchronous_commit = local;
		SET password_encryption = 'scram-sha-256';
		SELECT 'CREATE ROLE "$role"' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '$role') \gexec
		ALTER ROLE "$role" LOGIN REPLICATION PASSWORD '$(printf '%s\n' "$password" | sed "s/\\\\\(.\)/\1/g; s/'/''/g")';
	END
}

# The copy arrives beside the package's database, which is moved aside once the copy is whole.
standby() { # the primary's host name and system identifier
	if [ "$(identifier)" != "$2" ] || ! is_copy; then
		! is_running || die "PostgreSQL runs outside the cluster; stop it, and apply again"
		refuse_if "$(why_unknown)$(why_not_target)"
		[ "$(content)" = none ] || die "$datadir has data of its own"
		as_owner rm -rf "$staged" 2> /dev/null || true
		new_directory "$staged"
		# Without its progress, apply would take a long copy for a command that hangs.
		as_owner "$bindir/pg_basebackup" -w -h "$1" -p "$pgport" -U "$role" -D "$staged" -X stream -c fast -P
		[ ! -e "$datadir" ] || mv -T --backup=numbered "$datadir" "$datadir.old"
		mv -T "$staged" "$datadir"
		relabel "$datadir"
	fi
	admit_standbys
	sync
}

take_password() {
	password=$(head -n 1 | grep .) || die "there is no password on standard input"
	save_password
}

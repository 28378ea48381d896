# shellcheck shell=sh disable=SC2154

# The password, the access rules and the settings.
shared=$datadir/paf-shared
client_mark='# from the design'

append() { as_owner tee -a "$1" > /dev/null; }

find_config() {
	config=$(setting config_file) || die "$pgdata has no valid configuration: $(setting_or_error config_file 2>&1)"
}

replace() { # file, text
	real=$(readlink -m "$1")
	[ ! -e "$real" ] || as_owner cp -p "$real" "$real.paf-new"
	(umask 077 && printf '%s\n' "$2" | as_owner tee "$real.paf-new" > /dev/null)
	as_owner sync "$real.paf-new"
	as_owner mv "$real.paf-new" "$real"
}

saved_password() {
	as_owner sed -n "s/^\*:\(\*\|$pgport\):replication:$role://p" "$home/.pgpass" 2> /dev/null | head -n 1
}

# All nodes have corosync's key, so the first password need not be chosen or sent. Once saved, it stays.
find_password() {
	password=$(saved_password)
	[ -z "$password" ] || return 0
	[ -s "$key" ] || die "the password for replication is derived from $key, which is missing"
	password=$({ echo "$role"; cat "$key"; } | sha256sum | cut -c 1-40)
}

# The first line that matches counts. One with another password may serve a database on another port.
save_password() {
	saved=$(saved_password)
	if [ -z "$saved" ]; then ports='*'; else ports=$pgport; fi
	[ "$saved" = "$password" ] || replace "$home/.pgpass" \
		"$(printf '%s\n' "*:$ports:replication:$role:$password"; as_owner cat "$home/.pgpass" 2> /dev/null)"
	as_owner chmod 600 "$home/.pgpass"
}

# Only the marked rules follow the design. A database that came with rules of its own has none of them.
write_rules() { # admit-clients or keep-rules
	rules=$(setting hba_file)
	before=$(as_owner cat "$rules")
	after=$before
	if ! grep -q "$role" "$rules"; then
		# A node that still has the floating address must not stream from itself.
		after=$(printf '%s\n' "host replication $role samehost reject" "host replication $role all scram-sha-256" "$after")
		[ "$1" = keep-rules ] || after=$(printf '%s\n' "$after" "host $client_mark")
	fi
	after=$(printf '%s\n' "$after" | awk -v clients="$clients" -v mark="$client_mark" '
		$0 !~ "^host .*" mark "$" { print; next }
		!count { count = split(clients, client, " ")
			for (i = 1; i <= count; i++) print "host all all", client[i], "scram-sha-256", mark }')
	[ "$after" = "$before" ] || replace "$rules" "$after"
}

configure() { # admit-clients or keep-rules
	find_config
	write_rules "$1"
	replace "$pgdata/paf.conf" "$(
		identifier | sed 's/^/# database: /'
		! grep -q "^host .*$client_mark\$" "$rules" || echo "# clients: $clients"
		printf '%s\n' "data_directory = '$datadir'" "listen_addresses = '*'" "port = $pgport" \
			"primary_conninfo = 'host=$address port=$pgport user=$role application_name=$own_name'"
		[ "$standbys" = 0 ] || synchronous_setting
	)"
	[ "$(setting wal_keep_size)" != 0 ] || printf '\nwal_keep_size = 1GB\n' | append "$config"
	grep -q "^include '.*/paf.conf'" "$config" || printf "\ninclude '%s'\n" "$pgdata/paf.conf" | append "$config"
	[ "$standbys" = 0 ] || must_be_synchronous
}

# pg_basebackup copies only the data directory, and Debian keeps the configuration in /etc.
share() {
	find_config
	as_owner rm -rf "$shared.new"
	as_owner mkdir -p "$shared.new/settings"
	linked_wal | append "$shared.new/wal"
	if ! is_within "${config%/*}" "$datadir"; then
		say "${config%/*}" | append "$shared.new/directory"
		date | append "$shared.new/date"
		as_owner find -L "${config%/*}" -mindepth 1 -maxdepth 1 -readable ! -path "$datadir" ! -path "$datadir.*" \
			! -name paf.conf ! -name start.conf -exec cp -RL --preserve=mode -t "$shared.new/settings" {} +
	fi
	as_owner rm -rf "$shared"
	as_owner mv "$shared.new" "$shared"
}

# Release 1.4.0 did not name the database in paf.conf.
is_configured() {
	[ -s "$pgdata/paf.conf" ] && ! grep '^# database: ' "$pgdata/paf.conf" | grep -qv " $(identifier)\$"
}

take_settings() {
	directory=$(as_owner cat "$shared/directory")
	as_owner find "$shared/settings" ! -name '*~' -printf '%P\n' | while read -r name; do
		if [ -d "$shared/settings/$name" ]; then
			as_owner mkdir -p "$directory/$name"
		elif as_owner cmp -s "$shared/settings/$name" "$directory/$name"; then
			continue
		elif [ -e "$directory/$name" ] && ! as_owner test -w "$directory/$name"; then
			[ "$directory/$name" != "$(setting hba_file)" ] ||
				die "$directory/$name differs from the primary's, and $system_user may not change it"
			say "$directory/$name differs from the primary's. It stays, because $system_user may not change it."
		else
			as_owner cp --backup=numbered "$shared/settings/$name" "$directory/$name"
		fi
	done
	# The primary's postgresql.conf includes it.
	as_owner touch "$pgdata/paf.conf"
	say "$directory has the primary's configuration, as of $(as_owner cat "$shared/date")."
}

raise_limits() {
	for limit in $limits; do
		needed=$(recorded "${limit#*:} setting")
		if [ "$(setting "${limit%:*}")" -lt "$needed" ]; then
			printf '\n%s = %s\n' "${limit%:*}" "$needed" | append "$config"
			say "${limit%:*} is now $needed, as on the primary."
		fi
	done
}

configure_copy() {
	if is_configured; then
		configure keep-rules
	elif [ -e "$shared/directory" ]; then
		take_settings
		configure keep-rules
	else
		say "The primary has not shared its configuration. Compare pg_hba.conf and postgresql.conf with its own."
		configure admit-clients
	fi
	raise_limits
}

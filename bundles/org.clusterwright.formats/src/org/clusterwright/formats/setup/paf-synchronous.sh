# shellcheck shell=sh disable=SC2154

# Synchronous commits. Each waits for $standbys of the nodes in $standby_names.

value_of() { printf '%s\n' '\pset tuples_only on' '\pset format unaligned' "$1" | sql; } # query

# The database's own settings win over paf.conf if they are in postgresql.auto.conf, or after its include.
must_be_synchronous() {
	case $(setting synchronous_commit) in
	on | remote_write | remote_apply) ;;
	*) die "synchronous_commit is not on, so a failover could lose commits; set it to on" ;;
	esac
	[ "$(setting synchronous_standby_names)" = "$standby_names" ] ||
		die "the database's own settings decide synchronous_standby_names; set it there to $standby_names"
}

# A running primary that waited for standbys which it does not have would stop all writes.
must_have_standbys() {
	is_running && ! is_standby && [ ! -e "$started" ] || return 0
	[ "$(value_of 'SHOW synchronous_standby_names')" != "$standby_names" ] || return 0
	streaming=$(value_of "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND usename = '$role'")
	[ "$streaming" -ge "$standbys" ] ||
		die "synchronous commits need $standbys of the standbys, and $streaming stream from this primary;" \
			"start or rebuild them, and try again"
}

synchronous_setting() { printf "synchronous_standby_names = '%s'\n" "$standby_names"; }

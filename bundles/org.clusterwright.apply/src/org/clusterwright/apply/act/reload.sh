# shellcheck shell=sh disable=SC2154 # It follows restarts.sh, and ServerReload sets $state.
# Writes the records that restarts.sh reads, and reloads servers.

# Prints the PID of a server's first process, unless there are several candidates. Those in containers are others'.
main_process() { # its unit, the names of its program; either may be empty
	pid=
	[ -z "$1" ] || pid=$(systemctl show -p MainPID -- "$1" 2> /dev/null | sed -n 's/^MainPID=\([1-9]\)/\1/p')
	if [ -z "$pid" ] && [ -n "$2" ]; then
		for one in $(ps -C "$2" -o pid= -o ppid= |
			awk '{ parent[$1] = $2 } END { for (pid in parent) if (!(parent[pid] in parent)) print pid }'); do
			[ "$(readlink "/proc/$one/ns/pid")" != "$(readlink /proc/self/ns/pid)" ] || pid="$pid${pid:+ }$one"
		done
	fi
	case $pid in *' '*) ;; *) echo "$pid" ;; esac
}

# note_file RESOURCE UNIT PROGRAMS reload|restart PATH
note_file() {
	lines=$(open_files "$1") || return
	if [ -z "$lines" ]; then
		call=$(active_call "$1") || return
		[ -n "$call" ] || return 0
		pid=$(main_process "$2" "$3")
		start=
		[ -z "$pid" ] || start=$(process_start "$pid")
		[ -d "$restarts" ] || mkdir -m 700 "$restarts" || return
		if [ -n "$start" ]; then echo "process $pid $start"; else echo "call $call"; fi > "$restarts/$1" || return
	fi
	how=$4
	# Without its process, there is nothing to send a signal to.
	grep -q '^process ' "$restarts/$1" || how=restart
	sum=$(printf '%s\n' "$lines" | awk -v path="$5" '$3 == path { print $2; exit }')
	echo "$how ${sum:-$(file_checksum "$state/active$5")} $5" >> "$restarts/$1"
}

# note_guest RESOURCE PATH
note_guest() {
	name=$(sed -n 's|.*<name>\([^<]*\)</name>.*|\1|p' "$state/active$2" 2> /dev/null | head -n 1)
	if [ -f "$domains/$name.xml" ]; then
		[ -z "$(guest_record < "$domains/$name.xml")" ] || return 0
		! timeout 60 virsh --quiet --connect qemu:///system metadata --domain "$name" --live --key clusterwright \
			--uri urn:clusterwright:restart \
			--set "<restart>$1 restart $(file_checksum "$state/active$2") $2</restart>" > /dev/null || return 0
	fi
	note_file "$1" '' '' restart "$2"
}

# The tests of the servers' own files. ReloadableServer names them.
test_nginx() { nginx -t -q ${1:+-c "$1"}; }
test_apache() {
	if command -v apache2ctl > /dev/null; then apache2ctl -t ${1:+-f "$1"}; else httpd -t ${1:+-f "$1"}; fi
}
test_haproxy() {
	set -- -f /etc/haproxy/haproxy.cfg
	! systemctl cat haproxy | grep -q /etc/haproxy/conf.d || set -- "$@" -f /etc/haproxy/conf.d
	haproxy -c "$@"
}
test_postfix() { postfix check; }
test_samba() { testparm -s > /dev/null; }

# reload_server RESOURCE SIGNAL TEST...
# A signal, unlike a server's own command, can never start it behind Pacemaker's back. Its first process stays.
reload_server() {
	resource=$1 signal=$2
	shift 2
	lines=$(open_files "$resource") || return
	lines=$(printf '%s\n' "$lines" | sed "s/^/$resource /" | without_restored)
	[ -n "$lines" ] || return 0
	case $lines in *' restart '*) echo "$resource needs a restart, so it is not reloaded."; return 0 ;; esac
	"$@" || {
		echo "$resource rejects its new files, and runs on with the old ones. Its next start would fail." >&2
		return 1
	}
	read -r _ pid start < "$restarts/$resource" && kill -s "$signal" "$pid" || return
	# A server takes the signal before it reads its files, and may exit over what its test has missed.
	sleep 2
	[ "$(process_start "$pid")" = "$start" ] || { echo "$resource has ended during its reload." >&2; return 1; }
	rm "$restarts/$resource" && echo "$resource is reloaded."
}

# shellcheck shell=sh
# Tells which resources still run with a file that apply has since replaced. Each has a record. Its first line names
# what ran at that time, and each other line is "reload|restart CHECKSUM PATH", with the checksum of the old file.
# A record counts only while that same thing runs, so it ends with any restart, and nobody has to remove it.
restarts=/run/clusterwright-restarts
# A guest's record is in the metadata of the running domain, which a live migration keeps and a restart does not.
domains=/run/libvirt/qemu

file_checksum() { if [ -f "$1" ]; then cksum < "$1" | cut -d ' ' -f 1; else echo none; fi; }

# A PID is used again, but not with the same start time.
process_start() { sed 's/.*) //' "/proc/$1/stat" 2> /dev/null | awk '$1 != "Z" { print $20 }'; }

# Prints the number of the call by which Pacemaker has last found a resource active here, and nothing if it is stopped.
active_call() {
	ps -C pacemakerd > /dev/null || return 0
	here=$(timeout 60 crm_node --name) || return
	calls=$(timeout 60 cibadmin --query --xpath "//node_state[@uname='$here']//lrm_resource[@id='$1' or \
starts-with(@id, '$1:')]/lrm_rsc_op[contains(@id, '_last_0')]" 2> /dev/null)
	# There is no such element (105, once 6).
	case $? in 0) ;; 6 | 105) return 0 ;; *) echo "cibadmin gets no answer" >&2; return 1 ;; esac
	printf '%s\n' "$calls" | grep -Ev ' operation="(stop|migrate_to)"| rc-code="[57]"' |
		sed -n 's/.* call-id="\([-0-9]*\)".*/\1/p' | sort -n | head -n 1
}

# Prints the lines of a resource's record that still count.
open_files() {
	[ -f "$restarts/$1" ] || return 0
	read -r kind number start < "$restarts/$1" || return
	if [ "$kind" = process ]; then
		[ "$(process_start "$number")" = "$start" ] || return 0
	else
		call=$(active_call "$1") || return
		[ "$call" = "$number" ] || return 0
	fi
	sed 1d "$restarts/$1"
}

# After a rollback, a server has the right file again. One that reloads may have done so meanwhile, as logrotate has it.
without_restored() {
	while read -r id how sum path; do
		[ -z "$path" ] || [ "$how$sum" = "restart$(file_checksum "$path")" ] || echo "$id $how $path"
	done
}

guest_record() { sed -n 's/.*<clusterwright:restart [^>]*>\([^<]*\)<.*/\1/p'; }

# Prints "RESOURCE reload|restart PATH" for each file.
show_restarts() {
	for record in "$restarts"/*; do
		lines=$(open_files "${record##*/}") || return
		printf '%s\n' "$lines" | sed "s/^/${record##*/} /" | without_restored
	done
	cat "$domains"/*.xml 2> /dev/null | guest_record | without_restored
}

# ---------------------------------------------------------------- corosync 3 and Pacemaker
# shellcheck disable=SC2034 # no script needs all of these
daemon=corosync stop_cluster='systemctl stop pacemaker corosync' \
	name_file=/etc/corosync/corosync.conf version_file=/etc/pacemaker/cib.xml version_word=epoch \
	no_locks='global { use_lvmlockd = 0 }'

cluster_runs() { process_runs corosync || process_runs pacemakerd; }

# A corosync.conf needs no cluster_name. Then only the node's name tells which cluster it is.
is_nameless() { [ -s "$1" ] && awk '/^[ \t]*cluster_name/ { exit 1 }' "$1"; }

# Sets $there_name from corosync.conf and $there_version from the last bundle's cib.xml. Each is empty without its file and "?" if it is unclear.
# The sample configuration that Debian's package installs is no cluster.
# shellcheck disable=SC2034 # rollback.sh does not need them
cluster_there() {
	there_name='' there_version=''
	[ ! -s ".$name_file" ] || there_name=$(awk '
		{ sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, "") }
		sub(/^cluster_name[ \t]*:[ \t]*/, "") { name = $0; names++ }
		sub(/^ring0_addr[ \t]*:[ \t]*/, "") { addresses = addresses $0 }
		END { if (names != 1 || name == "") print "?"; else if (name != "debian" || addresses != "127.0.0.1") print name }' ".$name_file") || there_name="?"
	if is_nameless ".$name_file" && is_nameless "$payload/files$name_file"; then there_name=$cluster; fi
	if [ -s ".$version_file" ]; then
		there_version=$(sed -n 's/^<cib\( .*\)* epoch="\([0-9]\{1,18\}\)".*/\2/p' ".$version_file" | head -n 1)
		there_version=${there_version:-?}
	fi
}

# A node whose corosync.conf has a lower config_version than its peers' exits when it joins them. A missing one counts as 0.
check_version() { # path
	set -- "$1" "$(corosync_version ".$1")" "$(corosync_version "$payload/files$1")"
	[ "${3:-0}" -ge "${2:-0}" ] || refuse "$1: corosync is running with config_version $2, and the new file has ${3:-none}. Stop the cluster on all nodes first"
}
corosync_version() { sed -n 's/^[[:space:]]*config_version:[[:space:]]*\([0-9]\{1,18\}\).*/\1/p' "$1" 2>/dev/null | head -n 1; }

# What a reload does not change. The third column is explained at restart_notice. From corosync's cfg.c
# (remove_ro_entries), totemconfig.c (check_things_have_not_changed) and votequorum.c.
startup_settings() { # corosync.conf
	awk '
		function setting(name, value, kind) { print name "\t" value "\t" kind }
		function or_else(key, usual) { return key in own ? own[key] : usual }
		function end_node(    link, id) {
			id = or_else("nodeid", or_else("ring0_addr", ""))
			setting("node " id, or_else("name", ""), "")
			if ("name" in own) setting("nodeid of " own["name"], id, "existing")
			for (link = 0; link < 8; link++) if (("ring" link "_addr") in own) {
				setting("ring" link "_addr of node " id, own["ring" link "_addr"], "rejected")
				links[link] = 1
			}
		}
		{ sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, "") }
		/^#/ || $0 == "" { next }
		/[{]$/ { sub(/[ \t]*[{]$/, ""); path = path "." $0; if ($0 ~ /^(node|interface)$/) split("", own); next }
		$0 == "}" {
			if (path == ".nodelist.node") end_node()
			if (path == ".totem.interface") {
				link = or_else("linknumber", or_else("ringnumber", 0))
				transport[link] = or_else("knet_transport", "")
				port[link] = or_else("mcastport", "")
			}
			sub(/[.][^.]*$/, "", path)
			next
		}
		{ key = value = $0; sub(/[ \t]*:.*/, "", key); sub(/^[^:]*:[ \t]*/, "", value); own[key] = value }
		path == ".totem" && key ~ /^(transport|cluster_name|ip_version|netmtu|version|ip_dscp)$/ ||
			path == ".quorum" && key == "provider" || path == ".system" && key ~ /^(sched_rr|priority|state_dir)$/ {
			setting(key, value, "")
		}
		path == ".totem" && key == "link_mode" ||
			path == ".quorum" && key ~ /^(wait_for_all|last_man_standing.*|auto_tie_breaker.*)$/ ||
			path == ".quorum" && key ~ /^(allow_downscale|expected_votes_tracking)$/ { setting(key, value, "ignored") }
		path ~ /^[.]quorum[.]device/ { setting(substr(path, 9) "." key, value, "device") }
		END {
			for (link = 0; link < 8; link++) if (link in links) {
				setting("link " link, "", "link")
				setting("knet_transport of link " link, transport[link] == "" ? "udp" : transport[link], "rejected")
				setting("mcastport of link " link, port[link] == "" ? 5405 + link : port[link], "existing ignored")
			}
		}' "$1"
}

# Prints on, off, missing, fixed for a unit that cannot be enabled or disabled, or nothing if systemd does not say.
# shellcheck disable=SC2034 # only verify.sh needs them
boot_tool=systemctl host_file=/etc/hostname
boot_state() { # unit
	enabled=$(systemctl is-enabled -- "$1" 2>/dev/null)
	[ "$enabled" != alias ] || enabled=$(systemctl is-enabled -- "$(systemctl show -p Id --value -- "$1")" 2>/dev/null)
	case $enabled in
		enabled) say on ;;
		disabled | enabled-runtime | masked | linked) say off ;;
		static | indirect | generated) say fixed ;;
		not-found) say missing ;;
		'') systemctl cat -- "$1" > /dev/null 2>&1 || ! systemctl list-unit-files > /dev/null 2>&1 || say missing ;;
	esac
}

lvm_busy() { # sets $why
	! process_runs lvmlockd || why="lvmlockd is running; stop the cluster on this node first, then: systemctl stop lvmlockd"
}

passes() { # command; adds to $bad
	! command -v "$1" >/dev/null || "$@" > /dev/null || bad="$bad '$*'"
}
check_installed() {
	# corosync -t needs the authkey and the node's address, which a new node does not have yet.
	[ -z "$member" ] || passes corosync -t
	check_system_files
}

activation() {
	if touches /etc/NetworkManager/ || touches /etc/network/ || touches /etc/netplan/ || touches /etc/systemd/network/ || touches /etc/hostname; then
		say "network settings and the host name take effect at the next reboot; have console access ready"
	fi
	! touches /etc/firewalld/ || say "the firewall keeps its current rules until you run: firewall-cmd --reload"
	! touches /etc/nftables.conf || say "the firewall keeps its current rules until you run: systemctl reload-or-restart nftables"
	! touches /etc/sysctl.conf || say "the kernel keeps its current settings until you run: sysctl -p"
	! touches /etc/nfs.conf.d/ || say "NFS uses its new ports after the next reboot"
	if touches /etc/systemd/system/; then
		say "systemd has new unit files; before a CIB is loaded, run on every node: systemctl daemon-reload"
	fi
	if [ -n "$member" ]; then
		! touches "$name_file" || say "when all nodes have the new corosync.conf, run on one of them: corosync-cfgtool -R"
		! touches "$version_file" || say "Pacemaker does not read cib.xml by itself; load it from one node with the load-cib script in steps/"
	fi
}

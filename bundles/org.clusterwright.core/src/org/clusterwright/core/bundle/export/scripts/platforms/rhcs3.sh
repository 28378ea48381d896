# ---------------------------------------------------------------- EL6 with cman
# shellcheck disable=SC2034 # no script needs all of these
system=EL6 packager=rpm daemon=cman stop_cluster='service rgmanager stop; service cman stop' \
	name_file=/etc/cluster/cluster.conf version_file=/etc/cluster/cluster.conf version_word=config_version \
	no_locks='global { locking_type = 0 }'

right_system() { case $(os_release VERSION_ID) in '' | 6 | 6.*) ;; *) return 1 ;; esac; }
has_package() { rpm -q "$1" > /dev/null 2>&1; }
cluster_runs() { process_runs corosync || process_runs aisexec || { command -v cman_tool >/dev/null && cman_tool status >/dev/null 2>&1; }; }
competitors() { :; }

# Sets $there_name and $there_version from the installed cluster.conf, if any. Each is "?" if it cannot be read with certainty:
# only the first tag is parsed, and only plain text and numbers are understood.
# shellcheck disable=SC2034 # rollback.sh does not need them
cluster_there() {
	there_name='' there_version=''
	[ -f ./etc/cluster/cluster.conf ] || return 0
	found=$(awk '
		{ text = text $0 " " }
		END {
			sub(/^\357\273\277/, "", text)
			while (sub(/^[ \t\r]+/, "", text) || text ~ /^<(\?|!--)/) {
				if (text !~ /^<(\?|!--)/) continue
				end = text ~ /^<!/ ? "-->" : "?>"
				text = substr(text, length(end) + 2)
				at = index(text, end)
				text = at ? substr(text, at + length(end)) : "?"
			}
			if (text == "") exit
			clear = sub(/^<cluster/, "", text)
			while (match(text, /^[ \t\r]+[A-Za-z_][A-Za-z0-9_.:-]*[ \t\r]*=[ \t\r]*("[^"<]*"|\047[^\047<]*\047)/)) {
				name = content = substr(text, 1, RLENGTH)
				text = substr(text, RLENGTH + 1)
				sub(/=.*/, "", name)
				gsub(/[ \t\r]/, "", name)
				sub(/^[^=]*=[ \t\r]*/, "", content)
				if (seen[name]++) clear = 0
				value[name] = substr(content, 2, length(content) - 2)
			}
			if (!clear || text !~ /^[ \t\r]*\/?>/) { print "? ?"; exit }
			version = value["config_version"]
			print (version ~ /^[0-9]+$/ && version + 0 <= 2147483647 ? version : "?"), (index(value["name"], "&") ? "?" : value["name"])
		}' ./etc/cluster/cluster.conf) || found="? ?"
	there_version=${found%% *}
	there_name=${found#* }
}

check_version() { # path, new version; while cman is running
	running=$(cman_tool version 2>/dev/null | sed -n 's/.*config \([0-9][0-9]*\).*/\1/p')
	[ -n "$running" ] || { refuse "$1: cman is running, but cman_tool does not say with which config_version. Make it answer, or stop the cluster on this node"; return; }
	for have in $running $there_version; do
		[ "$2" -gt "$have" ] || { refuse "$1: cman is running with config_version $have, and this one is $2: it must be higher. Raise 'version' in the design and export again"; return; }
	done
}

# qdiskd reloads its votes and a few flags; with udpu, cman does not even reload the list of nodes.
startup_settings() { # cluster.conf
	awk '
		function value(name) {
			if (!match($0, "[ \t\r\n]" name "[ \t]*=[ \t]*(\"[^\"]*\"|\047[^\047]*\047)")) return ""
			found = substr($0, RSTART, RLENGTH - 1)
			sub(/^[^=]*=[ \t]*./, "", found)
			return found
		}
		function show(label, list,    n, i, word) {
			n = split(list, word, " ")
			for (i = 1; i <= n; i++) if (value(word[i]) != "") print label " " word[i] "\t" value(word[i])
		}
		BEGIN { RS = "<" }
		/^!--/ { comment = 1 }
		comment { if (index($0, "-->")) comment = 0; next }
		$1 == "cman" { show($1, "two_node transport broadcast port cluster_id keyfile"); if (value("transport") == "udpu") unicast = 1 }
		$1 == "multicast" { show($1, "addr") }
		$1 == "totem" { show($1, "token consensus join token_retransmits_before_loss_const secauth rrp_mode keyfile netmtu") }
		$1 == "quorumd" { show($1, "label device interval tko tko_up upgrade_wait min_score master_wins") }
		$1 == "heuristic" { show($1 " " ++heuristics, "program score interval tko") }
		$1 == "clusternode" { print "node " value("nodeid") "\t" value("name"); nodes++ }
		END { if (unicast) print "number of nodes with udpu\t" nodes }' "$1"
}

lvm_busy() { # sets $why
	if process_runs clvmd; then
		why="clvmd is running; stop it first: service clvmd stop"
	elif ! command -v lvs >/dev/null; then
		return 0
	elif ! volumes=$(lvs --noheadings -o lv_attr,vg_attr --config 'global{locking_type=0}' 2>/dev/null); then
		why="lvs fails, so clustered volumes may be active; make it work first"
	elif say "$volumes" | awk 'substr($1, 5, 1) == "a" && substr($2, 6, 1) == "c" { found = 1 } END { exit !found }'; then
		why="volumes of a clustered volume group are active; deactivate them first: vgchange -an"
	fi
}

check_installed() { # adds to $bad
	! command -v ccs_config_validate >/dev/null || ccs_config_validate || bad="$bad ccs_config_validate"
}

# Prints on, off or missing, or nothing if chkconfig fails.
# shellcheck disable=SC2034 # only verify.sh needs them
boot_tool=chkconfig host_file=/etc/sysconfig/network
boot_state() { # init script
	[ -x "/etc/init.d/$1" ] || { say missing; return 0; }
	case $(chkconfig --list "$1" 2>&1) in
		*3:on*) say on ;;
		*3:off* | *'not referenced in any runlevel'*) say off ;;
	esac
}
check_firewall() {
	for name in iptables ip6tables; do
		[ ! -f "$here/patches/etc-sysconfig-$name.awk" ] ||
			check_rules "/etc/sysconfig/$name" "service $name restart" "$name-save"
	done
}

activation() {
	if touches /etc/sysconfig/network || touches /etc/udev/; then say "the network has not been restarted: reboot, or run at the console: service network restart"; fi
	! touches /etc/sysconfig/iptables || say "the firewall keeps its current rules until you run: service iptables restart"
	! touches /etc/sysconfig/ip6tables || say "the IPv6 firewall keeps its current rules until you run: service ip6tables restart"
	! touches /etc/sysctl.conf || say "the kernel keeps its current settings until you run: sysctl -p"
	! touches /etc/sysconfig/nfs || say "NFS keeps its current ports until you run: service nfslock restart; service nfs restart"
	if [ -n "$member" ] && touches "$name_file"; then say "when all nodes have the new cluster.conf, run on one of them: cman_tool version -r"; fi
}

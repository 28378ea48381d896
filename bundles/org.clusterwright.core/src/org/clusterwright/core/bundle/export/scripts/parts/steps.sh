# shellcheck shell=sh disable=SC2016,SC2154 # awk programs are in single quotes; the including script sets the rest
# ---------------------------------------------------------------- what the steps and the reboot leave behind
# Right after install.sh none of this is expected, so it is a problem only with --complete.
undone=0
not_yet() {
	if [ -n "$complete" ]; then problem "$*"; else say "not yet: $*"; undone=$((undone + 1)); fi
}
not_checked() { # what, missing program
	if [ -n "$complete" ]; then problem "$1 cannot be checked: $2"; else note "$1 cannot be checked: $2"; fi
}

check_name() {
	set -- "$(uname -n)" "$(manifest_value host)"
	[ "$1" != "$2" ] || return 0
	if [ -f "$here/files$host_file" ]; then
		not_yet "uname -n prints $1 instead of $2; reboot to apply $host_file"
	else
		not_yet "uname -n prints $1 instead of $2; set the name in $host_file, and reboot"
	fi
}

# The step itself is the list: it has a line "at_boot NAME on" or "off" for each service.
check_boot_services() {
	step=steps/10-services.sh
	[ -f "$here/$step" ] || return 0
	command -v "$boot_tool" > /dev/null || { not_checked "the services at boot" "$boot_tool is missing"; return 0; }
	wrong=$(awk '$1 == "at_boot" { gsub(/[\047"]/, "", $2); print $2, $3 }' "$here/$step" |
		while read -r unit wanted; do
		state=$(boot_state "$unit" < /dev/null)
		case $wanted/$state in
			on/on | off/off | off/missing | */fixed) ;;
			on/missing) say "$unit is not installed" ;;
			on/off) say "$unit does not start at boot" ;;
			off/on) say "$unit starts at boot" ;;
			*) say "$boot_tool does not say whether $unit starts at boot" ;;
		esac
	done)
	while IFS= read -r line; do
		[ -z "$line" ] || not_yet "$line; run: $(call "$step")"
	done <<END
$wrong
END
}

# Sets $closed to the ports that a file of rules opens and that the running firewall does not mention.
closed_ports() { # file, listing of the running rules
	closed=$(say "$2" | awk '
		function ports(line, into,    list, count, i, item) {
			sub(/^[ \t]*#.*|comment .*/, "", line)
			while (match(line, /(dports? |port=")([{][^}]*[}]|[0-9][0-9,:-]*)|[0-9][0-9-]*\/(tcp|udp|sctp)/)) {
				list = substr(line, RSTART, RLENGTH)
				line = substr(line, RSTART + RLENGTH)
				gsub(/:/, "-", list)
				count = split(list, item, /[^0-9-]+/)
				for (i = 1; i <= count; i++) if (item[i] ~ /^[0-9]/) into[item[i]] = 1
			}
		}
		function isOpen(port,    range, end, count) {
			for (range in running) {
				count = split(range, end, "-")
				if (end[1] + 0 <= port && port <= end[count] + 0) return 1
			}
			return 0
		}
		pass == 1 { ports($0, wanted); next }
		{ ports($0, running) }
		END {
			for (range in wanted) {
				count = split(range, end, "-")
				if (!isOpen(end[1] + 0) || !isOpen(end[count] + 0)) print range
			}
		}' pass=1 "$1" pass=2 - | sort -n | tr '\n' ' ')
	closed=${closed% }
}
# Sets $unadmitted to the single hosts that a file of rules names and the running firewall does not, such as a new node.
unadmitted_hosts() { # file, listing of the running rules
	unadmitted=$(say "$2" | awk '
		pass == 1 && match($0, /^[^#]*(ip saddr |<source address=")[0-9.]+[ "]/) {
			source = substr($0, 1, RLENGTH - 1)
			sub(/.*[ "]/, "", source)
			wanted[source] = 1
		}
		pass == 2 { for (i = split($0, word, "[^0-9./]+"); i > 0; i--) running[word[i]] = 1 }
		END { for (source in wanted) if (!(source in running)) print source }' pass=1 "$1" pass=2 - | sort | tr '\n' ' ')
	unadmitted=${unadmitted% }
}
check_rules() { # file on the node, the command that loads it, the command that lists the running rules
	rules=$1 load=$2
	shift 2
	command -v "$1" > /dev/null || { not_checked "the firewall" "$1 is missing"; return 0; }
	[ "$user" = 0 ] || { not_checked "the firewall" "only root may list its rules"; return 0; }
	[ -f ".$rules" ] || return 0
	listing=$("$@" 2> /dev/null) || listing=
	closed_ports ".$rules" "$listing"
	unadmitted_hosts ".$rules" "$listing"
	if [ -z "$listing" ]; then
		not_yet "the firewall has not loaded $rules; run: $load"
	elif [ -n "$closed" ]; then
		not_yet "the firewall has not loaded $rules (it lacks the ports $closed); run: $load"
	elif [ -n "$unadmitted" ]; then
		not_yet "the firewall has not loaded $rules (it lacks the rules for $unadmitted); run: $load"
	fi
}

check_steps() {
	if [ -n "$root" ]; then
		note "the host name, the services at boot and the firewall are not checked in a tree"
		return 0
	fi
	check_name
	check_boot_services
	check_firewall
}

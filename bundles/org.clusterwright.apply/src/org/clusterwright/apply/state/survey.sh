# shellcheck shell=sh disable=SC2154,SC2034 # Survey sets the variables, and adds further questions.
# Reports what a node has, and changes nothing. A pipe would hide a failure, so output goes through variables.
limited() { timeout 60 "$@"; }

show_file() {
	[ -e "$1" ] || [ -h "$1" ] || absent
	[ -f "$1" ] || { echo "$1 is not a regular file, nor a link to one" >&2; exit 1; }
	exec cat "$1"
}

show_facts() {
	value=$(uname -n) || exit
	echo "uname $value"
	value=
	[ ! -r /etc/machine-id ] || read -r value < /etc/machine-id
	echo "machine-id $value"
	value=
	[ ! -r /proc/sys/kernel/random/boot_id ] || read -r value < /proc/sys/kernel/random/boot_id
	echo "boot-id $value"
	echo "pid-namespace $(readlink /proc/self/ns/pid)"
	# Both files are written before a reboot, and only one outlasts it.
	if [ -f "$state/reboot" ] && [ ! -e /run/clusterwright-apply-reboot ]; then
		value=$(cat "$state/reboot") || exit
		echo "rebooted $value"
	fi
	[ ! -d /etc/corosync/qdevice/net/nssdb ] || echo "qdevice-certificates yes"
	# On EL6, /etc/localtime is a copy, and another file says of what.
	if [ -h /etc/localtime ]; then
		zone=$(readlink /etc/localtime) || exit
		case $zone in */zoneinfo/*) echo "timezone ${zone##*/zoneinfo/}" ;; esac
	else
		zone=$({ cat /etc/timezone; sed -n 's/^ZONE=//p' /etc/sysconfig/clock; } 2> /dev/null | tail -n 1 | tr -d \"\')
		! cmp -s "/usr/share/zoneinfo/$zone" /etc/localtime || echo "timezone $zone"
	fi
}

show_macs() {
	for file in /sys/class/net/*/address /sys/class/net/*/bonding_slave/perm_hwaddr; do
		! read -r value < "$file" || echo "$value"
	done
}

# A process may end while the others are read, so only the first one has to be readable.
show_processes() {
	read -r value < /proc/1/comm || cat /proc/1/stat > /dev/null || exit
	for file in /proc/[0-9]*/comm; do
		read -r value < "$file" || continue
		case $value in corosync | corosync-qdevic | pacemakerd | lvmlockd | clvmd) echo "$value" ;; esac
	done
}

show_keys() {
	for file in $keys; do [ ! -s "$file" ] || sha256sum "$file" || exit; done
}

show_installed() {
	set -- /var/lib/clusterwright/*/[0-9]*Z*/journal
	[ ! -f "$1" ] || awk -F '\t' '$1 == "file" { print $4, $6 }' "$@"
}

# Prints each path that is a symbolic link or lies below one, and that link. For the first kind, also its owner.
show_links() {
	for file in $paths $(show_installed 2> /dev/null); do
		case $file in [!/]*) continue ;; esac
		link=$file
		while [ -n "$link" ] && [ ! -h "$link" ]; do link=${link%/*}; done
		[ -z "$link" ] || echo "$file $link"
		[ "$link" != "$file" ] || [ "$(readlink -f "${file%/*}")" != "${file%/*}" ] ||
			echo "owner:$file $(stat -c %u "$file")"
	done
}

show_marks() { [ ! -e "$state/marks" ] || ls "$state/marks"; }

show_pending() {
	for directory in "$state/active" "$state/absent"; do [ ! -e "$directory" ] || find "$directory" -type f || exit; done
}

show_lock() {
	[ -e "$state/lock" ] || absent
	# Its holder may give it up meanwhile.
	{ cat "$state/lock" && stat -c %Y "$state/lock"; } || { [ ! -e "$state/lock" ] && absent; }
}

# Before the first apply, the design may be in the bundle that the node was built from.
show_design() {
	for file in $designs; do [ ! -f "$file" ] || exec cat "$file"; done
	for file in /root/"$node"/*.cluster /usr/share/clusterwright/*/"$node"/*.cluster \
		/root/"$node"/back/*.cluster /usr/share/clusterwright/*/"$node"/back/*.cluster; do
		[ ! -f "$file" ] || ! cmp -s "${file%/*}/files$cluster_file" "$cluster_file" || exec cat "$file"
	done
	absent
}

show_packages() { # names
	if [ -s /var/lib/dpkg/status ] && command -v dpkg-query > /dev/null; then
		# Given names, it exits with 1 if one is missing.
		found=$(dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n') && [ -n "$found" ] || exit
		echo "$found" | awk -v names=" $* " '$1 == "installed" && index(names, " " $2 " ") { print $2, $3 }'
		return
	fi
	for package; do
		found=$(rpm -q --whatprovides --qf 'version %{VERSION}-%{RELEASE}\n' "$package" 2>&1)
		# It exits with 1 for a missing package, and also if it cannot open its database.
		case $?:$found in
		1:*error:* | [!01]* | 1[!:]*) echo "$found" >&2; exit 1 ;;
		0:*) echo "$package ${found##*version }" ;;
		esac
	done
}

# What a daemon does not tell is absent only if it does not run.
from_daemon() { # its process, a command
	process=$1
	shift
	found=$(limited "$@")
	status=$?
	# corosync-quorumtool tells by its exit status whether there is quorum.
	case $1:$found in corosync-quorumtool:*Quorate:*) status=0 ;; esac
	if [ $status = 0 ] && [ -n "$found" ]; then
		printf '%s\n' "$found"
		return
	fi
	running=$(show_processes 2> /dev/null) || { echo "$1 gets no answer, and /proc cannot be read" >&2; exit 1; }
	for value in $running; do
		[ "$value" != "$process" ] || { echo "$process runs, but $1 gets no answer" >&2; exit 1; }
	done
	absent
}

# For a tool whose complaint is an answer too: its reader accepts only a full report.
show_reply() { timeout 20 "$@" 2> /dev/null || echo "$1 failed with exit code $?"; }

ask_cman() {
	ask cman from_daemon corosync cman_tool status
	ask cman-nodes from_daemon corosync cman_tool nodes
	ask fence-domain show_reply fence_tool ls
	ask clustat show_reply clustat -x
	ask drbd show_file /proc/drbd
}

ask_pacemaker() {
	ask cmap from_daemon corosync corosync-cmapctl
	ask quorum from_daemon corosync corosync-quorumtool -s
	ask cib from_daemon pacemakerd cibadmin --query
	if [ "$ask_status" = 0 ]; then
		ask monitor show_monitor
	else
		ask stored-cib show_file /var/lib/pacemaker/cib/cib.xml
	fi
}

ask_nftables() {
	[ -f /etc/nftables.conf ] && command -v nft > /dev/null || return 0
	ask firewall limited nft --stateless list ruleset
	# nft prints rules in its own words. An empty network namespace turns the file into the same words.
	ask firewall-file limited unshare -n sh -c 'nft -f /etc/nftables.conf && nft --stateless list ruleset'
}

simulated=
ask facts show_facts
if [ -e /etc/os-release ] || [ -e /etc/redhat-release ]; then file=/etc/os-release; else file=/usr/lib/os-release; fi
ask os-release show_file $file
ask redhat-release show_file /etc/redhat-release
ask macs show_macs
ask processes show_processes
ask mounts cut -d ' ' -f 2 /proc/mounts
ask keys show_keys
ask installed show_installed
ask links show_links

seen=
existing=
pending=$(show_pending 2> /dev/null | sed "s|^$state/[a-z]*||")
for file in $paths $(show_installed 2> /dev/null) $pending /etc/drbd.d/*.res; do
	case $file in [!/]* | *\**) continue ;; esac
	case "$seen " in *" $file "*) continue ;; esac
	seen="$seen $file"
	ask "file $file" show_file "$file"
	[ "$ask_status" != 0 ] || existing="$existing $file"
done
# shellcheck disable=SC2086 # install.sh allows no spaces in paths
[ -z "$existing" ] || ask modes stat -L --printf '%a %Y %n\n%U:%G %n\n' $existing

ask marks show_marks
ask pending show_pending
for file in $(show_pending 2> /dev/null); do ask "before ${file#"$state"/}" show_file "$file"; done
ask released show_file "$state/released"
for file in "$state"/journal/*/entry.json; do last=$file; done
ask entry show_file "$last"
ask lock show_lock
ask design show_design

# shellcheck shell=sh
# Tells how this login has reached the node, and what would go down with the node.

# sudo removes the variable, but a process above it still has it.
ssh_connection() {
	pid=$$
	while [ "${pid:-0}" -gt 1 ]; do
		tr '\0' '\n' < "/proc/$pid/environ" | sed -n 's/^SSH_CONNECTION=//p' | grep . && return
		pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
	done
	echo "the login does not tell where it comes from" >&2
	return 1
}

show_login_path() {
	connection=$(ssh_connection) || exit
	# shellcheck disable=SC2086 # The words are the client's address and port, and the server's.
	set -- $connection
	client=${1%\%*}
	echo "client $client"
	echo "server ${3%\%*}"
	echo "port $4"
	# A practice cluster passes logins from its host on through the node's loopback.
	[ "$client" != 127.0.0.1 ] || ! grep -qsx clusterwright /run/systemd/container || echo "relayed yes"
	addresses=$(ip -o addr show) || exit
	echo "$addresses" | awk '$3 ~ /^inet/ { sub("/.*", "", $4); print "address", $4 }'
	route=$(ip route get "$client") || exit
	echo "$route" | sed -n 's/.* via \(inet6 \)\{0,1\}\([^ ]*\).*/router \2/p'
	# libvirt gives a guest's tap device the guest's MAC address, with fe as its first byte.
	neighbor=$(ip neigh show to "$client") && links=$(ip -o link show) || exit
	mac=$(echo "$neighbor" | sed -n 's/.* lladdr ..\([^ ]*\).*/fe\1/p' | head -n 1)
	[ -z "$mac" ] || ! echo "$links" | grep -qF "link/ether $mac " || echo "guest yes"
	# The kernel gives its first PID namespace this number (PROC_PID_INIT_INO). EL6 has no such link.
	case $(readlink /proc/self/ns/pid) in "" | "pid:[4026531836]") ;; *) echo "container yes" ;; esac
}

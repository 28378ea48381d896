# shellcheck shell=sh disable=SC2154
# The machine: its name, and one of the node's network cards.
check_host() {
	name=$(uname -n)
	case $name in
		"$host" | "${host%%.*}" | "$node") ;;
		*) die "this bundle is for $host, but this machine is $name. Use the bundle for this machine. If this is $node and it does not have its name yet, use --force-host. Nothing was changed" ;;
	esac
	macs=$(awk -F '\t' '$1 == "mac" { print $2 }' "$here/MANIFEST")
	[ -n "$macs" ] || return 0
	# A NIC in a bond shows the address of the bond, which udev may have made up.
	for card in /sys/class/net/*/address /sys/class/net/*/bonding_slave/perm_hwaddr; do
		read -r address 2>/dev/null < "$card" || continue
		address=$(say "$address" | tr ABCDEF abcdef)
		case "$newline$macs$newline" in *"$newline$address$newline"*) return 0 ;; esac
	done
	die "this machine has none of the NICs that the design lists for $node:$(say "$macs" | tr '\n' ' ' | sed 's/^/ /; s/ *$//'). If it is $node with new NICs, correct the design or use --force-host. Nothing was changed"
}

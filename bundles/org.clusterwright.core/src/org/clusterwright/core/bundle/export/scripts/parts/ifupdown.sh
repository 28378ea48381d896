# The installer leaves a stanza for the NIC it used, and ifupdown would apply both that and ours.
competitors() {
	[ -d "$here/files/etc/network" ] || return 0
	found=
	for name in etc/network/interfaces etc/network/interfaces.d/*; do
		[ ! -f "$name" ] || [ -e "$here/files/$name" ] || found=$found$(awk '$1 == "iface" && $2 != "lo" { printf "\n  /%s: iface %s", FILENAME, $2 }' "$name")
	done
	[ -z "$found" ] || say "These interfaces are configured outside this bundle. Before you reboot, remove any that use the cluster's NICs:$found"
	if [ -f etc/network/interfaces ] && [ ! -e "$here/files/etc/network/interfaces" ] && awk '$1 ~ /^source/ && $2 ~ /interfaces\.d\/?\*?$/ { exit 1 }' etc/network/interfaces; then
		say "$root/etc/network/interfaces does not include the bundle's file. Add this line to it: source /etc/network/interfaces.d/*"
	fi
}

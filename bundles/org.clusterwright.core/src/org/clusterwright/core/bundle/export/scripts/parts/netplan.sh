# shellcheck shell=sh disable=SC2154 # the script that includes this sets the variables
# Netplan rejects all files if one of them is wrong. In a scratch root, the installer's files do not count, and
# systemd-networkd does not see the result.
check_netplan() {
	[ -d "$here/files/etc/netplan" ] && [ -x /usr/libexec/netplan/generate ] || return 0
	scratch=$(mktemp -d) || { bad="$bad 'mktemp -d'"; return 0; }
	mkdir -p "$scratch/etc/netplan"
	for name in "$here"/files/etc/netplan/*; do cp -p "${name#"$here/files"}" "$scratch/etc/netplan"; done
	/usr/libexec/netplan/generate --root-dir "$scratch" > /dev/null || bad="$bad 'netplan generate'"
	rm -rf "$scratch"
}

# The installer and cloud-init leave files of their own, which netplan merges with ours.
competitors() {
	[ -d "$here/files/etc/netplan" ] || return 0
	found=
	for name in etc/netplan/*.yaml; do
		[ ! -f "$name" ] || [ -e "$here/files/$name" ] || found="$found$newline  $root/$name"
	done
	[ -z "$found" ] || say "Netplan merges these files with the bundle's. Before you reboot, remove any that configure the cluster's NICs:$found"
}

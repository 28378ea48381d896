# include pacemaker

# ---------------------------------------------------------------- EL@RELEASE@
# shellcheck disable=SC2034 # no script needs all of these
system=EL@RELEASE@ packager=rpm

right_system() { [ "$(os_release PLATFORM_ID)" = platform:el@RELEASE@ ]; }
has_package() { rpm -q --whatprovides "$1" > /dev/null 2>&1; }
check_system_files() { [ ! -d "$here/files/etc/firewalld" ] || passes firewall-offline-cmd --check-config; }
check_firewall() {
	for name in "$here"/files/etc/firewalld/zones/*.xml "$here"/files/etc/firewalld/policies/*.xml; do
		[ -f "$name" ] || continue
		case $name in */firewalld/zones/*) kind=zone ;; *) kind=policy ;; esac
		object=${name##*/}
		check_rules "${name#"$here/files"}" 'systemctl reload-or-restart firewalld' \
			firewall-cmd "--info-$kind=${object%.xml}"
	done
}

# The installer leaves a profile for each NIC, and NetworkManager may prefer it to ours.
competitors() {
	[ -d "$here/files/etc/NetworkManager" ] || return 0
	found=
	for name in etc/NetworkManager/system-connections/* etc/sysconfig/network-scripts/ifcfg-*; do
		if [ -r "$name" ] && [ ! -e "$here/files/$name" ] && awk '/^(autoconnect=false|ONBOOT="?no|type=loopback|DEVICE=lo$)/ { exit 1 }' "$name"; then
			found="$found$newline  $root/$name"
		fi
	done
	[ -z "$found" ] || say "These connection profiles are not from this bundle. Before you reboot, remove any that use the cluster's NICs:$found"
}

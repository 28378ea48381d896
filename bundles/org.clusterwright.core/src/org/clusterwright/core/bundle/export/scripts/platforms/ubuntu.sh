# include pacemaker

# ---------------------------------------------------------------- Ubuntu
# shellcheck disable=SC2034 # no script needs all of these
system='Ubuntu @RELEASE@' packager=dpkg-query

right_system() { [ "$(os_release ID) $(os_release VERSION_ID)" = 'ubuntu @RELEASE@' ]; }
# include dpkg
check_system_files() {
	check_netplan
	[ ! -f "$here/files/etc/nftables.conf" ] || passes nft -c -f /etc/nftables.conf
}
# include nftables

# include netplan

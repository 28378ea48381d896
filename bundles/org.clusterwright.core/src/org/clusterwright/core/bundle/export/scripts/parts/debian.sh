# ---------------------------------------------------------------- Debian
# shellcheck disable=SC2034 # no script needs all of these
system="Debian $debian_release" packager=dpkg-query

right_system() { [ "$(os_release ID) $(os_release VERSION_ID)" = "debian $debian_release" ]; }
# include dpkg
check_system_files() {
	[ ! -d "$here/files/etc/network" ] || passes ifquery --list
	[ ! -f "$here/files/etc/nftables.conf" ] || passes nft -c -f /etc/nftables.conf
}
# include nftables

# include ifupdown

check_firewall() {
	[ ! -f "$here/files/etc/nftables.conf" ] ||
		check_rules /etc/nftables.conf 'systemctl reload-or-restart nftables' nft list ruleset
}

#!/bin/sh
# Runs from the medium on the quorum device's host. It starts corosync-qnetd, and lets the nodes fetch a certificate.
# shellcheck disable=SC2015,SC2034,SC2154,SC2317 # A && B || die is intended; the rest is in the included parts
set -u
# include common
# include platform
# include unpack
# include medium
state=/var/lib/clusterwright-next/$cluster
# include dialog
# include pairing
# include login
database=/etc/corosync/qnetd/nssdb

help() {
	cat <<END
usage: $program [--unpair]

Makes this machine the quorum device of the cluster $cluster. It installs corosync-qnetd from the bundles if it is
missing, and starts it. Root on the nodes can then log in here, until apply has fetched a certificate,
and at most for three days. A corosync-qnetd that runs already is not changed.
  --unpair  end that login now
Exit codes: 0 done; 1 refused or failed; 2 usage error; 3 stopped, and to be run again.
END
}

refuse_node() {
	while read -r name host listed; do
		[ -n "$listed" ] || continue
		case $(uname -n) in "$host" | "${host%%.*}" | "$name")
			die "this machine is the node $name, and the quorum device must be outside the cluster. Nothing was changed" ;;
		esac
	done < "$here/BUNDLES"
}
has_address() {
	for own in $(getent ahosts "$address" | cut -d ' ' -f 1) "$address"; do
		! ip -o address show 2> /dev/null | grep -qF " $own/" || return 0
	done
	return 1
}

# A node's bundle has the packages. Its other files are no business of this host, and are removed again.
install_qnetd() (
	right_system && [ "$format" != rpm ] ||
		die "these bundles cannot install corosync-qnetd here. Install it with this system's package manager, and run" \
			"this again. Nothing was changed"
	sed -n 2p "$here/BUNDLES" | {
		read -r node _ sum
		base=$(mktemp -d /var/tmp/clusterwright.XXXXXX) || die "cannot write to /var/tmp"
		bundle=$base/$node
		trap 'rm -rf "$base"' EXIT
		trap 'exit 1' HUP INT TERM
		step=$bundle/steps/02-packages.sh
		# The step's line "here" would refuse any machine but a node.
		(unpack_bundle) && umask 022 && sh -c "$(sed '/^here$/d' "$step")" "$step" --yes corosync-qnetd < /dev/null
	}
)
is_installed() { command -v corosync-qnetd-tool > /dev/null && getent passwd coroqnetd > /dev/null; }

set_port() {
	settings=/etc/sysconfig/corosync-qnetd
	[ -f $settings ] || settings=/etc/default/corosync-qnetd
	[ "$port" != 5403 ] && ! grep -qs '^COROSYNC_QNETD_OPTIONS=.*-p' $settings || return 0
	# Other clusters would lose their quorum device.
	! find $database -name 'cluster-*.crt' ! -name "cluster-$cluster.crt" | grep -q . || return 0
	sed -i "s/^COROSYNC_QNETD_OPTIONS=\"/&-p $port /" $settings
}
listens() { corosync-qnetd-tool -s 2> /dev/null | grep -q "^QNetd address:.*:$port\$"; }
start_qnetd() {
	if ! systemctl --quiet is-active corosync-qnetd; then
		# Debian's package makes the authority itself.
		[ -n "$(ls $database 2> /dev/null)" ] || (umask 022 && corosync-qnetd-certutil -i) || return
		set_port || return
	fi
	systemctl enable --now corosync-qnetd || return
	for attempt in 1 2 3 4 5; do
		! listens || return 0
		sleep 1
	done
	corosync-qnetd-tool -s
	return 1
}
has_firewalld() { firewall-cmd --state > /dev/null 2>&1; }

# Without TLS there is no certificate to fetch, and the line has no subnets.
read -r node address port subnets < "$here/ARBITER" || die "$here/ARBITER cannot be read"
case $* in
-h | --help) help; exit 0 ;;
'' | --unpair) ;;
*) usage "unknown argument $1" ;;
esac
[ "$user" = 0 ] || die "run this as root"
refuse_node
if [ $# = 1 ]; then
	revoke_login && rm -f "$login/key" "$login/id" || die "cannot end the login; see above"
	say "The nodes of $cluster can no longer log in here with the shared key."
	exit
fi

show "This starts corosync-qnetd for the cluster $cluster on TCP port $port."
! has_firewalld || show "It opens that port in firewalld."
[ -z "$subnets" ] || show "Root on the nodes can then log in here, with a key in $authorized. That ends when apply has \
fetched a certificate, with --unpair, or after three days."
has_address || show "The nodes look for it at $address, which is no address of this machine."
await_yes
[ -z "$subnets" ] || ask_key "Type the key that \"next.sh --pair\" shows on a node: " ""
is_installed || install_qnetd || exit 1
start_qnetd || die "corosync-qnetd does not answer on port $port; see above, and \"journalctl -u corosync-qnetd\""
! has_firewalld || { firewall-cmd --quiet --add-port="$port/tcp" &&
	firewall-cmd --quiet --permanent --add-port="$port/tcp"; } || die "firewalld does not open port $port"
# The certificate may come in a way that does not end the login.
[ -z "$subnets" ] || { expiry=$(date -d '+3 days' +%Y%m%d%H%M) &&
	allow_login "$(say "$key" | arbiter_key -)" "$subnets" ",expiry-time=\"$expiry\""; } ||
	die "the login cannot be set up; see above"
say ""
show "corosync-qnetd runs. Any other firewall must let the nodes reach TCP port $port${subnets:+ and sshd} here. Now \
go on with next.sh on the nodes."

# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- the login with which the quorum device's host signs
arbiter='' arbiter_login=''
[ ! -f "$here/next/arbiter" ] || read -r arbiter arbiter_address < "$here/next/arbiter"

has_certificate() {
	[ -s /etc/corosync/qdevice/net/nssdb/qdevice-net-node.p12 ] && [ ! -e "$apply_state/marks/certificates" ]
}
# The second case is a login that an interrupted run has not ended.
awaits_arbiter() {
	[ -n "$arbiter" ] && { [ ! -d /etc/corosync/qdevice/net/nssdb ] || [ -e "$apply_state/marks/certificates" ] ||
		[ -e "$login/arbiter" ]; }
}
advise_arbiter() {
	say ""
	show "Unless a node has the quorum device's certificate already, its host needs this from the export:"
	say "    on $arbiter: sh $cluster-site/quorum-device.sh"
}

# Adds it to the SSH configuration in that directory.
find_arbiter() { # directory
	arbiter_login=missing
	(
		identity=$1/arbiter
		mkdir "$identity" && arbiter_key "$login/key" > "$identity/key" &&
			write_private_key "$identity/key" "$identity/id" || exit
		is_that_node "$arbiter" "$arbiter_address" "$identity/host" : || exit
		record "$login/arbiter" "$arbiter"
		print_host "$arbiter" "$arbiter_address" "$identity/host" >> "$1/config"
	) && arbiter_login=found
}

warn_of_login() { warn "the login to $arbiter may still be open. To end it, run \"sh quorum-device.sh --unpair\" there"; }
# Nodes that come later get the certificate from the others, so the login ends once it is signed.
leave_arbiter() { # that directory, apply's exit code
	if [ "$arbiter_login" = found ] && has_certificate; then
		(identity=$1/arbiter && log_in "$arbiter" "$arbiter_address" "$identity/host" \
			"{ $(revocation); } && rm -f $login/key $login/id") && rm -f "$login/arbiter" ||
			warn_of_login
	elif [ "$arbiter_login" = missing ] && has_certificate; then
		[ ! -e "$login/arbiter" ] || warn_of_login
		rm -f "$login/arbiter"
	elif [ "$arbiter_login" = missing ] && [ "$2" = 1 ]; then
		advise_arbiter
		say "There is no login there now: $(why_no_login "$1/arbiter/host")"
		say "It will ask for the key that \"sh $program --pair\" shows."
	fi >&2
}

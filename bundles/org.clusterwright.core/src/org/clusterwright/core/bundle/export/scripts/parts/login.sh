# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- root's logins between the nodes
# A stock sshd refuses root's password, and a console cannot paste. So the nodes derive one SSH key from a short key
# that a person can type. The same key shows that a host is one of the nodes, so no host key is taken on trust.
login=$state/login
authorized=/root/.ssh/authorized_keys

is_paired() { [ -r "$login/key" ] && [ -r "$login/id" ]; }

# SEC 1's form of a key on P-256 may leave out the public part, which ssh-keygen then computes.
print_private_key() { # file with the short key
	say "-----BEGIN EC PRIVATE KEY-----"
	{
		printf '\060\061\002\001\001\004\040'
		derive "$1" ssh
		printf '\240\012\006\010\052\206\110\316\075\003\001\007'
	} | base64 -w 64
	say "-----END EC PRIVATE KEY-----"
}

write_private_key() { # file with the short key, new file
	print_private_key "$1" > "$2" && chmod 600 "$2" && ssh-keygen -q -p -P '' -N '' -f "$2" > /dev/null
}
# The quorum device's host may serve other clusters too. It gets a key from which the nodes' own cannot be computed.
arbiter_key() { derive "$1" arbiter | sha256sum | cut -c 1-64; } # file with the short key

# The command is run on other hosts too.
revocation() { say "[ ! -f $authorized ] || sed -i --follow-symlinks '/ clusterwright-next@$cluster\$/d' $authorized"; }
revoke_login() { sh -c "$(revocation)"; }
# Whoever has seen the short key must also be on one of these subnets.
allow_login() { # the short key, subnets, more options for sshd
	(umask 077 && mkdir -p "$login" "${authorized%/*}") || return
	record "$login/node" "$node"
	record "$login/key" "$1"
	write_private_key "$login/key" "$login/id.new" && public=$(ssh-keygen -y -f "$login/id.new") && revoke_login || return
	[ -z "$(tail -c 1 $authorized 2> /dev/null)" ] || say "" >> $authorized
	(umask 077 && say "from=\"$2\"${3-} ${public% } clusterwright-next@$cluster" >> $authorized) || return
	! command -v restorecon > /dev/null || restorecon -R "${authorized%/*}"
	sync $authorized "$login/id.new" && mv -f "$login/id.new" "$login/id"
}

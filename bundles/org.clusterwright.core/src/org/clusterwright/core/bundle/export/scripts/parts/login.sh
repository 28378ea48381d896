# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- root's logins between the nodes
# A stock sshd refuses root's password, and a console cannot paste. So the nodes derive one SSH key from a short key
# that a person can type. The same key shows that a host is one of the nodes, so no host key is taken on trust.
login=$state/login
authorized=/root/.ssh/authorized_keys

is_paired() { [ -r "$login/key" ] && [ -r "$login/id" ]; }

# SEC 1's form of a key on P-256 may leave out the public part, which ssh-keygen then computes.
print_private_key() {
	say "-----BEGIN EC PRIVATE KEY-----"
	{
		printf '\060\061\002\001\001\004\040'
		derive "$login/key" ssh
		printf '\240\012\006\010\052\206\110\316\075\003\001\007'
	} | base64 -w 64
	say "-----END EC PRIVATE KEY-----"
}

# Whoever has seen the short key must also be on the cluster's network.
sources() { say "from=\"$(cat "$here/next/subnets")\""; }

revoke_login() {
	[ ! -f $authorized ] || sed -i --follow-symlinks "/ clusterwright-next@$cluster\$/d" $authorized
}
allow_login() { # the short key
	(umask 077 && mkdir -p "$login" "${authorized%/*}") || return
	record "$login/node" "$node"
	record "$login/key" "$1"
	print_private_key > "$login/id.new" && chmod 600 "$login/id.new" &&
		ssh-keygen -q -p -P '' -N '' -f "$login/id.new" > /dev/null && public=$(ssh-keygen -y -f "$login/id.new") &&
		revoke_login || return
	[ -z "$(tail -c 1 $authorized 2> /dev/null)" ] || say "" >> $authorized
	(umask 077 && say "$(sources) ${public% } clusterwright-next@$cluster" >> $authorized) || return
	! command -v restorecon > /dev/null || restorecon -R "${authorized%/*}"
	sync $authorized "$login/id.new" && mv -f "$login/id.new" "$login/id"
}

# Leaves the host's key in the file. A stranger can accept our login, but cannot know the short key.
is_that_node() { # node, address, file, a command to run there first
	nonce=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
	: > "$3"
	proof=$(ssh -n -F /dev/null -i "$login/id" -o IdentitiesOnly=yes -o IdentityAgent=none -o BatchMode=yes \
		-o ConnectTimeout=5 -o StrictHostKeyChecking=accept-new -o "UserKnownHostsFile=$3" -o UpdateHostKeys=no \
		-o GlobalKnownHostsFile=/dev/null -o "HostKeyAlias=$1" -o CheckHostIP=no -o LogLevel=ERROR \
		-o ServerAliveInterval=5 "root@$2" "$4 && { echo $nonce; cat $login/key $login/node; } | sha256sum" \
		2> "$3.said") &&
		[ "${#nonce}" = 32 ] && [ "$(say "$proof" | tail -n 1)" = "$({ say "$nonce"; cat "$login/key"; say "$1"; } |
			sha256sum)" ]
}

# Writes an SSH configuration for all nodes, and sets $strangers to those without a login. During a change of addresses,
# a node has either of its two.
find_nodes() { # directory, the command that is to run
	strangers='' first=:
	# The change may move the nodes to another subnet.
	[ "$2" != apply ] ||
		first="sed -i --follow-symlinks '/ clusterwright-next@$cluster\$/s|^from=[^ ]*|$(sources)|' $authorized"
	: > "$1/config" && : > "$1/known_hosts" || die "cannot write to $1"
	while read -r name addresses; do
		found=''
		for address in $addresses; do
			! is_that_node "$name" "$address" "$1/seen" "$first" || { found=$address; break; }
		done
		if [ -n "$found" ]; then
			cat "$1/seen" >> "$1/known_hosts"
		else
			strangers="$strangers $name"
			warn "no login to $name: $(tail -n 1 "$1/seen.said" | tr -d '\r' | grep . || say 'it has another key')"
		fi
		printf 'Host %s\n  HostName %s\n  HostKeyAlias %s\n' "$name" "${found:-${addresses%% *}}" "$name" >> "$1/config"
	done < "$here/next/nodes"
	cat >> "$1/config" <<- END
		Host $(cut -d ' ' -f 1 "$here/next/nodes" | xargs)
		  User root
		  IdentityFile $login/id
		  IdentitiesOnly yes
		  PreferredAuthentications publickey
		  UserKnownHostsFile $1/known_hosts
		  StrictHostKeyChecking yes
		Host * $(sed 's/ .*//; s/^/!/' "$here/next/nodes" | xargs)
	END
	# A quorum device's host is reached as root would reach it.
	[ ! -f /root/.ssh/config ] || say "  Include /root/.ssh/config" >> "$1/config"
}

ask_login_key() { # whether an empty answer draws one
	show "This lets root on the other nodes log in here, with a key in $authorized."
	ask_key "Type the key that \"$program --pair\" shows on another node${1:+, or \"new\" on the first}: " "$1"
	allow_login "$key" || die "the login cannot be set up; see above"
}
pair_node() {
	is_paired || ask_login_key draws
	say "$node is paired. On each other node, run:$newline    sh $program --pair"
	show_key
}
show_key() { say "It will ask for this key, which is secret: $(grouped "$login/key")"; }
unpair_node() {
	revoke_login && rm -f "$login/key" "$login/id" || die "cannot end the login; see above"
	say "The other nodes can no longer log in to $node with the shared key."
}

# A build has installed the cluster's files. This tells a plan that the node is new all the same.
mark_as_new() {
	mkdir -p "$apply_state/marks" || die "cannot write to $apply_state"
	record "$apply_state/marks/new" ""
}
join_node() {
	! has_services || die "this node's cluster has its services, so the node is not new. Nothing was changed"
	ask_login_key ""
	mark_as_new
	say "$node is ready to be set up. Run this from the same export on a node of the running cluster:"
	say "    sh $cluster-site/$program apply"
}

# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- pairing a node, and finding the others
subnets=$(cat "$here/next/subnets" 2> /dev/null)
# The directory with the keys that this node logs in with.
identity=$login

log_in() { # name, address, file for its host key, command
	ssh -n -F /dev/null -i "$identity/id" -o IdentitiesOnly=yes -o IdentityAgent=none -o BatchMode=yes \
		-o ConnectTimeout=5 -o StrictHostKeyChecking=accept-new -o "UserKnownHostsFile=$3" -o UpdateHostKeys=no \
		-o GlobalKnownHostsFile=/dev/null -o "HostKeyAlias=$1" -o CheckHostIP=no -o LogLevel=ERROR \
		-o ServerAliveInterval=5 "root@$2" "$4" 2> "$3.said"
}
# Leaves the host's key in the file. A stranger can accept our login, but cannot know the short key.
is_that_node() { # node, address, file, a command to run there first
	nonce=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
	: > "$3"
	proof=$(log_in "$1" "$2" "$3" "$4 && { echo $nonce; cat $login/key $login/node; } | sha256sum") &&
		[ "${#nonce}" = 32 ] && [ "$(say "$proof" | tail -n 1)" = "$({ say "$nonce"; cat "$identity/key"; say "$1"; } |
			sha256sum)" ]
}
why_no_login() { tail -n 1 "$1.said" | tr -d '\r' | grep . || say 'it has another key'; } # file for its host key
print_host() { # name, address, file with its host key
	cat <<- END
		Host $1
		  HostName $2
		  HostKeyAlias $1
		  User root
		  IdentityFile $identity/id
		  IdentitiesOnly yes
		  PreferredAuthentications publickey
		  UserKnownHostsFile $3
		  StrictHostKeyChecking yes
	END
}

# Writes an SSH configuration for all nodes, and sets $strangers to those without a login. Those in $refusing have
# answered. During a change of addresses, a node has either of its two.
find_nodes() { # directory, the command that is to run
	strangers='' refusing='' first=:
	# The change may move the nodes to another subnet.
	[ "$2" != apply ] ||
		first="sed -i --follow-symlinks '/ clusterwright-next@$cluster\$/s|^from=[^ ]*|from=\"$subnets\"|' $authorized"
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
			warn "no login to $name: $(why_no_login "$1/seen")"
			! why_no_login "$1/seen" | grep -q 'Permission denied\|another key' || refusing="$refusing $name"
		fi
		print_host "$name" "${found:-${addresses%% *}}" "$1/known_hosts" >> "$1/config"
	done < "$here/next/nodes"
	others=$(sed 's/ .*//; s/^/!/' "$here/next/nodes" | xargs)
	if [ "$2" = apply ] && awaits_arbiter && find_arbiter "$1"; then others="$others !$arbiter"; fi
	say "Host * $others" >> "$1/config"
	# Any other host is reached as root would reach it.
	[ ! -f /root/.ssh/config ] || say "  Include /root/.ssh/config" >> "$1/config"
}

ask_login_key() { # whether an empty answer draws one
	show "This lets root on the other nodes log in here, with a key in $authorized."
	ask_key "Type the key that \"$program --pair\" shows on another node${1:+, or \"new\" on the first}: " "$1"
	allow_login "$key" "$subnets" || die "the login cannot be set up; see above"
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

# Opens the cluster's ports in /etc/sysconfig/iptables, before the first INPUT rule that rejects packets.
# An empty file becomes a filter table that accepts everything. Running it again changes nothing: awk -f THIS < FILE > NEW

function block() {
	print BEGINNING
	print "-A INPUT -s 10.20.0.0/16 -p udp -m udp --dport 5404:5405 -m comment --comment \"clusterwright: corosync\" -j ACCEPT"
	print "-A INPUT -s 10.20.0.0/16 -m addrtype --dst-type MULTICAST -m comment --comment \"clusterwright: corosync\" -j ACCEPT"
	print "-A INPUT -s 10.40.0.0/16 -p udp -m udp --dport 5404:5405 -m comment --comment \"clusterwright: corosync\" -j ACCEPT"
	print "-A INPUT -s 10.40.0.0/16 -m addrtype --dst-type MULTICAST -m comment --comment \"clusterwright: corosync\" -j ACCEPT"
	print "-A INPUT -p igmp -m comment --comment \"clusterwright: corosync\" -j ACCEPT"
	print "-A INPUT -s 10.20.0.0/16 -p tcp -m tcp --dport 21064 -m comment --comment \"clusterwright: dlm\" -j ACCEPT"
	print "-A INPUT -s 10.20.0.0/16 -p sctp -m sctp --dport 21064 -m comment --comment \"clusterwright: dlm\" -j ACCEPT"
	print "-A INPUT -s 10.40.0.0/16 -p sctp -m sctp --dport 21064 -m comment --comment \"clusterwright: dlm\" -j ACCEPT"
	print "-A INPUT -s 10.20.0.0/16 -p tcp -m tcp --dport 11111 -m comment --comment \"clusterwright: ricci\" -j ACCEPT"
	print "-A INPUT -s 10.20.0.0/16 -p tcp -m tcp --dport 16851 -m comment --comment \"clusterwright: modclusterd\" -j ACCEPT"
	print "-A INPUT -s 10.10.0.2 -p tcp -m tcp --dport 7789 -m comment --comment \"clusterwright: DRBD\" -j ACCEPT"
	print "-A INPUT -s 10.10.0.2 -p tcp -m tcp --dport 7791 -m comment --comment \"clusterwright: DRBD\" -j ACCEPT"
	print "-A INPUT -s 10.20.0.0/16 -p tcp -m tcp --dport 22 -m comment --comment \"clusterwright: ssh\" -j ACCEPT"
	print "-A INPUT -p tcp -m tcp --dport 80 -m comment --comment \"clusterwright: custom\" -j ACCEPT"
	print "-A INPUT -p tcp -m tcp --dport 5900:5999 -m comment --comment \"clusterwright: custom\" -j ACCEPT"
	print "-A INPUT -p udp -m udp --dport 161 -m comment --comment \"clusterwright: custom\" -j ACCEPT"
	print "-A INPUT -p tcp --dport 8084 -m comment --comment \"luci \\ web\" -j ACCEPT"
	print ENDING
}

# The target of an unconditional rule in the chain, or an empty string.
function target(text, chain,    part, count) {
	count = split(text, part, " ")
	return count >= 4 && part[1] == "-A" && part[2] == chain && part[3] == "-j" ? part[4] : ""
}

# Whether this INPUT rule can reject packets, directly or through another chain.
function stops(text,    to) {
	if (text ~ /^-A INPUT .*-j REJECT( |$)/) return 1
	to = target(text, "INPUT")
	return to == "DROP" || to == "REJECT" || (to in closed)
}

BEGIN {
	BEGINNING = "# BEGIN clusterwright"
	ENDING = "# END clusterwright"
	lines = n = place = 0
	table = ""
}

{
	sub(/\r$/, "")
	line[++lines] = $0
}

END {
	for (i = 1; i <= lines; i++) {
		if (line[i] == BEGINNING) {
			for (j = i + 1; j <= lines && line[j] !~ /^(COMMIT|\*)/ && line[j] != BEGINNING && line[j] != ENDING; j++);
			if (j <= lines && line[j] == ENDING) i = j
		} else if (line[i] != ENDING && line[i] !~ /--comment "clusterwright: /) {
			kept[++n] = line[i]
		}
	}
	for (i = 1; i <= n; i++) {
		rule[i] = kept[i]
		sub(/^\[[0-9]+:[0-9]+\][ \t]+/, "", rule[i])
		gsub(/[ \t]+/, " ", rule[i])
		sub(/ $/, "", rule[i])
		if (rule[i] ~ /^-A [^ ]+ -j (REJECT|DROP)( |$)/) {
			split(rule[i], word, " ")
			closed[word[2]] = 1
		}
	}
	for (i = 1; i <= n && !place; i++) {
		if (rule[i] ~ /^\*/) {
			if (table == "*filter") place = i
			table = rule[i]
		} else if (table == "*filter" && (rule[i] == "COMMIT" || stops(rule[i]))) {
			place = i
		}
	}
	unfinished = !place && table == "*filter"
	for (i = 1; i <= n; i++) {
		if (i == place) block()
		print kept[i]
	}
	if (!place) {
		if (!unfinished) {
			print "*filter"
			print ":INPUT ACCEPT [0:0]"
			print ":FORWARD ACCEPT [0:0]"
			print ":OUTPUT ACCEPT [0:0]"
		}
		block()
		print "COMMIT"
	}
}

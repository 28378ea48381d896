#!/bin/sh
# Prints the links of corosync 3 in the form of corosync 2, the only one that ha_cluster_exporter reads.
# Install it as /usr/local/sbin/corosync-links with mode 755, set this in /etc/ha_cluster_exporter.yaml, and restart
# the exporter:
#   corosync-cfgtoolpath-path: "/usr/local/sbin/corosync-links"
# A link is faulty if it misses a node that another link reaches. A node that no link reaches has an alert of its own.
PATH=$PATH:/usr/sbin
corosync-cfgtool -s | awk '
	$1 == "LINK" { link = $3; links[++count] = link }
	$1 == "addr" { address[link] = $3 }
	/^[ \t]*nodeid/ {
		gsub(/:/, " ")
		if ($NF == "connected") {
			reached[$2] = 1
			connected[link, $2] = 1
		}
	}
	END {
		for (i = 1; i <= count; i++) {
			status = "active with no faults"
			for (node in reached) if (!((links[i], node) in connected)) status = "FAULTY"
			# Release 1.3.1 of the exporter needs a space, not a tab, after "id" and "status".
			printf "RING ID %s\n\tid = %s\n\tstatus = %s\n", links[i], address[links[i]], status
		}
	}'

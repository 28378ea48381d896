# shellcheck shell=sh disable=SC2015,SC2034,SC2154,SC2181
# ---------------------------------------------------------------- what the node and its cluster are like
saved_cib=/var/lib/pacemaker/cib/cib.xml

# Whether Pacemaker has resources besides those that a build loads with fencing. A CIB that cannot be read may have any.
has_services() {
	[ -e $saved_cib ] || return 1
	primitives=$(tr '\n' ' ' < $saved_cib) || return 0
	say "$primitives" | grep -o '<\(primitive\|bundle\) [^>]*' | grep -Evq 'class="stonith"|type="(controld|lvmlockd)"'
}
refuse_if_built() {
	! has_services || die "this node's cluster has its services already, and this would build a new one." \
		"For a change, export the bundles with --since. To bring the cluster to this design, run \"sh $program apply\"." \
		"Nothing was changed"
}

# A CIB that an earlier cluster has left would win over the empty ones of the other nodes.
set_cib_aside() {
	! cluster_runs || { say "The cluster runs here. Stop it: $stop_cluster" >&2; return 1; }
	for file in "${saved_cib%/*}"/cib*; do
		[ ! -f "$file" ] || mv --backup=numbered "$file" /var/lib/pacemaker/ || return
	done
}

may_build() {
	refuse_if_built
	cluster_there
	[ -n "$there_name" ] || return 0
	[ "$there_name" = "$cluster" ] || die "this node belongs to another cluster; see $name_file. Nothing was changed"
	show "This node has files of the cluster $cluster from another bundle, but no services. The build starts over with \
this bundle, which stops the cluster here. Partitions and their data stay. Start over on every node."
	await_yes
	if [ -f "$here/steps/49-release-storage.sh" ] && [ -e /proc/drbd ]; then
		sh "$here/steps/49-release-storage.sh" || die "unmount the cluster's file systems, and run this again"
	fi
	! cluster_runs || $stop_cluster || die "the cluster does not stop"
}

insist() { # test, what to do if it fails
	sh -c "$1" > /dev/null || { show "$2"; return 1; }
}

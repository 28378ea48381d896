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
# From here on, the services are this build's own.
begin_loading() { mark loading; }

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

show_cluster() {
	crm_mon -1 --inactive
	[ ! -e /proc/drbd ] || drbdadm status
	return 0
}
drbd_is_well() {
	[ -e /proc/drbd ] || return 0
	# drbdadm also fails if the module is loaded and no resource is defined.
	copies=$(drbdadm status 2> /dev/null) || copies=$(drbdsetup status 2> /dev/null) || return 1
	! say "$copies" | grep -oE '(disk|connection):[A-Za-z]+' | grep -Evq 'UpToDate|Diskless'
}
# Fails, and shows the cluster, unless all nodes are in service, nothing has failed, and all that is enabled runs.
cluster_is_well() {
	if monitor=$(crm_mon --output-as=xml --inactive) &&
		! say "$monitor" | grep -Eq '<node .* (online="false"|(unclean|standby)="true")|<failure | failed="true"' &&
		! say "$monitor" | grep '<resource .* active="false"' | grep -qv 'target_role="Stopped"' &&
		drbd_is_well; then
		say "Every node is online, and nothing has failed."
		return 0
	fi
	show_cluster
	return 1
}

insist() { # test, what to do if it fails
	sh -c "$1" > /dev/null || { show "$2"; return 1; }
}

has_no_files() { [ ! -e "$1" ] || { found=$(find "$1/" -xdev ! -type d -print -quit) && [ -z "$found" ]; }; }

# Programs such as initdb cannot finish their own interrupted work, so what they have made by then is moved away. But a
# person may have finished that work since, or restored a backup there.
put_first_data() { # mount point, "database" or "files", commands
	before=$progress/$step.before
	if [ -f "$before" ]; then
		paths=$(find "$1" -xdev -mindepth 1) || return
		if say "$paths" | grep -vxFf "$before" | grep -q .; then
			show "$1 has got files since this step was interrupted. They may be half done, or your own."
			await_answer "Type keep if they are complete, redo to move them away and make new ones, or no to stop:" \
				"keep redo"
			[ "$answer" = redo ] || { sync -f "$1"; return; }
		fi
		aside=$(mktemp -d "$progress/interrupted.XXXXXX") || return
		say "$paths" | grep -vxFf "$before" | while IFS= read -r path; do
			[ ! -e "$path" ] && [ ! -h "$path" ] || mv --backup=numbered "$path" "$aside" || exit
		done || return
		[ -d "$1/lost+found" ] || ! grep -qxF "$1/lost+found" "$before" || mkdir -m 700 "$1/lost+found"
		say "What the interrupted run had put there is now in $aside."
	elif [ "$2" = database ] && ! has_no_files "$1"; then
		say "$1 has files already, which stay."
		return
	else
		paths=$(find "$1" -xdev) && record "$before" "$paths" || return
	fi
	run_lines "$3"
	[ $? = 0 ] && sync -f "$1"
}

# shellcheck shell=sh disable=SC2034,SC2317 # It follows restarts.sh and reload.sh, which use these.
# A node in the current directory, on which the file "conf" has just been replaced.
state=$PWD/state restarts=$PWD/restarts domains=$PWD/domains conf=$PWD/conf
mkdir -p "$state/active$PWD" "$domains"
echo old > "$state/active$conf"
echo new > "$conf"
server=
trap stop_server EXIT

record() { operation="<lrm_rsc_op id=\"web_last_0\" operation=\"$1\" call-id=\"$3\" rc-code=\"$2\"/>"; }
start_server() {
	sleep 60 > /dev/null 2>&1 &
	server=$!
	record start 0 5
}
stop_server() { [ -z "$server" ] || { kill "$server" && wait "$server"; } 2> /dev/null || :; }
show() { show_restarts && echo -; }

timeout() { shift; "$@"; }
ps() { [ "$2" = pacemakerd ]; }
crm_node() { echo node1; }
cibadmin() { echo "$operation"; }
systemctl() { echo "MainPID=${server:-0}"; }
# As libvirt writes it.
virsh() {
	for last; do :; done
	echo "$last" | sed 's/<restart/& xmlns:clusterwright="urn:clusterwright:restart"/; s/<\/*/&clusterwright:/g' \
		>> "$domains/vm1.xml"
}

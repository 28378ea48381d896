# shellcheck shell=sh
# Comes before each style. A style has two functions, which get the node's number in $n:
#   each    runs on all nodes at the same time
#   first   then runs on the first node, and leaves a cluster with its resources
set -eu
export PATH=/usr/sbin:/usr/bin PYTHONWARNINGS=ignore

# retry SECONDS COMMAND...
retry() {
  retry_end=$(($(date +%s) + $1))
  shift
  until "$@" > /dev/null 2>&1; do
    [ "$(date +%s)" -lt $retry_end ] || { "$@"; return; }
    sleep 1
  done
}

has_members() { [ "$(cibadmin --query --scope status | grep -c '<node_state .* join="member"')" -eq "$1" ]; }

await_members() { retry 180 has_members "$1"; }

nic_with() { ip -o -4 address show to "$1" | awk '{ print $2; exit }'; }

# name_machine HOST_NAME LAN_NIC CLUSTER_NIC
name_machine() {
  echo "$1" > /etc/hostname
  hostname "$1"
  rename_nic "$(nic_with 192.168.10.0/24)" "$2"
  rename_nic "$(nic_with 10.20.0.0/24)" "$3"
  ip route replace default via 192.168.10.1
}

rename_nic() {
  ip link set dev "$1" down
  ip link set dev "$1" name "$2" up
}

# In a user namespace, knet starts only if the host allows socket buffers of this size, or if it may use smaller ones.
allow_small_buffers() {
  for limit in /proc/sys/net/core/rmem_max /proc/sys/net/core/wmem_max; do
    if [ "$(cat $limit 2> /dev/null || echo 0)" -lt 4194304 ]; then
      printf '\nsystem {\n    allow_knet_handle_fallback: yes\n}\n' >> /etc/corosync/corosync.conf
      return
    fi
  done
}

# Stands for a key that corosync-keygen made on one node, and that was copied to the others.
shared_key() {
  yes "$1" | head -c 256 > /etc/corosync/authkey
  chmod 400 /etc/corosync/authkey
}

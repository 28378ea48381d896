# shellcheck shell=sh disable=SC2154
# Builds a cluster like iscsi-postgresql.cluster with the distribution's own tools. See "--by-hand".
set -eu
export PATH=/usr/sbin:/usr/bin

# add_nic LAST_DIGIT_OF_THE_MAC ADDRESS
add_nic() {
  nic=$(basename "$(dirname "$(grep -l "00:00:5e:00:53:$n$1" /sys/class/net/*/address)")")
  printf '\nauto %s\niface %s inet static\n\taddress %s/24\n' "$nic" "$nic" "$2" >> /etc/network/interfaces
  ifup "$nic"
}

each() {
  systemctl disable --now pacemaker corosync postgresql
  rm -f /var/lib/pacemaker/cib/* /var/lib/corosync/*
  add_nic 1 "10.20.0.1$n"
  add_nic 2 "10.10.0.1$n"
  add_nic 3 "10.11.0.1$n"

  cat > /etc/multipath.conf <<END
defaults {
    user_friendly_names yes
    find_multipaths yes
    reservation_key 0xa$n
}
multipaths {
    multipath {
        wwid  36001405000000000000000000000a001
        alias data
    }
}
END
  systemctl restart multipathd

  echo "InitiatorName=iqn.2000-01.com.example:node$n" > /etc/iscsi/initiatorname.iscsi
  sed -i -e 's/^node.startup = manual/node.startup = automatic/' \
    -e 's/^#\(node.session.auth.authmethod = CHAP\)/\1/' \
    -e 's/^#\(node.session.auth.username =\).*/\1 books/' \
    -e "s/^#\(node.session.auth.password =\).*/\1 $password/" /etc/iscsi/iscsid.conf
  systemctl restart iscsid
  iscsiadm -m discovery -t sendtargets -p 10.10.0.100
  iscsiadm -m node --login
  udevadm wait --timeout 120 /dev/mapper/data

  sed -i 's/^\t# system_id_source = "none"/\tsystem_id_source = "uname"/' /etc/lvm/lvm.conf
  cat > /etc/corosync/corosync.conf <<'END'
totem {
    version: 2
    cluster_name: books
    transport: knet
    token: 10000
    crypto_cipher: aes256
    crypto_hash: sha256
}
nodelist {
    node {
        ring0_addr: 10.20.0.11
        name: node1
        nodeid: 1
    }
    node {
        ring0_addr: 10.20.0.12
        name: node2
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
logging {
    to_syslog: yes
}
END
  # This stands for a key that corosync-keygen made on one node, and that was copied to the other.
  yes books | head -c 256 > /etc/corosync/authkey
  chmod 400 /etc/corosync/authkey
  systemctl start pacemaker
}

first() {
  vgcreate --setautoactivation n vg_db /dev/mapper/data
  lvcreate --yes -n lv_db -L 900M vg_db
  mkfs.ext4 -q /dev/vg_db/lv_db
  mount /dev/vg_db/lv_db /mnt
  cp -a /var/lib/postgresql/. /mnt
  umount /mnt
  vgchange -an vg_db

  until [ "$(cibadmin --query --scope status | grep -c '<node_state .* join="member"')" -eq 2 ]; do sleep 2; done
  crm --force configure <<'END'
primitive fence-san stonith:fence_mpath params devices=/dev/mapper/data pcmk_host_map="node1:a1;node2:a2" \
	pcmk_host_argument=plug pcmk_monitor_action=metadata pcmk_reboot_action=off pcmk_delay_max=10s \
	meta provides=unfencing op monitor interval=120s
primitive db_vg LVM-activate params vgname=vg_db vg_access_mode=system_id op monitor interval=120s
primitive db_fs Filesystem params device=/dev/vg_db/lv_db directory=/var/lib/postgresql fstype=ext4 \
	op monitor interval=120s
primitive db_ip IPaddr2 params ip=192.168.10.50 cidr_netmask=24 op monitor interval=120s
primitive db_server pgsql params pgctl=/usr/lib/postgresql/17/bin/pg_ctl pgdata=/var/lib/postgresql/17/main \
	config=/etc/postgresql/17/main/postgresql.conf socketdir=/var/run/postgresql op monitor interval=120s
group db db_vg db_fs db_ip db_server
rsc_defaults resource-stickiness=100
op_defaults timeout=120s
commit
END
}

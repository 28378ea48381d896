# shellcheck shell=sh disable=SC2154
# A neglected cluster: no fencing, no key, no encryption, and what operators left behind. Root cannot log in with the
# administrator's key; the user ops has sudo.
each() {
  name_machine "Lab$n" enp1s0 enp7s0
  printf '127.0.0.1 localhost\n10.20.0.11 Lab1\n10.20.0.12 Lab2\n' > /etc/hosts
  printf '%s\n' 'source /etc/network/interfaces.d/*' 'auto lo' 'iface lo inet loopback' 'allow-hotplug enp1s0' \
    'iface enp1s0 inet dhcp' > /etc/network/interfaces
  echo "@reboot root ip address add 10.20.0.1$n/24 dev enp7s0" > /etc/cron.d/second-nic
  dpkg --install /var/cache/sudo.deb
  useradd --create-home --shell /bin/bash ops
  echo 'ops ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/ops
  cat > /etc/corosync/corosync.conf <<'END'
totem {
version: 2
cluster_name: debian
transport: udpu
token: 20000
crypto_cipher: none
crypto_hash: none
interface {
ringnumber: 0
bindnetaddr: 10.20.0.0
}
}
nodelist {
node {
ring0_addr: Lab1
nodeid: 1
}
node {
ring0_addr: Lab2
nodeid: 2
}
}
quorum {
provider: corosync_votequorum
}
END
  cp /etc/corosync/corosync.conf /etc/corosync/corosync.conf.works
  chmod 600 /etc/corosync/corosync.conf
  # Pacemaker would wait 20 s for other nodes before it elects a DC.
  cib=/var/lib/pacemaker/cib/cib.xml
  cibadmin --empty > $cib
  CIB_file=$cib crm_attribute --name dc-deadtime --update 5s
  chown hacluster:haclient /var/lib/pacemaker/cib/*
  systemctl start pacemaker
}

first() {
  await_members 2
  crm --force configure <<'END'
property stonith-enabled=false no-quorum-policy=ignore
primitive ip1 ocf:heartbeat:IPaddr2 params ip=192.168.10.66 cidr_netmask=32 nic=enp1s0
primitive test ocf:pacemaker:Dummy params fake=first-try op monitor interval=10
primitive test2 ocf:heartbeat:Dummy
primitive legacy ocf:heartbeat:Dummy op monitor interval=1min
commit
END
  pcs resource disable test2
  crm node standby Lab1
  crm_resource --wait --timeout=120s
  # This leaves cli-prefer-ip1 behind.
  crm_resource --move --resource ip1 --node Lab1
  crm node online Lab1
  crm node standby Lab2
  crm_resource --wait --timeout=120s
  pcs resource unmanage legacy
}

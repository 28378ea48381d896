# shellcheck shell=sh disable=SC2154
# By the book, with pcs alone: its own corosync.conf with host names and two links, its keys, and start at boot.
each() {
  name_machine "web$n" eno1 eno2
  cat > /etc/hosts <<END
127.0.0.1   localhost localhost.localdomain
::1         localhost ip6-localhost ip6-loopback

192.168.10.11  web1
192.168.10.12  web2
10.20.0.11     web1-priv
10.20.0.12     web2-priv
10.20.0.111    web1-ipmi
10.20.0.112    web2-ipmi
END
  cat > /etc/network/interfaces <<END
auto lo eno1 eno2
iface lo inet loopback

iface eno1 inet static
  address 192.168.10.1$n/24
  gateway 192.168.10.1

iface eno2 inet static
  address 10.20.0.1$n/24
END
  printf '[Unit]\nDescription=Storefront\n\n[Service]\nExecStart=/bin/sleep infinity\n' \
    > /etc/systemd/system/site-store.service
  install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh
  install -m 600 -o hacluster -g haclient /dev/null /var/log/pcmk_alert_file.log
  echo hacluster:by-the-book | chpasswd
  systemctl enable --quiet --now pcsd
}

first() {
  retry 90 pcs host auth web1 web2 -u hacluster -p by-the-book
  pcs cluster setup storefront web1 addr=web1-priv addr=web1 web2 addr=web2-priv addr=web2 \
    transport knet link linknumber=0 link_priority=10 link linknumber=1 link_priority=5 totem token=20000 --enable
  allow_small_buffers
  pcs cluster sync
  pcs cluster start --all
  await_members 2
  pcs cluster cib /root/start.xml
  cp /root/start.xml /root/work.xml

  edit() { pcs -f /root/work.xml "$@"; }
  for node in web1 web2; do
    edit stonith create fence-$node fence_ipmilan ip=$node-ipmi username=admin password=practice lanplus=1 cipher=3 \
      pcmk_host_list=$node
    edit constraint location fence-$node avoids $node
  done
  edit resource defaults update resource-stickiness=1
  edit resource create VirtualIP ocf:heartbeat:IPaddr2 ip=192.168.10.80 cidr_netmask=24 op monitor interval=30s \
    --group store
  edit resource create Storefront systemd:site-store --group store
  edit resource create Sessions ocf:pacemaker:Stateful promotable promoted-max=1 clone-max=2
  edit resource create Gateway ocf:pacemaker:ping host_list=192.168.10.1 dampen=5s multiplier=1000 clone
  edit constraint location store rule score=-INFINITY pingd lt 1 or not_defined pingd
  edit constraint order start Sessions-clone 'then' store kind=Optional
  edit tag create frontend VirtualIP Storefront
  edit alert create id=to-file path=/var/lib/pacemaker/alert_file.sh
  edit alert recipient add to-file value=/var/log/pcmk_alert_file.log
  edit acl role create viewer description='Sees everything' read xpath /cib
  pcs cluster cib-push /root/work.xml diff-against=/root/start.xml
  pcs property set cluster-recheck-interval=10min
  # Until pingd has been dampened, the cluster looks settled with the group stopped.
  retry 120 sh -c 'crm_resource --locate --resource Storefront | grep "is running on"'
}

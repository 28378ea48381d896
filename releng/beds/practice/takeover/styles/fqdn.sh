# shellcheck shell=sh disable=SC2154
# Three nodes that Pacemaker knows by their full names, while uname has the short ones. Each has its own /etc/hosts with
# Debian's 127.0.1.1, and its own spelling of the network. One PDU fences all, and the site has an agent of its own.
domain=dc1.example.org

write_network() { # LAN_NIC CLUSTER_NIC
  printf '%s\n' '# See interfaces(5).' '' 'auto lo' 'iface lo inet loopback' '' \
    'source-directory /etc/network/interfaces.d' > /etc/network/interfaces
  case $n in
    1) mask=$(printf '\n    netmask 255.255.255.0') ;;
    2) mask=$(printf '\n\tnetmask 24') ;;
    3) mask=/24 ;;
  esac
  cat > /etc/network/interfaces.d/10-public <<END
allow-hotplug $1
iface $1 inet static
    address 192.168.10.1$n$mask
    gateway 192.168.10.1
    # dns-* options are implemented by the resolvconf package, if installed
    dns-nameservers 192.168.10.2 192.168.10.3
    dns-search $domain
iface $1 inet6 auto
END
  printf 'auto %s\niface %s inet static\n    address 10.20.0.1%s%s\n' "$2" "$2" "$n" "$mask" \
    > /etc/network/interfaces.d/heartbeat
}

write_agent() {
  mkdir -p /usr/lib/ocf/resource.d/site
  cat > /usr/lib/ocf/resource.d/site/spooler <<'END'
#!/bin/sh
state=/run/resource-agents/spooler-$OCF_RESOURCE_INSTANCE
case $1 in
  start) touch "$state" ;;
  stop) rm -f "$state" ;;
  monitor) [ -e "$state" ] || exit 7 ;;
  validate-all) ;;
  meta-data) cat <<'XML' ;;
<?xml version="1.0"?>
<resource-agent name="spooler" version="1">
  <version>1.0</version>
  <longdesc lang="en">Sends invoices.</longdesc>
  <shortdesc lang="en">Invoice spooler</shortdesc>
  <parameters>
    <parameter name="batch_size" required="1">
      <longdesc lang="en">Invoices in a batch.</longdesc><shortdesc lang="en">Batch size</shortdesc>
      <content type="integer"/>
    </parameter>
    <parameter name="subject">
      <longdesc lang="en">The subject line.</longdesc><shortdesc lang="en">Subject</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="40s"/>
    <action name="stop" timeout="40s"/>
    <action name="monitor" timeout="40s" interval="50s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
XML
  *) exit 3 ;;
esac
END
  chmod 755 /usr/lib/ocf/resource.d/site/spooler
}

each() {
  # The third machine was bought later.
  if [ "$n" = 3 ]; then set -- enp65s0f0 enp65s0f1; else set -- ens18 ens19; fi
  name_machine "erp-0$n" "$@"
  write_network "$@"
  {
    printf '127.0.0.1\tlocalhost\n127.0.1.1\t%s\t%s\n\n' "erp-0$n.$domain" "erp-0$n"
    for other in 1 2 3; do
      [ $other = "$n" ] || echo "192.168.10.1$other erp-0$other.$domain erp-0$other"
    done
    [ "$n" != 2 ] || echo '192.168.10.240 license.example.org  # until DNS has it'
    printf '\n# The following lines are desirable for IPv6 capable hosts\n'
    printf '%s\n' '::1     localhost ip6-localhost ip6-loopback' 'ff02::1 ip6-allnodes' 'ff02::2 ip6-allrouters'
  } > /etc/hosts
  printf 'search %s\nnameserver 192.168.10.2\noptions timeout:1 attempts:1\n' $domain > /etc/resolv.conf
  echo Europe/Vienna > /etc/timezone
  ln -sf /usr/share/zoneinfo/Europe/Vienna /etc/localtime
  echo 'net.ipv4.ip_nonlocal_bind=1' > /etc/sysctl.d/90-erp.conf
  cat > /etc/nftables.conf <<'END'
#!/usr/sbin/nft -f
flush ruleset
table inet site {
  chain input {
    type filter hook input priority 0; policy accept;
    ip saddr != 10.20.0.0/24 udp dport 5405 drop
  }
}
END
  nft -f /etc/nftables.conf
  {
    printf 'totem {\n  version: 2\n  cluster_name: ERP_prod\n  config_version: 7\n  ip_version: ipv4\n'
    printf '  token: 20000\n  crypto_cipher: aes128\n  crypto_hash: sha1\n}\n'
    printf 'logging {\n  to_logfile: yes\n  logfile: /var/log/corosync/corosync.log\n  to_syslog: yes\n}\n'
    printf 'quorum {\n  provider: corosync_votequorum\n  expected_votes: 3\n}\nnodelist {\n'
    for node in 1 2 3; do
      printf '  node {\n    name: %s\n    nodeid: %s\n    ring0_addr: %s\n  }\n' \
        erp-0$node.$domain $node 10.20.0.1$node
    done
    printf '}'
  } > /etc/corosync/corosync.conf
  allow_small_buffers
  shared_key erp
  write_agent
  # A node that was fenced rejoins corosync, and waits for a person to start Pacemaker.
  systemctl enable --quiet corosync nftables
  systemctl start pacemaker
}

first() {
  await_members 3
  pcs property set symmetric-cluster=false
  pcs stonith create pdu fence_apc ip=10.20.0.201 username=apc password=practice \
    pcmk_host_map="erp-01.$domain:1;erp-02.$domain:2;erp-03.$domain:3" op monitor interval=30m timeout=90s
  pcs resource create erp.vip IPaddr2 ip=192.168.10.70 --group erp
  # shellcheck disable=SC2016 # the dollar sign is part of the subject
  pcs resource create erp.spooler ocf:site:spooler batch_size=250 subject='Müller & Söhne: "invoice" <$no>' --group erp
  pcs constraint location erp prefers erp-01.$domain=100 erp-02.$domain=50
  pcs constraint location pdu rule score=0 defined '#uname'
  pcs resource defaults set create id=office-hours meta resource-stickiness=INFINITY \
    rule date-spec hours=7-18 weekdays=1-5
  # Somebody else prefers Pacemaker's own tools.
  cibadmin --create --scope constraints --xml-text \
    "<rsc_location id='last-resort' rsc='erp' node='erp-03.$domain' score='1'/>"
  crm_resource --resource erp.spooler --meta --set-parameter failure-timeout --parameter-value 10min
  crm_attribute --node erp-03.$domain --name rack --update B7
}

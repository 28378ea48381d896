# shellcheck shell=sh disable=SC2154
# An old, untidy cluster on the practice nodes of inherited.cluster: PostgreSQL with synchronous replication, a second
# database of the site's own, a slow stop, leftover bans, a pinned, an unmanaged and a disabled resource.
# On a node, /etc/ledger/catchup has the seconds that a secondary needs, and /etc/site/NAME.fail makes a start fail.
bin=/usr/lib/postgresql/15/bin
cd /

forget_design() {
  systemctl stop pacemaker corosync
  # Without "stack", the node counts as a real one. The folder has to stay, or a reboot sets the node up anew.
  rm -rf /var/lib/pacemaker/cib/* /var/lib/pacemaker/pengine/* /etc/pacemaker/cib.xml /var/lib/clusterwright* \
    /etc/practice/design.cluster /etc/practice/stack /etc/network/interfaces.d/* /etc/systemd/network/*.link \
    /etc/drbd.d/*.res
  truncate --size 0 /etc/practice/mounts /var/log/messages /var/log/pacemaker/pacemaker.log
  mkdir -p /root/.ssh
  ln -sf /etc/practice/authorized_keys /root/.ssh/authorized_keys
  nft flush ruleset
  printf '#!/usr/sbin/nft -f\nflush ruleset\n' > /etc/nftables.conf
}

write_network() {
  lan=$(nic_with 192.168.10.0/24) ring=$(nic_with 10.20.0.0/24)
  cat > /etc/network/interfaces <<X
auto lo $lan $ring
iface lo inet loopback
iface $lan inet static
 address 192.168.10.1$n/24
 gateway 192.168.10.1
iface $ring inet static
 address 10.20.0.1$n/24
X
  printf '127.0.0.1 localhost\n10.20.0.11 node1\n10.20.0.12 node2\n' > /etc/hosts
  cat > /etc/corosync/corosync.conf <<X
# token raised after the backup incident, do not lower
totem {
	version: 2
	cluster_name: oldbooks
	token: 8000
	consensus: 9600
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
X
  allow_small_buffers
}

write_agents() {
  mkdir -p /usr/lib/ocf/resource.d/books /etc/ledger /etc/site
  echo 20 > /etc/ledger/catchup
  # A replicated database that keeps its state as SAPHana does: in permanent node attributes and a property set.
  cat > /usr/lib/ocf/resource.d/books/ledger <<'X'
#!/bin/sh
me=$(hostname -s); s=/run/ledger.state
forever() { crm_attribute -N $me -l forever -n $1 -v $2; }
score() { crm_attribute -N $me -l reboot -n master-ledger -v $1; }
hook() { crm_attribute -t crm_config -s LedgerSR -n ledger_site_srHook_$me -v $1; }
case $1 in
meta-data) cat <<Y
<?xml version="1.0"?>
<resource-agent name="ledger" version="0.3"><version>1.0</version>
<longdesc lang="en">Ledger</longdesc><shortdesc lang="en">Ledger database</shortdesc>
<parameters><parameter name="SID" required="1">
<longdesc lang="en">ID</longdesc><shortdesc lang="en">ID</shortdesc>
<content type="string"/></parameter></parameters>
<actions><action name="start" timeout="120"/><action name="stop" timeout="120"/>
<action name="promote" timeout="120"/><action name="demote" timeout="120"/>
<action name="monitor" timeout="120" interval="20"/><action name="meta-data" timeout="5"/></actions>
</resource-agent>
Y
  ;;
start) echo "catching $(date +%s)" > $s; forever lpa_led_lpt 10; hook SFAIL; score -INFINITY ;;
stop) rm -f $s; score -INFINITY ;;
promote) echo primary > $s; forever lpa_led_lpt $(date +%s); hook PRIM; score 150 ;;
demote) echo "catching $(date +%s)" > $s; forever lpa_led_lpt 10; hook SFAIL; score -INFINITY ;;
monitor)
  [ -e $s ] || exit 7
  read state since < $s
  if [ $state = primary ]; then forever lpa_led_lpt $(date +%s); exit 8; fi
  if [ $state = catching ] && [ $(($(date +%s) - since)) -ge $(cat /etc/ledger/catchup) ]; then
    echo secondary > $s; forever lpa_led_lpt 30; hook SOK; score 100
    logger -t "ledger($OCF_RESOURCE_INSTANCE)" "INFO: in sync"
  fi ;;
validate-all) ;;
*) exit 3 ;;
esac
exit 0
X
  # Like many old agents, it sets no exit reason.
  cat > /usr/lib/ocf/resource.d/books/app <<'X'
#!/bin/sh
s=/run/app-$OCF_RESOURCE_INSTANCE
case $1 in
meta-data) cat <<Y
<?xml version="1.0"?>
<resource-agent name="app" version="0.1"><version>1.0</version>
<longdesc lang="en">App</longdesc><shortdesc lang="en">In-house daemon</shortdesc>
<parameters><parameter name="drain"><longdesc lang="en">x</longdesc><shortdesc lang="en">Seconds to stop</shortdesc>
<content type="integer" default="0"/></parameter>
<parameter name="conf"><longdesc lang="en">x</longdesc><shortdesc lang="en">Its file</shortdesc>
<content type="string"/></parameter></parameters>
<actions><action name="start" timeout="20"/><action name="stop" timeout="20"/>
<action name="monitor" timeout="20" interval="30"/><action name="meta-data" timeout="5"/></actions>
</resource-agent>
Y
  ;;
start)
  if [ -e /etc/site/$OCF_RESOURCE_INSTANCE.fail ]; then cat /etc/site/$OCF_RESOURCE_INSTANCE.fail >&2; exit 1; fi
  touch $s ;;
stop) [ ! -e $s ] || sleep ${OCF_RESKEY_drain:-0}; rm -f $s ;;
monitor) [ -e $s ] || exit 7 ;;
validate-all) ;;
*) exit 3 ;;
esac
X
  printf '#!/bin/sh\nexit 0\n' > /usr/local/bin/page-oncall
  chmod 755 /usr/lib/ocf/resource.d/books/* /usr/local/bin/page-oncall
  printf '[Service]\nExecStartPre=/bin/test ! -e /etc/site/portal.fail\nExecStart=/bin/sleep infinity\n' \
    > /etc/systemd/system/portal.service
  systemctl daemon-reload
  # On Debian 12, pgsql's "crm_attribute -p -v -INFINITY" fails with 105.
  # shellcheck disable=SC2016 # the agent expands them
  sed -i 's/crm_attribute -p \$@/crm_attribute -l reboot -n master-${OCF_RESOURCE_INSTANCE%:*} $@/' \
    /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs
}

create_database() {
  su postgres -c "$bin/initdb -N --wal-segsize=1 -A trust /srv/pg/data"
  printf '%s\n' "listen_addresses='*'" shared_buffers=8MB wal_keep_size=16MB autovacuum=off \
    "unix_socket_directories='/tmp'" wal_retrieve_retry_interval=1s >> /srv/pg/data/postgresql.conf
  echo 'host all,replication all 10.20.0.0/24 trust' >> /srv/pg/data/pg_hba.conf
  su postgres -c "$bin/pg_ctl -D /srv/pg/data -l /dev/null -w start"
}

# copy_database ADDRESS   Also the cure for a former primary. The old copy stays until the new one is whole.
copy_database() {
  rm -rf /srv/pg/new
  su postgres -c "PGCONNECT_TIMEOUT=5 $bin/pg_basebackup -h $1 -c fast -D /srv/pg/new" || return
  su postgres -c "$bin/pg_ctl -D /srv/pg/data -m immediate stop" || :
  rm -rf /srv/pg/data /srv/pg/tmp/PGSQL.lock
  mv /srv/pg/new /srv/pg/data
}

each() {
  forget_design
  write_network
  write_agents
  install -d -o postgres -g postgres /srv/pg /srv/pg/tmp
  # Neither node may start before the other has forgotten the old CIB.
  if [ "$n" = 1 ]; then
    create_database
  else
    retry 180 copy_database 10.20.0.11
    systemctl start pacemaker
  fi
}

first() {
  su postgres -c "$bin/psql -h /tmp -c 'create table orders (id uuid default gen_random_uuid())'"
  su postgres -c "$bin/pg_ctl -D /srv/pg/data -w stop"
  systemctl start pacemaker
  await_members 2
  cat > /root/old.crm <<'X'
node 1: node1 attributes room=east dongle=yes utilization cpu=8
node 2: node2 attributes room=west utilization cpu=8
primitive st-1 stonith:fence_ipmilan params ip=10.20.0.111 username=admin password=practice lanplus=1 cipher=3 \
  pcmk_host_list=node1 pcmk_delay_base=5 op monitor interval=1h op start timeout=20 interval=0
primitive st-2 stonith:fence_ipmilan params ip=10.20.0.112 username=admin password=practice lanplus=1 cipher=3 \
  pcmk_host_list=node2 op monitor interval=1h op start timeout=20 interval=0
location l-st-1 st-1 -inf: node1
location l-st-2 st-2 -inf: node2
primitive pgsql pgsql params pgctl=/usr/lib/postgresql/15/bin/pg_ctl psql=/usr/lib/postgresql/15/bin/psql \
  pgdata=/srv/pg/data tmpdir=/srv/pg/tmp socketdir=/tmp rep_mode=sync node_list="node1 node2" master_ip=10.20.0.60 \
  restore_command=false xlog_check_count=1 op monitor interval=9 timeout=120 op monitor interval=8 role=Promoted \
  timeout=120
clone ms_pg pgsql meta promotable=true notify=true clone-max=2
primitive pg_ip IPaddr2 params ip=10.20.0.60 cidr_netmask=24 op monitor interval=120
colocation c_pg inf: pg_ip ms_pg:Promoted
order o_pg Mandatory: ms_pg:promote pg_ip:start symmetrical=false
primitive ledger ocf:books:ledger params SID=LED op monitor interval=15 role=Promoted op monitor interval=5 \
  role=Unpromoted
clone ms_ledger ledger meta promotable=true clone-max=2 interleave=true
primitive ledger_ip IPaddr2 params ip=192.168.10.61 cidr_netmask=24 op monitor interval=120
colocation c_ledger 2000: ledger_ip:Started ms_ledger:Promoted
primitive web_ip IPaddr2 params ip=192.168.10.62 cidr_netmask=24 op monitor interval=120
primitive queue ocf:books:app params drain=4 op monitor interval=30 op stop timeout=300 interval=0 utilization cpu=2
primitive portal systemd:portal op monitor interval=60
group g_web web_ip queue portal
primitive licsrv ocf:books:app op monitor interval=30
location l_dongle licsrv rule -inf: not_defined dongle
primitive reports ocf:books:app params conf=/etc/site/reports.ini op monitor interval=30
location l_night reports rule 50: room eq west and date spec hours=0-5
primitive mailer ocf:books:app op monitor interval=10
primitive fax ocf:books:app op monitor interval=30
primitive oldcrm ocf:books:app op monitor interval=30 meta target-role=Stopped
tag office reports mailer
role watcher read xpath:/cib
acl_target nagios watcher
alert page "/usr/local/bin/page-oncall" select fencing nodes to oncall@example.com
property enable-acl=true placement-strategy=utilization dc-deadtime=10s stonith-timeout=25s batch-limit=30
rsc_defaults resource-stickiness=1000 migration-threshold=5
op_defaults timeout=120
X
  crm --force configure load update /root/old.crm
  retry 300 sh -c 'cibadmin --query --scope nodes | grep "STREAMING|SYNC"'

  crm_resource --ban -r mailer -N node1
  cibadmin -C -o constraints \
    -X '<rsc_location id="cli-prefer-g_web" rsc="g_web" role="Started" node="node1" score="INFINITY"/>'
  crm_resource --ban -r reports -N node2 --lifetime PT5S
  crm_resource --wait
  crm_resource --meta -r fax -p is-managed -v false
  crm_resource --fail -r mailer -N node2
  crm_resource --wait
}

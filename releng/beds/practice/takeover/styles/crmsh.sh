# shellcheck shell=sh disable=SC2154
# An old hand with crmsh. corosync.conf has tabs, comments that differ between the nodes, sections in an odd order, and
# no names. The CIB has comments, a template, sets, ms, node attributes and fencing levels.
each() {
  if [ "$n" = 1 ]; then name=castor; else name=pollux; fi
  name_machine $name eth0 eth1
  printf '%s\t%s\n' 127.0.0.1 localhost 192.168.10.11 castor 192.168.10.12 pollux 192.168.10.90 'db db.example.net' \
    > /etc/hosts
  cat > /etc/network/interfaces <<END
auto lo
iface lo inet loopback

auto eth0
iface eth0 inet static
	address 192.168.10.1$n
	netmask 255.255.255.0
	network 192.168.10.0
	broadcast 192.168.10.255
	gateway 192.168.10.1

# crossover
auto eth1
iface eth1 inet static
	address 10.20.0.1$n
	netmask 255.255.255.0
	post-up ip link set eth1 txqueuelen 5000
END
  cat > /etc/corosync/corosync.conf <<END
# Please read the corosync.conf.5 manual page
# Last edited on $name. DO NOT touch without telling the DBAs!

quorum {
	two_node:	1
	# implied by two_node, and unwanted after a power cut
	wait_for_all:	0
	provider:	corosync_votequorum
}

logging {
	to_syslog: yes
	fileline: off
	syslog_facility: daemon
	to_stderr: no
	debug: off
	logger_subsys {
		debug: off
		subsys: QUORUM
	}
}

nodelist {
	# pollux
	node {
		nodeid: 20
		ring0_addr: 10.20.0.12
	}
	# castor
	node {
		ring0_addr: 10.20.0.11
		quorum_votes: 1
		nodeid: 10
	}
}


totem {
	#token: 3000
	# The backup freezes us for a while every night.
	token:   20000
	token_retransmits_before_loss_const: 10
	cluster_name: gemini
	secauth: on

	interface {
		mcastport: 5415
		linknumber: 0
	}
	version: 2
}
END
  [ "$n" = 1 ] || echo '# copied from castor' >> /etc/corosync/corosync.conf
  allow_small_buffers
  shared_key gemini
  echo 'PCMK_logpriority=info' >> /etc/default/pacemaker
  systemctl enable --quiet --now corosync pacemaker
}

first() {
  await_members 2
  cat > /root/gemini.crm <<'END'
rsc_template worker ocf:pacemaker:Dummy \
	op monitor interval=45 timeout=30 \
	meta migration-threshold=5
primitive p_queue @worker params fake=inbound
primitive p_index @worker
primitive p_report @worker meta priority=-1
# The applications have this address in their connection strings.
primitive p_ip_db IPaddr2 \
	params ip=192.168.10.90 cidr_netmask=24 nic=eth0 iflabel=db \
	op monitor interval=20s
primitive p_db ocf:pacemaker:Stateful \
	op monitor interval=29s role=Master \
	op monitor interval=31s role=Slave
ms ms_db p_db meta master-max=1 master-node-max=1 clone-max=2 clone-node-max=1 notify=true
primitive st_castor stonith:fence_ipmilan \
	params ipaddr=10.20.0.111 login=admin passwd=practice lanplus=true cipher=3 pcmk_host_list=castor \
	op monitor interval=1h
primitive st_pollux stonith:fence_ipmilan \
	params ipaddr=10.20.0.112 login=admin passwd=practice lanplus=true cipher=3 pcmk_host_list=pollux \
	pcmk_delay_max=10 \
	op monitor interval=1h
primitive st_pdu stonith:fence_apc \
	params ip=10.20.0.201 username=apc password=practice pcmk_host_map="castor:1;pollux:2"
fencing_topology castor: st_castor st_pdu pollux: st_pollux st_pdu
location l_st_castor st_castor -inf: castor
location l_st_pollux st_pollux -inf: pollux
location l_db_room ms_db rule $role=Master 50: room eq north
colocation c_ip_on_master inf: p_ip_db ms_db:Master
colocation c_workers 200: ( p_queue p_index p_report ) p_ip_db
order o_all Mandatory: ms_db:promote p_ip_db:start ( p_queue:start p_index:start )
property no-quorum-policy=stop stonith-action=reboot pe-input-series-max=200
rsc_defaults resource-stickiness=200
op_defaults timeout=120 record-pending=true
END
  crm node attribute castor set room north
  crm node attribute pollux set room south
  crm --force configure load update /root/gemini.crm
}

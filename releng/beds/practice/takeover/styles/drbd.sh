# shellcheck shell=sh disable=SC2154
# DRBD, ext4 and an address on virtual machines, with drbdadm and crmsh. pcs is not installed.
each() {
  systemctl stop pacemaker corosync
  rm -f /var/lib/pacemaker/cib/* /var/lib/corosync/*
  nic=$(basename "$(dirname "$(grep -l "52:54:00:00:0$n:02" /sys/class/net/*/address)")")
  printf '\n# back to back\nauto %s\niface %s inet static\n\taddress 10.20.0.1%s\n\tnetmask 255.255.255.0\n' \
    "$nic" "$nic" "$n" >> /etc/network/interfaces
  ifup "$nic"
  printf '10.20.0.11\tnas1-sync\n10.20.0.12\tnas2-sync\n' >> /etc/hosts

  cat > /etc/drbd.d/global_common.conf <<'END'
global { usage-count no; }

common {
  handlers {
    fence-peer          "/usr/lib/drbd/crm-fence-peer.sh";
    after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
    # split-brain "/usr/lib/drbd/notify-split-brain.sh root";
  }
  disk { fencing resource-and-stonith; on-io-error detach; }
  net  { protocol C; }
}
END
  cat > /etc/drbd.d/share.res <<'END'
# The office's files
resource r0 {
	device    /dev/drbd7;
	disk      /dev/disk/by-id/share;
	meta-disk internal;
	net {
		cram-hmac-alg sha1;
		shared-secret "not-so-secret";
		after-sb-0pri discard-zero-changes;
	}
	syncer { rate 40M; }

	on nas2 { address 10.20.0.12:7790; }
	on nas1 { address 10.20.0.11:7790; }
}
END
  mkdir -p /srv/share
  drbdadm create-md r0
  drbdadm up r0

  cat > /etc/corosync/corosync.conf <<'END'
totem {
	version: 2
	cluster_name: nas
	token: 20000
	crypto_cipher: aes256
	crypto_hash: sha256
}
quorum {
	provider: corosync_votequorum
	two_node: 1
}
logging {
	to_syslog: yes
}
nodelist {
	node {
		name: nas1
		nodeid: 1
		ring0_addr: nas1-sync
	}
	node {
		name: nas2
		nodeid: 2
		ring0_addr: nas2-sync
	}
}
END
  shared_key nas
  systemctl start pacemaker
}

first() {
  drbdadm wait-connect r0
  # Both disks are blank, so there is nothing to copy.
  drbdadm new-current-uuid --clear-bitmap r0/0
  drbdadm primary r0
  mkfs.ext4 -q -L share /dev/drbd7
  drbdadm secondary r0
  await_members 2
  crm --force configure <<'END'
primitive drbd_r0 ocf:linbit:drbd params drbd_resource=r0 \
	op monitor interval=290s role=Promoted timeout=120s op monitor interval=310s role=Unpromoted timeout=120s \
	op start interval=0 timeout=240s op stop interval=0 timeout=100s
clone drbd_r0-clone drbd_r0 meta promotable=true promoted-max=1 clone-max=2 notify=true
primitive fs_share Filesystem params device=/dev/drbd7 directory=/srv/share fstype=ext4 options=noatime \
	op monitor interval=5min
primitive ip_share IPaddr2 params ip=192.168.10.40 cidr_netmask=24 op monitor interval=5min
group share fs_share ip_share
colocation share-on-drbd inf: share drbd_r0-clone:Promoted
order drbd-before-share Mandatory: drbd_r0-clone:promote share:start
primitive ipmi1 stonith:fence_ipmilan \
	params ip=10.20.0.111 username=admin password=calvin lanplus=1 cipher=3 pcmk_host_list=nas1
primitive ipmi2 stonith:fence_ipmilan \
	params ip=10.20.0.112 username=admin password=calvin lanplus=1 cipher=3 pcmk_host_list=nas2
location ipmi1-not-self ipmi1 -inf: nas1
location ipmi2-not-self ipmi2 -inf: nas2
rsc_defaults resource-stickiness=100
op_defaults timeout=120s
commit
END
  # DRBD's agent asks for a promotion only after its start, so an idle cluster is not yet a finished one.
  retry 300 sh -c 'sleep 5; crm_resource --locate --resource ip_share | grep "is running on"'
}

#!/bin/bash
# Runs on a node before its first boot, and does what the step scripts do on a server. /etc/practice/stand-ins lists the resource agents to replace.
set -eu
units=/etc/systemd/system

tr -d - < /proc/sys/kernel/random/uuid > /etc/machine-id
mkdir -p /var/log/{cluster,corosync}
cat > /etc/practice/rsyslog.conf <<'END'
module(load="imuxsock" SysSock.RateLimit.Interval="0")
*.info action(type="omfile" file="/var/log/messages" template="RSYSLOG_FileFormat")
END
mkdir -p $units/rsyslog.service.d
printf '[Service]\nExecStart=\nExecStart=/usr/sbin/rsyslogd -n -iNONE -f /etc/practice/rsyslog.conf\n' \
  > $units/rsyslog.service.d/practice.conf

# The room sets up the network, and the kernel is the host's.
for unit in systemd-networkd.service systemd-modules-load.service timers.target sys-kernel-{config,debug,tracing}.mount; do
  ln -sf /dev/null "$units/$unit"
done

# Debian's packages enable their servers, which only the cluster may start.
rm -f $units/multi-user.target.wants/{apache2,haproxy,mariadb,nginx,postgresql,redis-server}.service

cat > /etc/practice/sshd_config <<'END'
HostKey /etc/practice/host_key
AuthorizedKeysFile /etc/practice/authorized_keys
AuthenticationMethods publickey
PrintLastLog no
Subsystem sftp internal-sftp
END
cat > $units/practice-ssh.service <<'END'
[Unit]
DefaultDependencies=no
[Service]
ExecStart=/usr/sbin/sshd -D -f /etc/practice/sshd_config
END
echo 'PRACTICE: this node runs on your own machine. Its storage, guests and hardware are simulated.' \
  > /etc/practice/motd
# Unless the design brings its own.
grep -qxF /etc/motd /etc/practice/files || cp /etc/practice/motd /etc/motd

printf '[Unit]\nWants=practice-ssh.service rsyslog.service nftables.service\n' > $units/practice.target
printf '[Unit]\nWants=practice.target corosync.service pacemaker.service\n' > $units/practice-cluster.target

# What starts at boot follows corosync.conf, which a change can bring, edit or move aside.
conf=/etc/corosync/corosync.conf
echo 'Wants=corosync-qdevice.service' >> $units/practice-cluster.target
mkdir -p $units/{corosync,pacemaker,corosync-qdevice}.service.d
for unit in corosync pacemaker corosync-qdevice; do
  printf '[Unit]\nConditionPathExists=%s\n[Service]\n' $conf > $units/$unit.service.d/practice.conf
done
echo "ExecCondition=/bin/grep -Eq '^[[:space:]]*model:[[:space:]]*net' $conf" \
  >> $units/corosync-qdevice.service.d/practice.conf

# Debian's fence agents would fill the log with Python's deprecation warnings.
echo Environment=PYTHONWARNINGS=ignore >> $units/pacemaker.service.d/practice.conf

# A new cluster waits 20 s for more nodes before it elects a DC; here they all come at once. The design's CIB replaces this one.
install -o hacluster -g haclient -m 600 /dev/null /var/lib/pacemaker/cib/cib.xml
cat > /var/lib/pacemaker/cib/cib.xml <<'END'
<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options"><nvpair id="first-start" name="dc-deadtime" value="3s"/></cluster_property_set>
    </crm_config>
    <nodes/><resources/><constraints/>
  </configuration>
  <status/>
</cib>
END

# A node that is added to a running cluster comes without the design, and must not have Debian's sample either.
[ -e /etc/practice/design.cluster ] || rm -f $conf /etc/corosync/authkey /var/lib/pacemaker/cib/cib.xml

[ ! -e /etc/practice/owners.sh ] || sh -e /etc/practice/owners.sh
bash /etc/practice/replace.sh < /etc/practice/stand-ins

# shellcheck shell=sh
# Makes a practice node a Debian machine with the cluster's packages installed and nothing configured.
# It can be run again after any style.
units=/etc/systemd/system
blank=/var/backups/blank-etc.tar

remove_practice() {
  install -m 600 /etc/practice/host_key /etc/ssh/ssh_host_ed25519_key
  install -D -m 600 /etc/practice/authorized_keys /root/.ssh/authorized_keys
  # Sessions that are open survive this only outside the unit.
  mkdir -p /run/systemd/system/practice-ssh.service.d
  printf '[Service]\nKillMode=process\n' > /run/systemd/system/practice-ssh.service.d/keep.conf
  systemctl daemon-reload
  systemctl stop practice-ssh
  systemctl start ssh systemd-user-sessions

  xargs rm -f < /etc/practice/files
  mv /usr/lib/fence-real/* /usr/sbin
  rm -rf /etc/practice /etc/motd $units/practice* $units/*.d/practice.conf $units.control /usr/lib/fence-real \
    /run/systemd/system/practice-ssh.service.d
  find $units -name '*.d' -empty -delete
  systemctl disable --quiet corosync pacemaker pcsd
  mkdir -p /etc/network/interfaces.d
  tar -C / -cf $blank etc
}

each() {
  # The services have nothing to save, and a clean stop takes long.
  systemctl kill --signal=KILL pacemaker 2> /dev/null || :
  systemctl stop pacemaker corosync pcsd pcsd-ruby
  systemctl stop 'site-*'
  ip -o -4 address show secondary | while read -r _ nic _ address _; do ip address delete "$address" dev "$nic"; done
  nft flush ruleset
  [ ! -d /etc/practice ] || remove_practice

  ! dpkg --status sudo > /dev/null 2>&1 || SUDO_FORCE_REMOVE=yes dpkg --purge sudo
  find /etc -mindepth 1 -delete
  tar -C / -xf $blank
  rm -rf /var/lib/pacemaker/cib/* /var/lib/pacemaker/pengine/* /var/lib/corosync/* /var/lib/pcsd/known-hosts \
    /var/lib/clusterwright* /run/resource-agents/* /run/*.state /run/crm/* /dev/shm/qb-* /home/ops \
    /usr/lib/ocf/resource.d/site
  sed -i '2,$d' /root/.ssh/authorized_keys
  systemctl daemon-reload
  systemctl reset-failed
}

first() { :; }

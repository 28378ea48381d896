# shellcheck shell=sh
# Those rules of CIS level 1 for servers that a cluster can notice. The comments name them as in the profile
# cis_server_l1 of ComplianceAsCode, for rhel9 and rhel10.

# service_*_disabled
systemctl mask nfs-server.service rpcbind.service rpcbind.socket autofs.service dnsmasq.service
modules='cramfs freevxfs hfs hfsplus jffs2 usb-storage'
if grep -q platform:el9 /etc/os-release; then
  systemctl mask nftables.service
  # firewalld_loopback_traffic_restricted
  firewall-cmd --permanent --zone=trusted \
    --add-rich-rule='rule family=ipv4 source address=127.0.0.1 destination not address=127.0.0.1 drop' \
    --add-rich-rule='rule family=ipv6 source address=::1 destination not address=::1 drop'
else
  modules="$modules atm can dccp firewire-core rds sctp tipc"
fi
# firewalld_loopback_traffic_trusted
firewall-cmd --permanent --zone=trusted --add-interface=lo
firewall-cmd --reload

# kernel_module_*_disabled
for module in $modules; do
  printf '%s\n' "install $module /bin/false" "blacklist $module" > "/etc/modprobe.d/$module.conf"
done

# mount_option_*
options=nodev,nosuid,noexec
for folder in /tmp /dev/shm; do
  echo "tmpfs $folder tmpfs $options 0 0" >> /etc/fstab
  mount -o remount,$options $folder
done
echo "/var/tmp /var/tmp none bind,$options 0 0" >> /etc/fstab
mount /var/tmp

# accounts_password_pam_*, accounts_umask_*, accounts_tmout, accounts_maximum_age_login_defs, use_pam_wheel_group_for_su
printf '%s\n' minlen=14 minclass=4 maxrepeat=3 maxsequence=3 difok=2 dictcheck=1 enforce_for_root \
  >> /etc/security/pwquality.conf
sed -i -E '/^(UMASK|PASS_MAX_DAYS)/d' /etc/login.defs
printf '%s\n' 'UMASK 027' 'PASS_MAX_DAYS 365' >> /etc/login.defs
sed -i '/pam_umask/ s/$/ nousergroups/' /etc/pam.d/common-session*
sed -i '1i umask 027' /etc/profile /etc/bash.bashrc
echo 'typeset -xr TMOUT=900' > /etc/profile.d/tmout.sh
groupadd sugroup
sed -i '/pam_rootok/a auth required pam_wheel.so use_uid group=sugroup' /etc/pam.d/su

# sudo_*, sshd_*, banner_etc_issue_net_cis
echo 'Defaults use_pty, logfile=/var/log/sudo.log, timestamp_timeout=15' >> /etc/sudoers
echo 'Only for authorized users.' > /etc/issue.net
printf '%s\n' 'PermitRootLogin no' 'AllowGroups wheel' 'Banner /etc/issue.net' 'MaxAuthTries 4' 'MaxSessions 10' \
  'MaxStartups 10:30:60' 'LoginGraceTime 60' 'ClientAliveInterval 300' 'ClientAliveCountMax 1' 'LogLevel VERBOSE' \
  > /etc/ssh/sshd_config.d/00-hardening.conf
systemctl reload sshd

# sysctl_net_*
for nics in all default; do
  printf "net.ipv4.conf.$nics.%s\n" rp_filter=1 log_martians=1 accept_redirects=0 secure_redirects=0 send_redirects=0 \
    accept_source_route=0
  printf "net.ipv6.conf.$nics.%s\n" accept_ra=0 accept_redirects=0 accept_source_route=0
done > /etc/sysctl.d/60-hardening.conf
sysctl -qp /etc/sysctl.d/60-hardening.conf

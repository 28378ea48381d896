# shellcheck shell=sh
# Sourced after releng/setup.sh, by ./test and for the sweeps of releng/bed.

# need_oracles   installs the programs that judge our files. Without root, a missing one only skips its tests.
need_oracles() {
  [ "$(id -u)" -eq 0 ] || return 0
  need git:git xmllint:libxml2-utils jing:jing xsltproc:xsltproc drbdadm:drbd-utils sfdisk:fdisk parted:parted \
    pdftoppm:poppler-utils lvmconfig:lvm2 mkfs.gfs2:gfs2-utils fence_apc:fence-agents \
    virt-xml-validate:libvirt-clients virt-install:virtinst libvirtd:libvirt-daemon augparse:augeas-tools \
    shellcheck:shellcheck busybox:busybox dash:dash gawk:gawk mawk:mawk telnet:telnet sshd:openssh-server \
    ssh-keygen:openssh-client ip:iproute2 rpm:rpm rpm2cpio:rpm2cpio strace:strace cpio:cpio gpg:gnupg \
    corosync:corosync pacemakerd:pacemaker crm_verify:pacemaker-cli-utils stonith:cluster-glue pcs:pcs crm:crmsh \
    /usr/lib/ocf/resource.d/heartbeat/IPaddr2:resource-agents socat:socat pgrep:procps mmdebstrap:mmdebstrap \
    sudo:sudo dnf:dnf /usr/lib/python3/dist-packages/dnf-plugins/config_manager.py:dnf-plugins-core \
    createrepo_c:createrepo-c apt-ftparchive:apt-utils modprobe:kmod flake8:flake8 mypy:mypy strip:binutils \
    unzip:unzip redis-server:redis-server mariadbd:mariadb-server-core mariadb:mariadb-client-core \
    mkfs.ext4:e2fsprogs mkfs.xfs:xfsprogs /usr/sbin/apache2:apache2-bin testparm:samba-common-bin curl:curl \
    ping:iputils-ping pg_createcluster:postgresql nvim:neovim zsh:zsh fish:fish groff:groff-base \
    certutil:libnss3-tools openssl:openssl systemd-analyze:systemd \
    /usr/share/xml/w3c-sgml-lib/schema/dtd/REC-SVG11-20110816/svg11.dtd:w3c-sgml-lib
  command -v apt-get > /dev/null || return 0
  need libnm.so.0:libnm0 libreadline.so.8:libreadline8 libnftables.so.1:libnftables1 libedit.so.2:libedit2 \
    libyaml-0.so.2:libyaml-0-2 /etc/protocols:netbase /usr/lib/python3/dist-packages/gi:python3-gi \
    /usr/lib/python3/dist-packages/dbus:python3-dbus
  unpack nginx nginx-common apache2 mariadb-server iputils-arping bc haproxy libopentracing-c-wrapper0 \
    libopentracing1 liblua5.3-0 prometheus corosync-qdevice corosync-qnetd network-manager ifupdown netplan.io \
    libnetplan0 firewalld nftables python3-firewall python3-nftables resource-agents-paf
}

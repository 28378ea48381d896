# shellcheck shell=sh disable=SC2154 # NamespaceNodes sets $node, $repository and $work.
# Makes a node out of new namespaces, with this machine's real agents and servers. Only the daemons are missing, so
# cibadmin prints a file, and systemctl repeats what a real node has said.
set -e
hostname "$node"
oracles=$repository/.build/oracles
cd "$oracles"
exec 8< "$repository/testdata/readiness/systemctl-show.txt"
for folder in /run /usr/local; do mount -t tmpfs -o mode=755 tmpfs $folder; done
mkdir -p /run/oracles /run/postgresql /run/systemd /run/etc /run/work /usr/local/bin
chown postgres /run/postgresql
mount --bind . /run/oracles
# The CIB has all resources running on the active node.
state=inactive; [ "$node" != active ] || state=active
sed -E "s/^ActiveState=(failed|inactive)/ActiveState=$state/" <&8 > /run/units
cp "$work/cib.xml" /run/cib.xml
cd /
for folder in /srv /opt /var/lib /var/log; do mount -t tmpfs -o mode=755 tmpfs $folder; done
mkdir -p /var/log/corosync /var/lib/corosync /var/lib/samba
mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work overlay /etc
echo /run/oracles/usr/lib/*-linux-gnu > /etc/ld.so.conf.d/oracles.conf
ldconfig -X -i -C /etc/ld.so.cache
: > /etc/fstab
PATH=/usr/local/bin:/usr/sbin:/usr/bin:/run/oracles/usr/sbin
ip link set lo up
ip link add lan up type veth peer name switch
ip link set switch up
ip address add 192.0.2.1/24 dev lan

put() { file=$1; shift; mkdir -p "${file%/*}"; printf '%s\n' "$@" >> "$file"; }
script() { file=$1; shift; put "$file" '#!/bin/sh' "$@"; chmod 755 "$file"; }
listen() {
  socat "TCP4-LISTEN:$1" /dev/null > /dev/null 2>&1 &
  until ss -ltn | grep -q ":${1%%,*} "; do sleep 0.01; done
}
hold() { ip address add "192.0.2.$1/24" dev lan; }
greet() { # the end of the address, port
  socat "TCP4-LISTEN:$2,bind=192.0.2.$1,fork" 'SYSTEM:echo 220 ready; cat' > /dev/null 2>&1 &
  until ss -ltn | grep -q "192.0.2.$1:$2 "; do sleep 0.01; done
}
# Nobody answers for this file system.
hang() { exec 9<> /dev/fuse; mount -i -t fuse -o fd=9,rootmode=40000,user_id=0,group_id=0 hung "$1"; }
# The real one cannot connect without the node's /dev/shm.
mount -t tmpfs tmpfs /dev/shm
: > /dev/shm/qb-cib
script /usr/local/bin/cibadmin '[ -e /dev/shm/qb-cib ] && cat /run/cib.xml'
# shellcheck disable=SC2016 # that script expands them
script /usr/local/bin/systemctl 'shift 4' 'for unit; do grep -qx "Id=$unit" /run/units || unit=absent.service' \
  'awk -v RS= -v id="Id=$unit" "index(\$0, id)" /run/units; echo; done'
cp -a /usr/lib/ocf /usr/local/ocf
mount --bind /usr/local/ocf /usr/lib/ocf
cp -a /run/oracles/usr/lib/ocf/. /usr/lib/ocf
agent() { script "/usr/lib/ocf/resource.d/site/$1" "[ \$1 != meta-data ] || exec echo '<resource-agent></resource-agent>'" "$2"; }
# As resource-agents 4.17 describes it on EL.
check_links() {
  sed -i '/<parameters>/a<parameter name="check_link_status"><content type="string" default="true"/></parameter>' \
    /usr/lib/ocf/resource.d/heartbeat/IPaddr
}
rule() { nft "add table inet t; add chain inet t in { type filter hook input priority 0; }; add rule inet t in $*"; }
apache() {
  put "$PWD/conf" 'LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so' 'ServerName a' \
    "ErrorLog $PWD/log" "$@"
}
nginx() { put "$PWD/conf" "pid $PWD/pid; error_log $PWD/log; events {} http { server { $* } }"; }
guest() {
  put "$PWD/conf" "<domain type='qemu'><name>g</name><memory>1024</memory><os><type>hvm</type></os>" \
    "<devices>$*</devices></domain>"
}
stateful_guest() { # the end of its UUID
  uuid=00000000-0000-0000-0000-0000000000$1
  guest ''
  sed -i "s|</name>|&<uuid>$uuid</uuid>|" conf
  mkdir -p /etc/libvirt/guest-state.d /etc/libvirt/hooks/qemu.d /usr/local/sbin
  put "/etc/libvirt/guest-state.d/$uuid.conf" "$PWD/state"
  touch /etc/libvirt/hooks/qemu.d/clusterwright-guest-state /usr/local/sbin/clusterwright-guest-state
}
database() { put "$PWD/data/PG_VERSION" 15; put "$PWD/data/postgresql.conf" "$@"; chown -R postgres "$PWD/data"; }
unit() { # name, command, more of what systemctl shows
  name=$1 command=$2
  shift 2
  put /run/units '' "Id=$name.service" LoadState=loaded "ActiveState=$state" \
    "ExecStart={ path=${command%% *} ; argv[]=$command ; ignore_errors=no ; }" "$@"
}
more() { sed -i "/^Id=$1.service/a$2" /run/units; } # name, a line of what systemctl shows
dead() { sed -i "/^Id=$1.service/,/^ActiveState/s/^ActiveState=.*/ActiveState=${2:-failed}/" /run/units; }
certificate() { # file, the days from now when it begins and ends, name, file of its issuer. It has its key too.
  pem=$1 issuer=${5:-$1}
  put ./ca.cnf '[ca]' default_ca=c '[c]' database=index new_certs_dir=/run rand_serial=yes default_md=sha256 policy=p \
    unique_subject=no copy_extensions=copy '[p]' commonName=supplied
  : > index
  openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$pem" -out csr \
    -subj "/CN=${4:-shop.example}" -addext "subjectAltName=DNS:${4:-shop.example}" 2> /dev/null
  signer=-selfsign; [ "$issuer" = "$pem" ] || signer="-cert $issuer"
  # shellcheck disable=SC2086 # it may be two words
  openssl ca -batch -notext -config ca.cnf $signer -keyfile "$issuer" -in csr -out crt \
    -startdate "$(date -ud "$2 days" +%Y%m%d%H%M%SZ)" -enddate "$(date -ud "$3 days" +%Y%m%d%H%M%SZ)" 2> /dev/null
  cat crt >> "$pem"
}
# The real dpkg or rpm, with a database that has only these packages.
deb() { # name, version, file
  put /var/lib/dpkg/status "Package: $1" 'Status: install ok installed' 'Architecture: all' "Version: $2" \
    'Maintainer: a' 'Description: a' ''
  put "/var/lib/dpkg/info/$1.list" "$3"
}
rpm_of() { # name, version, file
  put "/run/$1.spec" "Name: $1" "Version: $2" 'Release: 1' 'Summary: a' 'License: a' 'AutoReqProv: no' %description \
    %install "install -D $3 %{buildroot}$3" %files "$3"
  put /etc/rpm/macros '%_dbpath /var/lib/rpm' '%_topdir /run/rpm'
  rpmbuild --quiet -bb "/run/$1.spec" > /dev/null 2>&1
  rpm --install --justdb --nodeps /run/rpm/RPMS/*/"$1"-*.rpm 2> /dev/null
}
# Files of the account games. Its scripts run a program of its own, so that strace also shows one that is only sourced.
theirs() { chown -h games "$@"; }
their_program() { mkdir -p "${1%/*}"; cp "${2:-/bin/true}" "$1"; theirs "$1"; }
their_script() { their_program "$1.tool"; script "$1" "$1.tool"; theirs "$1"; }
their_module() { their_program "$1" /usr/lib/apache2/modules/mod_alias.so; }
let_games_write() {
  /usr/bin/python3 -c 'import os, pwd, struct, sys
entries = [(1, 7, -1), (2, 7, pwd.getpwnam("games").pw_uid), (4, 5, -1), (16, 7, -1), (32, 5, -1)]
acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
os.setxattr(sys.argv[1], "system.posix_acl_access", acl)' "$1"
}

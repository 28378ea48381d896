#!/bin/sh
# Turns a node of lab.cluster into one that was built by hand, with real agents and servers.
# A folder in /var/volumes stands for a shared disk.
#   build.sh node      on each node; /root has the packages of nginx
#   build.sh cib       then on one of them
#   build.sh down      prints the services that a client does not reach
set -eu
grep -qsx clusterwright /run/systemd/container || { echo "this is no practice node" >&2; exit 2; }
cd /

forget_design() {
  systemctl stop pacemaker
  rm -rf /var/lib/pacemaker/cib/* /etc/pacemaker/cib.xml /var/lib/clusterwright* /var/lib/practice/disks/* \
    /etc/practice/design.cluster /etc/practice/stack /etc/drbd.d/*.res /etc/systemd/network/*.link \
    /etc/network/interfaces.d/*
  : > /etc/practice/mounts
  cp /usr/lib/ocf/real/Filesystem /usr/lib/ocf/resource.d/heartbeat/
  ln -sf /bin/true /usr/sbin/modprobe
  echo 'flush ruleset' | tee /etc/nftables.conf | nft -f -
  mkdir -p /var/volumes/pg /var/volumes/my /var/volumes/www /srv/pg /srv/www /etc/shop /opt/orders
}

web_servers() {
  cat /etc/ssl/certs/ssl-cert-snakeoil.pem /etc/ssl/private/ssl-cert-snakeoil.key > /etc/haproxy/shop.pem
  cp /etc/haproxy/shop.pem /etc/shop/static.pem
  echo 'ServerName shop.example' > /etc/apache2/conf-enabled/shop.conf
  echo 'Listen 0.0.0.0:80' > /etc/apache2/ports.conf
  printf '%s\n' global ' maxconn 50' ' user haproxy' 'frontend shop' ' mode http' ' timeout client 5s' \
    ' bind 172.16.5.62:443 ssl crt /etc/haproxy/shop.pem' ' http-request return status 200' > /etc/haproxy/haproxy.cfg
  for package in /root/nginx*.deb; do dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink; done
  echo static > /var/volumes/www/index.html
  echo 'server { listen 192.168.10.66:8443 ssl; root /srv/www; access_log /var/log/nginx/static.log;
    ssl_certificate /etc/shop/static.pem; ssl_certificate_key /etc/shop/static.pem; }' > /etc/nginx/conf.d/static.conf
}

databases() {
  install -d -o postgres -g postgres -m 700 /var/volumes/pg/data
  runuser -u postgres -- /usr/lib/postgresql/15/bin/initdb -N -A trust --wal-segsize=1 /var/volumes/pg/data
  printf '%s\n' "listen_addresses = '*'" 'shared_buffers = 8MB' >> /var/volumes/pg/data/postgresql.conf
  echo 'host all all 192.168.10.0/24 trust' >> /var/volumes/pg/data/pg_hba.conf
  printf '%s\n' '[mysqld]' 'bind-address = 0.0.0.0' 'innodb_log_file_size = 4M' 'innodb_buffer_pool_size = 16M' \
    skip-name-resolve > /etc/mysql/mariadb.conf.d/99-shop.cnf
  mariadb-install-db --user=mysql --datadir=/var/volumes/my
  printf '%s\n' 'bind 0.0.0.0' 'protected-mode no' 'dir /var/lib/redis' 'hz 1' \
    'logfile /var/log/redis/redis-server.log' > /etc/redis/redis.conf
}

own_programs() {
  useradd --system --uid 880 orders
  install -d -o orders /var/lib/orders
  echo PORT=8081 > /etc/shop/orders.env
  echo open > /etc/shop/greeting
  install /dev/stdin /opt/orders/serve <<'END'
#!/bin/sh -e
date >> /var/lib/orders/starts
greeting=$(cat /etc/shop/greeting)
exec socat "TCP4-LISTEN:$PORT,fork,reuseaddr" "SYSTEM:echo $greeting"
END
  printf '%s\n' '[Service]' User=orders EnvironmentFile=/etc/shop/orders.env ExecStart=/opt/orders/serve '[Install]' \
    WantedBy=practice.target > /etc/systemd/system/orders.service
  echo 'size 10' > /etc/shop/queue.conf
  install -D /dev/stdin /usr/lib/ocf/resource.d/shop/queue <<'END'
#!/bin/sh
case $1 in
start) cp "${OCF_RESKEY_config:-/etc/shop/queue.conf}" /run/queue ;;
stop) rm -f /run/queue ;;
monitor) [ -e /run/queue ] || exit 7 ;;
meta-data) echo '<resource-agent name="queue"><version>1.0</version><parameters><parameter name="config">
  <content type="string" default="/etc/shop/queue.conf"/></parameter></parameters><actions/></resource-agent>' ;;
*) exit 3 ;;
esac
END
  systemctl disable apache2 haproxy redis-server postgresql mariadb
  systemctl daemon-reload
}

primitive() { # ID, agent, parameters
  echo "$2" | awk -F : -v id="$1" '{ printf "<primitive id=\"%s\" class=\"%s\" type=\"%s\"%s>", id, $1, $NF,
    NF == 3 ? " provider=\"" $2 "\"" : "" }'
  id=$1
  shift 2
  # Without its agent a stop fails too, and the survivor would fence itself before the comparison.
  echo "<operations><op id='$id-stop' name='stop' interval='0' on-fail='block'/>"
  echo "<op id='$id-monitor' name='monitor' interval='1h'/></operations><instance_attributes id='$id-set'>"
  for pair; do echo "<nvpair id='$id-set-${pair%%=*}' name='${pair%%=*}' value='${pair#*=}'/>"; done
  echo '</instance_attributes></primitive>'
}
group() { echo "<group id='$1'>$(primitive "$1_ip" ocf:heartbeat:IPaddr2 "ip=$2" cidr_netmask=24 ${4:+"$4"})$3</group>"; }
volume() {
  primitive "$1_fs" ocf:heartbeat:Filesystem "device=/var/volumes/$1" "directory=$2" fstype=none options=bind \
    force_unmount=false
}
resources() {
  for n in 1 2; do
    primitive bmc$n stonith:fence_ipmilan ip=10.20.0.11$n username=admin password=practice lanplus=1 cipher=3 \
      pcmk_host_list=shop$n
  done
  programs=/usr/lib/postgresql/15/bin
  group web 192.168.10.61 "$(primitive apache ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status)"
  group proxy 172.16.5.62 "$(primitive haproxy systemd:haproxy)" nic=eth2
  group pg 192.168.10.63 "$(volume pg /srv/pg; primitive postgres ocf:heartbeat:pgsql pgctl=$programs/pg_ctl \
    psql=$programs/psql pgdata=/srv/pg/data logfile=/var/log/postgresql/shop.log)"
  group app 192.168.10.64 "$(primitive queue ocf:shop:queue; primitive orders systemd:orders)"
  group cache 192.168.10.65 "$(primitive redis systemd:redis-server)"
  group static 192.168.10.66 "$(volume www /srv/www; primitive nginx systemd:nginx)"
  group my 192.168.10.67 "$(volume my /var/lib/mysql; primitive mariadb systemd:mariadb)"
}

reach() { name=$1; shift; timeout 10 "$@" > /dev/null 2>&1 || echo "$name"; }

case $1 in
node) forget_design; web_servers; databases; own_programs ;;
cib)
  until cibadmin --query | grep -q dc-version; do sleep 2; done
  crm_attribute --name stonith-action --update off
  crm_attribute --type op_defaults --name timeout --update 60s
  crm_attribute --type rsc_defaults --name resource-stickiness --update 100
  crm_attribute --node shop2 --name standby --update on
  echo "<resources>$(resources)</resources>" | cibadmin --replace --scope resources --xml-pipe
  crm_resource --wait
  crm_attribute --node shop2 --name standby --delete ;;
down)
  reach web curl -f http://192.168.10.61/
  reach proxy curl -fk https://172.16.5.62/
  reach pg /usr/lib/postgresql/15/bin/psql -h 192.168.10.63 -U postgres -c 'select 1'
  reach app socat -u TCP:192.168.10.64:8081 -
  reach cache redis-cli -h 192.168.10.65 ping
  reach static curl -fk https://192.168.10.66:8443/
  reach my socat -u OPEN:/dev/null TCP:192.168.10.67:3306 ;;
*) exit 2 ;;
esac

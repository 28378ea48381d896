#!/bin/sh
# A Debian node on which a server's package has just been installed. It runs the commands on standard input.
# Its files are this machine's and the unpacked packages'; what it writes stays in memory. Its network leads nowhere.
# usage: unshare --mount --net --ipc --uts --pid --fork sh fresh-node.sh AGENT UNPACKED EMPTY-DIRECTORY
set -eu
export PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin
[ $$ = 1 ] || { echo "fresh-node.sh needs namespaces of its own" >&2; exit 2; }

if [ $# = 3 ]; then
	mount -t tmpfs tmpfs "$3"
	cp "$0" "$3/fresh-node.sh"
	cd "$3"
	mkdir root layers
	for directory in usr etc var; do
		mkdir root/$directory layers/$directory layers/$directory.work
		mount -t overlay overlay root/$directory \
			-o "lowerdir=/$directory:$2/$directory,upperdir=layers/$directory,workdir=layers/$directory.work"
	done
	cp -P /bin /sbin /lib* fresh-node.sh root
	cd root
	mkdir dev proc sys run srv root
	mkdir -m 1777 tmp dev/shm run/lock
	cp -a /dev/null /dev/zero /dev/random /dev/urandom /dev/fd /dev/stdin /dev/stdout /dev/stderr dev
	mount -t proc proc proc
	mount -t sysfs -o ro sysfs sys
	exec env -i PATH="$PATH" chroot . sh /fresh-node.sh "$1"
fi

hostname node1
printf '%s\n' '127.0.0.1 localhost' '192.0.2.11 node1' > /etc/hosts
ip link add eth0 type veth peer name switch
for link in lo eth0 switch; do ip link set $link up; done
ip address add 192.0.2.11/24 dev eth0
mkdir /run/resource-agents /srv/data
# No Pacemaker is there to take node attributes, and sync would wait for the disks of the machine.
for program in attrd_updater crm_attribute crm_master sync; do
	ln -sf /bin/true /usr/sbin/$program
done

# What the packages' scripts do.
case $1 in
nginx)
	ln -sf ../sites-available/default /etc/nginx/sites-enabled/default
	cp /usr/share/nginx/html/index.html /var/www/html/index.nginx-debian.html ;;
apache)
	a2enmod -q mpm_event authz_host auth_basic access_compat authn_file authz_user alias dir autoindex env mime \
		negotiation setenvif filter deflate status reqtimeout
	a2ensite -q 000-default
	echo '<html></html>' > /var/www/html/index.html ;;
mysql)
	id mysql || useradd --system --user-group mysql
	mkdir -p /var/lib/mysql
	mount -t tmpfs tmpfs /var/lib/mysql
	install -d -o mysql /run/mysqld
	mariadb-install-db --rpm --cross-bootstrap --user=mysql --disable-log-bin --skip-test-db ;;
pgsql)
	for directory in /etc/postgresql /var/lib/postgresql; do mount -t tmpfs -o mode=755 tmpfs $directory; done
	install -d -o postgres -g postgres -m 2775 /run/postgresql
	pg_createcluster --locale C "$(ls /usr/lib/postgresql)" main -- --no-sync ;;
esac
export OCF_ROOT=/usr/lib/ocf HA_LOGFILE=/dev/stderr
sh -e

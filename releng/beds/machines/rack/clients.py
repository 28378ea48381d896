"""The client for each kind of service."""
import re
import shlex

from cluster import Cluster
from console import Console
from design import PASSWORD, Design, Network, read_bundle
from guest_writes import Guests
from host import Failure
from rack import CLIENT
from workloads import Several, Workload

STORE_REQUEST = rb"""#!/bin/sh -e
echo "$QUERY_STRING" >> /var/www/records/client
sync /var/www/records/client /var/www/records
printf 'Content-Type: text/plain\n\nstored'
"""
MAKE_IMAGE = """
cd "$(mktemp -d)"
mkdir bin cgi-bin
cat > cgi-bin/store
chmod 755 . cgi-bin/store
cp /usr/bin/busybox bin
for program in sh sync true httpd; do ln -s busybox bin/$program; done
tar -c . | podman import --change 'CMD ["/bin/httpd", "-f", "-p", "8080"]' --change 'STOPSIGNAL 9' - "$1"
sync
"""


def read_files(console: Console, folder: str) -> list[str]:
    return console.run(f"sync; echo 3 > /proc/sys/vm/drop_caches; cat {shlex.quote(folder)}/*").split()


class Nfs(Workload):
    title = "an NFS client that writes under a lock"
    server = "exportfs"

    def packages(self) -> list[str]:
        return [*super().packages(), "nfs-common"]

    def folder(self) -> str:
        return self.design.of_type("exportfs")[0].parameters["directory"]

    def prepare(self, cluster: Cluster) -> None:
        consoles = cluster.rack.consoles
        consoles[self.active_node(cluster)].run(f"mkdir -m 777 {shlex.quote(self.folder())}/records")
        consoles[CLIENT].run(shlex.join(["mount", "-t", "nfs", f"{self.address()}:{self.folder()}", "/mnt"]), 300)

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {CLIENT: ["file", "/mnt/records/client", name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [read_files(self.on_server(cluster), f"{self.folder()}/records")]


class Postgresql(Workload):
    title = "a PostgreSQL client that commits, and holds a transaction open"
    server = "pgsql|postgresql"
    transparent = False

    def packages(self) -> list[str]:
        return [*super().packages(), "python3-psycopg2"]

    def query(self, cluster: Cluster, sql: str) -> str:
        return self.on_server(cluster).run(
            "cd / && runuser -u postgres -- psql -qAt -v ON_ERROR_STOP=1", stdin=sql.encode())

    def prepare(self, cluster: Cluster) -> None:
        self.query(cluster, f"CREATE USER writer PASSWORD '{PASSWORD}'; CREATE TABLE records (record text);"
                            " GRANT INSERT ON records TO writer;")

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        dsn = (f"host={self.address()} dbname=postgres user=writer password={PASSWORD} connect_timeout=10 "
               "tcp_user_timeout=20000 keepalives_idle=10 keepalives_interval=5")
        return {CLIENT: ["postgresql", dsn, name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [self.query(cluster, "SELECT record FROM records;").split()]


class Paf(Postgresql):
    server = "pgsqlms"

    def repair(self, console: Console) -> None:
        for path, script in read_bundle(self.design.bundles[console.name]).items():
            if path.startswith("steps/46-paf-"):
                console.run("cat > /run/paf.sh && sh /run/paf.sh rebuild", 300, stdin=script)

    def stored(self, cluster: Cluster) -> list[list[str]]:
        standbys = self.query(cluster, "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming';")
        if len(standbys.split()) != len(cluster.members) - 1:
            raise Failure(f"these standbys stream: {standbys.split()}")
        return super().stored(cluster)


class Mariadb(Workload):
    title = "a MariaDB client that commits, and holds a transaction open"
    server = "mariadb|mysql"
    transparent = False

    def packages(self) -> list[str]:
        return [*super().packages(), "python3-pymysql"]

    def query(self, cluster: Cluster, sql: str) -> str:
        return self.on_server(cluster).run("mariadb --skip-column-names", stdin=sql.encode())

    def prepare(self, cluster: Cluster) -> None:
        self.query(cluster, "CREATE DATABASE IF NOT EXISTS writer;"
                            " CREATE OR REPLACE TABLE writer.records (record text);"
                            f" GRANT INSERT ON writer.records TO writer IDENTIFIED BY '{PASSWORD}';")

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {CLIENT: ["mariadb", self.address(), PASSWORD, name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [self.query(cluster, "SELECT record FROM writer.records;").split()]


class Iscsi(Workload):
    title = "an iSCSI initiator with a file system on the LUN"
    server = "iSCSITarget"

    def packages(self) -> list[str]:
        return [*super().packages(), "open-iscsi"]

    def prepare(self, cluster: Cluster) -> None:
        target = self.beside_server(self.server).parameters
        node = shlex.join(["iscsiadm", "-m", "node", "-T", target["iqn"], "-p", self.address()])
        login = {"authmethod": "CHAP", "username": target["incoming_username"], "password": target["incoming_password"]}
        cluster.rack.consoles[CLIENT].run("; ".join([
            "set -e", "! mountpoint -q /srv/lun || exit 0",
            f"echo InitiatorName={target['allowed_initiators'].split()[0]} > /etc/iscsi/initiatorname.iscsi",
            "systemctl restart iscsid", f"{node} -o new",
            *(f"{node} -o update -n node.session.auth.{key} -v {shlex.quote(value)}" for key, value in login.items()),
            f"{node} --login", "until lun=$(ls /dev/disk/by-path/*-iscsi-*); do sleep 1; done",
            "mkfs.ext4 -q $lun", "mount --mkdir $lun /srv/lun", "mkdir /srv/lun/records"]), 120)

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {CLIENT: ["file", "/srv/lun/records/client", name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [read_files(cluster.rack.consoles[CLIENT], "/srv/lun/records")]


class Samba(Workload):
    title = "an SMB client that opens its file for each record"
    server = "smbd"
    transparent = False

    def packages(self) -> list[str]:
        return [*super().packages(), "cifs-utils"]

    def folder(self) -> str:
        return self.beside_server("Filesystem").parameters["directory"] + "/export/records"

    def prepare(self, cluster: Cluster) -> None:
        for node in cluster.rack.nodes:
            cluster.rack.consoles[node].run("id writer || useradd --uid 2000 writer")
        self.on_server(cluster).run(f"install -d -o writer {shlex.quote(self.folder())} && smbpasswd -s -a writer",
                                    stdin=f"{PASSWORD}\n".encode() * 2)
        share = f"//{self.address()}/{self.beside_server(self.server).group}"
        cluster.rack.consoles[CLIENT].run("mountpoint -q /srv/share || mount --mkdir -t cifs "
                                          f"-o username=writer,password={PASSWORD} {share} /srv/share", 120)

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {CLIENT: ["reopen", "/srv/share/records/client", name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [read_files(self.on_server(cluster), self.folder())]


class Http(Workload):
    title = "an HTTP client whose requests a CGI script stores"
    server = "apache2?"
    transparent = False

    def prepare(self, cluster: Cluster) -> None:
        for node in cluster.rack.nodes:
            # a2enmod would choose cgid, which only starts with the server.
            cluster.rack.consoles[node].run(
                "cd /usr/lib/cgi-bin && cat > store && chmod 755 store "
                "&& ln -sf ../mods-available/cgi.load /etc/apache2/mods-enabled && sync", stdin=STORE_REQUEST)
        self.on_server(cluster).run("install -d -o www-data /var/www/records && apache2ctl graceful")

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        """If the design has HAProxy, the requests go through that."""
        proxy = read_bundle(self.design.bundles[cluster.rack.nodes[0]]).get("files/etc/haproxy/haproxy.cfg", b"")
        host = next(iter(re.findall(r"bind (\S+)", proxy.decode())), self.address())
        return {CLIENT: ["http", f"http://{host}/cgi-bin/store", name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [read_files(self.on_server(cluster), "/var/www/records")]


class Container(Workload):
    """The design must mount a volume at /var/www/records, and publish port 8080."""
    title = "an HTTP client whose requests a container stores"
    server = "podman"
    transparent = False

    def packages(self) -> list[str]:
        return [*super().packages(), "busybox-static"]

    def provide(self, cluster: Cluster) -> None:
        image = self.beside_server(self.server).parameters["image"]
        for node in cluster.rack.nodes:
            cluster.rack.consoles[node].run(f"sh -ec {shlex.quote(MAKE_IMAGE)} - {shlex.quote(image)}", 300,
                                            stdin=STORE_REQUEST)

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {CLIENT: ["http", f"http://{self.address()}:8080/cgi-bin/store", name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        options = self.beside_server(self.server).parameters["run_opts"]
        return [read_files(self.on_server(cluster), re.findall(r"(\S+):/var/www/records", options)[0])]


class Redis(Workload):
    title = "a Redis client"
    server = "redis-server"
    transparent = False

    def configure(self, cluster: Cluster) -> None:
        for node in cluster.rack.nodes:
            cluster.rack.consoles[node].run("echo 'bind *' >> /etc/redis/redis.conf")
            cluster.rack.consoles[node].run("echo 'protected-mode no' >> /etc/redis/redis.conf")

    def prepare(self, cluster: Cluster) -> None:
        settings = {"bind": "*", "protected-mode": "no", "appendfsync": "always", "appendonly": "yes"}
        lines = "".join(f"{key} {value}\n" for key, value in settings.items())
        for node in cluster.rack.nodes:
            cluster.rack.consoles[node].run("cat >> /etc/redis/redis.conf && sync", stdin=lines.encode())
        self.on_server(cluster).run(shlex.join(["redis-cli", "-e", "config", "set", *lines.split()]))

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {CLIENT: ["redis", self.address(), name]}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [self.on_server(cluster).run("redis-cli -e lrange records 0 -1").split()]


class Gfs2(Workload):
    title = "a writer on each node, with a file of its own and a common file that it locks"
    # A writer ends with its node, and when its node leaves the cluster.
    transparent = False
    writes_on_nodes = True

    def folder(self) -> str:
        mounts = [r for r in self.design.of_type("Filesystem") if r.parameters.get("fstype") == "gfs2"]
        return mounts[0].parameters["directory"] + "/records"

    def client_network(self) -> Network | None:
        return None

    def active_node(self, cluster: Cluster) -> str:
        return cluster.rack.nodes[0]

    def prepare(self, cluster: Cluster) -> None:
        self.on_server(cluster).run(f"mkdir {shlex.quote(self.folder())}")

    def commands(self, cluster: Cluster, name: str) -> dict[str, list[str]]:
        return {node: ["file", f"{self.folder()}/{node}", f"{node}-{name}", f"{self.folder()}/common"]
                for node in cluster.rack.nodes}

    def stored(self, cluster: Cluster) -> list[list[str]]:
        return [read_files(cluster.rack.consoles[node], self.folder()) for node in cluster.rack.nodes]


def choose(design: Design) -> Workload:
    clients = [kind(design) for kind in (Nfs, Postgresql, Paf, Mariadb, Iscsi, Samba, Http, Container, Redis)
               if design.of_type(kind.server)]
    if clients:
        return Several(clients) if len(clients) > 1 else clients[0]
    if any(resource.parameters.get("fstype") == "gfs2" for resource in design.of_type("Filesystem")):
        return Gfs2(design)
    return Guests(design) if design.guests else Workload(design)

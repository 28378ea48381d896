"""EL's packages: which of Debian's stand in for each, and where EL's differ.

The comments name the spec files. They are OpenELA's for EL9, or for EL8 where noted, and ELRepo's.
"""
from dataclasses import dataclass

SERVER_NAME = "packages.test"
KMOD = "kmod-drbd9x"


@dataclass(frozen=True)
class Package:
    repository: str
    # The Debian packages whose files it has.
    debian: str = ""
    requires: str = ""
    # A script that runs on this host, in the folder with those files.
    edit: str = ""
    # Sections of the spec file.
    scriptlets: str = ""
    provides: str = ""


def repository_section(name: str, is_enabled: bool) -> str:
    return f"[{name}]\nname={name}\nbaseurl=http://{SERVER_NAME}/{name}\ngpgcheck=0\nenabled={int(is_enabled)}\n"


def write(path: str, text: str, mode: str = "644") -> str:
    return f"install -D -m {mode} /dev/stdin {path} << 'END'\n{text}END\n"


def account(user: str, group: str, number: int, home: str, shell: str = "/sbin/nologin") -> str:
    return (f"%pre\ngroupadd -o -g {number} {group}\n"
            f"useradd -r -M -o -u {number} -g {group} -d {home} -s {shell} {user}\n")


# Their files are in the image already.
INSTALLED = ("NetworkManager chrony dnf-plugins-core e2fsprogs ethtool firewalld iputils lvm2 openssh-clients parted "
             "python3 systemd xfsprogs").split()
# Debian's packages depend on these, but nothing here uses them.
UNUSED = "libllvm.*|libz3.*|locales.*|postgresql(-client)?-common|ssl-cert|ucf|fonts-.*|libjs-.*|cluster-glue"

PACKAGES = {name: Package("baseos") for name in INSTALLED} | {
    name: Package("baseos", name) for name in "bc ipmitool mdadm policycoreutils-python-utils rsync tar".split()
} | {
    "bash": Package("baseos", provides="/bin/sh"),
    "systemd": Package("baseos", scriptlets="""%transfiletriggerin -- /usr/lib
cat > /dev/null
ldconfig; systemd-sysusers; systemd-tmpfiles --create; systemctl daemon-reload; udevadm control --reload
"""),
    "NetworkManager-config-server": Package("baseos", edit=write(
        "usr/lib/NetworkManager/conf.d/00-server.conf", "[main]\nno-auto-default=*\nignore-carrier=*\n")),
    # corosync.spec has no corosync.conf, starts nothing, and has another folder for the log.
    "corosync": Package("highavailability", "corosync",
                        edit="rm etc/corosync/corosync.conf; mv var/log/corosync var/log/cluster"),
    # pacemaker.spec of EL8 has a fixed account, and makes no key.
    "pacemaker": Package(
        "highavailability", "pacemaker pacemaker-common pacemaker-cli-utils pacemaker-resource-agents",
        "resource-agents", scriptlets=account("hacluster", "haclient", 189, "/home/hacluster") + """%post
chown -R hacluster:haclient /var/lib/pacemaker /var/log/pacemaker
chmod -R 750 /var/lib/pacemaker
chmod -R 770 /var/log/pacemaker
"""),
    "pcs": Package("highavailability", "pcs", "pacemaker", "chmod 700 var/lib/pcsd"),
    # resource-agents.spec of EL8 requires the NFS server, whether or not the cluster has one.
    "resource-agents": Package("highavailability", "resource-agents net-tools libxml2-utils", "nfs-utils"),
    "fence-agents-ipmilan": Package("highavailability", "fence-agents-ipmilan"),
    "fence-agents-sbd": Package("highavailability", "fence-agents-sbd", "sbd"),
    "sbd": Package("highavailability", "sbd"),
    # nfs-utils.spec has server and client in one package, and statd's files in a folder of rpcuser.
    "nfs-utils": Package(
        "baseos", "nfs-common nfs-kernel-server",
        edit="""rm usr/lib/systemd/system/nfs-common.service usr/lib/systemd/system/nfs-kernel-server.service
mkdir -m 700 var/lib/nfs/statd var/lib/nfs/rpc_pipefs
mv var/lib/nfs/sm* var/lib/nfs/statd
touch etc/exports var/lib/nfs/etab var/lib/nfs/rmtab
""" + write("etc/idmapd.conf", "[Mapping]\nNobody-Group=nogroup\n") + write(
            "etc/nfs.conf",
            "[general]\npipefs-directory=/var/lib/nfs/rpc_pipefs\n[statd]\nstate-directory-path=/var/lib/nfs/statd\n")
        + write("usr/lib/systemd/system/var-lib-nfs-rpc_pipefs.mount", """[Unit]
DefaultDependencies=no
After=systemd-tmpfiles-setup.service
Conflicts=umount.target
[Mount]
What=sunrpc
Where=/var/lib/nfs/rpc_pipefs
Type=rpc_pipefs
""") + write("usr/lib/systemd/system/rpc_pipefs.target",
             "[Unit]\nRequires=var-lib-nfs-rpc_pipefs.mount\nAfter=var-lib-nfs-rpc_pipefs.mount\n"),
        scriptlets=account("rpcuser", "rpcuser", 29, "/var/lib/nfs") + """%post
chown -R rpcuser: /var/lib/nfs/statd
systemctl enable --now nfs-client.target || :
"""),
    "rpcbind": Package("baseos", "rpcbind", scriptlets=account("_rpc", "rpc", 32, "/run/rpcbind")
                       + "%post\nsystemctl --no-reload enable rpcbind.socket rpcbind.service || :\n"),
    # postgresql.spec has its programs in /usr/bin and an empty data directory. The unit is from postgresql-setup.
    "postgresql-server": Package(
        "appstream", "postgresql-17 postgresql-client-17",
        edit="""mkdir -p usr/bin var/lib/pgsql/data var/lib/pgsql/backups
rm -r usr/lib/postgresql/17/lib/bitcode usr/lib/postgresql/17/lib/llvmjit*
ln -rs usr/lib/postgresql/17/bin/* usr/bin
""" + write("usr/lib/tmpfiles.d/postgresql.conf", "d /run/postgresql 0755 postgres postgres\n")
        + write("usr/lib/systemd/system/postgresql.service", """[Unit]
After=network.target
[Service]
Type=notify
User=postgres
ExecStart=/usr/bin/postgres -D /var/lib/pgsql/data
KillMode=mixed
KillSignal=SIGINT
[Install]
WantedBy=multi-user.target
"""),
        scriptlets=account("postgres", "postgres", 26, "/var/lib/pgsql", "/bin/bash")
        + "%post\nchown -R postgres: /var/lib/pgsql\nchmod -R 700 /var/lib/pgsql\n"),
    "python3-psycopg2": Package("appstream", "python3-psycopg2"),
    # The patches of device-mapper-multipath.spec add mpathconf, and keep the daemon from starting without its file.
    "device-mapper-multipath": Package(
        "baseos", "multipath-tools",
        edit="sed -i '/^.Unit/a ConditionPathExists=/etc/multipath.conf' usr/lib/systemd/system/multipathd.service\n"
        + write("usr/sbin/mpathconf", r"""#!/bin/sh -e
[ "$*" = '--enable --with_multipathd y' ]
[ -e /etc/multipath.conf ] ||
    printf 'defaults {\n\tuser_friendly_names yes\n\tfind_multipaths yes\n}\n' > /etc/multipath.conf
systemctl reload-or-restart multipathd
""", "755"), scriptlets="%post\nsystemctl --no-reload enable multipathd.service\n"),
    "selinux-policy-targeted-extra": Package("crb"),
    "elrepo-release": Package("extras", edit=write("etc/yum.repos.d/elrepo.repo", repository_section("elrepo", True))),
    # kmod-drbd9x.spec. It gets the files of --drbd-module.
    KMOD: Package("elrepo", scriptlets="%post\ndepmod\n"),
    # drbd9x-utils.spec creates device files, and makes two programs setuid. Its version 9.34 reads the timestamps in
    # Pacemaker's node states, which Debian's must be taught.
    "drbd9x-utils": Package("elrepo", "drbd-utils", edit=r"""sed -i \
    -e 's/in_ccm=$x ;;/case $x in 0) x=false ;; [1-9]*) x=true ;; esac; &/' \
    -e 's/crmd=$x ;;/case $x in 0) x=offline ;; [1-9]*) x=online ;; esac; &/' usr/lib/drbd/crm-fence-peer.9.sh
""", scriptlets="""%post
for minor in $(seq 0 15); do mknod -m 660 /dev/drbd$minor b 147 $minor; done
cd /usr/sbin && chgrp haclient drbdsetup drbdmeta && chmod 4754 drbdsetup drbdmeta || :
"""),
}
# For this version, --drbd-module can be the one of Debian's own kernel package.
PACKAGES["kmod-drbd84"] = Package("elrepo", requires=KMOD)
PACKAGES["drbd84-utils"] = Package("elrepo", requires="drbd9x-utils")

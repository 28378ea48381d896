"""A site without a repository loses all system disks, and the technician has a backup and the export."""
import base64

from jobs import expect
from rack import in_parallel
from site_visit import expect_certificate
from technician import KEY, Technician
from trial import Trial

BACKUP = "/root/saved.tar.gpg"
# Reading the quorum device's certificates changes their database, so the copy in PKCS #12 stands for it.
IDENTITY = """cd /etc; for path in corosync/authkey corosync/qdevice/net/nssdb/*.p12 drbd.d redis ssl/site
do [ ! -e $path ] || find $path -printf '%u %g %m %p\\n' -type f -exec sha256sum {} ';' | sort; done
getent passwd redis; cibadmin --query --scope resources | sha256sum"""
# Its ID is one that a package of the cluster would have drawn, so all later ones move up.
OTHER_ACCOUNT = "adduser --system --group monitoring"


def restore(trial: Trial) -> None:
    """With next.sh alone: a backup is taken, all nodes lose their power and their system disks, and it is restored."""
    rack = trial.rack
    first = rack.nodes[0]
    script = f"sh /root/{rack.design.name}-site/next.sh"
    technician = Technician(trial.administrator)
    before = [rack.consoles[node].run(IDENTITY) for node in rack.nodes]
    technician.run(first, f"{script} backup -o {BACKUP}")
    expect("Saved " in technician.screen(first) and "warning" not in technician.screen(first), technician.screen(first))
    saved = base64.b64decode(rack.consoles[first].run(f"base64 {BACKUP}"))
    trial.await_writes()

    trial.evidence.has_lost_power = True
    rack.reinstall(rack.nodes, trial.blank)
    trial.workload.stop(0)
    in_parallel(lambda node: prepare(trial, node), rack.nodes)
    technician.carry(rack.design)
    rack.consoles[first].run(f"cat > {BACKUP}", stdin=saved)

    technician.typed.clear()
    technician.use_key("new")
    for node in rack.nodes:
        technician.run(node, f"{script} --pair")
        technician.use_key(KEY.findall(technician.screen(first))[-1])
    technician.follow(first, f"{script} restore {BACKUP}", "Done. The cluster is as designed")
    technician.expect_few_commands("the restore")

    for node, earlier in zip(rack.nodes, before):
        now = rack.consoles[node].run(IDENTITY)
        expect(now == earlier, f"{node} is not as it was: {set(now.splitlines()) ^ set(earlier.splitlines())}")
    if rack.design.of_type("nginx"):
        expect_certificate(trial, rack.design, rack.design)


def prepare(trial: Trial, node: str) -> None:
    """What the system's installer is told: an address on the cluster network."""
    design = trial.rack.design
    own = next(known for known in design.nodes if known.name == node)
    network, address = next(pair for pair in zip(design.networks, own.addresses) if pair[0].corosync)
    mac = next(nic.mac for nic in own.nics if nic.link == network.link)
    trial.rack.consoles[node].run(f"""nic=$(basename "$(dirname "$(grep -il {mac} /sys/class/net/*/address)")")
        ip link set "$nic" up && ip address replace {address}/{network.subnet.partition('/')[2]} dev "$nic" &&
        {OTHER_ACCOUNT}""")

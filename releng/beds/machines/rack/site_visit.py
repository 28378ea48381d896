"""The second visit to a site without a repository, on which the technician only runs next.sh."""
import shlex

from design import Design
from jobs import expect
from offline import CONFIGURATION
from rack import CLIENT
from technician import Technician
from trial import Trial

FILES = ("find /etc /var/lib/clusterwright* /var/lib/dpkg/status -type f ! -name lock -print0 | sort -z | "
         "xargs -0 sha256sum | sha256sum")
FETCH = "import ssl, sys; print(ssl.PEM_cert_to_DER_cert(ssl.get_server_certificate((sys.argv[1], 443))))"


def site(trial: Trial) -> None:
    """With next.sh alone: --change renews a certificate and adds a package, a node hangs, and the change is undone."""
    rack, change = trial.rack, trial.changes[0]
    first = rack.nodes[0]
    technician = Technician(trial.administrator)
    before = [rack.consoles[node].run(CONFIGURATION) for node in rack.nodes]
    expect_certificate(trial, rack.design, rack.design)
    technician.carry(change.design)
    technician.unpack(next(section for section in change.design.runbook if section.title == "Unpack and check"))
    try_mistakes(trial)

    technician.follow(first, "sh next.sh", "The change is complete")
    expect_certificate(trial, rack.design, change.design)
    for node in rack.nodes:
        rack.consoles[node].run("dpkg-query --show " + shlex.join(change.design.packages))

    trial.expect_fencing(trial.active)
    rack.hang(trial.active)
    trial.await_fencing(trial.active)
    trial.await_writes()
    expect_certificate(trial, rack.design, change.design)
    trial.bring_back(trial.active)
    trial.cluster.await_health()

    technician.follow(first, f"sh /root/{first}/next.sh --back", "The change is undone")
    expect_certificate(trial, rack.design, rack.design)
    for node, earlier in zip(rack.nodes, before):
        now = rack.consoles[node].run(CONFIGURATION)
        expect(now == earlier, f"{node} is not as it was: {set(now.splitlines()) ^ set(earlier.splitlines())}")
        rack.consoles[node].run(f"sh /root/{node}/back/verify.sh", 300)


def try_mistakes(trial: Trial) -> None:
    first, second = trial.rack.nodes[:2]
    console = trial.rack.consoles[second]
    archive = trial.changes[0].design.carried[first][0]
    console.run("mkdir /root/wrong && tar -C /root/wrong -xz", 900, archive.read_bytes())
    console.run(f"cp -a /root/{second} /root/damaged && echo >> /root/damaged/next/nodes")
    files = console.run(FILES, 300)
    for command, words in [(f"/root/wrong/{first}/next.sh --build", f"this bundle is for {first}"),
                           (f"/root/{second}/next.sh --join", "so the node is not new"),
                           (f"/root/{second}/next.sh --build", "has its services already"),
                           ("/root/damaged/next.sh", "the bundle is damaged")]:
        status, said = console.attempt(f"sh {command} 2>&1", 300)
        expect(status != 0 and words in said, f"`sh {command}` has ended with {status}: {said}")
        trial.rack.note(f"`sh {command}` is refused: {' '.join(said.split())}")
    expect(console.run(FILES, 300) == files, f"a refused run has changed {second}")


def expect_certificate(trial: Trial, design: Design, of: Design) -> None:
    """Each export has its own, whose common name is that of the folder with its bundles."""
    name = of.carried[design.nodes[0].name][0].parent.name + ".example"
    group = design.of_type("nginx")[0].group
    address = next(ip.parameters["ip"] for ip in design.of_type("IPaddr2") if ip.group == group)
    fetch = shlex.join(["python3", "-c", FETCH, address])
    trial.rack.clock.wait_until(lambda: name in trial.rack.consoles[CLIENT].attempt(fetch)[1], 120,
                                f"the client gets the certificate for {name}")
    trial.rack.note(f"the client gets the certificate for {name}")

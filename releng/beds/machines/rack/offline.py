"""The second visit to a site without a repository."""
import shlex

from changes import Change
from design import Design
from jobs import expect
from offline_site import collected_folder
from rack import CLIENT
from trial import Trial

GOING_BACK = "Going back"
# Pacemaker keeps the order of neither resources nor constraints.
CONFIGURATION = ("(cibadmin --query --scope resources; cibadmin --query --scope constraints) | sort; "
                 "sha256sum /etc/nftables.conf /etc/hosts /etc/pacemaker/cib.xml; nft --stateless list ruleset")
FETCH = "import sys, urllib.request; print(urllib.request.urlopen(sys.argv[1], timeout=20).read().decode())"


def offline(trial: Trial) -> None:
    """With bundles alone: the design of --change is carried in, a node hangs, and the change is undone."""
    rack = trial.rack
    change = trial.changes[0].design
    before = [rack.consoles[node].run(CONFIGURATION) for node in rack.nodes]
    trial.administrator.carry(change)
    follow(trial, change, is_going_back=False)
    trial.cluster.await_health()
    ask_containers(trial, change)

    trial.expect_fencing(trial.active)
    rack.hang(trial.active)
    trial.await_fencing(trial.active)
    trial.await_writes()
    ask_containers(trial, change)
    trial.bring_back(trial.active)
    trial.cluster.await_health()

    follow(trial, change, is_going_back=True)
    trial.cluster.await_health()
    for node, earlier in zip(rack.nodes, before):
        now = rack.consoles[node].run(CONFIGURATION)
        expect(now == earlier, f"{node} is not as it was: {set(now.splitlines()) ^ set(earlier.splitlines())}")
        expect(not rack.consoles[node].run("podman ps --quiet").strip(), f"a container still runs on {node}")
    apply_from_folder(trial)
    for later in trial.changes[1:]:
        change_image(trial, change, later)
        change = later.design


def apply_from_folder(trial: Trial) -> None:
    """The same change once more, from a laptop at the site."""
    change = trial.changes[0]
    # Its container was only seconds old when the power was cut, and podman may be unable to start it again.
    trial.rack.consoles[trial.active].run("podman rm --all", 600)
    trial.rack.consoles[trial.other].run("podman rmi --all --force && dpkg --purge podman", 600)
    trial.applier.write_secrets(change.design)
    trial.applier.insist("apply", change.file, trial.folder, "--yes", "--packages", str(collected_folder(change.file)))
    ask_containers(trial, change.design)


def change_image(trial: Trial, earlier: Design, change: Change) -> None:
    # Both nodes then keep a container of the old image.
    fail_over(trial, earlier)
    trial.applier.insist("apply", change.file, trial.folder, "--yes", "--allow-outage",
                         "--packages", str(collected_folder(change.file)))
    ask_containers(trial, change.design)
    fail_over(trial, change.design)


def fail_over(trial: Trial, design: Design) -> None:
    """Kills the container, whose service has "recovery relocate"."""
    rack = trial.rack

    def hosts() -> list[str]:
        return [node for node in rack.nodes if rack.consoles[node].run("podman ps --quiet").strip()]

    failed = hosts()[0]
    rack.consoles[failed].run("podman kill --all")
    rack.clock.wait_until(lambda: bool(set(hosts()) - {failed}), 300, f"the container has left {failed}")
    ask_containers(trial, design)
    rack.consoles[failed].run("crm_resource --cleanup && crm_resource --wait", 300)


def follow(trial: Trial, change: Design, is_going_back: bool) -> None:
    for section in change.runbook:
        if (section.chapter == GOING_BACK) == is_going_back:
            trial.administrator.follow(section, trial.other)
    trial.await_writes()


def ask_containers(trial: Trial, change: Design) -> None:
    """Each serves the name of its image."""
    for container in change.of_type("podman"):
        address = next(ip.parameters["ip"] for ip in change.of_type("IPaddr2") if ip.group == container.group)
        fetch = shlex.join(["python3", "-c", FETCH, f"http://{address}:8080/"])
        image = container.parameters["image"]
        trial.rack.clock.wait_until(lambda: image in trial.rack.consoles[CLIENT].attempt(fetch)[1], 300,
                                    f"{image} answers")
        trial.rack.note(f"{image} answers the client")

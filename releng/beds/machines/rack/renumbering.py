"""New subnets for a running cluster. Apply logs in over the clients' network, also when that one changes."""
from changes import Change
from design import Design, Network
from host import Failure
from rack import CLIENT, client_node
from trial import Trial

CONSENT = ["--yes", "--allow-outage", "--allow-delete"]


def renumber(trial: Trial) -> None:
    """Each --change gives a network another subnet, and is applied in turn. The last one is rolled back."""
    versions = [Change(trial.applier.file, trial.rack.design), *trial.changes]
    try:
        for old, new in zip(versions, versions[1:]):
            change(trial, "apply", new, old, new)
        change(trial, "rollback", versions[-1], versions[-1], versions[-2])
    finally:
        trial.applier.addresses = {}


def change(trial: Trial, verb: str, named: Change, old: Change, new: Change) -> None:
    """The rack does only what the plan leaves to others: the router answers, and the client goes to the new address."""
    network = clients_network(trial, new.design)
    trial.rack.switches.set_address(network, network.gateway, True)
    log_in(trial, old.design)
    trial.applier.insist(verb, named.file, trial.folder, *CONSENT)
    log_in(trial, new.design)
    trial.cluster.expect(new.design)
    if not trial.cluster.is_healthy():
        raise Failure(f"{verb} has ended before the cluster was healthy")
    if network != clients_network(trial, old.design):
        move_client(trial, new.design, network)
    trial.await_writes()
    trial.applier.insist("plan", new.file, trial.folder)


def clients_network(trial: Trial, design: Design) -> Network:
    first = trial.workload.client_network()
    return next(network for network in design.networks if first and network.name == first.name)


def log_in(trial: Trial, design: Design) -> None:
    index = design.networks.index(clients_network(trial, design))
    trial.applier.addresses = {node.name: node.addresses[index] for node in design.nodes}
    trial.applier.write_login()


def move_client(trial: Trial, design: Design, network: Network) -> None:
    client = client_node(design, network)
    address = f"{client.addresses[design.networks.index(network)]}/{network.subnet.partition('/')[2]}"
    trial.workload.stop(60)
    trial.rack.consoles[CLIENT].run(f"nic=$(grep -lix {client.nics[0].mac} /sys/class/net/*/address | cut -d/ -f5) && "
                                    f'ip address replace {address} dev "$nic"')
    trial.workload.design = design
    trial.workload.start(trial.cluster)

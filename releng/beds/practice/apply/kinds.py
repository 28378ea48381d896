"""Each kind of change once, in a row on one cluster."""
import copy
import json
import random
import secrets
import subprocess
from collections.abc import Callable

from apply import changes, kills, races, trial
from apply.design import Design, first_design
from apply.designed_cluster import STATE, Cluster, practice_cluster
from cluster import PATIENCE, expect


def draft(cluster: Cluster) -> Design:
    return copy.deepcopy(cluster.design)


def everyday(cluster: Cluster) -> None:
    dice = random.Random(1)
    for kind in dict.fromkeys(changes.CHANGES):
        # Guests are left to the random changes: this cluster has no DRBD, so that it can get a third node.
        if kind not in changes.OF_GUESTS:
            while not (what := kind(design := draft(cluster), dice)):
                pass
            trial.change(cluster, design, what)


def token(cluster: Cluster) -> None:
    design = draft(cluster)
    design.totem["token"] = "13s"
    planned = trial.change(cluster, design, "set the token")
    expect(planned["effect"] == "reload" and not planned["services"], f"the effect is {planned['effect']}")
    for node in cluster.members():
        cluster.on(node, "corosync-cmapctl -g runtime.config.totem.token | grep '= 13000$'")


def nodes(cluster: Cluster) -> None:
    """The node that is removed runs a service, and is then added again."""
    without = draft(cluster)
    design = draft(cluster)
    design.nodes.append(3)
    design.domains[design.services[0].domain].nodes.insert(0, 3)
    design.domains[design.services[0].domain].failback = True
    trial.change(cluster, design, "add a node")
    cluster.on_any(f"crm_resource --resource {design.services[0].name} --locate | grep node3")
    trial.change(cluster, without, "remove a node")
    expect(cluster.attempt("node3", "pidof corosync").exit == 1, "corosync still runs on the removed node")
    trial.change(cluster, design, "add the removed node again")
    trial.change(cluster, without, "remove it again")


def link(cluster: Cluster) -> None:
    for present in True, False:
        design = draft(cluster)
        design.second_link = present
        trial.change(cluster, design, "add a link" if present else "remove a link")
        for node in cluster.members():
            links = cluster.on(node, "corosync-cfgtool -s")
            expect(links.count("LINK ID") == 1 + present and "disconnected" not in links, f"{node} has {links}")


def quorum_device(cluster: Cluster) -> None:
    for present in True, False:
        design = draft(cluster)
        design.quorum_device = present
        cluster.write(design)
        outage = trial.plan(cluster)["outage"]
        trial.change(cluster, design, f"{'add' if present else 'remove'} the quorum device", outage=outage)
        for node in cluster.members():
            cluster.on(node, f"corosync-quorumtool -s | grep -E '^Total votes: +{2 + present}$'")


def password(cluster: Cluster) -> None:
    values = {name: secrets.token_hex(8) for name in ("bmc", "pdu")}
    cluster.secrets += values.values()
    file = cluster.directory / "secrets"
    file.touch(0o600)
    file.write_text("".join(f"{name}={value}\n" for name, value in values.items()))
    trial.plan(cluster, "--secrets", file, "-o", cluster.directory / "password.plan")
    planned = trial.change(cluster, draft(cluster), "rotate the passwords", "--secrets", file)
    expect(planned["steps"] and not planned["services"], f"the plan is {planned['summary']}")
    live = cluster.on_any("cibadmin --query")
    expect(all(value in live for value in values.values()), "the CIB lacks the new passwords")
    cluster.on("node1", "stonith_admin --query bmc_node2 && stonith_admin --query pdu1")
    # Without the file, the cluster keeps them.
    cluster.run("plan", "--practice", cluster.file)


def dead_bmc(cluster: Cluster) -> None:
    design = draft(cluster)
    # No other kind sets this value, so there is a change whatever has run before.
    design.totem["token"] = "17s"
    cluster.write(design)
    cluster.run("practice", cluster.file, "fail", "node2/bmc")
    refusal = trial.apply(cluster, exits=(1,)).errors
    cluster.run("practice", cluster.file, "heal")
    expect("bmc_node2 does not answer" in refusal, f"with a dead BMC, apply gives: {refusal}")
    # A monitor that began while the BMC was dead takes 20 s to fail.
    cluster.on_any("sleep 25; crm_resource --cleanup && crm_resource --wait")
    trial.change(cluster, design, "go on once the BMC answers")


def full_stop(cluster: Cluster) -> None:
    design = draft(cluster)
    design.totem["netmtu"] = "1400"
    cluster.write(design)
    mark = cluster.mark_logs()
    expect("--allow-outage" in trial.apply(cluster, exits=(1,)).errors, "--yes alone is not refused for an outage")
    expect(not cluster.interrupted_since(mark), "a refused apply has stopped something")
    trial.change(cluster, design, "stop the whole cluster", outage=True)


def network(cluster: Cluster) -> None:
    design = draft(cluster)
    design.lan_block += 1
    planned = trial.change(cluster, design, "renumber a network")
    expect(planned["effect"] == "one-node-at-a-time", f"the effect is {planned['effect']}")
    addresses = cluster.on("node1", "ip -brief address")
    expect(f"192.168.10.{design.lan_block}1/" in addresses and f"192.168.10.{design.lan_block - 1}1/" not in addresses,
           f"node1 has {addresses}")


def saved_plan(cluster: Cluster) -> None:
    design = draft(cluster)
    changes.parameter(design, random.Random(2))
    cluster.write(design)
    saved = cluster.directory / "saved.plan"
    trial.plan(cluster, "-o", saved)
    cluster.on_any("crm_attribute --name batch-limit --update 7")
    mark = cluster.mark_logs()
    refusal = cluster.run("apply", "--practice", saved, "--yes", exits=(1,)).errors
    expect("changed since" in refusal, f"a stale plan gives: {refusal}")
    expect(not cluster.interrupted_since(mark), "a stale plan has stopped something")
    planned = trial.plan(cluster, "-o", saved)
    cluster.run("apply", "--practice", saved, "--yes")
    before = cluster.design
    trial.expect_as_designed(cluster, design)
    trial.expect_interrupted(cluster, planned, mark, before, design)
    print("ok  a stale plan is refused, and a fresh one applied", flush=True)


def rollback(cluster: Cluster) -> None:
    earlier, design = cluster.design, draft(cluster)
    dice = random.Random(3)
    changes.add_service(design, dice)
    changes.corosync_setting(design, dice)
    trial.change(cluster, design, "a change to roll back")
    cluster.run("rollback", "--practice", cluster.file, "--yes")
    expect(cluster.file.read_text() == design.text(), "rollback has changed the design's file")
    cluster.write(earlier)
    trial.expect_as_designed(cluster, earlier)
    entries = json.loads(cluster.run("history", "--practice", cluster.file, "--json").output)["entries"]
    expect(entries[-1]["outcome"] == "done" and entries[-1]["rollback"] == entries[-3]["number"],
           f"the history ends with {entries[-3:]}")
    print("ok  roll back", flush=True)


def lock(cluster: Cluster) -> None:
    """The first apply waits for a cluster command that is held up on the node, until the second has been refused."""
    design = draft(cluster)
    changes.corosync_setting(design, random.Random(4))
    cluster.write(design)
    for node in cluster.members():
        cluster.on(node, f"mkdir -p {STATE}; systemd-run --quiet --unit=hold-up flock {STATE}/busy sleep 600")
    with subprocess.Popen(cluster.command("apply", "--practice", cluster.file, "--yes"), stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as first:
        try:
            cluster.on(cluster.members()[-1], f"timeout 120 sh -c 'until [ -e {STATE}/lock ]; do sleep 0.1; done'")
            second = trial.apply(cluster, "--json", exits=(1,))
            held = json.loads(second.output)["lock"]
            expect(all(held[field] in second.errors for field in ("id", "holder", "since")), second.errors)
            trial.apply(cluster, "--break-lock", "0" * 8, exits=(1,))
        finally:
            for node in cluster.members():
                cluster.on(node, "systemctl stop hold-up")
        cluster.transcript.append(first.communicate(timeout=PATIENCE)[0])
        expect(first.returncode == 0, "the first apply failed:\n" + cluster.transcript[-1])
    trial.expect_as_designed(cluster, design)
    print("ok  a second person is told who holds the lock", flush=True)


def expect_no_secrets(cluster: Cluster) -> None:
    texts = {"the output": "\n".join(cluster.transcript)}
    texts |= {file.name: file.read_text() for file in cluster.directory.glob("*.plan")}
    for node in cluster.nodes():
        texts[f"the journal on {node}"] = cluster.on(
            node, f"[ ! -d {STATE}/journal ] || find {STATE}/journal {STATE}/applied.cluster -type f -exec cat {{}} +")
    for place, text in texts.items():
        expect(not any(secret in text for secret in cluster.secrets), f"a secret is in {place}")
    print(f"ok  no secret is in {', '.join(texts)}", flush=True)


# The passwords come first, so that all later output could give them away.
KINDS: dict[str, Callable[[Cluster], None]] = {
    "password": password, "token": token, "link": link, "quorum-device": quorum_device, "nodes": nodes,
    "full-stop": full_stop, "network": network, "saved-plan": saved_plan, "rollback": rollback, "lock": lock,
    "dead-bmc": dead_bmc, "crash-while-out": kills.crash_while_out, "races": races.run, "everyday": everyday}


def run(names: list[str]) -> None:
    with practice_cluster(first_design(guests=False)) as cluster:
        for name in names or KINDS:
            KINDS[name](cluster)
        if cluster.secrets:
            expect_no_secrets(cluster)

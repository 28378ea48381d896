"""Builds the cluster as an administrator would without Clusterwright, and then takes it over."""
import re
from pathlib import Path

from applying import MAIN, Applier
from cluster import Cluster
from design import PASSWORD, java
from host import Failure, say
from rack import Rack, in_parallel

BUILD_SECONDS = 900


def run_script(rack: Rack, script: str, logs: Path) -> None:
    """Calls its function "each" on all nodes, and then "first" on one. Both have the node's number in $n."""
    def call(function: str, name: str) -> None:
        say(f"{name} runs {function}")
        text = f"n={rack.nodes.index(name) + 1}\npassword={PASSWORD}\n{script}\nset -x\n{function} < /dev/null\n"
        (logs / f"{name}-{function}.log").write_text(rack.consoles[name].run("sh", BUILD_SECONDS, text.encode()))

    in_parallel(lambda name: call("each", name), rack.nodes)
    call("first", rack.nodes[0])
    rack.consoles[rack.nodes[0]].run("crm_resource --wait --timeout=300s", BUILD_SECONDS)


def check_import(applier: Applier, folder: Path) -> None:
    """The design must name the rack's targets and LUNs without raw text, and neither a plan nor drift may differ."""
    rack, file = applier.rack, folder / "imported.cluster"
    file.unlink(missing_ok=True)
    applier.secrets.unlink(missing_ok=True)
    (folder / "import.log").write_text(java(MAIN, "import", *(f"ssh://{node}" for node in rack.nodes), "-o", file,
                                            "--secrets", applier.secrets, "--report", *applier.login))
    text = file.read_text()
    wanted = [word for target in rack.design.targets
              for word in (target.iqn, *target.initiators, *(portal.address for portal in target.portals),
                           *(f"disk {lun.name} on " for lun in target.luns))]
    if lacking := [word for word in wanted if word not in text]:
        raise Failure(f"{file} lacks {', '.join(lacking)}")
    if re.search(r"(?m)^\s*raw ", text) or PASSWORD in text:
        raise Failure(f"{file} has raw text, or a password")
    if "Nothing to change" not in (plan := applier.run("plan", file, folder)):
        raise Failure(f"the plan is not empty:\n{plan[-2000:]}")
    applier.run("drift", file, folder)


def take_over(applier: Applier, script: Path, folder: Path) -> None:
    rack = applier.rack
    folder.mkdir()
    applier.repeat(lambda: run_script(rack, script.read_text(), folder), folder)
    cluster = Cluster(rack)
    # The nodes have the short names that the installer gave them.
    cluster.names = {node: node for node in rack.nodes}
    applier.repeat(cluster.await_health, folder)
    applier.write_login()
    applier.repeat(lambda: check_import(applier, folder), folder)

"""Saves what the nodes answer to a plan, for the planner's tests."""
from pathlib import Path

from design import java
from host import Failure, say
from rack import Rack

ROOT = Path(__file__).parents[4]


def record(rack: Rack, design: Path, folder: Path) -> None:
    say(f"recording the nodes' answers in {folder}")
    if silent := [name for name in rack.nodes if not rack.consoles[name].connect()]:
        raise Failure(f"{silent[0]} does not answer")
    java(f"-Dclusterwright.root={ROOT}", "org.clusterwright.tests.apply.RecordAnswers", design, folder,
         "ssh", "-F", "none", "-o", "ProxyCommand=false", "-S", rack.work / "NODE.ssh", "root@NODE", "sh", "-s")


def record_all(rack: Rack, design: Path, folder: Path, blank: Path, built: Path) -> None:
    """Starts from the snapshots, so new questions need no new build."""
    rack.restore(blank)
    record(rack, design, folder / "blank")
    rack.restore(built)
    record(rack, design, folder / "built")
    first = rack.consoles[rack.nodes[0]]
    first.run("pcs node standby --wait", 600)
    record(rack, design, folder / "standby")

"""The scenario in which "status" asks the nodes whether they could take over."""
import json
import re
from contextlib import suppress
from typing import Any

from host import Failure
from jobs import KERNEL_WITHOUT_MODULES, expect
from trial import Trial

# The ports of NFS, MariaDB and PostgreSQL.
CLOSE_PORTS = """if command -v firewall-cmd; then
    firewall-cmd --policy cluster-services --list-rich-rules | while read -r rule; do
        firewall-cmd --policy cluster-services --remove-rich-rule "$rule"
    done
else
    nft 'add table inet fault; add chain inet fault in { type filter hook input priority 0; }'
    nft 'add rule inet fault in tcp dport { 2049, 3306, 5432 } drop'
fi"""
OPEN_PORTS = "firewall-cmd --reload || nft delete table inet fault"


def status(trial: Trial) -> Any:
    # A node that is not ready changes the exit code, and so does a probe that is too slow on emulated nodes.
    with suppress(Failure):
        trial.applier.run("status", trial.applier.file, trial.folder, "--json")
    said = (trial.folder / "status.log").read_text().rpartition("$ clusterwright")[2]
    return json.JSONDecoder().raw_decode(said[said.index("{"):])[0]


def ask(trial: Trial) -> str:
    return json.dumps(status(trial)["readiness"])


def ready(trial: Trial) -> None:
    """All nodes are ready. Then the idle one closes the service's port, and gets a kernel without DRBD."""
    def all_are_ready() -> None:
        answers = ask(trial)
        # Two machines may have other values, such as the versions of their packages.
        is_ready = '"not-ready' not in answers and not re.search('"gap": "(?!differs)', answers)
        expect(is_ready, f"not all is ready: {answers}")

    def faults_are_named() -> None:
        answers = ask(trial)
        expect("the firewall closes" in answers and "no module for DRBD" in answers, f"a fault is missed: {answers}")

    trial.applier.write_login()
    trial.applier.repeat(all_are_ready, trial.folder)
    idle = trial.rack.consoles[trial.other]
    idle.run(f"touch {KERNEL_WITHOUT_MODULES}; {CLOSE_PORTS}", 300)
    trial.applier.repeat(faults_are_named, trial.folder)
    idle.run(f"rm {KERNEL_WITHOUT_MODULES}; {OPEN_PORTS}", 300)

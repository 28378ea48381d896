"""What an administrator does with stock machines before the first apply."""
import difflib
import re
import shlex
from pathlib import Path

from applying import MAIN, Applier
from design import java
from host import Failure
from rack import in_parallel, installer_network
from stock import USER

# The commands in a plan's refusals, other than those for RHEL.
ADVICE = re.compile(r'(?<!With RHEL, )\b[Rr]un(?: "([^"]+)"|: (.+))')


def check_new(applier: Applier, answers: str, folder: Path) -> None:
    """The rack's hardware comes from the design, so "new --from" must write that same design."""
    design = applier.rack.design
    hosts = [word for node in design.nodes for word in ("--from", f"ssh://{USER}@{installer_network(design, node)[1]}")]
    text = java(MAIN, "new", *shlex.split(answers), "--stack", design.stack, *hosts, "-F", applier.config,
                "--password-file", applier.password)
    (folder / "new.cluster").write_text(text)
    if difference := "\n".join(difflib.unified_diff(applier.file.read_text().splitlines(), text.splitlines(), n=0)):
        raise Failure(f'"new {answers}" does not write {applier.file.name}:\n{difference}')
    applier.rack.note(f'"new {answers} --from" has written {applier.file.name}')


def follow_plan(applier: Applier, folder: Path) -> None:
    """One plan must refuse, and name all that is to be done. Its commands are run on every node."""
    rack = applier.rack
    text = applier.run("plan", applier.file, folder, exit_code=1)
    commands = [quoted or rest for quoted, rest in ADVICE.findall(text)]
    if not commands:
        raise Failure(f"the plan names no command:\n{text[-2000:]}")
    for command in dict.fromkeys(commands):
        rack.note(f"as the plan says: {command}")
        in_parallel(lambda node: rack.consoles[node].run(command, 300, b"y\n"), rack.nodes)


def keep_looking_for_names(applier: Applier) -> None:
    """NetworkManager looks for a host name whenever an address changes. Until the reboot, that is every few seconds."""
    change = "ip address add 198.51.100.1/32 dev lo; sleep 2; ip address del 198.51.100.1/32 dev lo; sleep 2"
    command = (f"nmcli general logging level KEEP domains DNS:TRACE && systemd-run sh -c 'while :; do {change}; done'"
               " && sleep 12 && [ $(journalctl -u NetworkManager | grep -c 'set-hostname: updating') -ge 3 ]")
    in_parallel(lambda node: applier.rack.consoles[node].run(command, 120), applier.rack.nodes)
    applier.rack.note("NetworkManager keeps looking for host names")

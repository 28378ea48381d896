"""Runs "clusterwright apply", "plan" and "operate" against the nodes."""
import re
import shlex
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

import guests
from design import PASSWORD, Design, java_command, read_bundle
from host import Failure, say
from rack import CLIENT, Rack, installer_network
from stock import USER, Site

MAIN = "org.clusterwright.cli.Main"
APPLY_SECONDS = 3000
Result = TypeVar("Result")


class Applier:
    """Logs in as root through the consoles; or, on stock machines, as a user over the design's network."""

    def __init__(self, rack: Rack, file: Path, stack: str | None, may_resume: bool, site: Site | None) -> None:
        self.rack = rack
        # The design that the cluster was built from.
        self.file = file
        self.stack = ["--stack", stack] if stack else []
        self.may_resume = may_resume
        self.config = rack.work / "ssh_config"
        self.secrets = rack.work / "secrets"
        self.site = site
        self.password = rack.work / "password"
        self.login = ["-F", str(self.config)]
        if site:
            self.login += ["--user", USER, "--network", site.network.name, "--password-file", str(self.password)]
        self.resumes = 0
        # Where the SSH configuration leads for each node, in place of its console.
        self.addresses: dict[str, str] = {}

    def converge(self, file: Path, design: Design, folder: Path) -> None:
        """One apply, without leave for an outage. After it, a plan must be empty."""
        self.write_login()
        self.write_secrets(design)
        self.repeat(lambda: self.apply(file, design, folder), folder)
        self.insist("plan", file, folder)

    def apply(self, file: Path, design: Design, folder: Path) -> None:
        """It stops where a person must install a guest's system. The rack then does what it says."""
        waiting = list(design.guests)
        while True:
            try:
                self.run("apply", file, folder, "--yes", "--destroy-data", "--allow-delete", "--allow-undo",
                         *(["--allow-outage"] if self.fences_more(design) else []))
                return
            except Failure as failure:
                asked = re.search(r"(\S+) is not ready. Install the guest \S+ there with sh (\S+),", str(failure))
                guest = next((guest for guest in waiting if asked and guest.script == asked[2]), None)
                if not asked or not guest:
                    raise
                waiting.remove(guest)
                guests.install(self.rack, guest, asked[1])

    def fences_more(self, design: Design) -> bool:
        """Pacemaker restarts all resources when a device with reservations gets another disk."""
        lists = [[device.parameters.get("devices") for device in each.of_type("fence_(scsi|mpath)")]
                 for each in (self.rack.first_design, design)]
        return lists[0] != lists[1]

    def insist(self, verb: str, file: Path, folder: Path, *options: str) -> str:
        return self.repeat(lambda: self.run(verb, file, folder, *options), folder)

    def repeat(self, work: Callable[[], Result], folder: Path) -> Result:
        """With --hold, a failure waits until its cause has been removed."""
        while True:
            try:
                return work()
            except Failure as failure:
                if not self.may_resume:
                    raise
                self.await_resume(failure, folder)

    def write_login(self) -> None:
        known_hosts = self.rack.work / "known_hosts"
        hosts, keys = [], []
        design = self.rack.design
        for name in [*self.rack.nodes, *(host.name for host in design.arbiters)]:
            console = self.rack.consoles[name if name in self.rack.nodes else CLIENT]
            if name in self.addresses:
                host = self.addresses[name]
                hosts.append(f"Host {name}\n    HostName {host}\n    User root\n")
            elif self.site:
                host = installer_network(design, design.nodes[self.rack.nodes.index(name)])[1]
            else:
                port = console.machine.hardware.console_port
                host = f"[127.0.0.1]:{port}"
                hosts.append(f"Host {name}\n    HostName 127.0.0.1\n    Port {port}\n    User root\n")
            for key in console.run("cat /etc/ssh/ssh_host_*_key.pub").splitlines():
                keys.append(f"{host} {' '.join(key.split()[:2])}\n")
        known_hosts.write_text("".join(keys))
        self.config.write_text("".join(hosts) + "Host *\n"
                               f'    IdentityFile "{self.rack.image.key}"\n    UserKnownHostsFile "{known_hosts}"\n'
                               "    StrictHostKeyChecking yes\n    ConnectTimeout 60\n")
        self.password.touch(0o600)
        self.password.write_text(f"{PASSWORD}\n")

    def write_secrets(self, design: Design) -> None:
        names = {name.decode() for bundle in design.bundles.values() for path, text in read_bundle(bundle).items()
                 if path.startswith("files/") for name in re.findall(rb"@SECRET\(([\w.-]+)\)@", text)}
        self.secrets.touch(0o600)
        self.secrets.write_text("".join(f"{name}={PASSWORD}\n" for name in sorted(names)))

    def run(self, verb: str, file: Path, folder: Path, *options: str, exit_code: int = 0, kill_after: str = "") -> str:
        """Returns what it has printed. It is killed once that matches the pattern kill_after."""
        secrets = [] if verb in ("operate", "status") else ["--secrets", str(self.secrets)]
        words = [verb, str(file), *options, *self.stack, *secrets, *self.login]
        log = folder / f"{verb}.log"
        self.rack.note(f"{verb} {file.name} {shlex.join(options)}; see {log}")
        deadline = time.monotonic() + APPLY_SECONDS * self.rack.clock.stretch
        with log.open("a") as output:
            print("$ clusterwright", shlex.join(words), file=output, flush=True)
            start = output.tell()
            process = subprocess.Popen(java_command(MAIN, *words), stdin=subprocess.DEVNULL, stdout=output,
                                       stderr=output)

        def printed() -> str:
            return log.read_bytes()[start:].decode(errors="replace").strip()

        while process.poll() is None:
            if time.monotonic() > deadline:
                process.kill()
                raise Failure(f"{verb} {file.name} did not end; see {log}")
            is_due = kill_after and re.search(kill_after, printed())
            time.sleep(1)
            if is_due:
                process.kill()
        if process.returncode != exit_code:
            raise Failure(f"{verb} {file.name} ended with exit code {process.returncode}:\n{printed()[-2000:]}")
        return printed()

    def await_resume(self, failure: Failure, folder: Path) -> None:
        resume, give_up = folder / "resume", folder / "give-up"
        say(f"{failure}\nThe machines keep running. Create {resume} to run it again, or {give_up}. To log in:")
        for console in (self.rack.consoles[name] for name in self.rack.nodes):
            if console.machine.is_on and console.connect():
                print(f"  ssh -F none -o ProxyCommand=false -S {console.socket} root@{console.name}", flush=True)
        while not resume.exists():
            if give_up.exists():
                raise failure
            time.sleep(1)
        resume.unlink()
        self.resumes += 1

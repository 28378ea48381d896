"""What the parts of releng/bed el9-machine share: the machine, the switches, and the record of commands and checks."""
import ipaddress
import socket
from pathlib import Path

from console import Console
from host import Failure, run, say
from network import Switches


class Checks:
    def __init__(self, console: Console, switches: Switches, folder: Path) -> None:
        self.console = console
        self.switches = switches
        self.folder = folder
        self.part = ""
        # For each part, what was checked and what was wrong with it, if anything.
        self.results: dict[str, list[tuple[str, str]]] = {}

    def begin(self, part: str) -> None:
        say(f"part {part}")
        self.part = part
        self.results[part] = []

    def attempt(self, command: str, stdin: bytes = b"") -> tuple[int, str]:
        status, output = self.console.attempt(command, 180, stdin)
        with (self.folder / f"{self.part}.log").open("a") as log:
            log.write(f"# {command}\n{output}[exit code {status}]\n\n")
        return status, output

    def run(self, command: str, stdin: bytes = b"") -> str:
        status, output = self.attempt(command, stdin)
        if status:
            raise Failure(f"`{command}` failed with exit code {status}:\n{output.strip()[-2000:]}")
        return output

    def expect(self, what: str, expected: object, found: object) -> None:
        if expected == found:
            self.results[self.part].append((f"{what}: {found}", ""))
        else:
            self.fail(what, f"expected {expected}, found {found}")

    def fail(self, what: str, fault: str) -> None:
        say(f"FAILED {what}: {fault}")
        self.results[self.part].append((what, fault))

    def add_neighbor(self, network: str, address: str) -> None:
        """Gives the rack's namespace an address on a network of the design."""
        if ipaddress.ip_address(address).version == 4:
            self.switches.set_address(self.switches.networks[network], address, True)
        else:
            device = self.switches.interface(self.switches.networks[network])
            run("ip", "address", "replace", f"{address}/64", "dev", device, "nodad")

    @property
    def has_failed(self) -> bool:
        return any(fault for results in self.results.values() for _, fault in results)

    def summary(self) -> str:
        return "\n".join(f"{part}: {sum(not fault for _, fault in results)} of {len(results)} checks passed"
                         for part, results in self.results.items())

    def save(self) -> None:
        lines = [f"{'FAILED' if fault else 'passed'}  {part:9}{what}{': ' if fault else ''}{fault}"
                 for part, results in self.results.items() for what, fault in results]
        (self.folder / "report.txt").write_text("\n".join([self.summary(), "", *lines, ""]))
        say(self.summary().splitlines()[list(self.results).index(self.part)])
        status, journal = self.console.attempt("journalctl --boot --no-pager --quiet -o short-monotonic")
        if not status:
            (self.folder / f"journal-{self.console.machine.boots}.log").write_text(journal)


def answers(source: str, destination: str, protocol: str, port: int, seconds: float = 5) -> bool:
    """Whether a TCP port accepts a connection, or a UDP port sends a datagram back."""
    family = socket.AF_INET6 if ":" in source else socket.AF_INET
    with socket.socket(family, socket.SOCK_STREAM if protocol == "tcp" else socket.SOCK_DGRAM) as probe:
        probe.settimeout(seconds)
        probe.bind((source, 0))
        try:
            probe.connect((destination, port))
            return protocol == "tcp" or probe.send(b"echo") > 0 and probe.recv(16) == b"echo"
        except OSError:
            return False

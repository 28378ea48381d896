"""The report of a run, for people and for programs."""
import json
from dataclasses import asdict, dataclass, field
from pathlib import Path

from image import is_el


@dataclass
class Result:
    scenario: str
    # passed, FAILED, or skipped
    verdict: str
    faults: list[str] = field(default_factory=list)
    acknowledged: int = 0
    # None if the stored data could not be read.
    lost: int | None = None
    longest_pause_seconds: int = 0
    fenced: list[str] = field(default_factory=list)
    failed_actions: list[str] = field(default_factory=list)
    real_seconds: int = 0

    def write(self, folder: Path) -> None:
        """Beside the scenario's logs, so that its folder stands alone."""
        folder.mkdir(exist_ok=True)
        (folder / "result.json").write_text(json.dumps(asdict(self), indent=2) + "\n")


@dataclass
class Report:
    design: str
    stack: str
    clients: str
    kvm: bool
    stretch: int
    without_fencing: bool
    # None if an earlier run's snapshot was used.
    build_real_seconds: int | None = None
    by_apply: bool = False
    stock: bool = False
    hardened: bool = False
    # How often an apply had failed and was run again, which --hold allows.
    resumes: int = 0
    results: list[Result] = field(default_factory=list)

    @property
    def has_failed(self) -> bool:
        return any(result.verdict == "FAILED" for result in self.results)

    def text(self) -> str:
        build = self.build_real_seconds
        lines = [f"# {self.design} on {self.stack}", "",
                 f"- Machines: {'KVM' if self.kvm else 'emulated'}; one of their seconds takes {self.stretch} s.",
                 f"- Build: {'from the snapshot of an earlier run' if build is None else f'{build} real seconds'}.",
                 f"- Clients: {self.clients or 'none; there is no client for this kind of service'}."]
        if self.by_apply:
            lines.append("- The cluster was built by `clusterwright apply`.")
        if self.stock:
            system = "stand-in for EL" if is_el(self.stack) else "Debian"
            lines.append(f"- It began with a minimal {system}, and logged in over the design's network, with sudo.")
        if self.hardened:
            lines.append("- The nodes were hardened as by CIS level 1.")
        if self.resumes:
            lines.append(f"- **An apply failed and was run again, {self.resumes} times in all.**")
        if self.without_fencing:
            lines.append("- **Fencing and DRBD's fence-peer handler were removed.**")
        lines += ["", "| Scenario | Verdict | Acknowledged | Lost | Longest pause | Fenced | Real time |",
                  "|---|---|---|---|---|---|---|"]
        for r in self.results:
            lines.append(f"| {r.scenario} | {r.verdict} | | | | | |" if r.verdict == "skipped" else
                         f"| {r.scenario} | {r.verdict} | {r.acknowledged} | {'unknown' if r.lost is None else r.lost} "
                         f"| {r.longest_pause_seconds} s | {', '.join(r.fenced) or 'nobody'} | {r.real_seconds} s |")
        lines.append("")
        for r in self.results:
            notes = r.faults + [f"failed action: {action}" for action in r.failed_actions]
            lines += [f"- {r.scenario}: " + note.replace("\n", "\n      ") for note in notes]
        return "\n".join(lines).rstrip() + "\n"

    def write(self, folder: Path) -> None:
        (folder / "report.md").write_text(self.text())
        (folder / "report.json").write_text(json.dumps(asdict(self), indent=2) + "\n")

"""Where the snapshots of a design are kept, and when they are out of date."""
import shutil
from pathlib import Path

import image
from clock import has_kvm
from design import read_bundle
from host import digest
from rack import Rack
from runbook import build_sections
from stock import Site


def is_complete(snapshot: Path) -> bool:
    return (snapshot / "state.json").exists()


def hardware_digest(rack: Rack, system: object) -> str:
    # These files decide what QEMU's devices look like, and a snapshot only loads into the same ones.
    code = [Path(__file__).with_name(name).read_bytes() for name in ("machine.py", "disks.py")]
    hardware = [machine.hardware for machine in rack.machines.values()]
    return digest(code, hardware, system, rack.clock.stretch, has_kvm())


class Snapshots:
    """One of the blank machines and one of the built cluster. Each takes gigabytes, so older ones are deleted."""

    def __init__(self, rack: Rack, design_name: str, by_apply: bool, site: Site | None) -> None:
        folder = image.cache() / f"snapshots-{design_name}-{rack.design.stack}{'-stock' if site else ''}"
        system = (rack.image, site.repository, site.installer, site.hardening) if site else rack.image
        self.blank = folder / hardware_digest(rack, system) / "blank"
        # The built machines depend on what is installed, run and typed, not on the prose of the manuals.
        files = [(name, text) for bundle in rack.design.bundles.values() for name, text in read_bundle(bundle).items()
                 if "/" in name or name.endswith(".sh")]
        built = self.blank.with_name("built-by-apply" if by_apply else "built")
        self.built = built / digest(files, build_sections(rack.design))

    def clear(self, snapshot: Path) -> None:
        """Makes an empty folder for a snapshot, and deletes those that it replaces or outdates."""
        shutil.rmtree(self.blank.parents[1] if snapshot == self.blank else self.built.parent, ignore_errors=True)
        snapshot.mkdir(parents=True)

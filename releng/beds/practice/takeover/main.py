"""Builds clusters by hand, with pcs and crmsh, and takes each over without --practice.

After an import, plan must have nothing to change and drift must find none; /etc, the packages and the enabled units
must be as they were. Then an edit of one line must change that value and nothing else, and rollback must undo it.

  pcs    pcs cluster setup, with host names, two links and start at boot
  crmsh  a commented corosync.conf without names; ms, sets and a template; imported from one node
  fqdn   three nodes with full names, each with its own hosts and network files; an agent of the site's own
  lab    no fencing and no key; a standby, a leftover move, disabled and unmanaged resources; reached through sudo
  drbd   DRBD and ext4 on two virtual machines. It needs root, and is built once and then restored from a snapshot.
  quick  lab, which is the fastest

The default is the first four, which share one practice cluster."""
import argparse
import os
import pathlib
import signal
import time

from cluster import ROOT, Failure, scratch_folder
from takeover.checks import Takeover, administrator_login
from takeover.hand_built import STYLES, Site, Style, practice_hardware, rebuild, virtual_machines

QUICK = "lab"


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="releng/bed takeover", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("styles", nargs="*", metavar="STYLE")
    parser.add_argument("-o", dest="output", type=pathlib.Path, metavar="DIR",
                        default=ROOT / ".build/takeover" / time.strftime("%Y%m%d-%H%M%S"),
                        help="a new or empty folder for the nodes' files, the designs and what the commands printed "
                        "(default: in .build/takeover)")
    parser.add_argument("--hold", action="store_true", help="check nothing; keep one style running until Ctrl+C")
    arguments = parser.parse_intermixed_args()
    names = [QUICK if name == "quick" else name for name in arguments.styles]
    if unknown := [name for name in names if name not in STYLES]:
        parser.error(f"there is no style {unknown[0]}; there are {', '.join(STYLES)} and quick")
    arguments.styles = ([STYLES[name] for name in dict.fromkeys(names)]
                        or [style for style in STYLES.values() if not style.virtual])
    if arguments.hold and len(arguments.styles) != 1:
        parser.error("--hold takes one style")
    if arguments.output.exists() and (not arguments.output.is_dir() or any(arguments.output.iterdir())):
        parser.error(f"{arguments.output} is not an empty folder")
    arguments.output = arguments.output.resolve()
    return arguments


def take_over(site: Site, style: Style, output: pathlib.Path, hold: bool) -> list[str]:
    """Returns the faults."""
    folder = output / style.name
    folder.mkdir(parents=True, exist_ok=True)
    with scratch_folder() as private, administrator_login(site, style.user, private) as config:
        takeover = Takeover(site, style, folder, config)
        if hold:
            takeover.built()
            print(f"The cluster keeps running until you press Ctrl+C, or end process {os.getpid()}. Its files are in "
                  f"{folder}.\n  {site.enter}clusterwright import -F {config} {' '.join(takeover.sources())}\n"
                  f"  {site.enter}ssh -F {config} {takeover.hosts[0]}", flush=True)
            while True:
                signal.pause()
        try:
            takeover.all_checks()
        finally:
            (folder / "commands.txt").write_text("\n".join(site.transcript))
        return takeover.faults


def run(styles: list[Style], output: pathlib.Path, hold: bool) -> list[str]:
    faults = []
    if practiced := [style for style in styles if not style.virtual]:
        with practice_hardware(max(style.nodes for style in practiced)) as hardware:
            for style in practiced:
                start = time.monotonic()
                try:
                    site = rebuild(hardware, style)
                    print(f"built   {style.name} in {time.monotonic() - start:.0f} s", flush=True)
                    faults += take_over(site, style, output, hold)
                except Failure as failure:
                    faults.append(f"{style.name}: {failure}")
                    print(f"FAILED  {faults[-1]}", flush=True)
                # A node that was fenced is a practice node again.
                hardware.expect_safe()
    for style in (style for style in styles if style.virtual):
        with virtual_machines(style, output / style.name / "machines") as site:
            faults += take_over(site, style, output, hold)
    return faults


def main() -> int:
    arguments = parse_arguments()
    faults = run(arguments.styles, arguments.output, arguments.hold)
    print(f"The files are in {arguments.output}.")
    return int(bool(faults))

"""Boots the network, firewall and LVM files of an el9 bundle on one Debian 13 virtual machine, and reads back."""
import argparse
import fcntl
import importlib
import os
import sys
import time
import traceback
from pathlib import Path

import design as designs
import disks
import el9_system
import image as images
from clock import EMULATED_STRETCH, Clock, has_kvm
from console import Console
from el9_checks import Checks
from host import Failure, say
from machine import Hardware, Machine
from network import Switches

DESIGN = Path(__file__).parents[2] / "testdata/machines/el9.cluster"
# The module and the function of each part. They are loaded by name, so that --hold can run a corrected one.
PARTS = {
    "network": ("el9_network", "check"),
    "firewall": ("el9_firewall", "check"),
    "lvm": ("el9_lvm", "check"),
    "reboot": ("el9_lvm", "check_boot"),
}


def parse_arguments() -> argparse.Namespace:
    parts = "".join(f"  {name:10}{getattr(importlib.import_module(module), function).__doc__}\n"
                    for name, (module, function) in PARTS.items())
    parser = argparse.ArgumentParser(
        prog="releng/el9-machine", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
        epilog=f"parts:\n{parts}\nExit codes: 0 all passed, 1 a check failed, 2 usage or set-up. See docs/machines.md.")
    parser.add_argument("parts", nargs="*", metavar="PART", help="default: all")
    parser.add_argument("-o", dest="output", type=Path, metavar="DIR",
                        default=Path(os.environ["RACK_REPORTS"], time.strftime("el9-%Y%m%d-%H%M%S")),
                        help="a new or empty folder for the report and the logs (default: in .build/machines)")
    parser.add_argument("--hold", action="store_true",
                        help="keep the machine running, and run the parts that standard input names until it ends")
    arguments = parser.parse_intermixed_args()
    if unknown := [name for name in arguments.parts if name not in PARTS]:
        parser.error(f"there is no part {unknown[0]}; there are {', '.join(PARTS)}")
    if arguments.output.exists() and any(arguments.output.iterdir()):
        parser.error(f"{arguments.output} is not empty")
    return arguments


def run_parts(names: list[str], checks: Checks) -> None:
    for name in names:
        checks.begin(name)
        try:
            module, function = PARTS[name]
            getattr(importlib.reload(importlib.import_module(module)), function)(checks)
        except Failure as failure:
            checks.fail("the part runs to its end", str(failure))
        except Exception:
            # A fault in one part must not cost the evidence of the others.
            checks.fail("the part runs to its end", traceback.format_exc())
        checks.save()


def hold(checks: Checks) -> None:
    console = checks.console
    print(f"To log in: ssh -F none -o ProxyCommand=false -S {console.socket} root@{console.name}\n"
          "Type the names of parts to run them again, or Ctrl+D to end.", flush=True)
    for line in sys.stdin:
        if set(line.split()) <= set(PARTS):
            run_parts(line.split(), checks)
        else:
            print(f"The parts are {', '.join(PARTS)}.", flush=True)


def prepare(work: Path, output: Path) -> Checks:
    """Everything up to switching the machine on."""
    say("exporting the bundles")
    design = designs.load(DESIGN, None, work / "bundles")
    node = design.nodes[0]
    image = images.build("debian13", el9_system.PACKAGES)
    drives = disks.drives(node, work)
    for drive in drives:
        disks.create(drive, image, work)
    say("installing the bundle")
    (output / "install.log").write_text(el9_system.install(DESIGN, design, drives[0], work))
    switches = Switches(design)
    for nic in node.nics:
        switches.plug_in(nic)
    hardware = Hardware(node.name, 1024, node.nics, drives, node.host_name, 2201, [], work)
    machine = Machine(hardware, image, Clock(1 if has_kvm() else EMULATED_STRETCH), output, say)
    return Checks(Console(machine, work), switches, output)


def start(arguments: argparse.Namespace) -> int:
    arguments.output.mkdir(parents=True, exist_ok=True)
    checks = prepare(Path(os.environ["RACK_WORK"]), arguments.output.resolve())
    try:
        checks.console.machine.power_on()
        checks.console.wait_until_booted()
        run_parts(arguments.parts or list(PARTS), checks)
        if arguments.hold:
            hold(checks)
    finally:
        checks.console.machine.power_off()
    print(f"\n{checks.summary()}\nThe report and the logs are in {arguments.output}.")
    return int(checks.has_failed)


def main() -> int:
    arguments = parse_arguments()
    images.cache().mkdir(parents=True, exist_ok=True)
    try:
        # This is the lock of releng/machines.
        with (images.cache() / "lock").open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise Failure("another run is under way; wait until it has ended") from None
            return start(arguments)
    except Failure as failure:
        print(f"releng/el9-machine: {failure}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())

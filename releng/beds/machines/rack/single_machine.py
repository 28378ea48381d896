"""Boots one Debian 13 virtual machine with a bundle for another system installed, and runs checks on it."""
import argparse
import fcntl
import importlib
import json
import os
import shlex
import sys
import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import disks
import image as images
from clock import EMULATED_STRETCH, Clock, has_kvm
from console import Console
from design import Design
from el9_checks import Checks
from host import Failure, run, say
from machine import Hardware, Machine
from network import Switches


@dataclass(frozen=True)
class System:
    """What releng/NAME-machine boots."""
    name: str
    description: str
    packages: list[str]
    # Exports the bundles into the folder "bundles" of the given one.
    export: Callable[[Path], Design]
    # Installs the first node's bundle on its system disk, and returns the output.
    install: Callable[[Design, disks.Drive, Path], str]
    # The module and the function of each part. They are loaded by name, so that --hold can run a corrected one.
    parts: dict[str, tuple[str, str]]
    kernel_options: tuple[str, ...] = ()


def parse_arguments(system: System) -> argparse.Namespace:
    parts = "".join(f"  {name:10}{getattr(importlib.import_module(module), function).__doc__}\n"
                    for name, (module, function) in system.parts.items())
    parser = argparse.ArgumentParser(
        prog=f"releng/bed {system.name}-machine", description=system.description,
        formatter_class=argparse.RawDescriptionHelpFormatter,
        epilog=f"parts:\n{parts}\nExit codes: 0 all passed, 1 a check failed, 2 usage or set-up."
        + "\nSee docs/develop/machines.md.")
    parser.add_argument("parts", nargs="*", metavar="PART", help="default: all")
    parser.add_argument("-o", dest="output", type=Path, metavar="DIR",
                        default=Path(os.environ["RACK_REPORTS"], time.strftime(f"{system.name}-%Y%m%d-%H%M%S")),
                        help="a new or empty folder for the report and the logs (default: in .build/machines)")
    parser.add_argument("--hold", action="store_true",
                        help="keep the machine running, and run the parts that standard input names until it ends")
    arguments = parser.parse_intermixed_args()
    if unknown := [name for name in arguments.parts if name not in system.parts]:
        parser.error(f"there is no part {unknown[0]}; there are {', '.join(system.parts)}")
    if arguments.output.exists() and any(arguments.output.iterdir()):
        parser.error(f"{arguments.output} is not empty")
    return arguments


def run_parts(system: System, names: list[str], checks: Checks) -> None:
    for name in names:
        checks.begin(name)
        try:
            module, function = system.parts[name]
            getattr(importlib.reload(importlib.import_module(module)), function)(checks)
        except Failure as failure:
            checks.fail("the part runs to its end", str(failure))
        except Exception:
            # A fault in one part must not cost the evidence of the others.
            checks.fail("the part runs to its end", traceback.format_exc())
        checks.save()


def hold(system: System, checks: Checks) -> None:
    console = checks.console
    print(f"To log in: ssh -F none -o ProxyCommand=false -S {console.socket} root@{console.name}\n"
          "Type the names of parts to run them again, or Ctrl+D to end.", flush=True)
    for line in sys.stdin:
        if set(line.split()) <= set(system.parts):
            run_parts(system, line.split(), checks)
        else:
            print(f"The parts are {', '.join(system.parts)}.", flush=True)


def prepare(system: System, work: Path, output: Path) -> Checks:
    """Everything up to switching the machine on."""
    say("exporting the bundles")
    design = system.export(work)
    node = design.nodes[0]
    image = images.build("debian13", ["python3", *system.packages])
    drives = disks.drives(node, work)
    for drive in drives:
        disks.create(drive, image, work)
    say("installing the bundle")
    (output / "install.log").write_text(system.install(design, drives[0], work))
    switches = Switches(design)
    for nic in node.nics:
        switches.plug_in(nic)
    hardware = Hardware(node.name, 1024, node.nics, drives, node.host_name, 2201, list(system.kernel_options), work)
    machine = Machine(hardware, image, Clock(1 if has_kvm() else EMULATED_STRETCH), output, say)
    return Checks(Console(machine, work), switches, output)


def start(system: System, arguments: argparse.Namespace) -> int:
    arguments.output.mkdir(parents=True, exist_ok=True)
    checks = prepare(system, Path(os.environ["RACK_WORK"]), arguments.output.resolve())
    try:
        checks.console.machine.power_on()
        checks.console.wait_until_booted()
        run_parts(system, arguments.parts or list(system.parts), checks)
        if arguments.hold:
            hold(system, checks)
    finally:
        checks.console.machine.power_off()
    print(f"\n{checks.summary()}\nThe report and the logs are in {arguments.output}.")
    return int(checks.has_failed)


def main(system: System) -> int:
    arguments = parse_arguments(system)
    images.cache().mkdir(parents=True, exist_ok=True)
    try:
        # This is the lock of releng/bed machines.
        with (images.cache() / "lock").open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise Failure("another run is under way; wait until it has ended") from None
            return start(system, arguments)
    except Failure as failure:
        print(f"releng/{system.name}-machine: {failure}", file=sys.stderr)
        return 2


def run_in_chroot(design: Design, system: disks.Drive, work: Path, unpack: str, setup: str) -> str:
    """Runs `unpack` beside the system, which is mounted on "root", then `setup` in it. That saves an emulated boot."""
    # The machine's own file is still empty, so it sees what is written to its backing file.
    base = json.loads(run("qemu-img", "info", "--output=json", system.file))["full-backing-filename"]
    offset = next(partition.start for partition in system.disk.installed if partition.root) * 512
    (work / "root").mkdir()
    script = f"""
        exec 2>&1
        hostname {design.nodes[0].host_name}
        mount -o loop,offset={offset},sizelimit={images.SIZE} {shlex.quote(base)} root
        mount -t proc proc root/proc
        {unpack}
        env -i PATH=/usr/sbin:/usr/bin chroot root sh -ec {shlex.quote(setup)}
        umount -R root
    """
    (work / "install").write_text(script)
    return run("unshare", "--mount", "--uts", "--net", "--pid", "--fork", "--kill-child", "sh", "-e", "install",
               cwd=work)

"""Builds a design on blank virtual machines by its own runbook, breaks it while clients write, and checks the data."""
import argparse
import fcntl
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import answers
import by_hand
import clients
import design as designs
import el_packages
import el_repository
import first_steps
import image as images
import life
import offline_site
import repository as repositories
import site_life
import verdict
import workloads
from applying import Applier
from changes import Change
from clock import EMULATED_STRETCH, Clock, has_kvm
from cluster import Cluster
from host import Failure, run, say, wait_until
from rack import CLIENT, Rack
from report import Report, Result
from runbook import Administrator, build_sections, is_optional, targets
from scenarios import AT_SITE, SCENARIOS, obstacle
from snapshots import Snapshots, is_complete
from stock import Site, login_network
from technician import Technician
from trial import Trial

MOST_TYPED_COMMANDS = 12


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="releng/bed machines", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
        epilog="scenarios:\n" + "".join(f"  {name:17}{play.__doc__}\n" for name, play in SCENARIOS.items())
        + "\nExit codes: 0 all passed, 1 the build or a scenario failed, 2 usage or set-up."
        + "\nSee docs/develop/machines.md.")
    parser.add_argument("design", type=Path, metavar="DESIGN")
    parser.add_argument("scenarios", nargs="*", metavar="SCENARIO", help="default: all")
    parser.add_argument("--stack", choices=images.SUITES, help="instead of the design's")
    parser.add_argument("-o", dest="output", type=Path, metavar="DIR",
                        help="a new or empty folder for the report and the logs (default: in .build/machines)")
    parser.add_argument("--list", action="store_true", help="only print the commands that the build would type")
    parser.add_argument("--by-apply", action="store_true", help="build with one apply instead of the runbook")
    parser.add_argument("--by-hand", type=Path, metavar="SCRIPT",
                        help="build with this script instead, and only check the import and the plan")
    parser.add_argument("--stock", action="store_true",
                        help="like --by-apply, but from a minimal Debian, through sudo and the design's own network")
    parser.add_argument("--harden", action="store_true", help="for EL: harden the blank nodes as CIS level 1 does")
    parser.add_argument("--new", metavar="ANSWERS",
                        help='on stock machines: check that "new ANSWERS --from" the blank nodes writes the design')
    parser.add_argument("--change", type=Path, action="append", default=[], metavar="FILE",
                        help="a changed design for the scenario change; several are applied in turn")
    parser.add_argument("--drbd-module", type=Path, action="append", default=[], metavar="FILE",
                        help="for DRBD 9: drbd.ko for the image's kernel, and again for each module that it needs")
    parser.add_argument("--kills", type=int, default=0, metavar="N",
                        help="for the scenario site: kill next.sh at N random points of the build")
    parser.add_argument("--bundles", type=Path, nargs=2, metavar="DIR",
                        help="for the scenario site: the exports of the design and its change, as from the desktop")
    parser.add_argument("--build-only", action="store_true", help="run no scenario")
    parser.add_argument("--record-answers", type=Path, metavar="DIR",
                        help="save what the nodes tell a plan: blank, built, and with the first in standby")
    parser.add_argument("--rebuild", action="store_true", help="discard the snapshots first")
    parser.add_argument("--without-fencing", action="store_true", help="remove fencing first, to see the checks fail")
    parser.add_argument("--hold", action="store_true", help="after a failure, keep the machines running until Ctrl+C")
    parser.add_argument("--stretch", type=int, choices=range(1, 21), metavar="N",
                        default=1 if has_kvm() else EMULATED_STRETCH,
                        help=f"slow the machines' clocks N times (default: 1 with KVM, otherwise {EMULATED_STRETCH})")
    arguments = parser.parse_intermixed_args()
    if unknown := [name for name in arguments.scenarios if name not in SCENARIOS]:
        parser.error(f"there is no scenario {unknown[0]}; there are {', '.join(SCENARIOS)}")
    if "change" in arguments.scenarios and not arguments.change:
        parser.error("the scenario change needs --change FILE")
    named = set(arguments.scenarios)
    arguments.is_offline = bool(named & {"offline", *AT_SITE})
    if arguments.is_offline and (arguments.by_apply or arguments.stock or arguments.stack
                                 or named != {"offline"} and not named <= AT_SITE.keys()):
        parser.error("the scenario offline and those at a site have their own ways to build, and run without others")
    if (changing := named & {"offline", "site", "site-reboot"}) and not arguments.change:
        parser.error(f"the scenario {min(changing)} needs --change FILE")
    if missing := [file for file in arguments.drbd_module if not file.is_file()]:
        parser.error(f"{missing[0]} is not a file")
    if arguments.by_hand and (named or arguments.by_apply or arguments.stock):
        parser.error("--by-hand has its own way to build, and runs no scenario")
    if arguments.record_answers and arguments.stack:
        parser.error("--record-answers takes the stack from the design; leave out --stack")
    if arguments.output and arguments.output.exists() and any(arguments.output.iterdir()):
        parser.error(f"{arguments.output} is not empty")
    return arguments


def print_commands(design: designs.Design) -> None:
    for section in build_sections(design):
        for step in (step for step in section.steps if not is_optional(section, step)):
            for line in step.lines:
                print(f"{section.title}\t{','.join(targets(step, design.nodes[0].name))}\t{line}")


def restore_blank(rack: Rack, workload: workloads.Workload, snapshots: Snapshots, applier: Applier) -> None:
    if not is_complete(snapshots.blank):
        snapshots.clear(snapshots.blank)
        rack.install(snapshots.blank)
        if applier.site:
            applier.site.finish_installation(workload.packages())
        elif rack.design.carried:
            offline_site.finish_installation(rack, bool(workload.client_network()))
        rack.save(snapshots.blank)
    rack.restore(snapshots.blank)


def build(rack: Rack, workload: workloads.Workload, snapshots: Snapshots, applier: Applier,
          arguments: argparse.Namespace) -> None:
    (arguments.output / "build").mkdir()
    restore_blank(rack, workload, snapshots, applier)
    snapshots.clear(snapshots.built)
    administrator = Administrator(rack, arguments.output / "build", applier.repeat)
    cluster = Cluster(rack)
    try:
        applier.repeat(lambda: workload.provide(cluster), arguments.output / "build")
        if arguments.by_apply:
            applier.write_login()
            applier.write_secrets(rack.design)
            folder = arguments.output / "build"
            if arguments.new:
                applier.repeat(lambda: first_steps.check_new(applier, arguments.new, folder), folder)
            if images.is_el(rack.design.stack):
                applier.repeat(lambda: first_steps.follow_plan(applier, folder), folder)
                applier.repeat(lambda: first_steps.keep_looking_for_names(applier), folder)
            applier.converge(arguments.design, rack.design, folder)
        elif AT_SITE.keys() & set(arguments.scenarios):
            technician = Technician(administrator, arguments.kills)
            technician.build(lambda: workload.configure(cluster))
            if len(technician.typed) > MOST_TYPED_COMMANDS:
                raise Failure(f"the build took {len(technician.typed)} typed commands")
        else:
            administrator.build()
        cluster.await_health()
        if rack.fenced:
            raise Failure(f"{rack.fenced[0]} was fenced during the build")
        applier.repeat(lambda: workload.prepare(cluster), arguments.output / "build")
    finally:
        administrator.leave()
        for name in (name for name in rack.nodes if rack.consoles[name].is_connected):
            log = rack.consoles[name].attempt("journalctl --no-pager --quiet -o short-iso-precise")[1]
            (arguments.output / "build" / f"{name}.log").write_text(log)
    say("saving a snapshot")
    rack.save(snapshots.built)


def try_scenario(name: str, trial: Trial, snapshot: Path) -> Result:
    if reason := obstacle(name, trial):
        return Result(name, "skipped", [reason])
    say(f"scenario {name}: {SCENARIOS[name].__doc__}")
    began = time.monotonic()
    trial.rack.restore(snapshot)
    trial.run(SCENARIOS[name])
    evidence = trial.evidence
    (trial.folder / "writes.log").write_text("".join(f"{at:.1f} {line}\n" for at, line in evidence.writes.lines))
    faults = verdict.faults(evidence)
    return Result(name, "FAILED" if faults else "passed", faults, len(evidence.writes.of("ack")),
                  len(verdict.lost_records(evidence)) if evidence.stored else None,
                  round(evidence.writes.longest_pause()), sorted(set(evidence.fenced)), trial.failed_actions,
                  round(time.monotonic() - began))


def run_all(rack: Rack, workload: workloads.Workload, changes: list[Change], site: Site | None,
            arguments: argparse.Namespace) -> Report:
    report = Report(rack.design.name, rack.design.stack, workload.title, has_kvm(), rack.clock.stretch,
                    arguments.without_fencing, by_apply=arguments.by_apply, stock=arguments.stock,
                    hardened=arguments.harden)
    snapshots = Snapshots(rack, arguments.design.stem, arguments.by_apply, site)
    applier = Applier(rack, arguments.design, arguments.stack, arguments.hold, site)
    try:
        if arguments.rebuild:
            snapshots.clear(snapshots.blank)
        if arguments.by_hand:
            restore_blank(rack, workload, snapshots, applier)
            by_hand.take_over(applier, arguments.by_hand, arguments.output / "takeover")
            report.results.append(Result("takeover", "passed"))
            report.resumes = applier.resumes
            return report
        if not is_complete(snapshots.built):
            began = time.monotonic()
            try:
                build(rack, workload, snapshots, applier, arguments)
            finally:
                report.build_real_seconds = round(time.monotonic() - began)
                report.resumes = applier.resumes
        if arguments.record_answers:
            answers.record_all(rack, arguments.design, arguments.record_answers, snapshots.blank, snapshots.built)
    except Failure as failure:
        report.results.append(Result("build", "FAILED", [*verdict.describe_panics(rack.panics()), str(failure)]))
        return report
    for name in [] if arguments.build_only else dict.fromkeys(arguments.scenarios or SCENARIOS):
        trial = Trial(rack, workload, arguments.output / name, arguments.without_fencing, applier, changes,
                      snapshots.blank, arguments.by_apply)
        result = try_scenario(name, trial, snapshots.built)
        say(f"scenario {name}: {result.verdict}")
        result.write(trial.folder)
        report.results.append(result)
        report.resumes = applier.resumes
        report.write(arguments.output)
        if arguments.hold and report.has_failed:
            break
    return report


def hold(rack: Rack) -> None:
    print("The machines keep running until you press Ctrl+C. To log in:")
    for console in rack.consoles.values():
        if console.machine.is_on and console.connect():
            print(f"  ssh -F none -o ProxyCommand=false -S {console.socket} root@{console.name}", flush=True)
    while True:
        signal.pause()


def start_ssh_agent(key: Path, work: Path) -> None:
    """The runbook has its reader forward an agent, for the steps that log in to other nodes."""
    socket = work / "agent"
    subprocess.Popen(["ssh-agent", "-D", "-a", socket], stdout=subprocess.DEVNULL, start_new_session=True)
    os.environ["SSH_AUTH_SOCK"] = str(socket)
    wait_until(socket.exists, 30, "ssh-agent has started", pause=0.1)
    run("ssh-add", key)


def refuse_unsupported(design: designs.Design, arguments: argparse.Namespace) -> None:
    """These would only fail late in the build."""
    if others := [guest.resource for guest in design.guests if not (guest.cdrom and guest.disk)]:
        raise Failure(f"these machines install guests from a CD image onto a disk, and {others[0]} lacks one of them")
    if {images.DRBD9, el_packages.KMOD} & set(design.packages) and not arguments.drbd_module:
        raise Failure("Debian has no DRBD 9; give its module with --drbd-module")
    if "kmod-drbd84" in design.packages and not arguments.drbd_module:
        raise Failure("the stand-in for EL has no DRBD; give that of Debian's kernel with --drbd-module")
    if arguments.stock and (images.DRBD9 in design.packages or design.arbiters):
        raise Failure("stock machines have no DRBD 9 and no qnetd host; use --by-apply")
    if images.is_el(design.stack) and (lacking := set(design.packages) - el_packages.PACKAGES.keys()):
        raise Failure(f"the stand-in for EL lacks {', '.join(sorted(lacking))}; see rack/el_packages.py")
    if arguments.harden and not images.is_el(design.stack):
        raise Failure("--harden is only for el9 and el10")
    if arguments.new and not arguments.stock:
        raise Failure("--new needs --stock")


def site_bundles(design: designs.Design, changes: list[Change], arguments: argparse.Namespace,
                 work: Path) -> tuple[designs.Design, list[Change]]:
    if arguments.bundles:
        first, second = arguments.bundles
        return (offline_site.with_bundles(design, first, "runbook.md"),
                [Change(changes[0].file, offline_site.with_bundles(changes[0].design, second, "change.md"))])
    office = offline_site.Office(work / "office")
    earlier = arguments.design.resolve()
    packed = office.pack(earlier, design)
    changes = [Change(change.file, office.pack(change.file.resolve(), change.design, earlier)) for change in changes]
    if "site-password" in arguments.scenarios:
        same = Path(shutil.copy(earlier, work / f"{earlier.stem}-password.cluster"))
        changes.append(Change(same, office.pack(same, design, earlier, site_life.NEW_PASSWORD)))
    return packed, changes


def start(arguments: argparse.Namespace, work: Path) -> int:
    say("exporting the bundles")
    design = designs.load(arguments.design, arguments.stack, work / "bundles")
    arguments.stock |= images.is_el(design.stack)
    arguments.by_apply |= arguments.stock
    refuse_unsupported(design, arguments)
    changes = [Change(file, designs.load(file, arguments.stack, work / f"bundles-{number}"))
               for number, file in enumerate(arguments.change)]
    workload = clients.choose(design)
    if arguments.scenarios and not workload.title:
        raise Failure("there is no client for this kind of service, so no scenario can run; use --build-only")
    if arguments.stock and workload.client_network() not in (login_network(design), None):
        raise Failure("for --stock, the floating address must be on the design's first network")
    packages = design.packages + workload.packages() + ["corosync-qnetd" for _ in design.arbiters]
    added = [package for change in changes for package in change.design.packages]
    repository = None
    if images.is_el(design.stack):
        image = images.build(design.stack, images.EL_PACKAGES)
        repository = el_repository.build(image, arguments.drbd_module)
    elif arguments.is_offline:
        image = images.build(design.stack, images.STOCK_PACKAGES)
        repositories.download(image, design.stack, ["--no-install-recommends", *workload.packages()], work / CLIENT)
        design, changes = site_bundles(design, changes, arguments, work)
    elif arguments.stock:
        image = images.build(design.stack, images.STOCK_PACKAGES)
        repository = repositories.build(image, design.stack, packages + added)
    else:
        image = images.build(design.stack, packages, arguments.drbd_module if images.DRBD9 in packages else [])
        if "life" in (arguments.scenarios or SCENARIOS) and changes and design.stack == "debian12":
            life.mirror(image, design)
    arguments.output = arguments.output or Path(os.environ["RACK_REPORTS"], time.strftime("%Y%m%d-%H%M%S"))
    arguments.output = arguments.output.resolve()
    arguments.output.mkdir(parents=True, exist_ok=True)
    start_ssh_agent(image.key, work)
    rack = Rack(design, image, Clock(arguments.stretch), work, arguments.output, workload.client_network())
    try:
        site = Site(rack, repository, arguments.output, arguments.harden) if repository else None
        report = run_all(rack, workload, changes, site, arguments)
        report.write(arguments.output)
        print(f"\n{report.text()}\nThe report and the logs are in {arguments.output}.", flush=True)
        if arguments.hold and report.has_failed:
            hold(rack)
    finally:
        rack.switch_off()
    return int(report.has_failed)


def start_alone(arguments: argparse.Namespace) -> int:
    images.cache().mkdir(parents=True, exist_ok=True)
    work = images.cache() / "running"
    with (images.cache() / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise Failure("another run is under way; wait until it has ended") from None
        try:
            shutil.rmtree(work, ignore_errors=True)
            work.mkdir()
            return start(arguments, work)
        finally:
            shutil.rmtree(work, ignore_errors=True)


def main() -> int:
    arguments = parse_arguments()
    try:
        if not arguments.list:
            return start_alone(arguments)
        with tempfile.TemporaryDirectory() as folder:
            print_commands(designs.load(arguments.design, arguments.stack, Path(folder)))
        return 0
    except Failure as failure:
        print(f"releng/bed machines: {failure}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    code = main()
    sys.stdout.flush()
    # Threads may still be waiting for a machine that is gone.
    os._exit(code)

#!/usr/bin/python3 -I
"""Logs this node in to the iSCSI targets of /etc/iscsi/targets.d, and waits for their disks.

It makes open-iscsi's node records from those files, so that no password is ever on a command line.

  connect          log in wherever there is no session, and fail unless all disks appear with all paths
  connect --disks  the same, but one path to each disk is enough
  connect --any    the same, but fail only if no disk appears
  rescan           find new LUNs, and the new sizes of old ones
  tidy             log out of the portals that the files have had, and no longer have
"""
import os
import re
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

TARGETS = Path("/etc/iscsi/targets.d")
# Which of these open-iscsi uses is decided when it is compiled.
DATABASES = (Path("/var/lib/iscsi/nodes"), Path("/etc/iscsi/nodes"))
SET_ASIDE = Path("/var/lib/iscsi/replaced-nodes")
WWIDS = Path("/etc/multipath/wwids")
SYS = Path("/sys")
HEADING = "# Made by clusterwright-iscsi from /etc/iscsi/targets.d\n"
# After the first of these, one path is enough. Both are below the 90 s that systemd gives corosync to start.
PATH_SECONDS = 15
DISK_SECONDS = 60
EXISTS_ALREADY = 15


@dataclass(frozen=True)
class Portal:
    target: str
    address: str
    port: str

    def __str__(self) -> str:
        return f"[{self.address}]:{self.port}" if ":" in self.address else f"{self.address}:{self.port}"


@dataclass(frozen=True)
class Target:
    portals: list[Portal]
    # Each with its WWID, which is empty without multipath.
    disks: dict[str, str]
    settings: list[str]


def run(*command: str, seconds: int = 30) -> tuple[int, str]:
    try:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True, errors="replace", timeout=seconds)
    except subprocess.TimeoutExpired:
        return 1, f"{command[0]} has not answered within {seconds} s"
    return done.returncode, " ".join(done.stdout.split())


def iscsiadm(portal: Portal, *words: str) -> tuple[int, str]:
    return run("iscsiadm", "-m", "node", "-T", portal.target, "-p", str(portal), *words)


def text_of(file: Path) -> str:
    """An attribute of the kernel can go away, or fail, at any moment."""
    try:
        return file.read_text(errors="replace").strip()
    except OSError:
        return ""


def read_target(file: Path) -> Target:
    lines = [line for line in file.read_text(errors="surrogateescape").split("\n") if not line.startswith("#")]
    pairs = [line.partition(" = ")[::2] for line in lines]
    name = dict(pairs)["node.name"]
    ends = [value.rpartition(":") for key, value in pairs if key == "portal"]
    disks = [value.partition(" ") for key, value in pairs if key == "disk"]
    return Target([Portal(name, address.strip("[]"), port) for address, _, port in ends],
                  {path: wwid for path, _, wwid in disks}, [line for line in lines if re.match(r"\w+\.", line)])


def sessions() -> dict[Portal, Path]:
    found = {}
    for session in SYS.glob("class/iscsi_session/session*"):
        connection = SYS / f"class/iscsi_connection/connection{session.name.removeprefix('session')}:0"
        found[Portal(text_of(session / "targetname"), text_of(connection / "persistent_address"),
                     text_of(connection / "persistent_port"))] = session
    return found


def luns(session: Path) -> list[Path]:
    return sorted(session.glob("device/target*/*/block/*"))


def wwid_of(lun: Path) -> str:
    """As multipath spells the kernel's, for the kinds that arrays use."""
    return re.sub(r"^eui\.", "2", re.sub(r"^naa\.", "3", text_of(lun / "device/wwid")))


def records(portal: Portal, ending: str = "") -> list[Path]:
    return [record for database in DATABASES
            for record in (database / portal.target).glob(f"{portal.address},{portal.port}{ending}")]


def write_record(portal: Portal, settings: list[str]) -> None:
    # A discovery makes records with a portal group and with other settings, and each of them would log in.
    for other in records(portal, ",*"):
        SET_ASIDE.mkdir(mode=0o700, parents=True, exist_ok=True)
        shutil.move(other, SET_ASIDE / f"{portal.target},{other.name},{time.time_ns()}")
    if not records(portal):
        _, said = iscsiadm(portal, "-o", "new")
        if not records(portal):
            sys.exit(f"iscsiadm has made no record for {portal}: {said}")
    # Only this program logs in, once the record is current. iscsid keeps trying a portal that is down at that moment.
    lines = ["node.startup = manual", f"node.conn[0].address = {portal.address}", f"node.conn[0].port = {portal.port}",
             "iface.iscsi_ifacename = default", "iface.transport_name = tcp",
             "node.session.initial_login_retry_max = 1000000", "node.session.reopen_max = 0", *settings]
    for record in records(portal):
        file = record / "default" if record.is_dir() else record
        file.touch()
        file.chmod(0o600)
        file.write_text(HEADING + "".join(line + "\n" for line in lines), errors="surrogateescape")


def has_all_paths(target: Target) -> bool:
    present = sessions()
    return all(text_of(present[portal] / "state") == "LOGGED_IN" if portal in present else False
               for portal in target.portals) and all(
        len(list((SYS / "block" / Path(disk).resolve().name).glob("slaves/*"))) >= len(target.portals)
        for disk, wwid in target.disks.items() if wwid)


def missing(targets: list[Target]) -> list[str]:
    return [disk for target in targets for disk in target.disks if not Path(disk).is_block_device()]


def explain(portal: Portal) -> str:
    session = sessions().get(portal)
    if session is None:
        code, said = iscsiadm(portal, "--login")
        return f"{portal} does not answer" if code == EXISTS_ALREADY else f"{portal}: {said}"
    if text_of(session / "state") != "LOGGED_IN":
        return f"{portal} has stopped answering"
    return f"{portal} shows this node the LUNs: {', '.join(map(wwid_of, luns(session))) or 'none'}"


def connect(targets: list[Target], needs_all: bool, needs_paths: bool) -> None:
    wwids = [wwid for target in targets for wwid in target.disks.values() if wwid]
    known = text_of(WWIDS)
    for wwid in wwids:
        # Otherwise a LUN with one path gets no map, and LVM may take its first path for a disk.
        if f"/{wwid}/" not in known:
            run("multipath", "-a", wwid)
    present = sessions()
    if not present:
        # It reads the initiator's name only when it starts.
        run("systemctl", "try-restart", "iscsid.service")
    for target in targets:
        for portal in target.portals:
            write_record(portal, target.settings)
            if portal not in present:
                iscsiadm(portal, "--login", "--no_wait")
    if present and (missing(targets) or not all(map(has_all_paths, targets))):
        run("iscsiadm", "-m", "session", "--rescan")
    began = time.monotonic()
    while time.monotonic() - began < DISK_SECONDS and (
            missing(targets) or time.monotonic() - began < PATH_SECONDS and not all(map(has_all_paths, targets))):
        time.sleep(0.2)
    run("udevadm", "settle", "--timeout=10")
    lacking = missing(targets)
    if lacking:
        reasons = [explain(portal) for target in targets if missing([target]) for portal in target.portals]
        print(f"{', '.join(lacking)} did not appear: {'; '.join(reasons)}", file=sys.stderr)
        sys.exit(int(needs_all or len(lacking) == sum(len(target.disks) for target in targets)))
    for target in targets:
        if needs_paths and not has_all_paths(target):
            sys.exit(f"the disks are there, but a path to them is missing: {'; '.join(map(explain, target.portals))}")


def rescan(targets: list[Target]) -> None:
    code, said = run("iscsiadm", "-m", "session", "--rescan", seconds=120)
    if code:
        print(said, file=sys.stderr)
    run("udevadm", "settle", "--timeout=30")
    for disk in (disk for target in targets for disk, wwid in target.disks.items() if wwid):
        block = SYS / "block" / Path(disk).resolve().name
        if {text_of(path / "size") for path in block.glob("slaves/*")} != {text_of(block / "size")}:
            run("multipathd", "resize", "map", os.path.basename(disk))


def is_needed(lun: Path, staying: list[Path]) -> bool:
    """Whether something uses it, and has no working path in the sessions that stay."""
    if text_of(lun / "device/wwid") in {text_of(other / "device/wwid") for other in staying}:
        # Only multipath can go on over another path.
        if any(text_of(holder / "dm/uuid").startswith("mpath-") for holder in lun.glob("holders/*")):
            return False
    tops = [holder.name for holder in lun.glob("holders/*")] or [lun.name]
    try:
        for name in tops:
            os.close(os.open(f"/dev/{name}", os.O_RDONLY | os.O_EXCL))
    except OSError:
        return True
    return False


def tidy(targets: list[Target]) -> None:
    wanted = [portal for target in targets for portal in target.portals]
    present = sessions()
    staying = [lun for portal, session in present.items()
               if portal in wanted and text_of(session / "state") == "LOGGED_IN" for lun in luns(session)]
    for record in [record for database in DATABASES for record in database.glob("*/*")]:
        address, _, port = record.name.partition(",")
        portal = Portal(record.parent.name, address, port)
        if portal in wanted or not text_of(record / "default" if record.is_dir() else record).startswith(HEADING):
            continue
        if portal in present and any(is_needed(lun, staying) for lun in luns(present[portal])):
            print(f"The session with {portal} stays until the next boot, because its disks are in use.")
            continue
        iscsiadm(portal, "--logout")
        iscsiadm(portal, "-o", "delete")


def main(words: list[str]) -> None:
    os.environ["PATH"] = os.environ.get("PATH", "") + ":/usr/sbin:/usr/bin:/sbin:/bin"
    os.umask(0o077)
    targets = [read_target(file) for file in sorted(TARGETS.glob("*.conf"))]
    if words in (["connect"], ["connect", "--disks"], ["connect", "--any"]):
        connect(targets, "--any" not in words, words == ["connect"])
    elif words == ["rescan"]:
        rescan(targets)
    elif words == ["tidy"]:
        tidy(targets)
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])

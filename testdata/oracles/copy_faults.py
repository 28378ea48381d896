"""Follows a written change that moves a service's files, and its chapter "Going back", while faults strike.

    unshare --mount --uts python3 copy_faults.py BUNDLE [COUNT [SEED]]

BUNDLE is node1's, from exporting ledger-moved.cluster since ledger.cluster as a directory. Its scripts that copy files
and load the CIB are the real ones, with Pacemaker's tools on a file and ext4 on loop devices. Stand-ins answer for DRBD
and for the daemons, which mount what the CIB names and let the service write at each start.

Each trial strikes at one block of the procedure, or at one command within a copy. Every file that was readable before
must be so afterward, and "Going back" must end with the service on its old device, with all that it has written.
Without COUNT, all trials run.
"""
import hashlib
import os
import random
import re
import shutil
import subprocess
import sys
from pathlib import Path

POINT = "/var/lib/mysql"
OLD, NEW = "/dev/drbd0", "/dev/drbd1"
FAULTS = ("read-error", "full-disk", "timeout", "kill")
STAND_INS = Path(__file__).resolve().parent / "copy-faults"
STATE = Path("/run/trial")
CIB = STATE / "cib.xml"


def sh(command, check=True):
    result = subprocess.run(["sh", "-ec", command], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                            stderr=subprocess.STDOUT, text=True, errors="replace", start_new_session=True)
    assert not check or result.returncode == 0, f"{command}\n{result.stdout}"
    return result


def blocks_of(text):
    found = re.findall(r"^(On [^\n]*):\n\n```sh\n(.*?)^```", text, re.M | re.S)
    return [lines for where, lines in found if "node1" in where or "any node" in where]


class Node:
    def __init__(self, bundle):
        text = (bundle / "change.md").read_text()
        change, back = re.split(r"^## \d+ Going back", text.split(" The steps\n")[1], flags=re.M)
        self.change = blocks_of(change.replace("/root/", "/run/root/"))
        self.back = [block for block in blocks_of(back.replace("/root/", "/run/root/")) if block[:3] != "cd "]
        sh("hostname node1.example.com; for place in /run /var/lib /etc/pacemaker /etc/drbd.d; do"
           " mount -t tmpfs tmpfs $place; done; mkdir /run/trial /run/look")
        self.bundle = Path(shutil.copytree(bundle, "/run/bundle"))
        for top in (self.bundle, self.bundle / "back"):
            for script in [top / "ready.sh", top / "verify.sh", *top.glob("steps/[34][012]-*.sh")]:
                script.write_text("cat > /dev/null\n")
            (top / "install.sh").write_text("cp files/etc/pacemaker/cib.xml /etc/pacemaker\n")
        self.add_devices()
        os.mkdir("/run/bin")
        for name in ("drbdadm", "drbdsetup", "nft", "udevadm", "crm_resource"):
            os.symlink(STAND_INS / "cluster.sh", "/run/bin/" + name)
        for name in ("cat", "sha256sum", "cp", "mv", "rm", "rmdir", "sync"):
            os.symlink(STAND_INS / "fault.sh", "/run/bin/" + name)
        os.environ.update(PATH="/run/bin:/usr/sbin:/usr/bin", CIB_file=str(CIB), LC_ALL="C")

    def add_devices(self):
        self.loops, numbers = [], []
        for name, size in (("old", "16M"), ("new", "32M")):
            loop = sh(f"truncate -s {size} /run/{name}; losetup --find --show /run/{name}").stdout.strip()
            # It is detached once this process has ended.
            self.loops.append(os.open(loop, os.O_RDONLY))
            sh(f"losetup --detach {loop}")
            numbers.append(os.stat(loop).st_rdev)
        sh("mount -t tmpfs tmpfs /dev; cd /dev; mknod null c 1 3; mknod zero c 1 5; mknod urandom c 1 9;"
           " ln -s /proc/self/fd fd; mkdir shm")
        for device, number in zip((OLD, NEW), numbers):
            os.mknod(device, 0o60600, number)

    def reset(self, is_tight):
        """If it is tight, the old device has no room for both states of the files."""
        sh(f"while umount {POINT} 2> /dev/null; do :; done; rm -rf /run/trial/* /var/lib/*; mkdir {POINT};"
           f" for device in {OLD} {NEW}; do mkfs.ext4 -qF -b 4096 -J size=4 $device; done; mount {OLD} {POINT};"
           f" cd {POINT}; mkdir shop; head -c {6 if is_tight else 1}M /dev/urandom > shop/orders;"
           " echo dropped later > shop/drafts; ln -s shop/orders link; chown -hR 27:27 .; sync -f .")
        shutil.copy(self.bundle / "back/files/etc/pacemaker/cib.xml", CIB)
        sh("crm_resource --wait")

    def follow(self, blocks, directory):
        """Returns what the first block that fails has printed, or None."""
        for block in blocks:
            result = sh(f"cd {self.bundle / directory}\n{block}", check=False)
            if result.returncode != 0:
                return f"{block}{result.stdout}"
        return None

    def must_follow(self, blocks, directory):
        failure = self.follow(blocks, directory)
        assert failure is None, failure

    def files(self, top):
        found = {}
        for directory, _, names in os.walk(top):
            for name in names:
                path = Path(directory, name)
                if not path.is_symlink() and name != ".clusterwright-copying":
                    try:
                        found[str(path.relative_to(top))] = hashlib.sha256(path.read_bytes()).hexdigest()
                    except OSError:
                        pass
        return found

    def readable(self):
        """The names and contents on both devices. The service's log may only grow, which is checked at the end."""
        found = set()
        for device in (OLD, NEW):
            sh(f"mount {device} /run/look")
            found |= {(Path(name).name, content) for name, content in self.files("/run/look").items()}
            sh("umount /run/look")
        return {file for file in found if file[0] != "log"}

    def recover(self):
        """Ends the fault. Pacemaker mounts a file system again that has shut down."""
        sh("rm -f /run/trial/fault; [ ! -s /run/trial/filler ] || kill $(cat /run/trial/filler);"
           " rm -f /run/trial/filler; flock -w 20 /run/clusterwright-copy.lock true;"
           f" while umount {POINT} 2> /dev/null; do :; done; crm_resource --wait")

    def must_be_back(self, wanted, has_all_writes=True):
        assert sh(f"findmnt -no SOURCE {POINT}").stdout.strip() == OLD
        assert (STATE / "running").exists(), "the service is stopped"
        found = {name: content for name, content in self.files(POINT).items()
                 if name != "log" and not re.match(r"\.clusterwright-replaced\.[^./]{6}/", name)}
        assert found == {name: content for name, content in wanted.items() if name != "log"}, found
        assert not has_all_writes or Path(POINT, "log").read_text() == (STATE / "written").read_text()


def prepare(node, part):
    """Returns the blocks that are next, and their directory."""
    if part == "change":
        node.reset(False)
        return node.change, "."
    saved = Path("/run/saved-" + part)
    if not saved.exists():
        node.reset(part == "tight")
        node.must_follow(node.change, ".")
        sh(f"rm {POINT}/shop/drafts; echo new > {POINT}/shop/invoices; umount {POINT}; mkdir {saved};"
           f" cat {OLD} > {saved}/old; cat {NEW} > {saved}/new; cp -a /run/trial /var/lib/clusterwright {saved}")
    sh(f"while umount {POINT} 2> /dev/null; do :; done; rm -rf /run/trial /var/lib/*; mkdir {POINT};"
       f" cat {saved}/old > {OLD}; cat {saved}/new > {NEW}; cp -a {saved}/trial /run;"
       f" cp -a {saved}/clusterwright /var/lib; crm_resource --wait")
    return node.back, "back"


def strike(node, part, fault, call):
    blocks, directory = prepare(node, part)
    before, wanted = node.readable(), node.files(POINT)
    (STATE / "calls").write_text("")
    (STATE / "fault").write_text(f"{fault} {call}\n")
    if fault == "timeout":
        os.environ["CLUSTERWRIGHT_COPY_SILENCE"] = "3"
    failure = node.follow(blocks, directory)
    os.environ.pop("CLUSTERWRIGHT_COPY_SILENCE", None)
    assert (STATE / "struck").exists(), "the fault has not struck"
    if fault == "timeout":
        assert "nothing was read or written for 3 s" in (failure or ""), failure
    node.recover()
    assert before <= node.readable(), "a file is gone"
    node.must_follow(node.back, "back")
    node.must_be_back(wanted)
    assert before <= node.readable(), "going back has deleted a file"


def stop_after(node, count):
    node.reset(False)
    wanted = node.files(POINT)
    node.must_follow(node.change[:count], ".")
    node.must_follow(node.back, "back")
    node.must_be_back(wanted)


def new_mount_fails(node):
    node.reset(False)
    wanted = node.files(POINT)
    (STATE / "unmountable").write_text(NEW)
    node.must_follow(node.change, ".")
    assert not os.path.ismount(POINT)
    node.must_follow(node.back, "back")
    node.must_be_back(wanted)


def new_disk_is_damaged(node):
    node.reset(False)
    wanted = node.files(POINT)
    node.must_follow(node.change, ".")
    sh(f"umount {POINT}; debugfs -w -R 'sif /shop/orders block[0] 0' {NEW}; crm_resource --wait")
    assert "cannot be read whole" in node.follow(node.back, "back")
    assert (STATE / "running").exists(), "the service was stopped before the check had failed"
    # As the chapter's note says.
    node.must_follow([block.replace("--replace", f"--replace --leave-files {POINT}") for block in node.back
                      if "44-copy-files.sh" not in block], "back")
    node.must_be_back(wanted, has_all_writes=False)


def calls_in(node, part):
    blocks, directory = prepare(node, part)
    (STATE / "calls").write_text("")
    (STATE / "fault").write_text("none 0\n")
    node.must_follow(blocks, directory)
    return (STATE / "calls").read_text().splitlines()


def main():
    node = Node(Path(sys.argv[1]).resolve())
    trials = [(f"stop after block {count}", stop_after, (count,)) for count in range(len(node.change) + 1)]
    chance = random.Random(int(sys.argv[3]) if len(sys.argv) > 3 else 1)
    parts = ["change", "back", "tight"]
    # Listing the calls of a part takes as long as a trial.
    for part in chance.sample(parts, min(len(parts), int(sys.argv[2]))) if len(sys.argv) > 2 else parts:
        for number, call in enumerate(calls_in(node, part), 1):
            trials += [(f"{part}: {fault} at {number} ({call})", strike, (part, fault, number)) for fault in FAULTS]
    chance.shuffle(trials)
    if len(sys.argv) > 2:
        # Whatever the seed, one stops between the copy and the switch.
        copied = next(count for count, block in enumerate(node.change, 1) if "copy-files.sh move" in block)
        trials = [("stop after the copy", stop_after, (copied,)), ("the old disk is tight", calls_in, ("tight",)),
                  *trials[:int(sys.argv[2])]]
    trials = [("the new mount fails", new_mount_fails, ()), ("the new disk is damaged", new_disk_is_damaged, ()),
              *trials]
    failed = 0
    for name, trial, arguments in trials:
        try:
            trial(node, *arguments)
            print("ok", name, flush=True)
        except AssertionError as error:
            failed += 1
            print("FAILED", name, error, flush=True)
            node.recover()
    print(f"{len(trials) - failed} of {len(trials)} trials pass")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())

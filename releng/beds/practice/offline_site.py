"""A technician at the nodes' consoles changes a practice cluster with nothing but an export and its next.sh.

The medium forbids programs, the nodes' sshd refuses root's password, and the program runs on a node that it reboots."""
import contextlib
import copy
import io
import pathlib
import re
import shlex
import tarfile
import time
from collections.abc import Iterator

from apply.design import Design, first_design
from apply.designed_cluster import Cluster, practice_cluster
from cluster import Answer, expect

FIRST, SECOND = "node1", "node2"
MEDIUM = "/run/medium"
START = f"sh {MEDIUM}/trial-site/next.sh"
PASSPHRASE = "open sesame"
AGAIN = 3
# A practice node takes only its host's key. This adds the file that a stock sshd reads.
STOCK_KEYS = """sed -i 's,^AuthorizedKeysFile,& .ssh/authorized_keys,' /etc/practice/sshd_config
systemctl kill --kill-whom=main --signal=HUP practice-ssh
"""
BOOT = "sed 's/.*) //' /proc/1/stat | cut -d ' ' -f 20"
MOST_MEBIBYTES = 256
# It runs a command, and notes the memory of its largest process.
PEAK = """import resource, subprocess, sys
code = subprocess.call(sys.argv[1:])
open("/run/peak", "w").write(str(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss))
sys.exit(code)"""


class WithoutMacs(Design):
    """A bundle looks for its node's MAC addresses, and a practice node has others."""

    def hardware(self) -> list[str]:
        return [re.sub(r" mac \S+", "", line) for line in super().hardware()]


class Visit:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.earlier = cluster.directory / "earlier.cluster"
        self.reboots: list[str] = []

    def carry(self, design: Design, password: str = "practice") -> None:
        """Exports the change to that design, and mounts it on each node."""
        folder = self.cluster.directory
        self.earlier.write_text(self.cluster.design.text())
        (folder / "later").mkdir(exist_ok=True)
        later = folder / "later/trial.cluster"
        later.write_text(design.text())
        self.cluster.run("export", later, "--since", self.earlier, "-o", folder / "export", "--with-secrets",
                         "--secrets", private(folder / "values", f"bmc={password}\npdu=practice\n"),
                         "--passphrase-file", private(folder / "phrase", PASSPHRASE))
        packed = io.BytesIO()
        with tarfile.open(fileobj=packed, mode="w") as archive:
            archive.add(folder / "export", ".")
        for node in self.cluster.members():
            self.cluster.feed(node, f"mkdir -p {MEDIUM}; umount {MEDIUM}; mount -t tmpfs -o noexec medium {MEDIUM} && "
                              f"tar -C {MEDIUM} --no-same-owner -x", packed.getvalue())

    def type(self, node: str, line: str, exit_code: int = 0, words: str = "", answer: str = PASSPHRASE) -> Answer:
        start = time.monotonic()
        done = self.cluster.attempt(node, f"echo {shlex.quote(answer)} | python3 -c {shlex.quote(PEAK)} {line} 2>&1")
        mebibytes = int(self.cluster.attempt(node, "cat /run/peak", 5).output or 0) // 1024
        expect(mebibytes <= MOST_MEBIBYTES, f"{node}# {line} has taken {mebibytes} MiB")
        self.cluster.transcript.append(f"{node}# {line}\n{done.text}")
        expect(done.exit == exit_code and words in " ".join(done.text.split()),
               f"{node}# {line}: expected {exit_code} and \"{words}\", got {done.exit}:\n{done.text}")
        print(f"ok      {node}# {line} ({time.monotonic() - start:.0f} s, {mebibytes} MiB)")
        return done

    def next(self, node: str, arguments: str, exit_code: int = 0, words: str = "") -> Answer:
        return self.type(node, f"sh /root/{node}/next.sh {arguments} --practice", exit_code, words)

    def boots(self) -> list[str]:
        return [self.cluster.on(node, BOOT) for node in self.cluster.members()]

    def await_reboot(self, before: list[str]) -> None:
        deadline = time.monotonic() + 180
        for node, boot in zip(self.cluster.members(), before):
            while self.cluster.attempt(node, BOOT, 5).output in ("", boot):
                expect(time.monotonic() < deadline, f"{node} has not rebooted")
                time.sleep(1)

    def across_reboot(self, node: str, first: str, last_words: str = "The change is complete") -> None:
        """Every node reboots exactly once."""
        before = self.boots()
        self.type(node, first, AGAIN, "run the same command again on " + node)
        self.await_reboot(before)
        after = self.boots()
        self.next(node, "--yes --allow-outage", words=last_words)
        time.sleep(15)
        expect(self.boots() == after, "a node has rebooted twice")
        for member in self.cluster.members():
            self.cluster.on(member, "! test -e /etc/systemd/system/clusterwright-revert.service")
        self.cluster.settle()
        self.cluster.expect_running()
        self.cluster.expect_safe()


def private(file: pathlib.Path, text: str) -> pathlib.Path:
    file.touch(0o600)
    file.write_text(text)
    return file


def pair(visit: Visit) -> None:
    visit.type(FIRST, f"{START} --yes --practice -F /dev/null", 2, "--pair")
    shown = visit.type(FIRST, f"{START} --pair", answer="new")
    visit.type(SECOND, f"{START} --pair", answer=re.findall(r"secret: (\S+)", shown.text)[0])


def refusals(visit: Visit) -> None:
    for hold, release, words in [("maintenance on", "maintenance off", "maintenance mode"),
                                 (f"standby {SECOND}", f"unstandby {SECOND}", "standby")]:
        visit.next(FIRST, f"operate {hold} --yes")
        visit.next(FIRST, "--yes", 1, words)
        visit.next(FIRST, f"operate {release} --yes")


@contextlib.contextmanager
def paired_site() -> Iterator[tuple[Visit, Design]]:
    """With the export of a change that reboots both nodes, and its design."""
    with practice_cluster(WithoutMacs(**vars(first_design(guests=False)))) as cluster:
        visit = Visit(cluster)
        for node in cluster.members():
            cluster.on(node, STOCK_KEYS)
        changed = copy.deepcopy(cluster.design)
        changed.lan_block = 2
        visit.carry(changed)
        pair(visit)
        yield visit, changed


def main() -> int:
    with paired_site() as (visit, changed):
        cluster = visit.cluster
        visit.next(FIRST, "status", words="would its services come back")
        refusals(visit)
        visit.next(FIRST, "--back --yes", 1, "nothing to go back from")

        visit.across_reboot(FIRST, f"{START} --yes --practice")
        visit.across_reboot(SECOND, f"sh /root/{SECOND}/next.sh --back --yes --practice", "The change is undone")
        visit.next(FIRST, "--yes", 1, "add --again")

        visit.carry(cluster.design, "not the device's")
        visit.type(FIRST, f"{START} --yes --practice", 1, "does not answer")
        visit.next(FIRST, "operate check-fencing --yes")

        # The whole cluster stops for this, and both nodes reboot at once.
        changed.totem["link-mode"] = "active"
        visit.carry(changed)
        visit.across_reboot(FIRST, f"{START} --yes --allow-outage --practice")

        visit.next(FIRST, "operate drill --yes --allow-outage", 4, f"Now run the same command on {SECOND}")
        # The stand-ins answer no client, so only the two fencings can pass.
        visit.next(SECOND, "operate drill --yes --allow-outage", 4, "2 passed")
        cluster.on(SECOND, f"ls /root/{SECOND}/*drill*")
    return 0

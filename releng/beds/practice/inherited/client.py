"""A client on each node that commits rows through the database's address. What was acknowledged is kept here."""
import contextlib
import re
import subprocess
import threading
from collections.abc import Iterator

from inherited.site import DATABASE_ADDRESS, NODES, PSQL, InheritedSite

# The server completes a statement, and psql prints its result, only after the commit.
COMMIT = (r"printf '%s\n' 'insert into orders default values returning id \watch 0.3' | timeout 15 "
          f"{PSQL} 'host={DATABASE_ADDRESS} connect_timeout=3'")


class Client:
    def __init__(self, site: InheritedSite) -> None:
        self.site = site
        self.acknowledged: list[str] = []
        self.lost: set[str] = set()
        self.stopping = threading.Event()

    def commit_from(self, node: str) -> None:
        while not self.stopping.wait(3):
            with subprocess.Popen(self.site.ssh(node, f"while echo; do {COMMIT}; sleep 0.5; done"), text=True,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as ssh:
                for line in ssh.stdout or []:
                    self.acknowledged += re.findall(r"^[0-9a-f-]{36}$", line)
                    if self.stopping.is_set():
                        ssh.terminate()

    def newly_lost(self, primary: str) -> int | None:
        """None if that node does not answer as a primary."""
        expected = set(self.acknowledged)
        answer = self.site.ask(primary, f"timeout 30 {PSQL} -h /tmp -c 'select pg_is_in_recovery()' -c 'table orders'")
        if answer.returncode or not answer.stdout.startswith("f\n"):
            return None
        missing = expected - set(answer.stdout.split()) - self.lost
        self.lost |= missing
        return len(missing)


@contextlib.contextmanager
def committing(site: InheritedSite) -> Iterator[Client]:
    client = Client(site)
    threads = [threading.Thread(target=client.commit_from, args=[node]) for node in NODES]
    for thread in threads:
        thread.start()
    try:
        yield client
    finally:
        client.stopping.set()
        for thread in threads:
            thread.join()

"""releng/bed services [CASE...]: starts, stops and moves the templates' services with their real agents.

Each case is a new design for debian12, on a practice cluster of its own. After every step the server must run on one
node only and answer a client there, no action may have failed, and nobody may have been fenced. DRBD and the file
systems are stand-ins. KEEP is a directory for the designs and the nodes' logs."""
import dataclasses
import os
import pathlib
import subprocess
import sys
import time
import xml.etree.ElementTree as ElementTree

from cluster import ROOT, Commands, Failure, PracticeCluster, scratch_folder

ADDRESS = "192.168.10.50"
WAIT_SECONDS = 300
STEPS = ("start", "stop", "restart", "move", "move back", "standby", "shutdown")


@dataclasses.dataclass(frozen=True)
class Server:
    """The shell command `grant` runs on the active node, and then `ask` on a client, which is another node."""
    service: str
    process: str
    grant: str
    ask: str


@dataclasses.dataclass(frozen=True)
class Case:
    """`answers` are the arguments of `new`, or a file. `edit` replaces a text of the design, and `stand_ins` are the
    units that must not run for real."""
    answers: str
    agent: str
    server: Server
    edit: tuple[str, str] = ("", "")
    stand_ins: tuple[str, ...] = ()


def fetch(port: int) -> str:
    return f"python3 -c 'import urllib.request as u; print(u.urlopen(\"http://{ADDRESS}:{port}/\").read())' | grep mine"


POSTGRESQL = Server(
    "db", "^/usr/lib/postgresql/15/bin/postgres",
    "cd / && runuser -u postgres -- psql -c \"DROP ROLE IF EXISTS client; CREATE ROLE client LOGIN PASSWORD 'p'\"",
    f"PGPASSWORD=p psql -h {ADDRESS} -U client postgres -c 'SELECT 1'")
REPLICATED = Server(
    "db", POSTGRESQL.process, POSTGRESQL.grant + " -c 'CREATE TABLE t (i int); GRANT ALL ON t TO client'",
    "PGPASSWORD=p psql -At -h 10.40.8.30 -U client postgres -c 'INSERT INTO t VALUES (1)' -c 'SELECT count(*) FROM t'")
MARIADB = Server(
    "db", "^/usr/sbin/(mariadbd|mysqld)", "mariadb -e \"CREATE OR REPLACE USER client IDENTIFIED BY 'p'\"",
    f"mariadb -h {ADDRESS} -u client -pp -e 'SELECT 1'")
APACHE = Server("web", "^/usr/sbin/apache2", "echo mine > /var/www/html/index.html", fetch(80))
OWN = Server("app", "^/usr/bin/python3 -m http.server", "echo mine > /srv/app/index.html", fetch(8080))
# Its back end is a web server on the active node. HAProxy takes a few health checks to notice that.
HAPROXY = Server(
    "proxy", "^/usr/sbin/haproxy",
    "echo mine > /srv/index.html; systemctl -q is-active back-end"
    " || systemd-run -u back-end python3 -m http.server -d /srv -b 127.0.0.1 8080",
    f"for try in $(seq 15); do {fetch(80)} && exit; sleep 1; done; exit 1")
# As packaged, Redis listens on localhost only. The runbook says so.
REDIS = Server("app", "^/usr/bin/redis-server", "redis-cli set key value | grep OK", "true")

OWN_UNITS = """
    raw /etc/systemd/system/app.service at file '''
[Service]
WorkingDirectory=/srv/app
ExecStart=/usr/bin/python3 -m http.server 8080
'''
    raw /etc/systemd/system/vendor.service at file '''
[Service]
ExecStart=/opt/vendor/bin/server
'''
    service vendor { start systemd vendor { start systemd unknown } }
    silence {"""
CASES = {
    "postgresql": Case("postgresql", "ocf:heartbeat:pgsql", POSTGRESQL),
    "mariadb": Case("mariadb", "systemd:mariadb", MARIADB),
    "apache": Case("apache", "systemd:apache2", APACHE),
    "custom": Case("custom", "systemd:app", OWN, ("\n    silence {", OWN_UNITS), ("systemd:unknown", "systemd:vendor")),
    "custom-redis": Case("custom unit=redis-server mountpoint=/var/lib/redis", "systemd:redis-server", REDIS),
    "haproxy": Case("haproxy back-ends=127.0.0.1:8080,127.0.0.1:8081 health-path=/", "systemd:haproxy", HAPROXY),
    "drbd-quorum": Case("drbd-quorum workload=apache", "systemd:apache2", APACHE),
    "qnetd": Case("qnetd workload=postgresql", "ocf:heartbeat:pgsql", POSTGRESQL),
    "mariadb-ocf": Case("mariadb", "ocf:heartbeat:mysql", MARIADB, ("start systemd mariadb", "start mysql mariadb")),
    "apache-ocf": Case("apache", "ocf:heartbeat:apache", APACHE, ("start systemd apache2", "start apache apache2")),
    "replicated": Case("testdata/workloads/replicated-postgresql.cluster", "ocf:heartbeat:pgsql", REPLICATED,
                       ("service db per node {", "service db per node { clients 10.40.8.0/24"), ("systemd:smbd",)),
}


class Trial(PracticeCluster):
    """One case on its practice cluster."""

    def __init__(self, case: Case, file: pathlib.Path) -> None:
        super().__init__(file)
        self.case = case
        self.passed: list[str] = []
        self.nodes: list[str] = []

    def expect_no_failures(self, node: str) -> None:
        state = ElementTree.fromstring(self.on(node, "crm_mon --one-shot --output-as=xml"))
        failures = [str(failure.attrib) for failure in state.iter("failure")]
        if failures:
            raise Failure("\n".join(failures))

    def expect(self, step: str, active: str | None) -> None:
        """The service runs on that node and on no other, or nowhere."""
        server = self.case.server
        observer = active or self.nodes[0]
        self.on(observer, f"crm_resource --wait --timeout={WAIT_SECONDS}s")
        self.expect_no_failures(observer)
        count = f"pgrep -fc '{server.process}' || :"
        running = [node for node in self.nodes if int(self.on(node, count))]
        if running != ([active] if active else []):
            raise Failure(f"the server runs on {running}, expected {active}")
        if active:
            self.on(active, server.grant)
            self.on(next(node for node in self.nodes if node != active), server.ask)
        self.passed.append(step)

    def boot(self) -> None:
        self.up()
        status = self.hardware()
        self.nodes = [node["name"] for node in status["nodes"]]
        replaced = tuple(agent for agent in status["standIns"] if agent.startswith("systemd:"))
        if status["realApplications"] != [self.case.agent] or replaced != self.case.stand_ins:
            raise Failure(f"real: {status['realApplications']}, stand-ins: {status['standIns']}")

    def exercise(self) -> None:
        first, second = self.nodes[:2]
        service = self.case.server.service
        names = {node: self.on(node, "uname -n").strip() for node in self.nodes}
        self.expect("start", first)
        self.on(first, f"pcs resource disable {service}")
        self.expect("stop", None)
        self.on(first, f"pcs resource enable {service}")
        self.expect("restart", first)
        for step, node in ("move", second), ("move back", first):
            self.on(first, f"pcs resource move-with-constraint {service} {names[node]} --wait={WAIT_SECONDS}")
            self.on(first, f"pcs resource clear {service}")
            self.expect(step, node)
        self.on(first, f"pcs node standby {names[first]}")
        self.expect("standby", second)
        self.on(first, f"pcs node unstandby {names[first]} && crm_resource --wait --timeout={WAIT_SECONDS}s")
        self.on(second, "pcs cluster stop --force")
        self.expect("shutdown", first)

    def fenced(self) -> list[str]:
        """By the simulated hardware's account, not the cluster's."""
        return [event["text"] for event in self.hardware()["events"] if event["kind"] == "POWER_OFF"]

    def save_logs(self) -> None:
        for node in self.nodes:
            try:
                self.file.with_suffix(f".{node}.log").write_text(self.on(node, "cat /var/log/messages"))
            except Failure as failure:
                print(f"no log of {node}: {failure}", file=sys.stderr)


class ReplicatedTrial(Trial):
    """PostgreSQL with streaming replication, whose data must move too. The primary is wherever its address is."""
    rows = 0

    def await_primary(self, standbys: int) -> tuple[str, str]:
        """The primary and its synchronous standby. The agent decides in its monitors, which crm_resource ignores."""
        deadline = time.monotonic() + WAIT_SECONDS
        while True:
            state = ElementTree.fromstring(self.on(self.nodes[0], "crm_mon --one-shot --output-as=xml"))
            roles = {node.attrib["name"].split(".")[0]: attribute.attrib["value"]
                     for node in state.iterfind("node_attributes/node")
                     for attribute in node if attribute.attrib["name"] == "pg-pgsql-status"}
            by_role = {role: node for node, role in roles.items()}
            streaming = [role for role in roles.values() if role.startswith("HS:") and role != "HS:alone"]
            if {"PRI", "HS:sync"} <= set(by_role) and len(streaming) == standbys:
                return by_role["PRI"], by_role["HS:sync"]
            if time.monotonic() > deadline:
                raise Failure(f"expected a primary and {standbys} standbys: {roles}")
            time.sleep(5)

    def expect_rows(self, step: str) -> tuple[str, str]:
        """A client adds a row, and finds those of all earlier calls."""
        primary, standby = self.await_primary(len(self.nodes) - 1)
        if not self.rows:
            self.on(primary, self.case.server.grant)
        self.rows += 1
        found = self.on(standby, self.case.server.ask).split()[-1]
        if found != str(self.rows):
            raise Failure(f"the table has {found} rows, expected {self.rows}")
        self.expect_no_failures(primary)
        self.passed.append(step)
        return primary, standby

    def exercise(self) -> None:
        runbook = self.run("runbook", self.file).output
        rejoin = next(line for line in runbook.splitlines() if "PGSQL.lock &&" in line)
        wait = f"--wait={WAIT_SECONDS}"
        primary, standby = self.expect_rows("start")
        standbys = " ".join(f"{node}.example.com" for node in self.nodes if node != primary)
        self.on(primary, f"pcs node standby {standbys} {wait} && pcs resource disable db-clone {wait}")
        self.expect("stop", None)
        self.on(primary, f"pcs resource enable db-clone {wait} && pcs node unstandby {standbys}")
        primary, standby = self.expect_rows("restart")
        self.on(primary, f"pcs resource move-with-constraint primary {standby}.example.com {wait}")
        self.on(primary, "pcs resource clear primary")
        if self.await_primary(len(self.nodes) - 2)[0] != standby:
            raise Failure(f"{standby} has not become the primary")
        if "refused" not in self.on(standby, f"({rejoin}) || echo refused"):
            raise Failure("the runbook's command for a former primary replaced the data of the running one")
        self.on(primary, rejoin)
        self.expect_rows("move")


def try_case(name: str, directory: pathlib.Path) -> bool:
    case = CASES[name]
    begun = time.monotonic()
    replicated = case.server is REPLICATED
    text = (ROOT / case.answers).read_text() if replicated else Commands().run(
        "new", *case.answers.split(), "--stack", "debian12").output
    if case.edit[0] not in text:
        sys.exit(f"{name}: the new design lacks {case.edit[0]!r}")
    design = directory / f"{name}.cluster"
    design.write_text(text.replace(*case.edit, 1))
    trial = (ReplicatedTrial if replicated else Trial)(case, design)
    steps = STEPS[:4] if replicated else STEPS
    fenced = ["unknown"]
    try:
        try:
            trial.boot()
            trial.exercise()
        finally:
            if trial.ssh_config:
                trial.save_logs()
                fenced = trial.fenced()
    except (Failure, subprocess.TimeoutExpired) as failure:
        print(f"{name}: {failure}", file=sys.stderr)
    finally:
        trial.down()
    left = [step for step in steps if step not in trial.passed]
    good = not left and not fenced
    print(f"{'ok' if good else 'FAILED':6} {name:13} {case.agent:21}",
          f"failed at {left[0]}" if left else ", ".join(steps), f"| fenced: {'; '.join(fenced) or 'nobody'}",
          f"| {time.monotonic() - begun:.0f} s", flush=True)
    return good


def main() -> int:
    names = sys.argv[1:] or list(CASES)
    if not set(names) <= set(CASES):
        sys.exit(f"{__doc__}\nCases: {' '.join(CASES)}")
    with scratch_folder() as scratch:
        directory = pathlib.Path(os.environ.get("KEEP", scratch))
        directory.mkdir(parents=True, exist_ok=True)
        results = [try_case(name, directory) for name in names]
    return 0 if all(results) else 1

"""Builds the examples with real servers by apply, and crashes the node that serves a client.

The nodes are those of a practice cluster, without their configuration and without any server. Apply takes them for real
machines. One apply must build the cluster, with no failed action, and leave nothing to plan. A client on another
machine then writes and reads, before and after the crash, and only the crashed node may be fenced.
KEEP is a directory for the commands' output and the nodes' logs."""
import argparse
import dataclasses
import os
import pathlib
import time

from cluster import Failure, expect, scratch_folder
from examples.site import CLIENT, ExampleSite

ADDRESS = "192.168.10.50"
ADDRESS6 = "2001:db8:10::50"
CERTIFICATE = "/etc/ssl/certs/www.example.com.pem"
KEY = "/etc/ssl/private/www.example.com.key"
SECRETS = {"bmc": "practice", "pdu": "practice", "redis": "not-the-default"}
MARIADB = f"mariadb --connect-timeout=5 -N -h {ADDRESS} -u client -pp shop -e"
PSQL = f"PGCONNECT_TIMEOUT=5 PGPASSWORD=p psql -Atq -h {ADDRESS} -U client shop -c"
REDIS = f"REDISCLI_AUTH={SECRETS['redis']} timeout 10 redis-cli -e"


@dataclasses.dataclass(frozen=True)
class Example:
    client_package: str
    # Runs on the client, with a word in $word. A database stores it, and prints all that it has.
    request: str
    # Creates the client's account, on the node with the address.
    grant: str = ""
    # Prints the words in a node's own copy of the database.
    local_copy: str = ""
    address: str = ADDRESS


EXAMPLES = {
    "service": Example("curl", f"curl -fsS -m 5 http://{ADDRESS}/ | grep 'Welcome to nginx'"),
    "nginx-tls": Example(
        "curl", f"curl -fsS -m 5 --cacert {CERTIFICATE} --resolve 'www.example.com:443:[{ADDRESS6}]' "
        "https://www.example.com/ | grep 'Welcome to nginx'", address=ADDRESS6),
    "galera": Example(
        "mariadb-client-core", f"{MARIADB} \"REPLACE INTO words VALUES ('$word'); SELECT * FROM words\"",
        "mariadb -e \"CREATE DATABASE shop; CREATE TABLE shop.words (word char(9) PRIMARY KEY); "
        "GRANT ALL ON shop.* TO client@'10.20.0.%' IDENTIFIED BY 'p'\"", "mariadb -Ne 'SELECT * FROM shop.words'"),
    "postgresql-streaming": Example(
        "postgresql-client-15",
        f"{PSQL} \"CREATE TABLE IF NOT EXISTS words (word text); INSERT INTO words VALUES ('$word'); TABLE words\"",
        "runuser -u postgres -- psql -c \"CREATE USER client PASSWORD 'p'\" -c 'CREATE DATABASE shop OWNER client'",
        "runuser -u postgres -- psql -At shop -c 'TABLE words'"),
    "redis": Example(
        "redis-tools", f"{REDIS} -h {ADDRESS} sadd words $word > /dev/null && {REDIS} -h {ADDRESS} smembers words",
        local_copy=f"{REDIS} smembers words"),
}


def supply_certificate(site: ExampleSite) -> None:
    site.on(CLIENT, "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=www.example.com "
            f"-keyout {KEY} -out {CERTIFICATE}")
    for path in CERTIFICATE, KEY:
        text = site.on(CLIENT, f"cat {path}")
        for node in site.nodes:
            site.on(node, f"umask 077; cat > {path} <<'END'\n{text}END\n")


def build(site: ExampleSite) -> None:
    if CERTIFICATE in site.design.read_text():
        supply_certificate(site)
    secrets = site.folder / "secrets"
    secrets.touch(mode=0o600)
    secrets.write_text("".join(f"{name}={value}\n" for name, value in SECRETS.items()))
    site.run("apply", site.design, "-F", site.ssh_config, "--yes", "--secrets", secrets, seconds=1800)
    site.run("plan", site.design, "-F", site.ssh_config)


def expect_no_failures(site: ExampleSite, node: str) -> None:
    state = site.on(node, "crm_mon --one-shot --output-as=xml")
    failures = [line for line in state.splitlines() if "<failure " in line]
    expect(not failures, f"actions have failed: {failures}")


def fail_over(site: ExampleSite, example: Example) -> str:
    active = site.holder(example.address, site.nodes)
    others = [node for node in site.nodes if node != active]
    site.on(active, example.grant)
    site.await_success(CLIENT, f"word=before; {example.request}")
    for node in others if example.local_copy else []:
        site.await_success(node, f"{example.local_copy} | grep -x before")
    expect_no_failures(site, active)
    site.run("status", site.design, "-F", site.ssh_config)

    site.run("practice", site.hardware, "crash", active)
    crashed_at = time.monotonic()
    answer = site.await_success(CLIENT, f"word=after; {example.request}")
    seconds = time.monotonic() - crashed_at
    if example.local_copy:
        expect(set(answer.split()) == {"before", "after"}, f"the database has {answer.split()}")
    successor = site.holder(example.address, others)
    expect_no_failures(site, successor)
    fenced = site.fenced()
    expect(fenced == [active], f"{active} crashed, and {fenced} were fenced")
    return f"{active} crashed, and {successor} answered {seconds:.0f} s later"


def try_example(name: str, hold: bool) -> bool:
    with scratch_folder() as folder:
        site = ExampleSite(name, folder)
        try:
            site.up(EXAMPLES[name].client_package)
            build(site)
            print(f"ok     {name}: {fail_over(site, EXAMPLES[name])}", flush=True)
            hold = False
            return True
        except Failure as failure:
            print(f"FAILED {name}: {failure}", flush=True)
            return False
        finally:
            try:
                if keep := os.environ.get("KEEP"):
                    site.keep_evidence(pathlib.Path(keep, name))
                if hold:
                    print(f"ssh -F {site.ssh_config} NODE; to go on, delete {site.design}", flush=True)
                    while site.design.exists():
                        time.sleep(1)
            finally:
                site.run("practice", site.hardware, "down")


def main() -> int:
    parser = argparse.ArgumentParser(prog="releng/bed examples", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="EXAMPLE", help=", ".join(EXAMPLES))
    parser.add_argument("--hold", action="store_true", help="keep a cluster that has failed running")
    arguments = parser.parse_args()
    if not set(arguments.names) <= set(EXAMPLES):
        parser.error("the examples are " + ", ".join(EXAMPLES))
    results = [try_example(name, arguments.hold) for name in arguments.names or EXAMPLES]
    return 0 if all(results) else 1

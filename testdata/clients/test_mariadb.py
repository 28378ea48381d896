"""
Asks a real MariaDB many times. It never blocks loopback, nor an address without a name, so this runs in namespaces
with an address and an /etc/hosts of their own.
"""
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest

from client_answers import judged

ADDRESS = "192.0.2.50"
UNSHARE = ["unshare", "--map-root-user", "--net", "--mount"]


def ask(program="mariadbd", before=None):
    return judged({"address": ADDRESS, "port": 3307, "program": program, "before": before},
                  {"connectSeconds": 20, "nodes": []})


def ask_often(sql):
    assert "not allowed" in ask()["answer"]["complaint"] and not ask()["flaw"], ask()
    sql("CREATE USER shop IDENTIFIED BY 'secret'; FLUSH HOSTS")
    good = ask()["answer"]
    for count in range(300):
        result = ask(("mariadbd", "haproxy")[count % 2], good)
        assert (result["answer"]["depth"], result["fault"]) == ("greets as MariaDB", ""), result
    assert sql("SELECT SUM(count_handshake_errors) FROM performance_schema.host_cache") == "0"
    # Clients that hang up do get blocked here, and the check sees that.
    for _ in range(20):
        with socket.create_connection((ADDRESS, 3307)) as rude:
            rude.recv(1024)
        time.sleep(0.02)
    assert "is blocked" in ask(before=good)["fault"] and not ask()["flaw"] and ask("haproxy")["flaw"], ask()


def run_server(folder):
    (folder / "hosts").write_text(f"127.0.0.1 localhost\n{ADDRESS} node1\n")
    subprocess.run(f"ip link set lo up && ip address add {ADDRESS} dev lo && mount --bind hosts /etc/hosts",
                   shell=True, check=True, cwd=folder)
    options = ["--no-defaults", f"--datadir={folder}/data", "--innodb-log-file-size=4M"]
    subprocess.run(["mariadb-install-db", *options, "--skip-test-db", "--auth-root-authentication-method=normal",
                    "--skip-name-resolve"], check=True, stdout=subprocess.DEVNULL)
    client = ["mariadb", "--no-defaults", f"--socket={folder}/socket", "--user=root", "--skip-column-names"]

    def sql(statements):
        return subprocess.check_output(client + ["-e", statements], universal_newlines=True).strip()

    with subprocess.Popen(["mariadbd", *options, "--user=root", f"--socket={folder}/socket", "--port=3307",
                           "--max-connect-errors=10", "--max-password-errors=3", "--performance-schema"]) as server:
        try:
            while server.poll() is None and subprocess.run(client + ["-e", "DO 1"]).returncode:
                time.sleep(0.1)
            ask_often(sql)
        finally:
            server.kill()


class MariaDB(unittest.TestCase):
    def test_it_never_blocks_the_node(self):
        if not (all(map(shutil.which, ["mariadbd", "mariadb", "mariadb-install-db", "ip", "unshare"]))
                and subprocess.run(UNSHARE + ["true"]).returncode == 0):
            self.skipTest("it needs MariaDB and namespaces")
        with tempfile.TemporaryDirectory() as folder:
            result = subprocess.run(UNSHARE + [sys.executable, "-B", __file__, folder], capture_output=True, text=True)
        self.assertEqual(0, result.returncode, result.stderr[-2000:])


if __name__ == "__main__":
    run_server(pathlib.Path(sys.argv[1]))

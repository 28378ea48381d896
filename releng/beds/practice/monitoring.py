"""Runs Debian's ha_cluster_exporter and Prometheus, with a design's rules, on a practice cluster.

A healthy cluster must have no alert, not even a pending one. Each fault must raise its own, and a crashed node's must
fire. The packages are unpacked, not installed, and Prometheus reaches the nodes through SSH on 127.0.0.1."""
import json
import pathlib
import re
import socket
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable
from typing import Any

from cluster import PracticeCluster, expect, on_host, scratch_folder

NODES = ("node1", "node2")
WAIT_SECONDS = 240
QUIET_SECONDS = 45
LINK_SCRIPT = "/usr/local/sbin/corosync-links"


def free_port() -> int:
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return int(listener.getsockname()[1])


class Bench(PracticeCluster):
    """The practice cluster, and the Prometheus that watches it."""

    def __init__(self, directory: pathlib.Path) -> None:
        super().__init__(directory / "watched.cluster")
        self.directory = directory
        self.port = free_port()
        self.processes: list[subprocess.Popen[bytes]] = []

    def prepare(self) -> None:
        on_host("apt-get", "download", "prometheus", "prometheus-hacluster-exporter", folder=self.directory)
        for package in self.directory.glob("*.deb"):
            on_host("dpkg-deb", "-x", package, self.directory)
        text = self.run("new", "qnetd", "--stack", "debian12", "workload=nfs", "networks=2", "second-link=lan").output
        self.file.write_text(text.replace("    qdevice {", "    firewall { allow-tcp 9664 }\n    qdevice {", 1))

    def install_exporter(self) -> None:
        for node in NODES:
            for path in ("usr/bin/ha_cluster_exporter", "etc/ha_cluster_exporter.yaml",
                         "lib/systemd/system/ha_cluster_exporter.service"):
                self.feed(node, f"cat > /{path}", (self.directory / path).read_bytes())
            self.on(node, "chmod 755 /usr/bin/ha_cluster_exporter && systemctl daemon-reload"
                          " && systemctl start ha_cluster_exporter")

    def watch(self) -> None:
        self.run("monitoring", self.file, "-o", self.directory / "rules.yml")
        config = self.run("monitoring", self.file, "--scrape-config").output
        for node, other, target in zip(NODES, reversed(NODES), re.findall(r"targets: \['(.*)']", config), strict=True):
            # From the other node, because the tunnel does not pass the firewall.
            self.on(other, f"python3 -c 'import urllib.request as u; u.urlopen(\"http://{target}/metrics\", None, 20)'")
            local = f"127.0.0.1:{free_port()}"
            tunnel = self.login(node, "-N", "-L", f"{local}:{target}")
            self.processes.append(subprocess.Popen(tunnel, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            config = config.replace(target, local)
        (self.directory / "prometheus.yml").write_text(config + "rule_files: [rules.yml]\n")
        self.processes.append(subprocess.Popen(
            ["usr/bin/prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data", "--log.level=warn",
             f"--web.listen-address=127.0.0.1:{self.port}"], cwd=self.directory))

    def install_link_script(self) -> None:
        script = self.run("monitoring", self.file, "--link-script").output.encode()
        for node in NODES:
            self.feed(node, f"cat > {LINK_SCRIPT} && chmod 755 {LINK_SCRIPT} && sed -i "
                            f"'s,/usr/sbin/corosync-cfgtool,{LINK_SCRIPT},' /etc/ha_cluster_exporter.yaml"
                            " && systemctl restart ha_cluster_exporter", script)

    def rules(self) -> list[Any]:
        """Empty until Prometheus answers, and has evaluated them all."""
        try:
            opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
            with opener.open(f"http://127.0.0.1:{self.port}/api/v1/rules", timeout=20) as answer:
                rules = [rule for group in json.load(answer)["data"]["groups"] for rule in group["rules"]]
        except OSError:
            return []
        for rule in rules:
            expect(rule["health"] != "err", f"{rule['name']}: {rule.get('lastError')}")
        return rules if all(rule["health"] == "ok" for rule in rules) else []

    def until(self, what: str, holds: Callable[[list[Any]], bool], seconds: int = 0) -> None:
        """Waits until the pending and firing alerts have met a condition for that many seconds on end."""
        begun = since = time.monotonic()
        while True:
            rules = self.rules()
            alerts = [alert for rule in rules for alert in rule.get("alerts", [])]
            shown = "".join(f"\n    {alert['state']:8}{alert['annotations']['summary']}" for alert in alerts)
            if not rules or not holds(alerts):
                since = time.monotonic()
            elif time.monotonic() - since >= seconds:
                print(f"ok {what} ({time.monotonic() - begun:.0f} s){shown}", flush=True)
                return
            expect(time.monotonic() - begun < WAIT_SECONDS, what + shown)
            time.sleep(2)

    def expect_only(self, what: str, *names: str, seconds: int = 0) -> None:
        self.until(what, lambda alerts: {alert["labels"]["alertname"] for alert in alerts} == set(names), seconds)

    def stop_watching(self) -> None:
        for process in self.processes:
            process.terminate()
            process.wait()


def exercise(bench: Bench) -> None:
    bench.expect_only("healthy, with the exporter as packaged", seconds=QUIET_SECONDS)
    bench.install_link_script()
    bench.expect_only("healthy, with the link script", seconds=QUIET_SECONDS)
    for what, fault, repair, alert in (
            ("a stopped service", "pcs resource disable files", "pcs resource enable files", "ClusterServiceDown"),
            ("standby", "pcs node standby --wait", "pcs node unstandby", "ClusterNodeInStandby"),
            ("maintenance mode", "pcs property set maintenance-mode=true", "pcs property set maintenance-mode=false",
             "ClusterResourcesUnmanaged"),
            ("a stale DRBD copy", "crm_attribute -l reboot -n master-drbd-files -v 10",
             "crm_attribute -l reboot -n master-drbd-files -v 10000", "ClusterDrbdCopyMissing"),
            ("a stopped exporter", "systemctl stop ha_cluster_exporter", "systemctl start ha_cluster_exporter",
             "ClusterExporterDown")):
        bench.on("node2", fault)
        bench.expect_only(what, alert, seconds=20)
        bench.on("node2", repair)
    bench.practice("fail", "quorum-device")
    bench.expect_only("no quorum device", "ClusterQuorumDeviceLost")
    bench.practice("heal")
    bench.practice("cut", "node2", "cluster")
    bench.until("a cut link", lambda alerts: any(alert["labels"]["alertname"] == "ClusterLinkDown" for alert in alerts))
    bench.practice("heal")
    bench.on("node1", "pcs resource cleanup")
    bench.expect_only("healthy again")
    bench.practice("crash", "node2")
    bench.until("a crashed node", lambda alerts: any(
        (alert["state"], alert["labels"]["alertname"], alert["labels"].get("node"))
        == ("firing", "ClusterNodeDown", "node2.example.com") for alert in alerts))


def main() -> int:
    if sys.argv[1:]:
        sys.exit(__doc__)
    with scratch_folder() as folder:
        bench = Bench(folder)
        bench.prepare()
        with bench.running():
            try:
                bench.install_exporter()
                bench.watch()
                exercise(bench)
            finally:
                bench.stop_watching()
    return 0
